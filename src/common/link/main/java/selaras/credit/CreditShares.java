package selaras.credit;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Divides a pool's credit among its queues: highest priority first, and by weight among equals.
 * This is stride scheduling (Waldspurger and Weihl, 1995). A queue that has been idle saves up
 * nothing, so it cannot crowd out the others when it returns. Deterministic; not thread-safe.
 *
 * <p>A queue with a backlog takes several turns at once, and waits longer in return, because
 * messages of one queue share the calls that lease and acknowledge them.
 */
public final class CreditShares {
  public static final int MAX_PRIORITY = 1_000;
  public static final int MAX_WEIGHT = 1_000;

  private static final long STRIDE = 1L << 20;
  private static final int MAX_TURNS = 32;
  private static final int TURNS_GROWTH = 4;

  /** The place of one queue in the rotation. */
  public static class Share {
    private final Level level;
    private final int weight;
    private long pass;
    private int turns = 1;

    protected Share(CreditShares shares, int priority, int weight) {
      this.level = shares.levels.computeIfAbsent(priority, Level::new);
      this.weight = weight;
    }

    /** Lets the queue begin so many of its own turns later. */
    public void delay(double turns) {
      pass += (long) (turns * STRIDE / weight);
    }

    /** Shortens what is left of a delay to one turn. */
    public void endDelay() {
      pass = Math.min(pass, level.pass + STRIDE / weight);
    }

    /** Notes how much of its credit the queue has used, and whether it may have more messages. */
    public void used(int messages, int credit, boolean hasMore) {
      turns = hasMore && messages == credit ? Math.min(TURNS_GROWTH * turns, MAX_TURNS) : 1;
      pass -= (credit - Math.max(messages, 1)) * (STRIDE / weight);
    }

    private long nextPass() {
      return Math.max(pass, level.pass);
    }

    private boolean precedes(Share other) {
      return level == other.level
          ? nextPass() < other.nextPass()
          : level.priority > other.level.priority;
    }

    private void charge(int credit) {
      level.pass = nextPass();
      pass = level.pass + credit * (STRIDE / weight);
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
    int left = credit;
    while (left > 0) {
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
      int allowed = limit.applyAsInt(best) - given.getOrDefault(best, 0);
      int part = Math.min(((Share) best).turns, Math.min(left, allowed));
      ((Share) best).charge(part);
      given.merge(best, part, Integer::sum);
      left -= part;
    }
    return given;
  }
}
