package selaras.web.http;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.LongSupplier;

/**
 * Refuses sends to a queue or topic that gets more than the cluster can store, before they are
 * parsed. It takes two signs together: many sends to that destination are in progress, and the
 * oldest has waited for long. So a burst that drains quickly is admitted, and so is a quiet
 * destination while Redis is slow or fails over. Thread-safe.
 */
final class SendAdmission {
  private static final long MAX_DELAY_NANOS = Duration.ofMillis(500).toNanos();

  /** A send costs its size in bytes, within these bounds. */
  private static final int MIN_COST = 32 << 10;

  private static final int MAX_COST = 1 << 20;

  /** The cost that counts as many sends: for one destination, and divided among all busy ones. */
  private static final int DESTINATION_COST = 8 * MAX_COST;

  private static final int NODE_COST = 4 * DESTINATION_COST;
  private static final int ALWAYS_ADMITTED = 8;

  private final LongSupplier nanos;
  private final Map<String, Backlog> backlogs = new HashMap<>();

  private static final class Backlog {
    final SequencedSet<Send> sends = new LinkedHashSet<>();
    long cost;
  }

  private static final class Send {
    final long arrived;
    final int cost;

    Send(long arrived, int bytes) {
      this.arrived = arrived;
      this.cost = Math.clamp(bytes, MIN_COST, MAX_COST);
    }
  }

  SendAdmission(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Counts a send, or throws a 429 with a title that makes the clients of all releases wait and
   * retry.
   *
   * @return ends the send; it may run more than once
   */
  synchronized Runnable admit(String destination, int bytes) {
    Send send = new Send(nanos.getAsLong(), bytes);
    Backlog backlog = backlogs.computeIfAbsent(destination, any -> new Backlog());
    if (backlog.sends.size() >= ALWAYS_ADMITTED
        && backlog.cost >= Math.min(DESTINATION_COST, NODE_COST / backlogs.size())
        && send.arrived - backlog.sends.getFirst().arrived > MAX_DELAY_NANOS) {
      throw Problem.overloaded(
          "messages", "messages are sent faster than the cluster can store them");
    }
    backlog.sends.add(send);
    backlog.cost += send.cost;
    return () -> end(destination, backlog, send);
  }

  private synchronized void end(String destination, Backlog backlog, Send send) {
    if (backlog.sends.remove(send)) {
      backlog.cost -= send.cost;
      if (backlog.sends.isEmpty()) {
        backlogs.remove(destination);
      }
    }
  }
}
