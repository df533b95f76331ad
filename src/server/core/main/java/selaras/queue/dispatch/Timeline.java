package selaras.queue.dispatch;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The time, the order of events, and the steps that are due later. Deterministic; not thread-safe.
 */
final class Timeline {
  static final long NEVER = Long.MAX_VALUE;

  record Deadline(long nanos, long number, Runnable step) {}

  private final NavigableSet<Deadline> all =
      new TreeSet<>(Comparator.comparingLong(Deadline::nanos).thenComparingLong(Deadline::number));
  private long events;
  private long now;

  /** The time never goes back. */
  void advanceTo(long nanos) {
    now = nanos;
  }

  long now() {
    return now;
  }

  /** Returns a number above all earlier ones, so that a lease is known to follow a grant. */
  long event() {
    return ++events;
  }

  Deadline at(long nanos, Runnable step) {
    Deadline deadline = new Deadline(nanos, event(), step);
    all.add(deadline);
    return deadline;
  }

  /**
   * @param deadline may be null
   */
  void cancel(Deadline deadline) {
    if (deadline != null) {
      all.remove(deadline);
    }
  }

  long next() {
    return all.isEmpty() ? NEVER : all.first().nanos();
  }

  void runDue() {
    while (next() <= now) {
      all.removeFirst().step().run();
    }
  }
}
