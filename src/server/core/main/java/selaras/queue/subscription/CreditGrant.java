package selaras.queue.subscription;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Credit for a pool, which lasts until it has brought messages or its wait is over.
 *
 * @param number grows with each grant of the pool, so that a repeated grant is recognized
 * @param limits a lower maximum for some queues
 * @param queues empty if the pool keeps those of its previous grant
 */
public record CreditGrant(
    int pool,
    long number,
    String pollId,
    int max,
    Duration waitAtMost,
    Map<String, Integer> limits,
    Optional<List<PooledQueue>> queues) {
  int limitOf(String queue) {
    return limits.getOrDefault(queue, max);
  }
}
