package selaras.credit;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Divides a pool's credit among its queues: highest priority first, and by weight among equals.
 * This is stride scheduling (Waldspurger and Weihl, 1995). A queue that has been idle saves up
 * nothing, so it cannot crowd out the others when it returns. Deterministic; not thread-safe.
 */
public final class CreditShares {
  public static final int MAX_PRIORITY = 1_000;
  public static final int MAX_WEIGHT = 1_000;

  private static final long STRIDE = 1L << 20;

  /** The place of one queue in the rotation. */
  public static class Share {
    private final Level level;
    private final int weight;
    private long pass;

    protected Share(CreditShares shares, int priority, int weight) {
      this.level = shares.levels.computeIfAbsent(priority, Level::new);
      this.weight = weight;
    }

    /** Lets the queue begin so many of its own turns later. */
    public void delay(double turns) {
      pass += (long) (turns * STRIDE / weight);
    }

    private long nextPass() {
      return Math.max(pass, level.pass);
    }

    private boolean precedes(Share other) {
      return level == other.level
          ? nextPass() < other.nextPass()
          : level.priority > other.level.priority;
    }

    private void charge() {
      level.pass = nextPass();
      pass = level.pass + STRIDE / weight;
    }
  }

  /** The queues of one priority, with the pass of the one that was served last. */
  private static final class Level {
    final int priority;
    long pass;

    Level(int priority) {
      this.priority = priority;
    }
  }

  private final Map<Integer, Level> levels = new LinkedHashMap<>();

  /**
   * Returns the credit of each queue that gets any.
   *
   * @param candidates the queues that may have messages
   * @param limit the most that a queue may get
   */
  public <S extends Share> Map<S, Integer> divide(
      int credit, Collection<S> candidates, ToIntFunction<S> limit) {
    Map<S, Integer> given = new LinkedHashMap<>();
    for (int left = credit; left > 0; left--) {
      S best = null;
      for (S candidate : candidates) {
        if ((best == null || ((Share) candidate).precedes(best))
            && given.getOrDefault(candidate, 0) < limit.applyAsInt(candidate)) {
          best = candidate;
        }
      }
      if (best == null) {
        break;
      }
      ((Share) best).charge();
      given.merge(best, 1, Integer::sum);
    }
    return given;
  }
}
