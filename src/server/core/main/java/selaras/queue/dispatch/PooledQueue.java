package selaras.queue.dispatch;

import selaras.queue.Consume;

/**
 * A queue of a pool.
 *
 * @param terms how the queue is consumed
 * @param check runs before each lease, since permissions can change, and throws why the consumer
 *     may not have messages now
 * @param isRefused whether the check has failed already, so that the queue must not be waited for
 */
public record PooledQueue(
    String name, int priority, int weight, Consume terms, Runnable check, boolean isRefused) {
  /** Runs the check once. */
  public static PooledQueue checked(
      String name, int priority, int weight, Consume terms, Runnable check) {
    try {
      check.run();
      return new PooledQueue(name, priority, weight, terms, check, false);
    } catch (RuntimeException refusal) { // the first lease reports it
      return new PooledQueue(name, priority, weight, terms, check, true);
    }
  }

  /** Returns the only queue of a consumer that is checked elsewhere. */
  public static PooledQueue sole(String name, Consume terms) {
    return new PooledQueue(name, 0, 1, terms, () -> {}, false);
  }
}
