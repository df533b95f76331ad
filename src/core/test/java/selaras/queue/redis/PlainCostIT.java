package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import selaras.queue.Partition;

/** A queue without priorities, times to live and selectors does not pay for them. */
class PlainCostIT extends QueueOnOneNode {
  /** The commands that vary with time: definitions and the hash of answers are renewed. */
  private static final List<String> INCIDENTAL =
      List.of("evalsha", "eval", "pexpire", "ping", "hget", "hello");

  @Test
  void lifeOfAMessage_takesAFixedNumberOfCommands() {
    life();
    Map<String, Integer> counts = CommandCounts.during(redis, this::life);

    counts.keySet().removeAll(INCIDENTAL);
    assertThat(counts.values().stream().mapToInt(it -> it).sum()).as("%s", counts).isEqualTo(0);
  }

  private void life() {
    queues.produce(orders, "1");
    queues.nack(orders, queues.take(orders), Duration.ZERO);
    queues.ack(orders, queues.take(orders));
    queues.work.giveBack(new Partition(orders, 0));
  }
}
