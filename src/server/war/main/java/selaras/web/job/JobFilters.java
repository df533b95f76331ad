package selaras.web.job;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.job.JobState;
import selaras.job.listing.ErrorGroup;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.queue.QueueCatalog;
import selaras.temporary.TemporaryName;
import selaras.web.http.Call;
import selaras.web.http.Problem;
import selaras.web.http.Query;

/** Reads which jobs a request selects. Thread-safe. */
@Singleton
public class JobFilters {
  /** The query parameters of a filter and its cursor. */
  static final String QUERY = "state since until id_prefix error error_group after";

  private static final int MAX_ERROR_CHARS = 2_000;

  @Inject private QueueCatalog catalog;

  JobFilter filter(Call call, JobState... byDefault) {
    Query query = call.query();
    long latest = JobCursor.START.time();
    long since = query.optionalNumber("since", 0, latest).orElse(0);
    return new JobFilter(
        query.optionalText("state", any -> true).map(JobFilters::states).orElse(Set.of(byDefault)),
        since,
        query.optionalNumber("until", since, latest).orElse(latest),
        query.optionalName("id_prefix").orElse(""),
        query.optionalText("error", it -> it.length() <= MAX_ERROR_CHARS).orElse(""),
        query.optionalText("error_group", ErrorGroup::isKey).orElse(""));
  }

  private static Set<JobState> states(String text) {
    List<String> known = Stream.of(JobState.values()).map(JobState::word).toList();
    List<String> words = List.of(text.split(",", -1));
    if (!known.containsAll(words)) {
      throw Problem.badMember(
          "state", "must be a comma-separated list of " + String.join(", ", known));
    }
    return words.stream().map(JobState::of).collect(Collectors.toSet());
  }

  JobCursor after(Call call) {
    return call.query()
        .optionalText("after", it -> JobCursor.parse(it).isPresent())
        .flatMap(JobCursor::parse)
        .orElse(JobCursor.START);
  }

  /** Returns the queue in the query, or else all for which the caller has a permission. */
  List<String> queues(Call call, Right right) {
    Optional<String> only = call.query().optionalName("queue");
    return only.isPresent()
        ? List.of(call.require(right, NameKind.QUEUE, only.get()))
        : catalog.names("", Integer.MAX_VALUE).stream()
            .filter(it ->
                !TemporaryName.QUEUE.matches(it) && call.rights().may(right, NameKind.QUEUE, it))
            .toList();
  }
}
