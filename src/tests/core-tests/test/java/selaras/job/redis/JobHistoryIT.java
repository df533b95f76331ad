package selaras.job.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.queue.redis.JobNode.HOUR;
import static selaras.queue.redis.JobNode.job;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.page.PageName;
import selaras.queue.Delivery;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome.Duplicate;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.QueueStats;
import selaras.queue.redis.HistoryFixture;
import selaras.queue.redis.TestPages;
import selaras.store.StoreUnavailableException;
import selaras.testing.Eventually;

/** Finished jobs that have moved to pages. */
class JobHistoryIT extends HistoryFixture {
  private static final Optional<String> NO_ID = Optional.empty();

  private QueueStats.History history() {
    return paged.admin.stats(pages).history();
  }

  @Test
  void archivedJob_readsAsBefore_andIsStillADuplicate() {
    List<String> ids = List.of("a:1;ü", "larger", "failed", "cancelled");
    ids.forEach(it -> paged.send(pages, job(it)));
    Delivery first = paged.take(pages);
    paged.report(pages, first, "{\"done\":1}");
    paged.ack(pages, first, "7");
    finishSome(1, 65_536 - "\"larger\"".length());
    paged.reject(pages, paged.take(pages), "no: " + "e".repeat(300));
    paged.jobs.cancel(new JobName(pages, "cancelled"));
    List<Job> before = ids.stream().map(it -> paged.read(pages, it)).toList();

    archive(100);

    assertThat(redis.exists(key(pages, "jobs"))).isFalse();
    for (Job it : before) {
      assertThat(paged.jobs.read(it.name(), true).join()).contains(it);
      assertThat(paged.jobs.cancel(it.name())).contains(it);
      assertThat(paged.joins.seal(it.name())).isEmpty();
      assertThat(paged.send(pages, job(it.name().id())))
          .isEqualTo(new Duplicate(it.run().messageId()));
    }
    long from = before.getFirst().times().ended();
    assertThat(history()).isEqualTo(new QueueStats.History(4, from, false));
    String info = "return {unpack({cmsgpack.unpack(redis.call('HGET', KEYS[1], 1))}, 1, 7)}";
    assertThat(redis.eval(info, 1, key(pages, "archive:info")))
        .as("the time range of the page, and its counts by state")
        .isEqualTo(List.of(from, before.getLast().times().ended(), 4L, 2L, 1L, 1L, 0L));
    expectNothingLeftAfterRetention(pages);
  }

  @Test
  void index_takesUnder20BytesPerJob_andShrinksWhenTheDefaultRetentionGivesWay() {
    for (int from = 0; from < 20_000; from += 1_000) {
      runJobs(from, from + 1_000, 10);
      archive(1_000);
    }
    assertThat(memoryOf(pages) / 20_000.0).isLessThan(20);
    assertThat(submit(0, 1_000)).hasOnlyElementsOfType(Duplicate.class);

    maxMemory = 400_000;
    archive(1_000);

    assertThat(history().isTruncated()).isTrue();
    assertThat(history().jobs()).isEqualTo(5_000);
    assertThat(history().sinceMs()).isLessThanOrEqualTo(paged.read(pages, "15000").times().ended());
    assertThat(memoryOf(pages)).isLessThan(110_000);
    for (int from = 15_000; from < 20_000; from += 1_000) {
      assertThat(submit(from, from + 1_000)).hasOnlyElementsOfType(Duplicate.class);
    }
    assertThat(runJobs(14_900, 15_000, 10)).hasOnlyElementsOfType(Produced.class);
    expectNothingLeftAfterRetention(pages);
  }

  @Test
  void retentionThatTheUserHasSet_refusesSenders_butNotWorkers() {
    retain(pages, HOUR);
    runJobs(0, 1_000, 10);
    submit(1_000, 1_010);
    archive(100);
    maxMemory = 40_000;
    archive(100);

    assertThat(paged.send(pages, job("new"))).isNotInstanceOf(Produced.class);
    assertThat(finishSome(10, 10)).isEqualTo(10);
    assertThat(history().jobs()).isEqualTo(1_010);
  }

  @Test
  void memoryPressure_costsHistory_onlyIfItLasts() {
    runJobs(0, 1_000, 1_000);
    archive(50);
    maxMemory = 1_000_000;
    usedMemory = 850_000;
    paged.tend(pages, 1);
    assertThat(history().jobs()).isEqualTo(1_000);

    String aMinuteLater =
        """
        local state = cmsgpack.unpack(redis.call('GET', KEYS[1]))
        state.pressed_at = state.pressed_at - 60000
        redis.call('SET', KEYS[1], cmsgpack.pack(state))\
        """;
    redis.eval(aMinuteLater, 1, key(pages, "archive"));
    paged.tend(pages, 1);
    assertThat(history().jobs()).isLessThan(500);
  }

  @Test
  void fullDisks_costATenthOfTheHistory_butNeverWhatRedisCouldHaveKept() {
    runJobs(0, 1_000, 1_000);
    archive(50);
    diskSpace = 0;
    paged.tend(pages, 1);
    assertThat(history().jobs()).isEqualTo(1_000);

    maxMemory = 1_000_000;
    paged.tend(pages, 1);
    paged.tend(pages, 1);

    assertThat(history().jobs()).isBetween(850L, 900L);

    memoryPolicy.notePageDeletionDelay(Duration.ZERO);
    paged.tend(pages, 1);
    assertThat(history().jobs()).isLessThan(850);
  }

  @Test
  void fullDisks_costNoHistory_ifRedisHasNoLimit() {
    maxMemory = Long.MAX_VALUE;
    runJobs(0, 20, 1_000);
    archive(5);

    diskSpace = 0;
    paged.tend(pages, 1);

    assertThat(history().jobs()).isEqualTo(20);
  }

  @Test
  void runningJobs_reserveMemory_onlyWhileTheDisksAreFull() {
    maxMemory = 4_000_000;
    submit(0, 200);
    diskSpace = 0;
    assertThat(paged.take(pages, 200)).hasSize(15);
    diskSpace = Long.MAX_VALUE;
    assertThat(paged.take(pages, 200)).hasSize(185);
  }

  @Test
  void job_expiresOnTime_whileItsPageStays_andItsIdCanBeUsedAgain() {
    runJobs(0, 1, 2);
    // as if the second job had ended an hour later
    runJobs(1, 2, 2);
    String[] entry = redis.lindex(key(pages, "jobs:ended"), 1).split(":", 2);
    redis.lset(
        key(pages, "jobs:ended"), 1, (Long.parseLong(entry[0]) + HOUR.toMillis()) + ":" + entry[1]);
    archive(100);
    retain(pages, Duration.ofMillis(1));

    Eventually.holds(
        "the first has expired",
        () -> {
          paged.tend(pages, 1);
          return paged.find(pages, "0").isEmpty();
        });

    assertThat(paged.find(pages, "1")).isPresent();
    retain(pages, HOUR);
    runJobs(0, 1, 8);
    archive(100);
    assertThat(paged.read(pages, "0").status().result()).contains(resultOf("0", 8));
  }

  @Test
  void purgedJob_canBeSubmittedAgain_byItsSenderOnly() {
    submit(0, 2);
    paged.admin.purge(pages, true, true, NO_ID);
    duringTheNextMove(() -> runJobs(1, 2, 4));
    archive(100);

    var other =
        new Produce(
            List.of(job("0")),
            Optional.empty(),
            Optional.empty(),
            new Owner("other"),
            true,
            Optional.empty());
    assertThat(paged.work.produce(pages, other).join()).noneMatch(Produced.class::isInstance);
    assertThat(runJobs(0, 1, 4)).hasOnlyElementsOfType(Produced.class);
    archive(100);

    assertThat(submit(0, 2)).hasOnlyElementsOfType(Duplicate.class);
    assertThat(List.of(stateOf(pages, "0"), stateOf(pages, "1"))).containsOnly("succeeded");
    expectNothingLeftAfterRetention(pages);
  }

  @Test
  void historyOfADeletedQueue_staysReadable_butBlocksNoId() {
    runJobs(0, 2, 4);
    archive(100);

    paged.catalog.delete(pages, NO_ID);

    assertThat(stateOf(pages, "0")).isEqualTo("succeeded");
    assertThat(paged.former.partitions()).contains(new Partition(pages, 0));
    assertThat(runJobs(0, 1, 4)).hasOnlyElementsOfType(Produced.class);
    expectNothingLeftAfterRetention(pages);
  }

  @Test
  void twoPagers_archiveEachJobOnce() {
    runJobs(0, 10, 4);
    duringTheNextMove(() -> archive(3));

    archive(100);

    assertThat(historyPages(pages)).hasSize(4);
    assertThat(history().jobs()).isEqualTo(10);
    expectNothingLeftAfterRetention(pages);
  }

  @Test
  void history_staysInRedis_whileItIsWithinTheBudget() {
    runJobs(0, 100, 1_000);
    paged.pages.keepWithin(1 << 20, 100, new Partition(pages, 0));

    assertThat(historyPages(pages)).isEmpty();
  }

  @Test
  void jobInAnUnreadablePage_isUnavailableAndADuplicate_untilThePageIsGivenUp() {
    runJobs(0, 1, 4);
    runJobs(1, 2, 4);
    archive(1);
    PageName lost = historyPages(pages).getFirst();
    TestPages.FILES.remove(lost);

    assertThatThrownBy(() -> paged.find(pages, "0"))
        .hasCauseInstanceOf(StoreUnavailableException.class);
    assertThat(submit(0, 1)).hasOnlyElementsOfType(Duplicate.class);
    assertThat(giveUp(pages, lost)).isOne();

    assertThat(historyPages(pages)).doesNotContain(lost);
    assertThat(paged.find(pages, "0")).isEmpty();
    assertThat(paged.find(pages, "1")).isPresent();
    expectNothingLeftAfterRetention(pages);
  }
}
