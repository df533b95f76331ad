package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.redis.RedisQueues.bodies;
import static selaras.queue.redis.Sent.HOUR;
import static selaras.queue.redis.Sent.selecting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.Produce;

/** Selectors on long queues and with many consumers. */
class SelectorsIT extends QueueOnOneNode {
  private static final String RED = "color = 'red'";

  private void produce(List<NewMessage> messages) {
    for (int from = 0; from < messages.size(); from += 1_000) {
      var some = messages.subList(from, Math.min(from + 1_000, messages.size()));
      queues.queue.produce(orders, new Produce(some, Optional.empty(), Optional.empty()));
    }
  }

  private void backlog(int count) {
    produce(
        Collections.nCopies(
            count, new NewMessage("0", Optional.empty(), Duration.ZERO, Optional.empty())));
  }

  private List<Delivery> red(int max) {
    return queues.queue.consume(orders, selecting(max, RED));
  }

  @Test
  void match_thatAnotherConsumerHasMovedToTheBack_comesThere() {
    List.of("a", "b", "c", "d").forEach(it -> queues.produce(orders, Sent.colored(it, "", "red")));
    assertThat(bodies(red(1))).containsExactly("a");
    queues.nack(orders, queues.take(orders), Duration.ZERO);
    var passing = new Consume(1, Optional.empty(), false, Optional.empty()).inOrder(1, 1);
    assertThat(bodies(queues.queue.consume(orders, passing))).containsExactly("c");

    assertThat(bodies(red(2))).containsExactly("d", "b");
  }

  @Test
  void match_behindABacklog_isFoundAndTheBacklogIsReadOnce() {
    queues.define(orders, Sent.roomy(1, Ordering.FIFO));
    backlog(5_000);
    queues.produce(orders, Sent.colored("first", "", "red"));
    Delivery first = red(1).getFirst();

    Map<String, Integer> counts =
        CommandCounts.during(
            redis,
            () -> {
              assertThat(red(1)).isEmpty();
              queues.produce(orders, Sent.with("slow", "", 0, HOUR));
              queues.produce(orders, Sent.with("urgent", "", 9, HOUR));
              queues.nack(orders, first, Duration.ZERO);
              assertThat(bodies(red(5))).containsExactly("urgent", "first", "slow");
            });

    assertThat(counts.get("hget")).isLessThan(100);
    assertThat(queues.take(orders).receipt().messageId().sequence()).isEqualTo("1");
    assertThat(queues.take(orders).deliveries()).isEqualTo(1);
  }

  @Test
  void newLongSelectors_behindRepliesThatNobodyWaitsFor_doNotEachReadThem() {
    queues.define(orders, Sent.roomy(1, Ordering.FIFO));
    produce(IntStream.range(0, 1_100).mapToObj(i -> Sent.colored("" + i, "", "" + i)).toList());
    takeReply(1_000);

    Map<String, Integer> counts =
        CommandCounts.during(redis, () -> IntStream.range(1_001, 1_100).forEach(this::takeReply));

    assertThat(counts.get("hget"))
        .as("every few seconds, and not for each of 99 replies")
        .isLessThan(10_000);
  }

  @Test
  void twoLongSelectors_thatTakeTurnsBehindABacklog_bothKeepTheirPlaces() {
    queues.define(orders, Sent.roomy(1, Ordering.FIFO));
    produce(Collections.nCopies(1_500, Sent.colored("0", "", "x".repeat(1_500))));
    Runnable both =
        () ->
            List.of(5_000, 5_001)
                .forEach(spaces ->
                    assertThat(queues.queue.consume(orders, selecting(1, RED + " ".repeat(spaces))))
                        .isEmpty());
    both.run();

    assertThat(CommandCounts.during(redis, both).getOrDefault("hget", 0)).isLessThan(100);
  }

  private void takeReply(int first) {
    String callers =
        IntStream.range(first, first + 1_000)
            .mapToObj(i -> "color='" + i + "'")
            .collect(Collectors.joining(" OR "));
    assertThat(bodies(queues.queue.consume(orders, selecting(1, callers))))
        .containsExactly("" + first);
  }

  @Test
  void manyMatches_ofBacklogAndBurst_comeInOrderAtTwoNodes() {
    queues.define(orders, Sent.roomy(1, Ordering.FIFO));
    List<NewMessage> all =
        IntStream.range(0, 5_000)
            .mapToObj(i -> Sent.colored("" + i, "", i % 5 == 0 ? "red" : "blue"))
            .toList();
    List<String> expected = IntStream.range(0, 1_000).mapToObj(i -> "" + 5 * i).toList();
    List<String> got = new ArrayList<>();
    try (RedisQueues other = new RedisQueues(redis.uri())) {
      for (List<NewMessage> half : List.of(all.subList(0, 2_500), all.subList(2_500, 5_000))) {
        produce(half);
        assertThat(Sent.browse(queues, orders, 70, RED))
            .isEqualTo(expected.subList(got.size(), got.size() + 500));
        boolean isMore = true;
        for (int call = 0; isMore; call++) {
          RedisQueues node = call % 3 == 0 ? other : queues;
          isMore = got.addAll(bodies(node.queue.consume(orders, selecting(20, RED))));
        }
      }
    }
    assertThat(got).isEqualTo(expected);
  }

  @Test
  @Tag("faults")
  void waitingConsumer_matchBeyondTheRoundsOfOneCall_getsItWithoutAnotherNotification() {
    queues.define(orders, Sent.roomy(1, Ordering.FIFO));
    backlog(101_000);
    queues.produce(orders, Sent.colored("far", "", "red"));
    assertThat(red(1)).isEmpty();

    try (WaitingNode node = new WaitingNode(redis.uri(), HOUR, 10).listening()) {
      assertThat(node.await(orders, selecting(1, RED), WaitingNode.LONG).thenApply(any -> true))
          .succeedsWithin(WaitingNode.LONG);
    }
    assertThat(queues.admin.stats(orders).inFlight()).isEqualTo(1);
  }

  @Test
  void hundredsOfWaitingSelectors_eachGetsItsReplyAndNoneHidesAnother() {
    queues.define(orders, Sent.roomy(2, Ordering.FIFO));
    try (WaitingNode node = new WaitingNode(redis.uri(), HOUR, 1_000).listening()) {
      var waits =
          IntStream.range(0, 300)
              .mapToObj(
                  i -> node.await(orders, selecting(1, "color = '" + i + "'"), WaitingNode.LONG))
              .toList();
      var plain = node.await(orders);
      queues.produce(orders, "for anybody");
      assertThat(WaitingNode.body(plain)).isEqualTo("for anybody");

      long before = CommandCounts.scripts(redis);
      for (int i = 299; i >= 270; i--) {
        queues.produce(orders, Sent.colored("reply " + i, "", "" + i));
        assertThat(WaitingNode.body(waits.get(i))).isEqualTo("reply " + i);
      }

      assertThat(CommandCounts.scripts(redis) - before)
          .as("far fewer than one for each selector")
          .isLessThan(30 * 135);
      produce(
          IntStream.range(0, 270).mapToObj(i -> Sent.colored("reply " + i, "", "" + i)).toList());
      IntStream.range(0, 270)
          .forEach(i -> assertThat(WaitingNode.body(waits.get(i))).isEqualTo("reply " + i));
    }
  }

  @Test
  void requestId_repeatedAtAnotherNode_getsTheSameAnswer() {
    queues.produce(orders, Sent.colored("blue", "", "blue"));
    Consume empty = withId("empty");
    assertThat(queues.queue.consume(orders, empty)).isEmpty();
    queues.produce(orders, Sent.colored("1", "", "red"));
    queues.produce(orders, Sent.colored("2", "", "red"));
    List<Delivery> first = queues.queue.consume(orders, withId("full"));

    try (RedisQueues other = new RedisQueues(redis.uri())) {
      assertThat(other.queue.consume(orders, empty)).isEmpty();
      assertThat(other.queue.consume(orders, withId("full"))).hasSize(1).isEqualTo(first);
      assertThat(bodies(other.queue.consume(orders, withId("next")))).containsExactly("2");
    }
  }

  private static Consume withId(String id) {
    return new Consume(1, Optional.of(HOUR), false, Optional.of(id))
        .selecting(selecting(1, RED).selector());
  }

  @Test
  void candidate_whoseSequenceIsGivenAgain_isNotDelivered() {
    queues.produce(orders, Sent.colored("1", "", "red"));
    queues.produce(orders, Sent.colored("2", "", "red"));
    assertThat(bodies(red(1))).containsExactly("1");
    String extras = PartitionKeys.part(new Partition(orders, 0), "traces");
    String red = queues.store.call(it -> it.hget(extras, "2"));
    queues.store.call(it -> it.hset(extras, "2", red.replace("red", "blue")));

    assertThat(red(1)).isEmpty();
  }

  @Test
  void queue_deletedAndUsedAgain_isSearchedAnew() {
    queues.produce(orders, Sent.colored("old", "", "blue"));
    assertThat(red(1)).isEmpty();
    queues.delete(orders);
    queues.produce(orders, Sent.colored("new", "", "red"));

    assertThat(bodies(red(1))).containsExactly("new");
  }
}
