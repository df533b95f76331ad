package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.client.exceptions.RefusedException;
import selaras.client.job.JobHandle;
import selaras.client.job.JobInfo.State;
import selaras.client.job.JobOptions;
import selaras.client.job.JobQuery;
import selaras.client.job.JoinHandle;
import selaras.client.job.JoinOptions;
import selaras.client.job.ListedJob;
import selaras.client.job.RerunSummary;
import selaras.client.queue.QueueSettings;

/** Tests of listing and rerunning jobs. */
interface JobQueryCases extends ContractCluster {
  /** Starts a worker that fails the first run of each input that starts with "no". */
  private void failOnce(String queue) {
    one().queue(queue).define(QueueSettings.defaults().withMaxDeliveries(1));
    Set<String> seen = ConcurrentHashMap.newKeySet();
    two()
        .work(
            queue,
            1,
            String.class,
            (text, job) -> {
              if (text.startsWith("no") && seen.add(text)) {
                job.checkpoint("stale");
                throw new IllegalStateException(text);
              }
              return job.lastCheckpoint(String.class).orElse(text);
            });
  }

  private static List<String> idsOf(JobQuery query) {
    return query.list().map(it -> it.handle().id()).toList();
  }

  @Test
  default void rerunAll_sendsNoCancelledFinalStep() {
    List<JoinHandle> joins =
        Stream.of("no ink", "no paper", "no toner")
            .map(text ->
                one()
                    .join(
                        JoinOptions.then(name("payouts"), text).withOnlyOnSuccess(),
                        parts -> parts.submit(name("q"), text)))
            .toList();
    joins.get(0).lastStep().cancel();
    failOnce(name("q"));
    joins.forEach(it -> it.await(WAIT));
    joins.get(1).lastStep().cancel();

    assertThat(one().jobs(name("payouts")).rerunAll().rerun()).isEqualTo(3);

    assertThat(joins).map(it -> it.latest().await(WAIT).state()).containsOnly(State.SUCCEEDED);
    assertThat(one().queue(name("payouts")).browse("", String.class)).hasSize(1);
    assertThat(joins.get(2).lastStep().cancel()).isEqualTo(State.CANCELLED);
    assertThat(one().queue(name("payouts")).browse("", String.class)).isEmpty();
  }

  @Test
  default void query_findsFailedJobs_andRerunsEachOnce() {
    one().submit(name("q"), "", JobOptions.id("gone")).cancel();
    failOnce(name("q"));
    List<JobHandle> jobs =
        one().submitAll(name("q"), List.of("no ink", "no paper", "fine"), JobOptions::id);
    jobs.forEach(it -> it.await(WAIT));
    JobQuery all = one().jobs(name("q"));

    assertThat(idsOf(all)).hasSize(4);
    assertThat(idsOf(all.inState(State.FAILED))).containsExactlyInAnyOrder("no ink", "no paper");
    assertThat(idsOf(all.withError("NO INK"))).containsExactly("no ink");
    assertThat(idsOf(all.since(Instant.now().plusSeconds(3_600)))).isEmpty();
    JobHandle rerun = jobs.get(0).rerun();
    assertThat(rerun.result(String.class, WAIT)).isEqualTo("no ink");
    assertThat(jobs.get(0).rerun().isDuplicate()).isTrue();
    assertThat(all.withIdPrefix("no i").list())
        .map(ListedJob::rerunAs)
        .containsExactlyInAnyOrder(Optional.empty(), Optional.of(rerun.id()));
    assertThat(all.rerunAll()).isEqualTo(new RerunSummary(1, 1, 0, Map.of()));
    assertThat(jobs)
        .map(it -> it.latest().result(String.class, WAIT))
        .containsExactly("no ink", "no paper", "fine");
    assertThat(all.inState(State.CANCELLED).rerunAll().errors()).containsOnlyKeys("gone");
    assertThatExceptionOfType(RefusedException.class).isThrownBy(jobs.get(2)::rerun);
  }

  @Test
  default void rerun_ofAJoin_givesItsLastStepAllResults() {
    failOnce(name("q"));
    two()
        .work(
            name("sum"),
            1,
            Integer.class,
            (any, job) -> job.endedJoin().results(String.class).toList());
    JoinHandle join =
        one()
            .join(
                JoinOptions.then(name("sum"), 0).withOnlyOnSuccess(),
                parts -> List.of("no ink", "fine").forEach(it -> parts.submit(name("q"), it)));
    assertThat(join.await(WAIT).state()).isEqualTo(State.FAILED);

    JoinHandle repaired = join.rerun();

    assertThat(join.lastStep().latest().result(String[].class, WAIT))
        .containsExactly("no ink", "fine");
    assertThat(join.latest().lastStep().id()).isEqualTo(repaired.lastStep().id());
  }
}
