package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.job.JobHandle;
import selaras.client.job.JobInfo;
import selaras.client.queue.QueueSettings;
import selaras.testing.Eventually;

/** Tests how running workers are stopped by a cancellation or a shutdown. */
final class WorkerStopTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final Selaras other = cluster.connect();
  private final Database database = new Database();
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  SelarasAutoConfiguration.class,
                  SelarasJmsAutoConfiguration.class,
                  JmsAutoConfiguration.class,
                  LifecycleAutoConfiguration.class))
          .withPropertyValues(
              "selaras.workers.stop-timeout=100ms",
              "spring.lifecycle.timeout-per-shutdown-phase=100ms")
          .withBean(Selaras.class, cluster::connect)
          .withBean(Database.class, () -> database);

  static final class Database implements AutoCloseable {
    final List<String> events = new CopyOnWriteArrayList<>();

    void query() throws InterruptedException {
      events.add("began");
      try {
        new CountDownLatch(1).await();
      } finally {
        events.add("stopped");
      }
    }

    @Override
    public void close() {
      events.add("closed");
    }
  }

  @EnableAsync
  static class Asynchronous {
    private final Database database;

    Asynchronous(Database database) {
      this.database = database;
    }

    @Async
    @QueueWorker(queue = "payouts")
    CompletableFuture<String> pay(String account) throws InterruptedException {
      database.query();
      return CompletableFuture.completedFuture("paid");
    }
  }

  record Submitting(Database database) {
    @QueueWorker(queue = "payouts")
    Future<String> pay(String account) {
      var task =
          new FutureTask<>(() -> {
            database.query();
            return "paid";
          });
      new Thread(task).start();
      return task;
    }
  }

  record Blocking(Database database) {
    @QueueWorker(queue = "payouts")
    void pay(String account) throws InterruptedException {
      database.query();
    }
  }

  record Swallowing(Database database) {
    @QueueWorker(queue = "payouts")
    void pay(String account) {
      try {
        database.query();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  record Listening(Database database) {
    @JmsListener(destination = "payouts")
    void pay(String account) throws InterruptedException {
      database.query();
    }
  }

  static class ByHand {
    ByHand(Selaras selaras, Database database) {
      selaras.listen("payouts", 1, String.class, account -> database.query());
    }
  }

  @AfterEach
  void close() {
    other.close();
  }

  private void awaitStart() {
    Eventually.holds("the method runs", WAIT, () -> !database.events.isEmpty());
  }

  @Test
  void cancellation_interruptsAnAsyncMethod_beforeTheJobEnds() {
    JobHandle job = other.submit("payouts", "ann");
    application
        .withBean(Asynchronous.class)
        .run(context -> {
          awaitStart();
          job.cancel();
          assertThat(job.await(WAIT).state()).isEqualTo(JobInfo.State.CANCELLED);
          assertThat(database.events).containsExactly("began", "stopped");
        });
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Blocking.class,
        Asynchronous.class,
        Swallowing.class,
        Listening.class,
        ByHand.class
      })
  void shutdown_interruptsBeforeBeansAreDestroyed_andCostsNoAttempt(Class<?> bean) {
    other.queue("payouts").define(QueueSettings.defaults().withMaxDeliveries(1));
    JobHandle job = other.submit("payouts", "ann");

    application.withBean(bean).run(context -> awaitStart());

    assertThat(database.events).containsExactly("began", "stopped", "closed");
    assertThat(job.status().state()).isEqualTo(JobInfo.State.WAITING);
  }

  @Test
  void cancellation_cancelsAFutureThatCanStopItsWork() {
    JobHandle job = other.submit("payouts", "ann");
    application
        .withBean(Submitting.class)
        .run(context -> {
          awaitStart();
          job.cancel();
          assertThat(job.await(WAIT).state()).isEqualTo(JobInfo.State.CANCELLED);
          Eventually.holds("the work stops", WAIT, () -> database.events.contains("stopped"));
        });
  }

  @Test
  void listenerContainer_acceptsTheMessageItHasReceivedWhileStopping() {
    application
        .withBean(Listening.class)
        .run(context ->
            assertThat(context.getBean(JmsListenerEndpointRegistry.class).getListenerContainers())
                .extracting("acceptMessagesWhileStopping")
                .containsExactly(true));
  }
}
