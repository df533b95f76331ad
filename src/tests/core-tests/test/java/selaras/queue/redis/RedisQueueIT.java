package selaras.queue.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.LeaseOutcome.DONE;
import static selaras.queue.LeaseOutcome.NOT_LATEST;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.params.SetParams;
import selaras.access.Capacity;
import selaras.access.PrincipalShare;
import selaras.async.Futures;
import selaras.input.NumberedId;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueStats;
import selaras.queue.Receipt;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;
import selaras.testing.Eventually;

@Tag("smoke")
class RedisQueueIT extends QueueOnOneNode {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(20);

  @Test
  void consume_severalProduced_oldestFirst() {
    List<String> sent = produce(25);

    assertThat(queues.takeBodies(orders)).isEqualTo(sent.subList(0, 10));
    assertThat(queues.takeBodies(orders)).isEqualTo(sent.subList(10, 20));
    assertThat(queues.takeBodies(orders)).isEqualTo(sent.subList(20, 25));
    assertThat(queues.takeBodies(orders)).isEmpty();
  }

  @Test
  void consume_namesMadeToCollide_queuesDoNotMix() {
    List<String> names = List.of(orders, orders + "/0", orders + "/0}:ready", "{", "}", "%7D");

    names.forEach(name -> queues.produce(name, '"' + name + '"'));

    assertThat(names)
        .allSatisfy(name -> assertThat(queues.takeBodies(name)).containsExactly('"' + name + '"'));
  }

  @Test
  void consume_leaseOver_redeliveredBeforeYounger() {
    produce(3);
    Delivery first = queues.consume(orders, 1, SHORT).get(0);
    awaitDepth(3);

    List<Delivery> again = queues.consume(orders, 10, LONG);

    assertThat(RedisQueues.bodies(again)).containsExactly("0", "1", "2");
    assertThat(again.get(0).deliveries()).isEqualTo(2);
    assertThat(again.get(0).message()).isEqualTo(first.message());
  }

  @Test
  void consume_batchReachesItsBytes_endsWithThatMessage() {
    String big = '"' + "-".repeat(600) + '"';
    IntStream.range(0, 3).forEach(i -> queues.produce(orders, big));

    assertThat(queues.takeBodies(orders)).hasSize(2);
    assertThat(queues.takeBodies(orders)).hasSize(1);
  }

  @Test
  void consume_autoAck_goneAtOnce() {
    produce(2);

    queues.queue.consume(orders, new Consume(2, Optional.of(LONG), true, Optional.empty()));

    QueueStats stats = queues.admin.stats(orders);
    assertThat(stats.depth() + stats.inFlight()).isZero();
    assertThat(stats.acknowledged()).isEqualTo(2);
    assertNothingStored();
  }

  @Test
  void ack_latestReceipt_messageGoneAndNothingLeftBehind() {
    produce(1);
    Delivery taken = queues.take(orders);

    assertThat(queues.ack(orders, taken)).isEqualTo(DONE);
    assertThat(queues.ack(orders, taken)).isEqualTo(NOT_LATEST);
    assertNothingStored();
  }

  @Test
  void ack_leaseOverButNotDeliveredAgain_done() {
    produce(1);
    Delivery taken = queues.consume(orders, 1, SHORT).get(0);
    awaitDepth(1);
    queues.work.sweep(new Partition(orders, 0));

    assertThat(queues.ack(orders, taken)).isEqualTo(DONE);
    assertThat(queues.takeBodies(orders)).isEmpty();
    assertNothingStored();
  }

  @Test
  void settle_receiptOfAnEarlierDelivery_refusedAndNothingChanges() {
    produce(1);
    Delivery stale = queues.consume(orders, 1, SHORT).get(0);
    awaitDepth(1);
    Delivery latest = queues.take(orders);

    assertThat(queues.ack(orders, stale)).isEqualTo(NOT_LATEST);
    assertThat(queues.nack(orders, stale, Duration.ZERO)).isEqualTo(NOT_LATEST);
    assertThat(queues.extend(orders, stale, SHORT)).isEqualTo(NOT_LATEST);
    assertThat(queues.admin.stats(orders).inFlight()).isEqualTo(1);
    assertThat(queues.ack(orders, latest)).isEqualTo(DONE);
  }

  @Test
  void settle_receiptOfAnotherQueue_refused() {
    produce(1);
    Delivery taken = queues.take(orders);

    assertThat(queues.ack(orders + "-other", taken)).isEqualTo(NOT_LATEST);
    assertThat(queues.ack(orders, taken)).isEqualTo(DONE);
  }

  @Test
  void nack_noDelay_deliveredAgainAtItsOldPlace() {
    produce(2);
    Delivery first = queues.take(orders);

    assertThat(queues.nack(orders, first, Duration.ZERO)).isEqualTo(DONE);

    assertThat(queues.ack(orders, first)).isEqualTo(NOT_LATEST);
    assertThat(queues.takeBodies(orders)).containsExactly("0", "1");
  }

  @Test
  void nack_delay_hiddenUntilItIsOver() {
    produce(2);
    queues.nack(orders, queues.take(orders), LONG);

    assertThat(queues.admin.stats(orders).delayed()).isEqualTo(1);
    assertThat(queues.takeBodies(orders)).containsExactly("1");
    queues.shortenDelays(orders, LONG);
    awaitDepth(1);
    assertThat(queues.takeBodies(orders)).containsExactly("0");
  }

  @Test
  void extend_leasedMessage_leaseEndsAsLateOrEarlyAsSaid() {
    produce(1);
    Delivery taken = queues.consume(orders, 1, Duration.ofMillis(200)).get(0);

    assertThat(queues.extend(orders, taken, LONG)).isEqualTo(DONE);
    Double end =
        queues.store.call(c -> c.zscore(key("leased"), taken.receipt().messageId().sequence()));
    assertThat(end).isGreaterThan(System.currentTimeMillis() + 20_000);
    assertThat(queues.extend(orders, taken, SHORT)).isEqualTo(DONE);
    awaitDepth(1);
  }

  @Test
  void consume_deliveredTooOften_becomesADeadLetter() {
    produce(2);
    for (int delivery = 1; delivery <= RedisQueues.DEFAULTS.maxDeliveries(); delivery++) {
      Delivery taken = queues.consume(orders, 1, SHORT).get(0);
      assertThat(taken.deliveries()).isEqualTo(delivery);
      awaitDepth(2);
    }

    assertThat(queues.takeBodies(orders)).containsExactly("1");
    assertThat(queues.admin.deadLetters(orders, "", 10))
        .singleElement()
        .satisfies(dead -> {
          assertThat(dead.message().body()).isEqualTo("0");
          assertThat(dead.deliveries()).isEqualTo(RedisQueues.DEFAULTS.maxDeliveries());
        });
    assertThat(queues.admin.stats(orders).dead()).isEqualTo(1);
  }

  @Test
  void nack_lastDelivery_deadLetterAtOnceEvenWithDelay() {
    produce(1);
    for (int i = 0; i < RedisQueues.DEFAULTS.maxDeliveries(); i++) {
      queues.nack(orders, queues.take(orders), i == 2 ? LONG : Duration.ZERO);
    }

    assertThat(queues.admin.stats(orders).dead()).isEqualTo(1);
  }

  @Test
  void sweep_leaseOver_readyAgain() {
    produce(1);
    queues.consume(orders, 1, SHORT);
    awaitDepth(1);

    assertThat(queues.work.sweep(new Partition(orders, 0))).isEqualTo(1);
    assertThat(queues.work.sweep(new Partition(orders, 0))).isZero();
  }

  @Test
  void produce_sameRequestId_storedOnceSameAnswer() {
    Produce command = BlockingWorkQueue.one("1", Optional.of("r1"), Optional.empty());

    ProduceOutcome first = queues.produce(orders, command);

    assertThat(queues.produce(orders, command)).isEqualTo(first);
    assertThat(queues.admin.stats(orders).depth()).isEqualTo(1);
  }

  @Test
  void consume_sameRequestId_sameDeliveriesEvenAfterAck() {
    produce(3);
    Consume command = new Consume(2, Optional.of(LONG), false, Optional.of("r1"));

    List<Delivery> first = queues.queue.consume(orders, command);
    assertThat(queues.queue.consume(orders, command)).isEqualTo(first);
    first.forEach(delivery -> queues.ack(orders, delivery));

    assertThat(queues.queue.consume(orders, command)).isEqualTo(first);
    assertThat(queues.admin.stats(orders).delivered()).isEqualTo(2);
  }

  /** Produces a message and consumes it with a short lease, which has ended when this returns. */
  private Consume consumeUnderALeaseThatIsOver() {
    produce(1);
    Consume command = new Consume(1, Optional.of(SHORT), false, Optional.of("r1"));
    assertThat(queues.queue.consume(orders, command)).hasSize(1);
    awaitDepth(1);
    return command;
  }

  @Test
  void consume_repeatedWhileTheMessageIsLeasedToAnother_leavesItOut() {
    Consume command = consumeUnderALeaseThatIsOver();
    queues.consume(orders, 1, LONG);

    assertThat(queues.queue.consume(orders, command)).isEmpty();
  }

  @Test
  void consume_repeatedAfterAnotherSettledTheMessage_leavesItOut() {
    Consume command = consumeUnderALeaseThatIsOver();
    assertThat(queues.ack(orders, queues.take(orders))).isEqualTo(LeaseOutcome.DONE);

    assertThat(queues.queue.consume(orders, command)).isEmpty();
  }

  @Test
  void consume_sameRequestIdOnEmptyQueue_staysEmpty() {
    Consume command = new Consume(1, Optional.of(LONG), true, Optional.of("r1"));

    assertThat(queues.queue.consume(orders, command)).isEmpty();
    produce(1);

    assertThat(queues.queue.consume(orders, command)).isEmpty();
    assertThat(queues.admin.stats(orders).depth()).isEqualTo(1);
  }

  @Test
  void errorOfANack_isReplacedByTheNextFailure_andEndsWithItsMessage() {
    produce(2);
    for (Delivery each : queues.consume(orders, 2, LONG)) {
      var nack =
          new LeaseCommand.Nack(
              each.receipt().toString(), Optional.of(Duration.ZERO), "no disk", Optional.empty());
      queues.queue.settle(orders, nack);
    }
    queues.ack(orders, queues.take(orders));
    queues.reject(orders, queues.take(orders));
    var letter = queues.admin.deadLetters(orders, "", 10).getFirst();
    assertThat(letter.error()).isEqualTo("the consumer gave no reason");

    String id = letter.message().id();
    assertThat(queues.admin.deleteDeadLetter(orders, id, Optional.of("d"))).isTrue();
    assertThat(queues.admin.deleteDeadLetter(orders, id, Optional.of("d"))).isTrue();
    assertThat(queues.admin.deleteDeadLetter(orders, id, Optional.empty())).isFalse();
    String errors = PartitionKeys.part(new Partition(orders, 0), "errors");
    long left = queues.store.call(jedis -> jedis.hlen(errors));
    assertThat(left).isZero();
  }

  @Test
  void settle_sameRequestId_sameAnswerNoSecondEffect() {
    produce(1);
    Delivery first = queues.take(orders);
    String receipt = first.receipt().toString();
    LeaseCommand nack = new LeaseCommand.Nack(receipt, Duration.ZERO, Optional.of("r"));

    assertThat(queues.queue.settle(orders, nack)).isEqualTo(DONE);
    Delivery second = queues.take(orders);
    assertThat(queues.queue.settle(orders, nack)).isEqualTo(DONE);
    assertThat(queues.admin.stats(orders).inFlight()).isEqualTo(1);

    // request ids are separate for each operation, and refusals are remembered as well
    LeaseCommand ack = new LeaseCommand.Ack(receipt, Optional.of("r"));
    assertThat(queues.queue.settle(orders, ack)).isEqualTo(NOT_LATEST);
    assertThat(queues.ack(orders, second)).isEqualTo(DONE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void consume_nodesOwnRetry_sameMessagesReadFromTheStore(boolean asBatch) {
    produce(3);

    List<Delivery> deliveries = firstCallOfNode(asBatch);

    assertThat(RedisQueues.bodies(deliveries)).containsExactly("0", "1");
    assertThat(firstCallOfNode(asBatch)).isEqualTo(deliveries);
    queues.ack(orders, deliveries.get(0));
    assertThat(firstCallOfNode(asBatch)).containsExactly(deliveries.get(1));
  }

  @Test
  void singleActiveConsumer_twoCallsWithoutANameInOneScript_onlyTheFirstGetsAMessage() {
    queues.produce(orders, "0");
    queues.produce(orders, "1");
    Partition partition = new Partition(orders, 0);
    ScriptCall single = PartitionKeys.add(partition, consuming(1)).with("turns", "single");
    List<ScriptCall> calls =
        Stream.of("aa", "bb")
            .map(it ->
                single
                    .key("ANSWERS", List.of(PartitionKeys.answer(partition, "consume", it)))
                    .data("tokens", List.of(it)))
            .toList();

    List<Object> answers = Futures.all(queues.store.scripts().runAll(calls)).join();

    assertThat(answers.stream().map(it -> "" + ((List<?>) it).getFirst()))
        .containsExactly("done", "standby");
  }

  private static ScriptCall consuming(int max) {
    return QueueScripts.CONSUME
        .call()
        .combinable()
        .with("lease_ms", 30_000)
        .with("max", max)
        .with("bytes_max", 1000)
        .with("max_on_return", 3)
        .with("in_flight_max", 20)
        .with("answer_ms", 10_000);
  }

  private List<Delivery> firstCallOfNode(boolean asBatch) {
    Partition partition = new Partition(orders, 0);
    String key =
        RememberedAnswers.referenceOfNode(
            PartitionKeys.answer(partition, "consume", "n:"), new NumberedId("n:", 1));
    var call =
        consuming(2)
            .with("may_batch", asBatch)
            .key("ANSWERS", List.of(key))
            .data("tokens", List.of("aa"));
    List<?> answer =
        (List<?>) queues.store.scripts().runAndWait(PartitionKeys.add(partition, call));
    var columns = new PackedMessage.Columns(answer.subList(3, answer.size()));
    return IntStream.range(0, columns.size())
        .mapToObj(it -> columns.delivery(partition, it))
        .toList();
  }

  /** Nodes of two releases share one Redis while the nodes are restarted one by one. */
  @Test
  void requestIds_answeredByAnotherRelease_sameAnswers() {
    produce(1);
    remember("produce", "r1", "7-ab".getBytes(UTF_8));
    remember("produce", "r2", "duplicate 7-ab".getBytes(UTF_8));
    remember("consume", "r3", packed("7-ab", "2", "aa", "k", "\"x\""));
    remember("queue/ack", "r4", packed("done", "not latest"));

    assertThat(
            queues.produce(orders, BlockingWorkQueue.one("1", Optional.of("r1"), Optional.empty())))
        .isEqualTo(new ProduceOutcome.Produced("0-7-ab"));
    assertThat(
            queues.produce(orders, BlockingWorkQueue.one("1", Optional.of("r2"), Optional.empty())))
        .isEqualTo(new ProduceOutcome.Duplicate("0-7-ab"));
    Consume command = new Consume(1, Optional.empty(), false, Optional.of("r3"));
    assertThat(queues.queue.consume(orders, command))
        .containsExactly(
            new Delivery(
                new Message("0-7-ab", "\"x\"", Optional.of("k"), Optional.empty(), Map.of()),
                new Receipt(new MessageId(0, "7", "ab"), 2, "aa"),
                0,
                0));
    List<String> receipts = List.of("0-7-ab.2.aa", "0-8-ab.2.aa");
    assertThat(queues.queue.ackAll(orders, receipts, Optional.of("r4")))
        .containsExactly(DONE, NOT_LATEST);
  }

  /** The first release reads this answer, too. */
  @Test
  void consume_requestId_isRememberedInTheFormOfTheFirstRelease() {
    queues.produce(orders, RedisQueues.message("\"x\"", "k"));
    Consume command = new Consume(1, Optional.empty(), false, Optional.of("r5"));
    Delivery delivery = queues.queue.consume(orders, command).get(0);
    String key = PartitionKeys.answer(new Partition(orders, 0), "consume", "c:r5");
    String inPartition = delivery.message().id().substring("0-".length());
    assertThat(queues.store.<byte[]>call(client -> client.get(key.getBytes(UTF_8))))
        .isEqualTo(packed(inPartition, "1", delivery.receipt().token(), "k", "\"x\""));
  }

  private void remember(String verb, String requestId, byte[] answer) {
    String key = PartitionKeys.answer(new Partition(orders, 0), verb, "c:" + requestId);
    SetParams life = new SetParams().px(RedisQueues.LIMITS.rememberFor().toMillis());
    queues.store.call(client -> client.set(key.getBytes(UTF_8), answer, life));
  }

  /** A list of short words in MessagePack. */
  private static byte[] packed(String... words) {
    var out = new ByteArrayOutputStream();
    out.write(0x90 | words.length);
    for (String word : words) {
      out.write(0xa0 | word.length());
      out.writeBytes(word.getBytes(UTF_8));
    }
    return out.toByteArray();
  }

  @Test
  void produce_fullQueue_repeatedRequestIsAcceptedOnceThereIsRoom() {
    produce(RedisQueues.DEFAULTS.depthMax());
    Produce command = BlockingWorkQueue.one("late", Optional.of("r1"), Optional.empty());

    assertThat(queues.produce(orders, command))
        .isEqualTo(new ProduceOutcome.QueueFull(RedisQueues.DEFAULTS.depthMax()));
    queues.ack(orders, queues.take(orders));

    assertThat(queues.produce(orders, command)).isInstanceOf(ProduceOutcome.Produced.class);
  }

  @Test
  void produce_oneQueueTooMany_refusedAndKnownOnesListedInOrder() {
    int max = RedisQueues.LIMITS.queuesMax();
    IntStream.range(0, max).forEach(i -> queues.produce(orders + "-" + i, "1"));

    assertThat(queues.produce(orders + "-more", "1"))
        .isEqualTo(
            new ProduceOutcome.OverLimit(
                Capacity.ofCluster("queues", max, PrincipalShare.WHOLE).full()));
    assertThat(queues.catalog.names(orders + "-5", 10))
        .containsExactly(orders + "-6", orders + "-7");
  }

  private List<String> produce(int count) {
    List<String> bodies = IntStream.range(0, count).mapToObj(Integer::toString).toList();
    bodies.forEach(body -> queues.produce(orders, body));
    return bodies;
  }

  /** Waits for the end of a lease or a delay: due messages count as depth. */
  private void awaitDepth(long depth) {
    Eventually.holds("depth " + depth, () -> queues.admin.stats(orders).depth() == depth);
  }

  private void assertNothingStored() {
    for (String part :
        List.of(
            "fresh", "again", "leased", "delayed", "body", "meta", "tails", "next", "dead",
            "grave")) {
      boolean exists = queues.store.call(client -> client.exists(key(part)));
      assertThat(exists).as(part).isFalse();
    }
  }

  private String key(String part) {
    return "selaras:q:{" + orders + "/0}:" + part;
  }
}
