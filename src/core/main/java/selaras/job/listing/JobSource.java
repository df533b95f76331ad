package selaras.job.listing;

import java.util.List;
import java.util.function.LongFunction;
import selaras.job.Job;

/**
 * Jobs that a search has not read yet.
 *
 * @param newest none of them has a later time
 * @param reader reads a bounded number of them, and may skip those before the given time
 */
public record JobSource(long newest, LongFunction<Step> reader) {
  /** The matching jobs that were read, in any order, and the sources of the remaining ones. */
  public record Step(List<Job> jobs, List<JobSource> rest) {}
}
