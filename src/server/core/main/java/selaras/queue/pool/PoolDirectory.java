package selaras.queue.pool;

import java.time.Duration;
import java.util.List;
import selaras.queue.Partition;
import selaras.store.outage.Gaps;

/** The worker pools at all nodes. Thread-safe. */
public interface PoolDirectory {
  /** A consumer that has a free slot asks for messages well within this time. */
  Duration MAX_SILENCE = Duration.ofSeconds(90);

  /** Notes a pool. Never blocks and never fails, and is cheap if it was noted just before. */
  void note(PoolDescription pool);

  /**
   * Returns the pools that are alive.
   *
   * @param busy the partitions that may have leases
   */
  List<LivePool> live(List<Partition> busy, Gaps gaps);
}
