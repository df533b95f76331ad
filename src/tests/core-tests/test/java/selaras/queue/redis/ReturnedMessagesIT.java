package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.LeaseOutcome.DONE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import selaras.async.Background;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.testing.Eventually;

/** Where a message goes that its consumers keep returning. */
class ReturnedMessagesIT extends QueueOnOneNode {
  private static final int MAX_DELIVERIES = RedisQueues.DEFAULTS.maxDeliveries();
  private static final Map<String, String> DEAD_ON_CONSUME =
      Map.of(QueueDefinition.DEAD_ON_CONSUME, "");

  private Delivery endLease(Delivery delivery) {
    queues.queue.settle(
        orders, new LeaseCommand.EndLease(delivery.receipt().toString(), Optional.empty()));
    return delivery;
  }

  private Delivery useUpDeliveries() {
    queues.produce(orders, "bad");
    for (int i = 1; i < MAX_DELIVERIES; i++) {
      endLease(queues.take(orders));
    }
    return endLease(queues.take(orders));
  }

  @Test
  void backAfter_messagesThatAlwaysReturn_takeTurnsWithTheOthers() {
    List.of("a", "b", "c").forEach(body -> queues.produce(orders, body));
    Consume command = new Consume(1, Optional.empty(), false, Optional.empty()).inOrder(1, 2);
    List<String> seen = new ArrayList<>();

    for (int i = 0; i < 8; i++) {
      seen.add(endLease(queues.queue.consume(orders, command).get(0)).message().body());
    }

    assertThat(seen).containsExactly("a", "a", "b", "b", "c", "c", "a", "b");
  }

  @Test
  void deadOnConsume_lastConsumerCanStillAcknowledge() {
    queues.define(orders, RedisQueues.DEFAULTS.withProperties(DEAD_ON_CONSUME));
    Delivery last = useUpDeliveries();
    queues.extend(orders, last, Duration.ofMillis(1));

    Eventually.holds("the lease ends", () -> queues.work.sweep(new Partition(orders, 0)) == 1);

    assertThat(queues.ack(orders, last)).isEqualTo(DONE);
    assertThat(queues.admin.deadLetters(orders, "", 10)).isEmpty();
  }

  @Test
  void deadLetter_movesWithoutTheTimer_afterAConsumeOrARejection() {
    String target = orders + "-dead";
    queues.define(
        orders,
        MessageMovesIT.definition(Duration.ZERO, Optional.of(target))
            .withProperties(DEAD_ON_CONSUME));
    try (var timer = Background.serial()) {
      queues.moves.start(Duration.ofHours(1), List::of, timer);
      useUpDeliveries();
      queues.produce(orders, "good");

      Delivery next = queues.take(orders);

      assertThat(next.message().body()).isEqualTo("good");
      Eventually.holds("the dead letter moves", () -> queues.admin.stats(target).depth() == 1);
      queues.reject(orders, next);
      Eventually.holds("the dead letter moves", () -> queues.admin.stats(target).depth() == 2);
    }
  }
}
