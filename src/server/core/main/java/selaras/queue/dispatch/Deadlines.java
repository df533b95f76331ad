package selaras.queue.dispatch;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The steps that are due at a later time. Deterministic; not thread-safe. */
final class Deadlines {
  static final long NEVER = Long.MAX_VALUE;

  record Deadline(long nanos, long number, Runnable step) {}

  private final NavigableSet<Deadline> all =
      new TreeSet<>(Comparator.comparingLong(Deadline::nanos).thenComparingLong(Deadline::number));
  private long numbers;

  Deadline at(long nanos, Runnable step) {
    Deadline deadline = new Deadline(nanos, numbers++, step);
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

  void runDue(long now) {
    while (next() <= now) {
      all.removeFirst().step().run();
    }
  }
}
