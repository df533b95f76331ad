package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.Ordering;
import selaras.queue.QueueDefinition;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;

/** When a message that has failed comes again, and which of its deliveries count. */
final class RetriesIT extends QueueOnOneNode {
  private static final Duration HOUR = Duration.ofHours(1);

  private void define(Ordering ordering, int deliveries, RetryPolicy retry) {
    queues.define(
        orders,
        new QueueDefinition(1, ordering, deliveries, HOUR, 50, 40, 2_000, HOUR)
            .withPolicy(new QueuePolicy(retry, false, false, 0, PacePolicy.FREE)));
  }

  /** Fails the next message, lets its delay pass, and returns that in whole hours. */
  private long hoursAfterAFailure() {
    queues.fail(orders, queues.take(orders));
    long hours = 0;
    for (; queues.admin.stats(orders).delayed() > 0; hours++) {
      queues.shortenDelays(orders, HOUR);
    }
    return hours;
  }

  private void excuse() {
    String receipt = queues.take(orders).receipt().toString();
    queues.queue.settle(orders, new LeaseCommand.Excuse(receipt, "", Optional.empty()));
  }

  @Test
  void failures_comeAtOnceThenAfterGrowingDelays_untilTheLastMakesADeadLetter() {
    define(Ordering.FIFO, 7, new RetryPolicy(2, HOUR, 3, HOUR.multipliedBy(10), 0));
    queues.produce(orders, "1");

    assertThat(Stream.generate(this::hoursAfterAFailure).limit(7))
        .containsExactly(0L, 0L, 1L, 3L, 9L, 10L, 0L);
    assertThat(queues.admin.stats(orders).dead()).isEqualTo(1);
  }

  @Test
  void jitter_onlyLengthensADelay_andByDifferentTimes() {
    define(
        Ordering.FIFO,
        100,
        new RetryPolicy(0, HOUR.multipliedBy(10), 1, HOUR.multipliedBy(10), 50));
    queues.produce(orders, "1");

    assertThat(Stream.generate(this::hoursAfterAFailure).limit(30).distinct())
        .hasSizeGreaterThan(1)
        .allMatch(hours -> hours >= 10 && hours <= 15);
  }

  @Test
  void ownDelayOfAConsumer_winsOverThePolicy() {
    define(Ordering.FIFO, 5, RetryPolicy.fixed(HOUR));
    queues.produce(orders, "1");

    queues.nack(orders, queues.take(orders), Duration.ZERO);

    assertThat(queues.takeBodies(orders)).containsExactly("1");
  }

  @Test
  void delayedRetry_holdsUpOnlyItsKey() {
    define(Ordering.KEY, 5, RetryPolicy.fixed(HOUR));
    queues.produce(orders, RedisQueues.message("1", "a"));
    queues.produce(orders, RedisQueues.message("2", "a"));
    queues.produce(orders, RedisQueues.message("3", "b"));

    queues.fail(orders, queues.take(orders));

    assertThat(queues.takeBodies(orders)).containsExactly("3");
    queues.shortenDelays(orders, HOUR);
    assertThat(queues.takeBodies(orders)).containsExactly("1");
  }

  @Test
  void excusedDeliveries_countNeitherForTheDelayNorForADeadLetter_andLeaveNoKey() {
    define(Ordering.FIFO, 3, new RetryPolicy(0, HOUR, 2, HOUR.multipliedBy(100), 0));
    queues.produce(orders, "1");
    for (int i = 0; i < 5; i++) {
      excuse();
    }

    assertThat(Stream.generate(this::hoursAfterAFailure).limit(2)).containsExactly(1L, 2L);
    Delivery last = queues.take(orders);
    assertThat(last.deliveries()).isEqualTo(8);
    queues.ack(orders, last);
    Set<String> keys = queues.store.call(redis -> redis.keys("*{" + orders + "/0}:e*"));
    assertThat(keys).isEmpty();
  }

  @Test
  void defaults_retryAtOnce_andOutlastAMinute() {
    define(Ordering.FIFO, 5, RetryPolicy.DEFAULT);
    queues.produce(orders, "1");
    assertThat(hoursAfterAFailure()).isZero();

    double waits = 0;
    for (int i = 0; i < 3; i++) {
      long before = System.currentTimeMillis();
      queues.fail(orders, queues.take(orders));
      String delayed = "selaras:q:{" + orders + "/0}:delayed";
      waits += queues.store.call(redis -> redis.zscore(delayed, "1")) - before;
      queues.shortenDelays(orders, HOUR);
    }

    assertThat(waits).isGreaterThan(60_000);
    assertThat(queues.takeBodies(orders)).containsExactly("1");
  }
}
