package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.queue.Partition;

/**
 * A queue without priorities, times to live, selectors and a pace does not pay for them. Each bound
 * counts all commands that Redis runs, with the scripts themselves and the end of each round trip.
 */
class PlainCostIT extends QueueOnOneNode {
  @Test
  void usualLifeOfAMessage_writesToNoSortedSet() {
    Map<String, Integer> cheapest =
        cheapestOf(() -> {
          queues.produce(orders, "1");
          queues.ack(orders, queues.take(orders));
        });

    assertThat(cheapest).doesNotContainKeys("zadd", "zrem");
    assertThat(sum(cheapest)).as("%s", cheapest).isLessThanOrEqualTo(45);
  }

  @Test
  void lifeOfAReturnedMessage_takesNoMoreCommandsThanNeeded() {
    Map<String, Integer> cheapest = cheapestOf(this::life);

    assertThat(sum(cheapest)).as("%s", cheapest).isLessThanOrEqualTo(100);
  }

  /** Tries several times, since a node renews definitions and samples now and then. */
  private Map<String, Integer> cheapestOf(Runnable calls) {
    return Stream.generate(() -> CommandCounts.during(redis, calls))
        .limit(30)
        .min(Comparator.comparingInt(PlainCostIT::sum))
        .orElseThrow();
  }

  private static int sum(Map<String, Integer> counts) {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  private void life() {
    queues.produce(orders, "1");
    queues.nack(orders, queues.take(orders), Duration.ZERO);
    queues.ack(orders, queues.take(orders));
    queues.work.sweep(new Partition(orders, 0));
  }
}
