package selaras.queue.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Credit for a pool. It ends with its first messages unless it is standing, and in any case with a
 * refusal or with its wait.
 *
 * @param number grows with each grant of the pool, so that a repeated grant is recognized
 * @param pollId by which the consumer can withdraw it; empty to leave that to the queues' terms
 * @param max the total of all its messages. A standing grant may be repeated with a higher one
 * @param isStanding whether it may have many results, which takes a pool of one queue and a
 *     {@linkplain Certainty#TRUSTING trusting} grant
 * @param limits a lower maximum for some queues
 * @param queues empty if the pool keeps those of its previous grant
 */
public record CreditGrant(
    int pool,
    long number,
    String pollId,
    int max,
    boolean isStanding,
    Duration waitAtMost,
    Certainty certainty,
    Map<String, Integer> limits,
    Optional<List<PooledQueue>> queues) {
  /** What it takes for a grant to end without messages. */
  public enum Certainty {
    /**
     * Only the end of its wait. The consumer will ask again, so a late notification is harmless.
     */
    TRUSTING,

    /** The store has found the queue empty since the grant arrived, for any consumer. */
    VERIFYING,

    /** A call of its own, which is made at once and ahead of those who wait. */
    LOOKING;

    /** A shorter wait means "now", and is not worth a place in the line. */
    private static final Duration MIN_WAIT_IN_LINE = Duration.ofMillis(50);

    /** Returns {@link #LOOKING} for a consumer that hardly waits, and else this. */
    public Certainty unlessHurried(Duration wait) {
      return wait.compareTo(MIN_WAIT_IN_LINE) < 0 ? LOOKING : this;
    }
  }

  /** Returns the only grant of a pool that has one queue. */
  public static CreditGrant single(int max, Duration wait, Certainty certainty, PooledQueue queue) {
    return new CreditGrant(
        1, 1, "", max, false, wait, certainty, Map.of(), Optional.of(List.of(queue)));
  }

  /** Returns a standing grant of a pool that has one queue. */
  public static CreditGrant standing(long number, int total, Duration wait, PooledQueue queue) {
    return new CreditGrant(
        1,
        number,
        "",
        total,
        true,
        wait,
        Certainty.TRUSTING,
        Map.of(),
        Optional.of(List.of(queue)));
  }

  /** Returns a grant without credit, which stands in for one that is ended before it arrives. */
  static CreditGrant empty(int pool, long number) {
    return new CreditGrant(
        pool, number, "", 0, false, Duration.ZERO, Certainty.TRUSTING, Map.of(), Optional.empty());
  }

  int limitOf(String queue) {
    return limits.getOrDefault(queue, Integer.MAX_VALUE);
  }
}
