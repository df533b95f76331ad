package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.queue.Partition;

/** A queue without priorities, times to live, selectors and a pace does not pay for them. */
class PlainCostIT extends QueueOnOneNode {
  @Test
  void usualLifeOfAMessage_writesToNoSortedSet() {
    Map<String, Integer> cheapest =
        cheapestOf(
            () -> {
              queues.produce(orders, "1");
              queues.ack(orders, queues.take(orders));
            });

    assertThat(cheapest).doesNotContainKeys("zadd", "zrem");
    int forLosses = 3 * 3;
    assertThat(sum(cheapest) - forLosses).as("%s", cheapest).isLessThanOrEqualTo(36);
  }

  @Test
  void lifeOfAReturnedMessage_takesNoMoreCommandsThanNeeded() {
    Map<String, Integer> cheapest = cheapestOf(this::life);

    // each of the six round trips ends with a script that raises the position, and all but the
    // sweep raise the counter by which a loss is noticed
    int forLosses = 6 + 6 + 5;
    int forBytesAndRetries = 3 + 1;
    // both consumes, the acknowledgement and the sweep look for batches; the return splits one
    int forBatches = 4 + 6;
    // a command asks one question, and the node remembers its calls like those of clients
    int forPlainScripts = 6;
    assertThat(sum(cheapest) - forLosses - forBytesAndRetries - forBatches - forPlainScripts)
        .as("%s", cheapest)
        .isLessThanOrEqualTo(63);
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
    queues.work.giveBack(new Partition(orders, 0));
  }
}
