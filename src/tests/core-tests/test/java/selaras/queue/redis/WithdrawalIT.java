package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.queue.LeaseOutcome.DONE;
import static selaras.queue.LeaseOutcome.NOT_LATEST;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.MessageId;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.QueueDefinition;
import selaras.queue.policy.PollWithdrawnException;
import selaras.testing.Eventually;

/** Tests the return of messages whose response has not reached the consumer. */
class WithdrawalIT extends QueueOnOneNode {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Owner ANN = new Owner("ann");

  private void produce(int count) {
    var messages =
        IntStream.range(0, count).mapToObj(i -> RedisQueues.message("" + i, "key-" + i)).toList();
    queues.queue.produce(orders, new Produce(messages, Optional.empty(), Optional.empty()));
  }

  private List<Delivery> poll(String id, int max, Duration lease) {
    Consume command = new Consume(max, Optional.of(lease), false, Optional.empty());
    return queues.queue.consume(
        orders, command.by(Consume.Caller.of(ANN, Optional.of(id), Optional.empty())));
  }

  private int withdraw(String id, Owner owner, MessageId... except) {
    return queues
        .work
        .withdraw(orders, new Consume.Withdrawal(id, List.of(except), owner, Optional.empty()))
        .join();
  }

  @Test
  void withdraw_returnsOnlyThatPollInOrderAndUncounted() {
    produce(5);
    List<Delivery> lost = poll("lost", 2, LONG);
    Delivery other = poll("other", 1, LONG).get(0);

    assertThat(withdraw("lost", ANN)).isEqualTo(2);
    assertThat(withdraw("lost", ANN)).isZero();

    List<Delivery> again = queues.consume(orders, 10, LONG);
    assertThat(RedisQueues.bodies(again)).containsExactly("0", "1", "3", "4");
    assertThat(again).allMatch(delivery -> delivery.deliveries() == 1);
    assertThat(withdraw("lost", ANN)).as("the next consumer keeps them").isZero();
    assertThat(queues.ack(orders, lost.get(0))).isEqualTo(NOT_LATEST);
    assertThat(queues.ack(orders, other)).isEqualTo(DONE);
  }

  @Test
  void withdraw_severalPartitions_leavesOnlyTheExceptedMessage() {
    queues.define(orders, RedisQueues.DEFAULTS.placed(4, Ordering.KEY));
    produce(10);
    Delivery kept = poll("twice", 10, LONG).get(0);

    assertThat(withdraw("twice", ANN, kept.receipt().messageId())).isEqualTo(9);
    assertThat(queues.ack(orders, kept)).isEqualTo(DONE);
  }

  @Test
  void withdraw_byAnotherPrincipalOrOfAnUnknownQueue_returnsNothing() {
    assertThat(withdraw("earlier", ANN)).isZero();
    produce(1);
    poll("mine", 1, LONG);

    assertThat(withdraw("mine", new Owner("bob"))).isZero();
    assertThat(withdraw("mine", ANN)).isEqualTo(1);
  }

  @Test
  void poll_thatArrivesAfterItsWithdrawal_leasesNothing() {
    withdraw("late", ANN);
    withdraw("other", new Owner("bob"));
    produce(1);

    assertThatThrownBy(() -> poll("late", 1, LONG)).isInstanceOf(PollWithdrawnException.class);
    assertThat(poll("other", 1, LONG)).hasSize(1);
  }

  @Test
  void withdraw_afterTheLeaseHasEnded_stillDoesNotCount() {
    produce(1);
    poll("late", 1, Duration.ofMillis(1));
    Eventually.holds("ready again", () -> queues.work.sweep(new Partition(orders, 0)) == 1);

    assertThat(withdraw("late", ANN)).isEqualTo(1);
    assertThat(queues.take(orders).deliveries()).isEqualTo(1);
  }

  @Test
  void withdraw_amongMoreLeasesThanAPageHas_findsAll() {
    queues.define(
        orders,
        new QueueDefinition(1, Ordering.FIFO, 3, LONG, 5_000, 5_000, 2_000, Duration.ofMinutes(5)));
    for (int i = 0; i < 40; i++) {
      produce(30);
      assertThat(poll("poll-" + i, 30, LONG)).hasSize(30);
    }

    assertThat(withdraw("poll-7", ANN)).isEqualTo(30);
  }
}
