package selaras.consensus;

import java.time.Duration;

/**
 * Measures how long the Raft log has waited for its disk. A leader with a hanging disk would remain
 * leader, since it still sends heartbeats, but it could commit nothing. Not thread-safe.
 */
public final class DiskWatch {
  /** An idle log is sampled rarely, but a leader's write causes a sample within this time. */
  private static final long UNSEEN_MAX = Duration.ofMillis(100).toNanos();

  private long written = Long.MIN_VALUE;
  private long since;
  private boolean wasIdle;

  /**
   * Returns the nanoseconds for which entries have waited while none was written.
   *
   * @param written the index of the last log entry that is on the disk
   * @param last the index of the last log entry
   */
  public long stalledFor(long written, long last, long now) {
    if (written >= last || written != this.written) {
      since = now;
    } else if (wasIdle) {
      since = now - Math.min(now - since, UNSEEN_MAX);
    }
    this.written = written;
    wasIdle = written >= last;
    return now - since;
  }
}
