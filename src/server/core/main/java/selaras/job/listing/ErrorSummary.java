package selaras.job.listing;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.job.Job;

/**
 * The jobs in a part of a listing, grouped by queue and error.
 *
 * @param groups the largest first
 * @param next where the jobs begin that are not counted here, if there may be any
 */
public record ErrorSummary(List<ErrorGroup> groups, Optional<JobCursor> next) {
  private static final int JOBS_AT_ONCE = 5_000;
  private static final int MAX_GROUPS = 500;

  public static ErrorSummary of(
      JobListing listing, List<String> queues, JobFilter filter, JobCursor after) {
    Map<List<String>, ErrorGroup> groups = new LinkedHashMap<>();
    long start = System.nanoTime();
    Optional<JobCursor> next = Optional.of(after);
    do {
      next = add(listing.list(queues, filter, next.orElseThrow(), JOBS_AT_ONCE), groups);
    } while (next.isPresent()
        && groups.size() < MAX_GROUPS
        && System.nanoTime() - start < JobListing.SEARCH_TIME.toNanos());
    return new ErrorSummary(
        groups.values().stream()
            .sorted(Comparator.comparingLong(ErrorGroup::count).reversed())
            .toList(),
        next);
  }

  /** Returns where to continue. */
  private static Optional<JobCursor> add(JobPage page, Map<List<String>, ErrorGroup> groups) {
    for (Job job : page.jobs()) {
      ErrorGroup single = ErrorGroup.of(job);
      groups.merge(List.of(job.name().queue(), single.key()), single, ErrorGroup::plus);
      if (groups.size() == MAX_GROUPS) {
        return Optional.of(JobCursor.of(job));
      }
    }
    return page.next();
  }
}
