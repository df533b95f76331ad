package selaras.job.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.queue.redis.JobNode.DEEP;
import static selaras.queue.redis.JobNode.HOUR;
import static selaras.queue.redis.JobNode.job;
import static selaras.queue.redis.JobNode.keeping;
import static selaras.queue.redis.JobNode.with;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.access.Owner;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.JobStatus;
import selaras.join.JoinCaller;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.JobIds;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.MessageId;
import selaras.queue.MessageTerms;
import selaras.queue.MessageTerms.Uniqueness;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueStats;
import selaras.queue.policy.JobPolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.redis.JobFixture;
import selaras.queue.redis.JobNode;
import selaras.queue.redis.PartitionKeys;
import selaras.queue.redis.RedisQueueCatalog;
import selaras.queue.transaction.Coordinator;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactedReceipt;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;

/** The record of a job through all that can happen to its message. */
@Tag("smoke")
class JobsIT extends JobFixture {
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final Optional<String> NO_ID = Optional.empty();

  private final JobName name = new JobName(pages, "a");

  @Test
  void job_thatSucceeds_hasItsResultProgressAndTimes() {
    String id = "{a}:;%\u00e9 #/";
    node.send(pages, job(id));
    assertThat(node.read(pages, id).state()).isEqualTo(JobState.WAITING);

    Delivery delivery = node.take(pages);
    node.report(pages, delivery, "{\"done\":\"1:2\"}");
    assertThat(delivery.message().terms().jobId()).contains(id);
    assertThat(node.jobs.running(pages, 10))
        .map(it -> it.run().progress())
        .containsExactly("{\"done\":\"1:2\"}");

    node.ack(pages, delivery, "[\"a b\",\"\\n\"]");
    Job job = node.read(pages, id);
    assertThat(job.status()).isEqualTo(new JobStatus(JobState.SUCCEEDED, "", "[\"a b\",\"\\n\"]"));
    assertThat(job.run())
        .isEqualTo(new Job.Run(delivery.message().id(), 1, "{\"done\":\"1:2\"}", false));
    assertThat(job.times().started()).isBetween(job.times().created(), job.times().ended());
    assertThat(node.jobs.running(pages, 10)).isEmpty();
  }

  @Test
  void secondSend_storesNothing_forAsLongAsTheRecordLives() {
    node.define(pages, keeping(DEEP, MOMENT));
    List<ProduceOutcome> first = node.send(pages, List.of(job("a"), job("a")));
    var duplicate =
        new ProduceOutcome.Duplicate(((ProduceOutcome.Produced) first.getFirst()).messageId());
    assertThat(first.getLast()).isEqualTo(duplicate);
    node.ack(pages, node.take(pages), "1");
    assertThat(node.send(pages, job("a"))).isEqualTo(duplicate);

    pass(MOMENT);
    tend();

    assertThat(node.find(pages, "a")).isEmpty();
    assertThat(redis.keys(key(pages, "jobs*"))).isEmpty();
    assertThat(redis.hkeys(key(pages, "counts"))).doesNotContain("job_bytes", "result_bytes");
    assertThat(node.send(pages, job("a"))).isInstanceOf(ProduceOutcome.Produced.class);
  }

  @Test
  void earlierDelivery_writesNeitherProgressNorResult() {
    node.send(pages, job("a"));
    Delivery first = node.take(pages);
    node.report(pages, first, "1");
    node.fail(pages, first, "boom");
    assertThat(node.read(pages, "a").status())
        .isEqualTo(new JobStatus(JobState.WAITING, "", "boom"));
    Delivery second = node.take(pages);

    assertThat(node.report(pages, first, "2")).isEqualTo(LeaseOutcome.NOT_LATEST);
    var receipts = List.of(first.receipt().toString(), second.receipt().toString());
    node.work
        .ackAll(
            pages, receipts.reversed(), Map.of(receipts.get(0), "1", receipts.get(1), "2"), NO_ID)
        .join();

    assertThat(node.read(pages, "a").status().result()).isEqualTo("2");
    assertThat(node.read(pages, "a").run())
        .extracting(Job.Run::deliveries, Job.Run::progress)
        .containsExactly(2, "");
  }

  @ParameterizedTest
  @CsvSource({
    "auto, succeeded auto_ack",
    "reject, failed rejected",
    "fail twice, failed max_deliveries",
    "ttl, expired ttl",
    "retention, expired retention",
    "purge, cancelled purged",
    "replace, cancelled replaced",
    "cancel message, cancelled requested",
    "delete message, cancelled deleted",
    "move, cancelled moved",
    "lose page, cancelled lost",
    "delete queue, cancelled queue_deleted"
  })
  void eachWayToEnd_givesAnOutcome_tellsTheJoin_andFreesTheName(String way, String outcome) {
    var terms =
        MessageTerms.of(4, way.equals("ttl") ? MOMENT : Duration.ZERO).named(Optional.of("n"));
    var join = new JobName(reports, "j");
    node.joins.create(new NewJoin(join, Optional.empty(), HOUR, false, false), JoinCaller.ANYBODY);
    var part = new NewPart(name, Optional.of(with(terms, "a", Optional.empty())));
    node.joins.add(join, List.of(part), JoinCaller.ANYBODY);
    node.joins.seal(join);

    var unique = with(terms.unique(Optional.of(new Uniqueness(false, false))), "c", NO_ID);
    if (!way.equals("ttl")) {
      assertThat(node.send(pages, unique)).extracting("joinedJobId").isEqualTo(Optional.of("a"));
    }

    end(way, terms);
    tend();

    assertThat(stateOf(pages, "a")).isEqualTo(outcome);
    assertThat(stateOf(reports, "j"))
        .isEqualTo(way.equals("auto") ? "succeeded" : "failed part_failed");
    if (way.equals("replace")) {
      node.jobs.cancel(new JobName(pages, "b"));
    }
    assertThat(node.send(pages, unique)).isInstanceOf(ProduceOutcome.Produced.class);
  }

  private void end(String way, MessageTerms terms) {
    MessageId id = MessageId.parse(node.read(pages, "a").run().messageId()).orElseThrow();
    switch (way) {
      case "auto" -> node.work.consume(pages, new Consume(1, Optional.empty(), true, NO_ID)).join();
      case "reject" -> node.reject(pages, node.take(pages), "no");
      case "fail twice" ->
          List.of("1", "2").forEach(error -> node.fail(pages, node.take(pages), error));
      case "retention" -> node.define(pages, definition(MOMENT, Optional.empty()));
      case "purge" -> node.admin.purge(pages, true, false, NO_ID);
      case "replace" -> node.send(pages, with(terms, "b", Optional.empty()));
      case "cancel message" -> node.controls.cancel(pages, id, NO_ID);
      case "delete message" -> {
        node.take(pages);
        node.inspector.delete(pages, id, NO_ID);
      }
      case "move" -> {
        node.define(reports, DEEP);
        node.move(pages, reports);
        assertThat(node.take(reports).message().terms().jobId()).isEmpty();
      }
      case "lose page" -> node.losePages(pages);
      case "delete queue" -> node.catalog.delete(pages, NO_ID);
      default -> {}
    }
    pass(MOMENT.multipliedBy(2));
  }

  private static QueueDefinition definition(Duration retention, Optional<String> deadLetters) {
    return new QueueDefinition(
        1,
        Ordering.FIFO,
        2,
        HOUR,
        100,
        100,
        1_000,
        HOUR,
        retention,
        deadLetters,
        Map.of(),
        QueuePolicy.PLAIN);
  }

  @Test
  void redrive_leavesTheJobFailed_andRerunsIt() {
    node.send(pages, job("a"));
    node.reject(pages, node.take(pages), "no");

    node.admin.redrive(pages, Optional.empty(), NO_ID);
    Delivery again = node.take(pages);
    node.ack(pages, again, "");

    assertThat(again.message().terms().jobId()).contains("{a}~rerun-1");
    assertThat(JobIds.isJob(again.receipt().messageId())).isTrue();
    assertThat(node.read(pages, "a").status())
        .isEqualTo(new JobStatus(JobState.FAILED, "rejected", "no"));
  }

  @Test
  void deadLetter_inAnotherQueue_namesItsJob() {
    node.define(pages, definition(Duration.ZERO, Optional.of(reports)));
    node.send(pages, job("a"));
    node.reject(pages, node.take(pages), "no");

    node.moveDeadLetters(pages);

    assertThat(node.take(reports).message().properties().get("selaras_job_id").text())
        .isEqualTo("a");
    assertThat(node.find(reports, "a")).isEmpty();
  }

  /** Celery loses a revocation while its workers are down, and BullMQ has none from elsewhere. */
  @ParameterizedTest
  @CsvSource({
    "ack, succeeded",
    "fail, cancelled requested",
    "delay, cancelled requested",
    "reject, cancelled requested",
    "hand back, cancelled requested",
    "die, cancelled requested"
  })
  void runningJob_thatIsCancelled_isNotRetried(String reaction, String outcome) {
    node.send(pages, job("a"));
    Delivery delivery = node.take(pages);
    String receipt = delivery.receipt().toString();

    assertThat(node.jobs.cancel(name).orElseThrow().run().isCancelRequested()).isTrue();
    assertThat(node.report(pages, delivery, "")).isEqualTo(LeaseOutcome.CANCEL_REQUESTED);
    node.settle(
        pages,
        switch (reaction) {
          case "ack" -> new LeaseCommand.Ack(receipt, NO_ID);
          case "fail" -> new LeaseCommand.Nack(receipt, Duration.ZERO, NO_ID);
          case "delay" -> new LeaseCommand.Nack(receipt, HOUR, NO_ID);
          case "reject" -> new LeaseCommand.Reject(receipt, "", NO_ID);
          case "hand back" -> new LeaseCommand.HandBack(receipt, NO_ID);
          default -> new LeaseCommand.Extend(receipt, Optional.of(MOMENT), NO_ID);
        });
    pass(MOMENT.multipliedBy(2));

    assertThat(node.take(pages, 1)).isEmpty();
    assertThat(stateOf(pages, "a")).isEqualTo(outcome);
    assertThat(node.admin.stats(pages))
        .extracting(QueueStats::dead, QueueStats::delayed)
        .containsExactly(0L, 0L);
  }

  @Test
  void cancel_inTheMiddleOfAPagedChain_keepsTheOrderOfTheOthers() {
    node.define(pages, DEEP.placed(1, Ordering.KEY));
    node.send(
        pages,
        Stream.of("x", "a", "y")
            .map(it -> with(MessageTerms.DEFAULT, it, Optional.of("k")))
            .toList());
    node.pages.pageOutAll(new Partition(pages, 0), 10);

    assertThat(node.jobs.cancel(name).orElseThrow().state()).isEqualTo(JobState.CANCELLED);

    for (String id : List.of("x", "y")) {
      Delivery next = node.take(pages);
      assertThat(next.message().terms().jobId()).contains(id);
      node.ack(pages, next, "7");
      assertThat(node.read(pages, id).status().result()).isEqualTo("7");
    }
  }

  @Test
  void jobWithAKey_inSeveralPartitions_needsThatKeyInItsId() {
    node.define(pages, DEEP.placed(3, Ordering.KEY));
    Optional<String> key = Optional.of("alice");

    assertThat(node.send(pages, with(MessageTerms.DEFAULT, "17", key)))
        .isEqualTo(ProduceOutcome.JobRefused.MISPLACED);
    node.send(pages, with(MessageTerms.DEFAULT, "{alice}17", key));
    node.send(pages, new NewMessage("2", key, Duration.ZERO, NO_ID));

    assertThat(node.take(pages, 2)).map(it -> it.message().body()).containsExactly("1");
    assertThat(stateOf(pages, "{alice}17")).isEqualTo("running");
  }

  @Test
  void largePurges_showTheirOutcomesAtOnce_andEndInSteps() {
    for (String round : List.of("x", "y")) {
      node.send(pages, IntStream.range(0, 1_000).mapToObj(i -> job(round + i)).toList());
      node.send(pages, IntStream.range(1_000, 2_000).mapToObj(i -> job(round + i)).toList());
      node.admin.purge(pages, true, true, NO_ID);
    }
    node.send(pages, job("a"));
    assertThat(redis.llen(key(pages, "jobs:ended"))).isEqualTo(1_000);

    assertThat(IntStream.range(0, 50).mapToObj(i -> stateOf(pages, "y" + i)))
        .containsOnly("cancelled purged");
    tend();

    assertThat(redis.llen(key(pages, "jobs:ended"))).isEqualTo(4_000);
    assertThat(redis.keys(key(pages, "jobs:purges*"))).isEmpty();
    assertThat(stateOf(pages, "a")).isEqualTo("waiting");
  }

  @Test
  void records_outlastTheirQueue_alsoIfItReturnsWithOtherPartitions_andThenEnd() {
    node.define(pages, DEEP.placed(3, Ordering.FIFO));
    List<String> ids = List.of("a", "b", "c");
    node.send(pages, ids.stream().map(JobNode::job).toList());
    node.catalog.delete(pages, NO_ID);
    node.define(pages, DEEP);

    assertThat(ids.stream().map(id -> stateOf(pages, id))).containsOnly("cancelled queue_deleted");

    for (int index = 0; index < 3; index++) {
      String ended = PartitionKeys.part(new Partition(pages, index), "jobs:ended");
      long longAgo = System.currentTimeMillis() - HOUR.toMillis();
      redis.lset(ended, 0, redis.lindex(ended, 0).replaceFirst("\\d+", "" + longAgo));
      redis.hset(
          PartitionKeys.part(new Partition(pages, index), "counts"), "deleted_at", "" + longAgo);
      redis.hset(RedisQueueCatalog.FORMER, pages, longAgo + " 3 3");
    }
    node.sweep(new Partition(pages, 0));
    node.former.sweep(any -> true);

    assertThat(redis.keys("selaras:q:{" + pages + "/*")).allMatch(key -> redis.pttl(key) > 0);
    assertThat(redis.hget(RedisQueueCatalog.FORMER, pages)).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void transaction_countsItsResult_andNamesItsDuplicates(boolean isPrepared) {
    node.send(pages, job("a"));
    var receipts = List.of(new TransactedReceipt(pages, node.take(pages).receipt(), "7"));
    var messages =
        List.of(
            new TransactedMessage(reports, job("b")),
            new TransactedMessage(
                pages, new NewMessage("1", Optional.empty(), Duration.ZERO, NO_ID)),
            new TransactedMessage(pages, job("a")),
            new TransactedMessage(reports, job("b")));
    var id = new TransactionId(Owner.NOBODY, pages);
    if (isPrepared) {
      var rolledBack = new TransactionId(Owner.NOBODY, reports);
      node.transactions.prepare(rolledBack, messages, receipts, Coordinator.NONE).join();
      node.transactions.rollBack(rolledBack, Coordinator.NONE).join();
      node.transactions.prepare(id, messages, receipts, Coordinator.NONE).join();
      assertThat(stateOf(pages, "a")).isEqualTo("running");
      assertThat(node.find(reports, "b")).isEmpty();
    }

    for (int attempt = 0; attempt < 2; attempt++) {
      var commit =
          isPrepared
              ? node.transactions.commit(id, Coordinator.NONE)
              : node.transactions.commitAtOnce(id, messages, receipts);
      assertThat(commit.join()).isEqualTo(new TransactionOutcome.Committed(4, List.of(2, 3)));
    }
    assertThat(node.read(pages, "a").status().result()).isEqualTo("7");
    assertThat(stateOf(reports, "b")).isEqualTo("waiting");
  }

  @Test
  void transactionAfterTheLease_sendsTheNameOfItsJob_andCountsItsResult() {
    NewMessage first = job("a");
    NewMessage next = job("b");
    node.send(pages, first.withTerms(first.terms().named(Optional.of("n"))));
    var receipt = node.take(pages).receipt();
    node.work.settle(pages, new LeaseCommand.EndLease(receipt.toString(), NO_ID)).join();

    node.transactions
        .commitAtOnce(
            new TransactionId(Owner.NOBODY, pages),
            List.of(
                new TransactedMessage(pages, next.withTerms(next.terms().named(Optional.of("n"))))),
            List.of(new TransactedReceipt(pages, receipt, "7")))
        .join();

    assertThat(node.read(pages, "a").status().result()).isEqualTo("7");
    assertThat(stateOf(pages, "b")).isEqualTo("waiting");
  }

  /** Results that are kept fill the Redis of BullMQ. */
  @Test
  void results_stayWithinTheShare_andNoAcknowledgementIsRefused() {
    long share = 1_000_000;
    String largest = '"' + "x".repeat(JobPolicy.DEFAULT.resultBytes() - 2) + '"';
    try (JobNode small = withMemory(4 * share)) {
      small.send(pages, IntStream.range(0, 100).mapToObj(i -> job("" + i)).toList());
      for (int round = 0; round < 2 && resultBytes() < share; round++) {
        assertThat(small.take(pages, 100))
            .allSatisfy(
                it -> assertThat(small.ack(pages, it, largest)).isEqualTo(LeaseOutcome.DONE));
      }

      assertThat(resultBytes()).isBetween(share, share + largest.length() + 1_000);
      assertThatThrownBy(() -> small.take(pages, 1)).hasMessageContaining("job_retention_ms");
      assertThat(((ProduceOutcome.QueueFull) small.send(pages, job("a"))).detail("queue"))
          .contains("results of its jobs", "job_retention_ms");
      assertThat(small.send(reports, job("a"))).isInstanceOf(ProduceOutcome.Produced.class);

      small.define(pages, keeping(DEEP, MOMENT));
      pass(MOMENT);
      small.tend(pages, 1);
      assertThat(resultBytes()).isZero();
      assertThat(small.take(pages, 1)).hasSize(1);
    }
  }

  private long resultBytes() {
    return Optional.ofNullable(redis.hget(key(pages, "counts"), "result_bytes"))
        .map(Long::valueOf)
        .orElse(0L);
  }
}
