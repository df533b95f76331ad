package selaras.input;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Numbers the calls that have no request id of a client, so that Redis remembers them in the same
 * way for the retries of this node. Each open call has a series to itself. Thread-safe.
 */
public final class OwnSeries {
  private final String node;

  /** The latest ids of the series without an open call, the most recently used one first. */
  private final Deque<NumberedId> idle = new ArrayDeque<>();

  private int series;

  /**
   * @param node a random text that no other process uses
   */
  public OwnSeries(String node) {
    this.node = node;
  }

  /** Returns the id for a new call. Its series is not used again until {@link #end}. */
  public synchronized NumberedId begin() {
    NumberedId latest = idle.pollFirst();
    return latest == null
        ? new NumberedId("n:" + node + "~" + series++ + "~", 1)
        : new NumberedId(latest.series(), latest.number() + 1);
  }

  public synchronized void end(NumberedId id) {
    idle.addFirst(id);
  }
}
