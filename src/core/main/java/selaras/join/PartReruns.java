package selaras.join;

import java.util.Optional;
import java.util.Set;
import selaras.job.JobName;
import selaras.queue.Produce;

/** Reruns the parts of a join that is being repaired. */
@FunctionalInterface
public interface PartReruns {
  /**
   * Returns the run that takes the place of a part: its latest run, or a rerun of that if it failed
   * before the repair began. Returns empty if its queue is full. Blocks, and may be repeated.
   *
   * @param beganMillis when the repair began
   * @param queues those in which jobs may be rerun
   */
  Optional<JobName> successorOf(
      JobName part, Produce.JoinLink link, long beganMillis, Set<String> queues);
}
