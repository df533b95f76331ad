package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import selaras.client.QueueTransaction;
import selaras.client.SendOptions;
import selaras.client.job.JobHandle;
import selaras.client.job.JobInfo.State;
import selaras.client.job.JobOptions;
import selaras.client.job.JoinOptions;
import selaras.client.queue.QueueSettings;
import selaras.testing.Eventually;

/** Tests of unique jobs. */
interface UniqueJobCases extends ContractCluster {
  JobOptions UNTIL_FINISHED = JobOptions.uniqueUntilFinished("product 7, ä");
  JobOptions UNTIL_STARTED = JobOptions.uniqueUntilStarted("product 7, ä");

  /** Starts a worker that echoes its messages once the returned latch is opened. */
  private CountDownLatch startBlocked(JobHandle first) {
    CountDownLatch gate = new CountDownLatch(1);
    two()
        .work(
            name("q"),
            1,
            String.class,
            (text, job) -> {
              gate.await();
              return text;
            });
    Eventually.holds("the job runs", WAIT, () -> first.status().state() == State.RUNNING);
    return gate;
  }

  private JobHandle submitInTransaction(String text) {
    QueueTransaction transaction = one().transaction().send(name("other"), 1);
    JobHandle job = transaction.submit(name("q"), text, UNTIL_FINISHED);
    transaction.commit();
    return job;
  }

  @Test
  default void uniqueUntilFinished_joinsTheOpenJob_andIsAcceptedAfterwards() {
    one().queue(name("q")).define(QueueSettings.defaults().withPartitions(4));
    List<JobHandle> batch = one().submitAll(name("q"), List.of("a", "b"), any -> UNTIL_FINISHED);
    CountDownLatch gate = startBlocked(batch.get(0));
    JobHandle during = one().submit(name("q"), "c", UNTIL_FINISHED);
    gate.countDown();

    assertThat(batch).map(JobHandle::isDuplicate).containsExactly(false, true);
    assertThat(batch).map(JobHandle::id).containsOnly(during.id());
    assertThat(during.result(String.class, WAIT)).isEqualTo("a");
    assertThat(one().submit(name("q"), "d", UNTIL_FINISHED).result(String.class, WAIT))
        .isEqualTo("d");
  }

  @Test
  default void uniqueUntilStarted_runsOnceMoreForChangesDuringTheRun() {
    defineQueue(name("q"), "{\"ordering\":\"key\"}");
    JobOptions inOrder = SendOptions.defaults().withKey("7").forJob().withUniqueUntilStarted("7");
    CountDownLatch gate = startBlocked(one().submit(name("q"), "a", inOrder));
    one().submit(name("q"), "b", inOrder);
    JobHandle last = one().submit(name("q"), "c", inOrder);
    gate.countDown();

    assertThat(last.result(String.class, WAIT)).isEqualTo("b");
  }

  @Test
  default void uniqueJob_inATransaction_hasAHandleThatFollowsTheJoinedJob() {
    JobHandle first = submitInTransaction("a");
    JobHandle second = submitInTransaction("b");
    JobHandle join = one().join(JoinOptions.in(name("joins")), parts -> parts.add(second));
    startBlocked(second).countDown();

    assertThat(List.of(first, second)).map(JobHandle::isDuplicate).containsExactly(false, true);
    assertThat(List.of(second.joined(), second.latest()))
        .map(JobHandle::id)
        .containsOnly(first.id());
    assertThat(two().job(name("q"), second.id()).result(String.class, WAIT)).isEqualTo("a");
    assertThat(join.await(WAIT).state()).isEqualTo(State.SUCCEEDED);
  }

  @Test
  default void uniqueJob_cancelledThroughADuplicate_freesItsName() {
    JobHandle first = one().submit(name("q"), "a", UNTIL_FINISHED);

    submitInTransaction("b").cancel();

    assertThat(first.status().state()).isEqualTo(State.CANCELLED);
    assertThat(one().submit(name("q"), "c", UNTIL_FINISHED).isDuplicate()).isFalse();
  }

  @Test
  default void uniqueJob_asANewPartOfAJoin_isRefused() {
    assertThatThrownBy(() ->
            one()
                .join(
                    JoinOptions.in(name("joins")),
                    parts -> parts.submit(name("q"), "a", UNTIL_STARTED)))
        .hasMessageContaining("a join cannot submit a unique job");
  }
}
