package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.access.Owner;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseOutcome;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.PollWithdrawnException;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;
import selaras.queue.policy.StandbyException;

/** Which consumer with a name gets messages: after the death of another one, or as the only one. */
final class ConsumerTurnsIT extends QueueOnOneNode {
  private static final Duration LEASE = Duration.ofMinutes(10);
  private static final QueuePolicy SINGLE =
      new QueuePolicy(RetryPolicy.DEFAULT, false, true, 0, PacePolicy.FREE);

  private final ConsumerName first = ConsumerName.of(Owner.NOBODY, "first/1", true);
  private final ConsumerName second = ConsumerName.of(Owner.NOBODY, "second/1", true);

  private void produce(int messages) {
    IntStream.rangeClosed(1, messages).forEach(i -> queues.produce(orders, Integer.toString(i)));
  }

  private static Consume request(ConsumerName consumer, int max, Optional<String> pollId) {
    var named = new Consume.Named(consumer, false, List.of());
    return new Consume(max, Optional.of(LEASE), false, Optional.empty())
        .by(Consume.Caller.of(Owner.NOBODY, pollId, Optional.of(named)));
  }

  private List<Delivery> take(ConsumerName consumer, int max) {
    return queues.queue.consume(orders, request(consumer, max, Optional.empty()));
  }

  /** Returns what a consumer has that goes on asking: no bodies while it stands by. */
  private List<String> ask(ConsumerName consumer) {
    for (int i = 0; i < 2; i++) {
      try {
        return RedisQueues.bodies(take(consumer, 10));
      } catch (StandbyException e) {
        assertThat(e).hasMessageContaining("turn");
      }
    }
    return List.of();
  }

  /**
   * Moves the signs of life and the first knocks back, as if the others had asked for this long.
   */
  private void pass(int seconds) {
    Set<String> keys = new HashSet<>();
    for (String kind : List.of("sign", "knock", "doubt")) {
      keys.addAll(queues.store.call(redis -> redis.keys("*{" + orders + "/0}:" + kind + ":*")));
    }
    for (String key : keys) {
      String[] times = queues.store.call(redis -> redis.get(key)).split(" ", -1);
      for (int i = 0; i < times.length; i++) {
        times[i] =
            Long.toString(
                i < 2 ? Long.parseLong(times[i]) - seconds * 1000L : System.currentTimeMillis());
      }
      queues.store.call(redis -> redis.set(key, String.join(" ", times)));
    }
  }

  private void heartbeat(ConsumerName consumer) {
    queues.work.heartbeat(orders, consumer).join();
  }

  private void close(ConsumerName consumer, Optional<String> pollId) {
    queues.work.closed(orders, Owner.NOBODY, consumer, pollId).join();
  }

  private List<Delivery> poll(ConsumerName consumer, String pollId) {
    return queues.queue.consume(orders, request(consumer, 1, Optional.of(pollId)));
  }

  @Test
  void onlyConsumerIsSilent_successorGetsItsMessagesFirst() {
    produce(4);
    List<Delivery> held = take(first, 2);

    assertThat(ask(second)).isEmpty();
    pass(6);

    assertThat(ask(second)).containsExactly("1", "2", "3", "4");
    assertThat(queues.ack(orders, held.get(0))).isNotEqualTo(LeaseOutcome.DONE);
  }

  @Test
  void otherConsumerGivesASign_newOneGoesOnBesideIt() {
    produce(4);
    take(first, 2);
    assertThat(ask(second)).isEmpty();
    pass(1);

    heartbeat(first);

    assertThat(ask(second)).containsExactly("3", "4");
  }

  @Test
  void silentConsumerThatReliesOnItsLeases_keepsThem_butStopsTheQueueOnlyForAWhile() {
    produce(4);
    take(ConsumerName.of(Owner.NOBODY, "worker", false), 2);
    assertThat(ask(second)).isEmpty();

    pass(6);
    assertThat(ask(second)).isEmpty();
    pass(30);
    assertThat(ask(ConsumerName.of(Owner.NOBODY, "has just started", true)))
        .containsExactly("3", "4");
  }

  @Test
  void consumersOfOneProgram_andThoseWithoutAName_neverStandBy() {
    produce(4);
    take(first, 1);

    assertThat(RedisQueues.bodies(take(ConsumerName.of(Owner.NOBODY, "first/2", true), 1)))
        .containsExactly("2");
    assertThat(queues.takeBodies(orders)).containsExactly("3", "4");
  }

  @Test
  void singleActiveConsumer_othersStandBy_untilItHasClosedAndHoldsNothing() {
    queues.define(orders, SINGLE);
    produce(3);
    queues.ack(orders, take(first, 1).get(0));
    assertThat(ask(second)).isEmpty();
    assertThat(ask(ConsumerName.of(Owner.NOBODY, "first/2", true))).isEmpty();
    assertThat(queues.takeBodies(orders)).isEmpty();

    Delivery held = take(first, 1).get(0);
    close(first, Optional.empty());
    assertThat(ask(second)).isEmpty();
    queues.ack(orders, held);

    assertThat(ask(second)).containsExactly("3");
    assertThatThrownBy(() -> take(first, 1)).isInstanceOf(StandbyException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pollThatArrivesAfterItsConsumerHasClosed_delaysNoSuccessor(boolean isSingle) {
    if (isSingle) {
      queues.define(orders, SINGLE);
    }
    produce(2);
    close(first, Optional.of("late"));

    assertThatThrownBy(() -> poll(first, "late")).isInstanceOf(PollWithdrawnException.class);

    assertThat(ask(second)).containsExactly("1", "2");
  }

  @Test
  void pollThatArrivesJustBeforeItsConsumerCloses_delaysNoSuccessor() {
    queues.define(orders, SINGLE);
    produce(2);
    assertThat(poll(first, "unanswered")).hasSize(1);

    close(first, Optional.of("unanswered"));

    assertThat(take(second, 10)).extracting(Delivery::deliveries).containsExactly(1, 1);
  }

  /** The consumers of a JMS session have the same name. */
  @Test
  void nameOfAClosedConsumer_canTakeTheTurnWithAnotherPoll() {
    queues.define(orders, SINGLE);
    produce(1);
    close(first, Optional.of("late"));

    assertThat(RedisQueues.bodies(poll(first, "next"))).containsExactly("1");
  }

  @Test
  void singleActiveConsumer_isReplacedOnlyWhenItFallsSilent() {
    queues.define(orders, SINGLE);
    produce(3);
    take(first, 2);
    assertThat(ask(second)).isEmpty();

    pass(6);
    heartbeat(first);
    assertThat(ask(second)).isEmpty();
    pass(6);

    assertThat(ask(second)).containsExactly("1", "2", "3");
  }
}
