package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import selaras.client.job.JobHandle;
import selaras.client.job.JobInfo;
import selaras.client.job.JoinHandle;
import selaras.client.job.JoinOptions;
import selaras.client.queue.QueueSettings;
import selaras.testing.Eventually;

/** Tests what a time limit or a shutdown does to the client's handlers. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("faults")
final class HandlerStopTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final Selaras client = cluster.connect();

  @BeforeEach
  void limit() {
    cluster.defineQueue("work", "{\"time_limit_ms\":1500,\"max_deliveries\":1}");
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void handlerThatSwallowsTheInterrupt_fails_andCommitsNothing() {
    client.queue("output").define(QueueSettings.defaults());
    client.workInTransaction(
        "work",
        1,
        String.class,
        (text, job, transaction) -> {
          transaction.send("output", "half");
          while (!Thread.interrupted()) {
            LockSupport.park();
          }
          return "half";
        });

    JobInfo outcome = client.submit("work", "").await(WAIT);

    assertThat(outcome.state()).isEqualTo(JobInfo.State.FAILED);
    assertThat(outcome.error().orElseThrow()).contains("time limit");
    assertThat(client.queue("output").statistics().depth()).isZero();
  }

  @Test
  void stuckActiveConsumer_yieldsToItsStandby() {
    cluster.defineQueue("ordered", "{\"time_limit_ms\":1500,\"single_active_consumer\":true}");
    Semaphore mayReturn = new Semaphore(0);
    client.listen("ordered", 1, String.class, text -> mayReturn.acquireUninterruptibly());
    JobHandle job = client.submit("ordered", "");
    Eventually.holds("the handler hangs", WAIT, mayReturn::hasQueuedThreads);

    try (Selaras standby = cluster.connect()) {
      standby.work("ordered", 1, String.class, (text, running) -> "taken over");
      assertThat(job.result(String.class, WAIT)).isEqualTo("taken over");
    } finally {
      mayReturn.release();
    }
  }

  @Test
  void resultsOfAFailedJoin_nameTheCause_notACancelledPart() {
    JoinHandle join =
        client.join(
            JoinOptions.in("joins").withFailFast(),
            parts -> {
              parts.submit("unserved", 1);
              parts.submit("work", 0);
            });
    client.work("work", 1, Integer.class, (divisor, job) -> 6 / divisor);
    join.await(WAIT);

    assertThatThrownBy(() -> join.results(Integer.class).forEach(result -> {}))
        .hasMessageContaining("by zero");
  }

  @Test
  void waitForAThread_doesNotCount() {
    Executor late = CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS);
    try (Selaras worker = cluster.connect(Options.defaults().withWorkers(late))) {
      worker.work("work", 1, String.class, (text, job) -> "done");

      assertThat(client.submit("work", "").result(String.class, WAIT)).isEqualTo("done");
    }
  }

  /**
   * Prints the state of a job whose handler ignores a close: first a plain one, then at the exit.
   */
  static final class ExitingProgram {
    public static void main(String[] none) {
      startStubbornHandler().run();
      Runtime.getRuntime().addShutdownHook(new Thread(startStubbornHandler()));
    }

    private static Runnable startStubbornHandler() {
      InMemoryCluster cluster = new InMemoryCluster();
      cluster.defineQueue("work", "{\"max_deliveries\":1}");
      JobHandle job = cluster.connect().submit("work", "");
      Selaras worker = cluster.connect();
      Semaphore began = new Semaphore(0);
      worker.listen(
          "work",
          1,
          String.class,
          text -> {
            began.release();
            new Semaphore(0).acquireUninterruptibly();
          });
      began.acquireUninterruptibly();
      return () -> {
        worker.close();
        System.out.println("job " + job.status().state());
      };
    }
  }

  @Test
  void handlerThatIgnoresAClose_keepsItsMessage_unlessTheJvmExits() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process program =
        new ProcessBuilder(
                java, "-cp", System.getProperty("java.class.path"), ExitingProgram.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(program.inputReader().lines()).containsSubsequence("job RUNNING", "job WAITING");
    } finally {
      program.destroyForcibly();
    }
  }

  @Test
  void queue_isStuckOnlyWhileAllItsHandlersAre() {
    Semaphore mayReturn = new Semaphore(0);
    client.listen("work", 2, String.class, text -> mayReturn.acquireUninterruptibly());
    client.submitAll("work", List.of("", ""));

    Eventually.holds("stuck", WAIT, () -> client.stuckQueues().equals(List.of("work")));
    mayReturn.release();
    Eventually.holds("one is free", WAIT, () -> client.stuckQueues().isEmpty());
    mayReturn.release();
  }
}
