package selaras.testing;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Polls until a condition holds or a timeout has passed. */
public final class Eventually {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private Eventually() {}

  /** Waits up to ten seconds until the condition holds; an exception counts as "not yet". */
  public static void holds(String what, BooleanSupplier condition) {
    holds(what, Duration.ofSeconds(10), condition);
  }

  /** Waits until the condition holds; an exception counts as "not yet". */
  public static void holds(String what, Duration timeout, BooleanSupplier condition) {
    holds(() -> what, timeout, condition);
  }

  /**
   * Waits until the condition holds; an exception counts as "not yet". The description is computed
   * only if the timeout passes, so that it can show the state at that time.
   */
  public static void holds(Supplier<String> what, Duration timeout, BooleanSupplier condition) {
    found(what, timeout, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /**
   * Waits until a count has reached the goal. The timeout applies to each increase, so it detects a
   * stall, and does not depend on how fast the machine does all the work.
   */
  public static void reaches(
      Supplier<String> what, Duration timeout, long goal, LongSupplier count) {
    for (long now = count.getAsLong(); now < goal; now = count.getAsLong()) {
      long before = now;
      holds(what, timeout, () -> count.getAsLong() > before);
    }
  }

  /** Waits until there is a value; an exception counts as "not yet". */
  public static <T> T found(String what, Duration timeout, Supplier<Optional<T>> search) {
    return found(() -> what, timeout, search);
  }

  /** Does the same, and asks for the description only at the timeout. */
  public static <T> T found(Supplier<String> what, Duration timeout, Supplier<Optional<T>> search) {
    long deadline = System.nanoTime() + timeout.toNanos();
    RuntimeException last = null;
    do {
      try {
        Optional<T> found = search.get();
        if (found.isPresent()) {
          return found.get();
        }
        last = null;
      } catch (RuntimeException e) {
        last = e;
      }
      Pause.of(PAUSE);
    } while (System.nanoTime() < deadline);
    throw new AssertionError("not within " + timeout.toSeconds() + " s: " + what.get(), last);
  }
}
