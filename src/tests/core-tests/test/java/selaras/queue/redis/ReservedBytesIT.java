package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.Ordering;
import selaras.queue.policy.DoesNotFitException;
import selaras.selector.Selector;

/** A consume call leases no more than the bytes that its node has reserved for it. */
class ReservedBytesIT extends QueueOnOneNode {
  private static final Duration LEASE = Duration.ofMinutes(1);
  private static final Consume TEN = new Consume(10, Optional.of(LEASE), false, Optional.empty());

  /** The ways in which the script takes messages. */
  enum Way {
    BATCH(TEN),
    REDELIVERY(TEN),
    KEYS(TEN),
    GROUPS(TEN),
    SELECTOR(TEN.selecting(Optional.of(Selector.of("JMSPriority >= 0")))),
    AUTO_ACK(new Consume(10, Optional.empty(), true, Optional.empty())),
    REQUEST_ID(new Consume(10, Optional.of(LEASE), false, Optional.of("r")));

    @SuppressWarnings("ImmutableEnumChecker")
    final Consume command;

    Way(Consume command) {
      this.command = command;
    }
  }

  private static String body(int chars) {
    return '"' + "x".repeat(chars - 2) + '"';
  }

  private void fill(Way way, int... sizes) {
    if (way == Way.KEYS) {
      queues.define(orders, RedisQueues.DEFAULTS.placed(1, Ordering.KEY));
    }
    for (int size : sizes) {
      switch (way) {
        case KEYS -> queues.produce(orders, RedisQueues.message(body(size), "key" + size));
        case GROUPS -> queues.produce(orders, RedisQueues.ofGroup(body(size), "group" + size));
        default -> queues.produce(orders, body(size));
      }
    }
    if (way == Way.REDELIVERY) {
      queues.consume(orders, 10, LEASE).forEach(it -> queues.nack(orders, it, Duration.ZERO));
    }
  }

  private static Consume within(long bytes, Consume command) {
    return command.dispatched(new Consume.Dispatch(bytes, 0, false));
  }

  private List<Integer> sizes(Consume command) {
    return queues.queue.consume(orders, command).stream()
        .map(it -> it.message().body().length())
        .toList();
  }

  private long needs(Consume command) {
    return catchThrowableOfType(DoesNotFitException.class, () -> sizes(command)).bytes();
  }

  @ParameterizedTest
  @EnumSource
  void firstMessageIsTooLarge_leasesNothing_andReportsEnough(Way way) {
    fill(way, 600, 10);

    long needed = needs(within(300, way.command));

    assertThat(needed).isBetween(600L, 700L);
    assertThat(sizes(within(needed, way.command))).containsExactly(600);
  }

  @ParameterizedTest
  @EnumSource
  void laterMessageIsTooLarge_endsTheBatch_andIsNotOvertaken(Way way) {
    fill(way, 10, 600, 20);

    List<Delivery> first = queues.queue.consume(orders, within(300, way.command));

    assertThat(first).singleElement().matches(it -> !it.isLast());
    assertThat(sizes(TEN)).containsExactly(600, 20);
  }

  @Test
  void repeatedRequest_getsAllOfItsMessagesOrNone() {
    queues.define(orders, RedisQueues.DEFAULTS.placed(4, Ordering.KEY));
    for (int i = 0; i < 8; i++) {
      queues.produce(orders, RedisQueues.message(body(100), "key" + i));
    }
    Consume request = Way.REQUEST_ID.command;
    List<Delivery> first = queues.queue.consume(orders, request);
    assertThat(first).hasSize(8);

    assertThat(needs(within(700, request))).isGreaterThan(700);
    assertThat(queues.queue.consume(orders, within(2_000, request))).isEqualTo(first);
  }
}
