package selaras.queue;

import java.util.List;
import java.util.function.Predicate;

/** The operations of a {@link Housekeeper} on the queues. */
public interface QueueMaintenance {
  /** Returns the partitions of all known queues. */
  List<Partition> partitions();

  /** Leaves out partitions that have been empty for some seconds, and need no housekeeping. */
  default List<Partition> active(List<Partition> partitions) {
    return partitions;
  }

  /**
   * Makes the messages of a partition ready again whose lease or delay has ended, turns messages
   * that were delivered too often into dead letters, removes messages that are older than the queue
   * keeps them, and samples the totals from which the rates are computed. The call is atomic, and
   * several nodes may make it at once.
   *
   * @return the number of messages moved or removed, which is bounded for each call
   */
  int sweep(Partition partition);

  /**
   * Sweeps many small partitions in few round trips.
   *
   * @return those that still need a {@link #sweep}, because they are large, had work or could not
   *     be reached
   */
  default List<Partition> skim(List<Partition> partitions) {
    return partitions;
  }

  /**
   * Finishes deletions of queues that a node began and did not finish.
   *
   * @param mine whether the caller owns a partition; it finishes the deletions of queues whose
   *     first partition it owns
   * @return whether any of them was being deleted, by whichever node
   */
  boolean finishDeletions(Predicate<Partition> mine);
}
