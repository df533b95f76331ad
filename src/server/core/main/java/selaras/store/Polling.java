package selaras.store;

import java.util.function.Supplier;

/**
 * Marks the calls by which a periodic task looks for work. A store may answer such a call without a
 * write to its disks, if the answer is the same as the last one that it has confirmed. The answer
 * may then be outdated, as if the task had been paused after that earlier call.
 */
public final class Polling {
  private static final ThreadLocal<Boolean> IS_ACTIVE = ThreadLocal.withInitial(() -> false);

  private Polling() {}

  /** Marks the calls that this thread begins in the action. */
  public static void run(Runnable action) {
    get(() -> {
      action.run();
      return true;
    });
  }

  public static <T> T get(Supplier<T> action) {
    return with(true, action);
  }

  /** Exempts calls whose answers must be up to date, even if a polling task makes them. */
  public static <T> T exempt(Supplier<T> action) {
    return with(false, action);
  }

  public static boolean isActive() {
    return IS_ACTIVE.get();
  }

  private static <T> T with(boolean isActive, Supplier<T> action) {
    boolean before = isActive();
    IS_ACTIVE.set(isActive);
    try {
      return action.get();
    } finally {
      IS_ACTIVE.set(before);
    }
  }
}
