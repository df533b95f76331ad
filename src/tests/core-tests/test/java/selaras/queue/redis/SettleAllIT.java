package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.LeaseOutcome.DONE;
import static selaras.queue.LeaseOutcome.NOT_LATEST;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Ordering;
import selaras.queue.QueueStats;

/** One call returns or extends many messages. */
class SettleAllIT extends QueueOnOneNode {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Optional<String> NO_ID = Optional.empty();

  enum Leases {
    BATCHED,
    SINGLE,
    ENDED
  }

  private List<Delivery> lease(int count, int partitions, Leases kind) {
    queues.define(orders, RedisQueues.DEFAULTS.placed(partitions, Ordering.FIFO).withoutLimits());
    IntStream.range(0, count).forEach(i -> queues.produce(orders, "" + i));
    List<Delivery> all = queues.consume(orders, count, LONG);
    assertThat(all).hasSize(count);
    if (kind == Leases.SINGLE) {
      assertThat(settle(all, it -> new LeaseCommand.Extend(it, Optional.of(LONG), NO_ID)))
          .containsOnly(DONE);
    } else if (kind == Leases.ENDED) {
      assertThat(settle(all, it -> new LeaseCommand.EndLease(it, NO_ID))).containsOnly(DONE);
    }
    return all;
  }

  private List<LeaseOutcome> settle(List<Delivery> all, Function<String, LeaseCommand> command) {
    var commands = all.stream().map(it -> it.receipt().toString()).map(command).toList();
    return queues.work.settleAll(orders, commands).join();
  }

  private List<LeaseOutcome> handBack(List<Delivery> all, Optional<String> id) {
    return settle(all, it -> new LeaseCommand.HandBack(it, id));
  }

  @ParameterizedTest
  @EnumSource(Leases.class)
  void handBack_keepsTheOrder_andCostsNoAttempt(Leases kind) {
    List<Delivery> all = lease(4, 1, kind);
    queues.produce(orders, "4");

    assertThat(handBack(all.subList(1, 4), NO_ID)).containsExactly(DONE, DONE, DONE);

    assertThat(queues.ack(orders, all.get(0))).isEqualTo(DONE);
    assertThat(queues.ack(orders, all.get(1))).isEqualTo(NOT_LATEST);
    assertThat(queues.admin.stats(orders))
        .extracting(QueueStats::depth, QueueStats::inFlight)
        .containsExactly(4L, 0L);
    List<Delivery> again = queues.consume(orders, 10, LONG);
    assertThat(RedisQueues.bodies(again)).containsExactly("1", "2", "3", "4");
    assertThat(again).allMatch(it -> it.receipt().delivery() == 1);
  }

  @ParameterizedTest
  @EnumSource(Leases.class)
  void handBack_withStaleAndDuplicateReceipts_answersARetryAlike(Leases kind) {
    List<Delivery> all = lease(3, 1, kind);
    queues.ack(orders, all.get(1));
    List<Delivery> mixed = List.of(all.get(2), all.get(1), all.get(0), all.get(2));

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(handBack(mixed, Optional.of("id")))
          .containsExactly(DONE, NOT_LATEST, DONE, NOT_LATEST);
    }
    assertThat(queues.takeBodies(orders)).containsExactly("0", "2");
  }

  @ParameterizedTest
  @EnumSource(names = {"BATCHED", "SINGLE"})
  void handBack_needsNoCommandForEachMessage(Leases kind) {
    List<Delivery> all = lease(40, 1, kind);
    var counts =
        CommandCounts.during(redis, () -> assertThat(handBack(all, NO_ID)).containsOnly(DONE));
    assertThat(counts).allSatisfy((command, count) -> assertThat(count).as(command).isLessThan(30));
  }

  @Test
  void nack_inSeveralPartitions_delaysEachMessage() {
    List<Delivery> all = lease(20, 3, Leases.BATCHED);
    queues.ack(orders, all.get(7));

    var outcomes = settle(all, it -> new LeaseCommand.Nack(it, LONG, Optional.of("id")));

    assertThat(outcomes).containsOnlyOnce(NOT_LATEST).element(7).isEqualTo(NOT_LATEST);
    assertThat(queues.admin.stats(orders).delayed()).isEqualTo(19);
  }
}
