package selaras.join.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.join.JoinCaller.ANYBODY;
import static selaras.queue.redis.JobNode.HOUR;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.content.RerunIds;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.queue.Delivery;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.redis.HistoryFixture;
import selaras.queue.redis.JobNode;
import selaras.rerun.BulkReruns;

class BulkRerunsIT extends HistoryFixture {
  private final Optional<String> dead = Optional.of(pages + "-dead");
  private final List<String> done = new ArrayList<>();

  private static NewMessage ofOneKey(String id) {
    return JobNode.with(MessageTerms.DEFAULT, id, Optional.of("alice"));
  }

  /** The first half ends up in pages. */
  private List<String> failInOrder(int count, Optional<String> deadLetterQueue) {
    paged.define(pages, JobNode.failingAtOnce(Ordering.KEY, 1_000, deadLetterQueue));
    List<String> ids = IntStream.range(0, count).mapToObj(i -> "" + (count - i)).toList();
    paged.send(pages, ids.stream().map(BulkRerunsIT::ofOneKey).toList());
    for (int i = 0; i < count; i++) {
      paged.reject(pages, paged.take(pages), "no");
      if (i == count / 2) {
        paged.moveDeadLetters(pages);
        archive(30);
      }
    }
    paged.moveDeadLetters(pages);
    return ids;
  }

  private void work() {
    for (List<Delivery> next; !(next = paged.take(pages, 1)).isEmpty(); ) {
      done.add(RerunIds.stem(next.getFirst().message().terms().jobId().orElseThrow()));
      paged.ack(pages, next.getFirst(), "1");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void jobsOfAKey_keepTheirOrder_acrossPagesAndAFullQueue(boolean areMoved) {
    List<String> ids = failInOrder(250, dead.filter(any -> areMoved));
    paged.define(pages, JobNode.failingAtOnce(Ordering.KEY, 160, dead.filter(any -> areMoved)));

    assertThat(paged.rerunAll(pages, Optional.empty(), this::work)).containsExactly(250L, 0L, 0L);

    assertThat(done).isEqualTo(ids);
  }

  @Test
  @Tag("faults")
  void queueThatStaysFull_skipsTheRest_untilTheNextCall() {
    List<String> ids = failInOrder(10, dead);
    paged.define(pages, JobNode.failingAtOnce(Ordering.KEY, 5, dead));

    assertThat(paged.rerunAll(pages, Optional.empty(), () -> {})).containsExactly(5L, 0L, 5L);
    work();
    assertThat(paged.rerunAll(pages, Optional.empty(), this::work)).containsExactly(5L, 5L, 0L);

    assertThat(done).isEqualTo(ids);
  }

  @Test
  void parts_startInTheirRepairs_andInOrder() {
    List<String> ids = List.of("c", "b", "a");
    for (String id : ids) {
      var join = new JobName(pages, "join " + id);
      paged.joins.create(new NewJoin(join, Optional.empty(), HOUR, false, true), ANYBODY);
      paged.joins.add(
          join, List.of(new NewPart(new JobName(pages, id), Optional.of(ofOneKey(id)))), ANYBODY);
      paged.joins.seal(join);
      pass(Duration.ofMillis(1));
    }
    ids.forEach(any -> paged.reject(pages, paged.take(pages), "no"));
    paged.tend(pages, 1);

    assertThat(paged.rerunAll(pages, Optional.empty(), () -> {})).containsExactly(3L, 3L, 0L);

    assertThat(ids)
        .allSatisfy(id ->
            assertThat(paged.read(pages, "{" + id + "}~rerun-1").partOf())
                .containsExactly(new JobName(pages, "{join " + id + "}~rerun-1")));
    work();
    assertThat(done).isEqualTo(ids);
  }

  private void joinIn(String queue, int parts) {
    var join = new JobName(queue, "join");
    paged.joins.create(new NewJoin(join, Optional.empty(), HOUR, false, true), ANYBODY);
    paged.joins.add(
        join,
        IntStream.range(0, parts)
            .mapToObj(
                i -> new NewPart(new JobName(pages, "" + i), Optional.of(JobNode.job("" + i))))
            .toList(),
        ANYBODY);
    paged.joins.seal(join);
  }

  private int failAll() {
    List<Delivery> all = paged.take(pages, 1_000);
    all.forEach(it -> paged.reject(pages, it, "no"));
    List.of(pages, reports).forEach(it -> paged.tend(it, 1));
    return all.size();
  }

  @Test
  void partOfJoinsInTwoQueues_runsOnce() {
    List<String> queues = List.of(pages, reports);
    queues.forEach(it -> joinIn(it, 1));
    failAll();
    long until =
        queues.stream().mapToLong(it -> paged.read(it, "join").times().ended()).max().orElseThrow();
    JobFilter filter = JobFilter.of(JobState.FAILED).within(0, until);
    pass(Duration.ofMillis(2));

    int runs = 0;
    for (String queue : queues) {
      for (var next = Optional.of(JobCursor.START); next.isPresent(); ) {
        next =
            paged
                .bulk
                .takeTurn(
                    new BulkReruns.Request(
                        queue, filter, true, next.get(), Optional.empty(), any -> true))
                .next();
      }
      runs += failAll();
    }

    assertThat(queues).allMatch(it -> paged.read(it, "join").links().hasNext());
    assertThat(runs).isOne();
  }

  @Test
  void unrelatedOpenJobs_doNotHoldUpTheFirstBatch() {
    runJobs(0, 1, 0);
    archive(10);
    submit(1, 900);
    paged.reject(pages, paged.take(pages), "no");
    maxMemory = 256 << 10;

    assertThat(paged.rerunAll(pages, Optional.empty(), () -> {})).containsExactly(1L, 0L, 0L);
  }

  @Test
  @Tag("faults")
  void repairWithoutSpace_keepsItsPartsFromRunningAlone() {
    joinIn(pages, 400);
    finishSome(399, 0);
    failAll();
    maxMemory = 256 << 10;

    assertThat(paged.rerunAll(pages, Optional.empty(), () -> {})).containsExactly(0L, 0L, 2L);
  }

  @Test
  void redriveToOrigin_leavesRerunsThatFailMeanwhile() {
    paged.define(pages, JobNode.failingAtOnce(Ordering.FIFO, 1_000, dead));
    submit(0, 101);
    failAll();
    paged.moveDeadLetters(pages);

    int moved =
        paged.redriveToOrigins(
            dead.orElseThrow(),
            any -> {
              paged.take(pages, 1).forEach(it -> paged.reject(pages, it, "no"));
              paged.moveDeadLetters(pages);
              return true;
            });

    assertThat(moved).as("a slow call may end after its first batch").isBetween(100, 101);
    assertThat(paged.admin.stats(dead.orElseThrow()).depth()).isOne();
  }
}
