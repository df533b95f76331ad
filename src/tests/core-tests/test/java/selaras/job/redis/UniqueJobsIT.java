package selaras.job.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.join.JoinCaller.ANYBODY;
import static selaras.queue.redis.JobNode.HOUR;
import static selaras.queue.redis.JobNode.job;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.job.JobName;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageTerms;
import selaras.queue.MessageTerms.Uniqueness;
import selaras.queue.NewMessage;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.redis.JobFixture;

/**
 * The situations in which users of other job queues have reported a unique key as stuck, or as
 * released too early. {@link JobsIT} checks that every way of ending a job frees its name.
 */
class UniqueJobsIT extends JobFixture {
  private static final Uniqueness FINISHED = new Uniqueness(false, false);
  private static final Uniqueness STARTED = new Uniqueness(true, false);
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final Optional<String> NONE = Optional.empty();
  private static final String STORED = "stored";

  private static NewMessage unique(String id, Uniqueness rule, Duration timeToLive) {
    var terms = MessageTerms.of(4, timeToLive).named(Optional.of("n;7")).asJob(Optional.of(id));
    return job(id).withTerms(terms.unique(Optional.of(rule)));
  }

  /** Returns the ID of the job that was joined, or {@link #STORED}. */
  private static String shown(ProduceOutcome outcome) {
    return outcome instanceof ProduceOutcome.Produced
        ? STORED
        : ((ProduceOutcome.Duplicate) outcome).joinedJobId().orElse("same ID");
  }

  private String submit(String id, Uniqueness rule) {
    return shown(node.send(pages, unique(id, rule, Duration.ZERO)));
  }

  private void crashWorker() {
    node.work.consume(pages, new Consume(1, Optional.of(MOMENT), false, NONE)).join();
    pass(MOMENT.multipliedBy(2));
    tend();
  }

  @Test
  void workerCrashes_nameIsHeldUntilTheLastAttempt() {
    submit("a", FINISHED);
    crashWorker();
    assertThat(submit("b", FINISHED)).isEqualTo("a");

    crashWorker();

    assertThat(stateOf(pages, "a")).isEqualTo("failed max_deliveries");
    assertThat(redis.exists(key(pages, "names"))).isFalse();
    assertThat(submit("b", FINISHED)).isEqualTo(STORED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"body", "jobs", "jobs:open"})
  void redisLosesTheJob_nameIsFree(String lostKey) {
    submit("a", FINISHED);

    assertThat(redis.del(key(pages, lostKey))).isOne();

    assertThat(submit("b", FINISHED)).isEqualTo(STORED);
    assertThat(submit("c", FINISHED)).isEqualTo("b");
  }

  @Test
  void earlierJobFailsAndIsDeleted_laterOneKeepsTheName() {
    submit("a", STARTED);
    Delivery earlier = node.take(pages);
    submit("b", STARTED);

    node.reject(pages, earlier, "no");
    node.admin.purge(pages, false, true, NONE);

    assertThat(submit("c", STARTED)).isEqualTo("b");
  }

  @Test
  void untilStarted_jobAwaitingRetry_isNeitherJoinedNorReplaced() {
    submit("a", STARTED);
    node.fail(pages, node.take(pages), "boom");

    assertThat(submit("b", STARTED)).isEqualTo(STORED);
    assertThat(stateOf(pages, "a")).isEqualTo("waiting");
  }

  @Test
  void untilStarted_jobHandedBack_isJoinedUnlessItHasACheckpoint() {
    submit("a", STARTED);
    takeAndHandBack("");
    assertThat(submit("b", STARTED)).isEqualTo("a");

    takeAndHandBack("7");

    assertThat(submit("b", STARTED)).isEqualTo(STORED);
  }

  private void takeAndHandBack(String checkpoint) {
    String receipt = node.take(pages).receipt().toString();
    var save = new LeaseCommand.Extend(receipt, Optional.empty(), "", checkpoint, false, NONE);
    node.work.settle(pages, save).join();
    node.work.settle(pages, new LeaseCommand.HandBack(receipt, NONE)).join();
  }

  @Test
  void joinOverADuplicate_namesTheJoinedJobAsItsProducerDid() {
    submit("a:1", FINISHED);
    submit("b", new Uniqueness(false, true));
    var join = new JobName(reports, "j");
    node.joins.create(new NewJoin(join, Optional.empty(), HOUR, false, true), ANYBODY);
    node.joins.add(join, List.of(new NewPart(new JobName(pages, "b"), Optional.empty())), ANYBODY);

    node.joins.seal(join);
    tend();

    assertThat(node.read(reports, "j").status().error()).endsWith("(cancelled, duplicate): a:1");
  }

  @Test
  void jobThatIsAboutToEnd_isNotJoined() {
    node.send(pages, unique("expired", FINISHED, MOMENT));
    pass(MOMENT.multipliedBy(2));
    assertThat(submit("cancelled", FINISHED)).isEqualTo(STORED);

    node.take(pages);
    node.jobs.cancel(new JobName(pages, "cancelled"));

    assertThat(stateOf(pages, "cancelled")).isEqualTo("running");
    assertThat(submit("next", FINISHED)).isEqualTo(STORED);
  }

  @Test
  void concurrentBatches_storeOneJob() {
    var calls =
        IntStream.range(0, 100)
            .mapToObj(i ->
                List.of(
                    unique("a" + i, FINISHED, Duration.ofHours(1)),
                    unique("b" + i, STARTED, Duration.ZERO)))
            .map(batch -> node.work.produce(pages, new Produce(batch, NONE, Optional.empty())))
            .toList();

    var outcomes =
        calls.stream().flatMap(it -> it.join().stream()).map(UniqueJobsIT::shown).toList();

    String winner = node.take(pages).message().terms().jobId().orElseThrow();
    assertThat(outcomes).containsOnlyOnce(STORED).containsOnly(STORED, winner);
    assertThat(redis.hlen(key(pages, "jobs"))).isOne();
  }

  @Test
  void submissionRepeatedAfterTheJobHasFinished_storesNothing() {
    String id = "a, %2C:;%20";
    var recorded = new Uniqueness(false, true);
    var request =
        new Produce(
            List.of(unique("b", FINISHED, Duration.ZERO)), Optional.of("r"), Optional.empty());
    submit(id, FINISHED);
    node.work.produce(pages, request).join();
    assertThat(submit("c", recorded)).isEqualTo(id);

    node.ack(pages, node.take(pages), "1");

    assertThat(node.work.produce(pages, request).join())
        .map(UniqueJobsIT::shown)
        .containsExactly(id);
    assertThat(submit("c", recorded)).isEqualTo("same ID");
    assertThat(node.read(pages, "c").status().duplicateOf()).isEqualTo(id);
    assertThat(redis.hget(key(pages, "counts"), "jobs_cancelled")).isNull();
  }
}
