package selaras.join.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.join.JoinCaller.ANYBODY;
import static selaras.queue.redis.JobNode.HOUR;
import static selaras.queue.redis.JobNode.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.access.Owner;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.RerunLinks;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.job.listing.redis.RedisJobListing;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.join.PartReruns;
import selaras.join.PartsPage;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageId;
import selaras.queue.MessageTerms;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.QueueDefinition;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.property.MessageProperty;
import selaras.queue.redis.HistoryFixture;
import selaras.queue.redis.JobNode;
import selaras.rerun.RerunOutcome;
import selaras.rerun.RerunOutcome.Started;

/**
 * Reruns of jobs and repairs of joins. {@code selaras.repair.parts} sets the size of the large
 * join.
 */
class RerunsIT extends HistoryFixture {
  private static final Owner ANN = new Owner("ann");

  private final JobName join = new JobName(reports, "j:1");
  private final Partition home = new Partition(reports, 0);
  private final String dead = pages + "-dead";

  private RerunOutcome rerun(String queue, String id) {
    return paged.reruns.rerun(paged.read(queue, id), any -> true);
  }

  private Job latest(String queue, String id) {
    return paged.read(queue, paged.reruns.latestRun(new JobName(queue, id)).join().id());
  }

  private void useDeadLetterQueue() {
    paged.define(
        pages,
        new QueueDefinition(
            1,
            Ordering.FIFO,
            2,
            HOUR,
            100,
            100,
            1_000,
            HOUR,
            Duration.ZERO,
            Optional.of(dead),
            Map.of(),
            QueuePolicy.PLAIN));
  }

  private void failNext() {
    paged.reject(pages, paged.take(pages), "no");
    paged.moveDeadLetters(pages);
  }

  private void failNew(String id) {
    paged
        .work
        .produce(pages, new Produce(List.of(job(id)), Optional.empty(), Optional.empty(), ANN))
        .join();
    failNext();
  }

  private void fanOut(int parts, boolean onlyOnSuccess) {
    paged.joins.create(
        new NewJoin(join, Optional.of(job("then")), HOUR, false, onlyOnSuccess), ANYBODY);
    for (int from = 0; from < parts; from += 1_000) {
      paged.joins.add(
          join,
          IntStream.range(from, Math.min(parts, from + 1_000))
              .mapToObj(i -> new NewPart(new JobName(pages, "" + i), Optional.of(job("" + i))))
              .toList(),
          ANYBODY);
    }
    paged.joins.seal(join);
  }

  private void carry() {
    for (int round = 0; round < 3; round++) {
      List.of(pages, reports).forEach(it -> paged.tend(it, 1));
    }
  }

  private List<String> resultsForLastStep() {
    var its =
        new JobName(
            reports, paged.take(reports).message().properties().get("selaras_join_id").text());
    assertThat(stateOf(reports, its.id())).isEqualTo("succeeded");
    List<String> all = new ArrayList<>();
    long after = 0;
    do {
      PartsPage page = paged.joins.parts(its, PartsPage.Which.ALL, after, 1_000).orElseThrow();
      page.parts().forEach(it -> all.add(it.outcome().orElseThrow().value()));
      after = page.next();
    } while (after > 0);
    return all;
  }

  @ParameterizedTest
  @ValueSource(strings = {"rerun", "redrive", "moved, rerun", "moved, redrive", "moved, task"})
  void archivedJob_isRerunForItsSender_andLinkedBothWays(String way) {
    if (way.startsWith("moved")) {
      useDeadLetterQueue();
    }
    failNew("a:1");
    archive(10);
    paged.pages.pageOutAll(new Partition(dead, 0), 10);
    assertThat(redis.exists(key(pages, "jobs"))).isFalse();

    switch (way) {
      case "redrive" -> paged.admin.redrive(pages, Optional.empty(), Optional.empty());
      case "moved, redrive" -> paged.redriveToOrigins(dead);
      case "moved, task" -> paged.move(dead, pages);
      default -> rerun(pages, "a:1");
    }
    failNext();
    rerun(pages, "{a:1}~rerun-1");
    paged.ack(pages, paged.take(pages), "7");
    archive(10);

    assertThat(stateOf(pages, "a:1")).isEqualTo("failed rejected");
    Job failed = paged.read(pages, "a:1");
    var first =
        Optional.of(
            new RerunLinks.FirstRun(
                "a:1", failed.run().messageId(), failed.times().created(), List.of()));
    assertThat(latest(pages, "a:1").links().first()).isEqualTo(first);
    assertThat(paged.read(pages, "{a:1}~rerun-1").links())
        .isEqualTo(new RerunLinks("a:1", "{a:1}~rerun-2", "{a:1}~rerun-2", first));
    assertThat(latest(pages, "a:1").status().result()).isEqualTo("7");
    assertThat(latest(pages, "a:1").sender()).isEqualTo(ANN.fingerprint());
    assertThat(paged.admin.stats(pages).dead() + paged.admin.stats(dead).depth()).isZero();
    assertThat(redis.exists(key(pages, "jobs:reruns"))).isFalse();
    expectNothingLeftAfterRetention(pages);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void concurrentRequests_startOneRerun(boolean isMoved) {
    if (isMoved) {
      useDeadLetterQueue();
    }
    failNew("a");
    Job failed = paged.read(pages, "a");

    var requests =
        Stream.of(node, paged, node, paged)
            .map(it ->
                CompletableFuture.supplyAsync(
                    () -> it.reruns.rerun(failed, any -> true), Thread::startVirtualThread))
            .toList();

    assertThat(requests).map(it -> ((Started) it.join()).id()).containsOnly("{a}~rerun-1");
    assertThat(paged.take(pages, 10)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void copyThatOutlivesItsRerun_doesNotRunAgain(boolean isArchived) {
    useDeadLetterQueue();
    failNew("a");
    Delivery held = paged.take(dead);
    rerun(pages, "a");
    if (isArchived) {
      assertThat(finishSome(1, 0)).isOne();
      archive(10);
    }
    paged.fail(dead, held, "later");
    redis.keys(key(pages, "*produce*")).forEach(redis::del);

    paged.redriveToOrigins(dead);

    assertThat(paged.take(pages, 10)).hasSize(isArchived ? 0 : 1);
    assertThat(paged.admin.stats(dead).depth()).isZero();
  }

  @Test
  void expiredId_leadsToItsRerun_untilItIsReused() {
    retain(pages, Duration.ofMillis(1));
    failNew("a");
    pass(Duration.ofMillis(5));
    carry();
    paged.admin.redrive(pages, Optional.empty(), Optional.empty());
    carry();
    assertThat(paged.find(pages, "a")).isEmpty();
    assertThat(latest(pages, "a").links().previous()).isEqualTo("a");

    paged.take(pages);
    failNew("a");
    assertThat(rerun(pages, "a")).isEqualTo(new Started("{a}~rerun-2", false));
  }

  @Test
  void largeArchivedJoin_rerunsOnlyItsFailedParts_inTheirPlaces() {
    int parts = Integer.getInteger("selaras.repair.parts", 600);
    fanOut(parts, true);
    for (int i = 0; i < 3; i++) {
      finishSome(1, 400);
      failNext();
    }
    while (finishSome(1_000, 400) > 0) {
      archive(400);
    }
    archive(400);
    assertThat(redis.exists(key(reports, "joins"))).isFalse();

    assertThat(rerun(reports, join.id())).isEqualTo(new Started("{j:1}~rerun-1", false));
    assertThat(rerun(reports, join.id())).isEqualTo(new Started("{j:1}~rerun-1", true));
    carry();
    assertThat(finishSome(10, 400)).isEqualTo(3);
    archive(400);

    assertThat(resultsForLastStep())
        .isEqualTo(
            IntStream.range(0, parts)
                .mapToObj(i -> resultOf(i < 6 && i % 2 == 1 ? "{" + i + "}~rerun-1" : "" + i, 400))
                .toList());
    assertThat(latest(reports, "then").state()).isEqualTo(JobState.RUNNING);
    paged.admin.purge(reports, true, true, Optional.empty());
    expectNothingLeftAfterRetention(reports);
  }

  @Test
  void repair_survivesRepeatedSteps_andANodeThatStopsAfterARerun() {
    useDeadLetterQueue();
    fanOut(3, true);
    failNext();
    finishSome(1, 0);
    failNext();
    carry();
    rerun(reports, join.id());
    paged.joins.seal(latest(reports, join.id()).name());
    RedisNotices.Work copying = paged.notices.next(home, List.of());
    paged.notices.repair(copying);
    RedisNotices.Work rerunning = paged.notices.next(home, List.of());
    var stopping =
        new RedisNotices(
            paged.calls,
            paged.joins,
            new PartReruns() {
              @Override
              public Predicate<PartsPage.Part> knownPartsOf(JobName failedJoin) {
                return paged.reruns.knownPartsOf(failedJoin);
              }

              @Override
              public Optional<Successor> successorOf(JobName part, Repair repair) {
                paged.reruns.successorOf(part, repair);
                throw new IllegalStateException("stopped");
              }
            });

    assertThatThrownBy(() -> stopping.repair(rerunning)).hasMessage("stopped");
    assertThat(finishSome(10, 0)).isOne();
    paged.tend(pages, 1);
    List.of(copying, rerunning, rerunning, copying).forEach(node.notices::repair);
    assertThat(finishSome(10, 0)).isOne();
    carry();

    assertThat(resultsForLastStep())
        .containsExactly(resultOf("{0}~rerun-1", 0), resultOf("1", 0), resultOf("{2}~rerun-1", 0));
    assertThat(paged.take(reports, 10)).isEmpty();
  }

  @Test
  void rerunOfAFailedLastStep_repairsItsJoin_andUsesPartsThatWereRerunAlready() {
    fanOut(1, false);
    failNext();
    carry();
    paged.reject(reports, paged.take(reports), "the join has failed");
    rerun(pages, "0");
    finishSome(1, 0);

    assertThat(rerun(reports, "then")).isEqualTo(new Started("{then}~rerun-1", false));
    carry();

    assertThat(resultsForLastStep()).containsExactly(resultOf("{0}~rerun-1", 0));
    assertThat(paged.admin.stats(reports).dead()).isZero();
    assertThat(latest(reports, "then").links().first().orElseThrow().id()).isEqualTo("then");
  }

  @Test
  void rerunAtTheEndOfAChain_resumesAtTheStepThatFailed() {
    fanOut(1, true);
    var later = new JobName(reports, "later");
    paged.joins.create(new NewJoin(later, Optional.of(job("end")), HOUR, false, true), ANYBODY);
    paged.joins.add(
        later, List.of(new NewPart(new JobName(reports, "then"), Optional.empty())), ANYBODY);
    paged.joins.seal(later);
    failNext();
    carry();
    archive(10);

    rerun(reports, "end");
    carry();
    finishSome(1, 0);
    carry();
    paged.ack(reports, paged.take(reports), "5");
    carry();

    assertThat(resultsForLastStep()).containsExactly("5");
    assertThat(latest(reports, "end").state()).isEqualTo(JobState.RUNNING);
  }

  @Test
  void repair_changesNothing_withoutPermissionOrInput() {
    fanOut(2, true);
    failNext();
    paged.reruns.cancel(new JobName(pages, "1"));
    carry();

    assertThat(paged.reruns.rerun(paged.read(reports, join.id()), reports::equals))
        .isEqualTo(new RerunOutcome.NotAllowed(pages));
    assertThat(((RerunOutcome.InputGone) rerun(reports, join.id())).detail())
        .contains("the job 1 of the queue " + pages, "cancelled (requested)");
    carry();
    assertThat(paged.take(pages, 10)).isEmpty();
    assertThat(paged.read(reports, join.id()).links()).isEqualTo(RerunLinks.NONE);
  }

  @Test
  void links_leaveRedis_andStillLeadToTheLatestRun() {
    useDeadLetterQueue();
    failNew("a");
    for (int run = 1; run <= 12; run++) {
      archive(10);
      rerun(pages, latest(pages, "a").name().id());
      failNext();
    }
    archive(10);

    assertThat(redis.hlen(key(pages, "jobs:reruns"))).isZero();
    assertThat(rerun(pages, "a")).isEqualTo(new Started("{a}~rerun-1", true));
    assertThat(latest(pages, "{a}~rerun-1").name().id()).isEqualTo("{a}~rerun-12");
    assertThat(latest(pages, "a").links().first().orElseThrow().id()).isEqualTo("a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void repair_removesTheDeadLetterOfALastStepWhoseRecordHasExpired(boolean isMoved) {
    paged.define(
        reports,
        JobNode.keeping(
            JobNode.failingAtOnce(Ordering.FIFO, 10, Optional.of(dead).filter(any -> isMoved)),
            Duration.ofMillis(1)));
    fanOut(1, false);
    failNext();
    carry();
    paged.reject(reports, paged.take(reports), "the join has failed");
    paged.moveDeadLetters(reports);
    pass(Duration.ofMillis(5));
    carry();
    assertThat(paged.find(reports, "then")).isEmpty();

    rerun(reports, join.id());
    carry();
    finishSome(1, 0);
    carry();

    assertThat(paged.admin.stats(reports).dead() + paged.admin.stats(dead).depth()).isZero();
    assertThat(resultsForLastStep()).containsExactly(resultOf("{0}~rerun-1", 0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void partThatFailedBeforeItWasAdded_isRerunByARepair(boolean isArchived) {
    paged.joins.create(new NewJoin(join, Optional.of(job("then")), HOUR, false, true), ANYBODY);
    failNew("a");
    if (isArchived) {
      archive(10);
    }
    paged.joins.add(join, List.of(new NewPart(new JobName(pages, "a"), Optional.empty())), ANYBODY);
    paged.joins.seal(join);
    archive(10);

    rerun(reports, join.id());
    carry();

    assertThat(finishSome(10, 0)).isOne();
  }

  @Test
  void reusedIdBeyondThePartsThatARequestChecks_failsTheRepair() {
    fanOut(201, true);
    paged.take(pages, 200).forEach(it -> paged.reject(pages, it, "no"));
    paged.admin.purge(pages, true, false, Optional.empty());
    carry();
    runJobs(200, 201, 0);

    rerun(reports, join.id());
    carry();
    assertThat(finishSome(500, 0)).isEqualTo(200);
    carry();

    assertThat(latest(reports, join.id()).status().error()).contains("the part 200", "lost");
  }

  @Test
  void withdrawalsAndLateParts_areNoted() {
    paged.joins.create(new NewJoin(join, Optional.of(job("then")), HOUR, false, true), ANYBODY);
    List.of("a", "b").forEach(this::failNew);
    paged.joins.add(
        join,
        List.of(
            new NewPart(new JobName(pages, "a"), Optional.empty()),
            new NewPart(new JobName(pages, "b"), Optional.of(job("b")))),
        ANYBODY);
    paged.joins.seal(join);
    carry();

    paged.reruns.cancel(new JobName(reports, "then"));

    assertThat(redis.hlen(key(pages, "jobs:reruns"))).isEqualTo(2);
    assertThat(redis.exists(key(reports, "jobs:reruns"))).isTrue();
  }

  @Test
  void scheduledReruns_areNoted() {
    var scheduled = Map.of("selaras_schedule", MessageProperty.string("daily"));
    paged.send(
        pages, List.of(job("1").withProperties(scheduled), job("2").withProperties(scheduled)));
    failNext();
    rerun(pages, "1");
    useDeadLetterQueue();
    failNext();
    paged.redriveToOrigins(dead);

    assertThat(paged.take(pages, 10)).hasSize(2);
    assertThat(redis.zcard(key(pages, "jobs:reruns:scheduled"))).isEqualTo(2);
  }

  @Test
  void repairedJoins_recordTheirStartAndTheCopyOfTheirStep() {
    failJoinAndItsStep();

    assertThat(rerun(reports, join.id())).isInstanceOf(Started.class);

    String stored = String.join("", redis.hvals(key(reports, "joins")));
    assertThat(stored).contains("began", "step_copy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"before the repair", "after the repair", "by its latest run"})
  void finalStepThatHasFailed_staysCancelled(String when) {
    failJoinAndItsStep();
    var step = new JobName(reports, "then");

    if (when.startsWith("before")) {
      assertThat(paged.reruns.cancel(step).map(Job::state)).contains(JobState.FAILED);
      assertThat(paged.redriveToOrigins(dead)).isZero();
      rerun(reports, join.id());
    } else {
      rerun(reports, join.id());
      paged.reruns.cancel(when.startsWith("after") ? step : latest(reports, "then").name());
    }
    carry();
    assertThat(finishSome(1, 0)).isOne();
    carry();

    assertThat(paged.take(reports, 1)).isEmpty();
  }

  @Test
  void cancelledStepThatAConsumerOfDeadLettersHolds_isNotRedriven() {
    failJoinAndItsStep();
    String receipt = paged.take(dead).receipt().toString();

    paged.reruns.cancel(new JobName(reports, "then"));
    paged.settle(dead, new LeaseCommand.HandBack(receipt, Optional.empty()));

    assertThat(rerun(reports, "then")).isInstanceOf(RerunOutcome.InputGone.class);
    paged.redriveToOrigins(dead);
    assertThat(paged.take(reports, 1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void joinCancelledAfterItsStepHasFailed_isNeitherRepairedNorRedriven(boolean isJob) {
    if (isJob) {
      failJoinAndItsStep();
    } else {
      failJoinWithPlainStep();
      paged.reject(reports, paged.take(reports), "no");
    }

    paged.reruns.cancel(join);
    archive(10);

    assertThat(rerun(reports, join.id())).isInstanceOf(RerunOutcome.InputGone.class);
    assertThat(paged.admin.stats(reports).dead() + paged.admin.stats(dead).depth()).isZero();
  }

  @Test
  void cancelledPlainStep_isNotSentByARepair() {
    failJoinWithPlainStep();
    archive(10);
    var step = MessageId.parse(paged.read(reports, join.id()).run().messageId()).orElseThrow();

    paged.controls.cancel(reports, step, Optional.empty());
    archive(10);
    rerun(reports, join.id());
    carry();
    assertThat(finishSome(1, 0)).isOne();
    carry();

    assertThat(latest(reports, join.id()).state()).isEqualTo(JobState.SUCCEEDED);
    assertThat(paged.take(reports, 1)).isEmpty();
    expectNothingLeftAfterRetention(reports);
  }

  private void failJoinWithPlainStep() {
    var step = job("").withTerms(MessageTerms.DEFAULT);
    paged.joins.create(new NewJoin(join, Optional.of(step), HOUR, false, false), ANYBODY);
    addAgain("0");
    paged.joins.seal(join);
    failNext();
    carry();
  }

  private void failJoinAndItsStep() {
    paged.define(reports, JobNode.failingAtOnce(Ordering.FIFO, 10, Optional.of(dead)));
    fanOut(1, false);
    failNext();
    carry();
    paged.reject(reports, paged.take(reports), "the join has failed");
    paged.moveDeadLetters(reports);
  }

  private void addAgain(String id) {
    paged.joins.add(
        latest(reports, join.id()).name(),
        List.of(new NewPart(new JobName(pages, id), Optional.of(job(id)))),
        ANYBODY);
    paged.tend(pages, 1);
  }

  @Test
  void failedPartThatIsAddedAgain_countsOnce_duringARepairAndInTheNext() {
    fanOut(2, true);
    failNext();
    failNext();
    carry();
    rerun(reports, join.id());
    paged.notices.repair(paged.notices.next(home, List.of()));
    addAgain("1");
    carry();
    failNext();
    assertThat(finishSome(1, 0)).isOne();
    carry();

    rerun(reports, latest(reports, join.id()).name().id());
    carry();
    addAgain("1");
    finishSome(1, 0);
    carry();

    assertThat(resultsForLastStep())
        .containsExactly(resultOf("{0}~rerun-2", 0), resultOf("{1}~rerun-1", 0));
    assertThat(latest(pages, "0").links().first().orElseThrow().partOf()).containsExactly(join);
  }

  @Test
  void idPrefix_findsReruns_inRedisAndInPages() {
    List.of("july", "{july}1").forEach(this::failNew);
    rerun(pages, "july");
    failNext();
    archive(10);
    rerun(pages, "{july}~rerun-1");
    failNext();

    var listing = new RedisJobListing(paged.catalog, paged.calls, paged.jobs, HOUR);
    var filter = new JobFilter(Set.of(JobState.FAILED), 0, Long.MAX_VALUE, "ju", "", "");
    assertThat(listing.list(List.of(pages), filter, JobCursor.START, 10).jobs())
        .map(it -> it.name().id())
        .containsExactlyInAnyOrder("july", "{july}~rerun-1", "{july}~rerun-2");
  }
}
