package selaras.client.queue;

import selaras.credit.CreditShares;

/**
 * How a queue shares a worker pool with the others.
 *
 * @param concurrency the most handlers that this queue may run, if that is below the pool's limit
 * @param priority from 0 to 1,000. A free slot goes to a lower priority only if no higher one has a
 *     message
 * @param weight from 1 to 1,000. Busy queues of equal priority get messages in this proportion
 */
public record PoolShare(int concurrency, int priority, int weight) {
  /** Checks the ranges. */
  public PoolShare {
    check("concurrency", concurrency, 1, Integer.MAX_VALUE);
    check("priority", priority, 0, CreditShares.MAX_PRIORITY);
    check("weight", weight, 1, CreditShares.MAX_WEIGHT);
  }

  private static void check(String name, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(name + ": " + value + "; must be " + min + " to " + max);
    }
  }

  /** Returns a share without a limit of its own, with priority 0 and weight 1. */
  public static PoolShare defaults() {
    return new PoolShare(Integer.MAX_VALUE, 0, 1);
  }

  /** Limits the queue's handlers. With 1, its messages are handled in order. */
  public PoolShare withConcurrency(int most) {
    return new PoolShare(most, priority, weight);
  }

  public PoolShare withPriority(int its) {
    return new PoolShare(concurrency, its, weight);
  }

  public PoolShare withWeight(int its) {
    return new PoolShare(concurrency, priority, its);
  }
}
