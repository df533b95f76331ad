package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.testing.Eventually;

final class WorkerLayoutTest {
  static class Jobs {
    final List<String> started = new CopyOnWriteArrayList<>();
    final Semaphore permits = new Semaphore(0);

    @QueueWorker(queue = "bulk")
    void bulk(String name) throws InterruptedException {
      started.add(name);
      permits.acquire();
    }

    @QueueWorker(queue = "login-codes", priority = 1)
    void urgent(String name) throws InterruptedException {
      bulk(name);
    }

    void awaitStarted(int count) {
      Eventually.holds(count + " have started", () -> started.size() >= count);
    }
  }

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final Jobs jobs = new Jobs();
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
          .withBean(Selaras.class, cluster::connect)
          .withBean(Jobs.class, () -> jobs);

  @Test
  void maxConcurrency_limitsAllWorkersTogether_andUrgentOnesComeFirst() {
    application
        .withPropertyValues("selaras.workers.max-concurrency=3")
        .run(context -> {
          Selaras selaras = context.getBean(Selaras.class);
          selaras.sendAll("bulk", Collections.nCopies(10, "bulk"));
          jobs.awaitStarted(3);
          selaras.send("login-codes", "urgent");

          assertThat(context.getBean(SelarasHealthIndicator.class).health().getDetails())
              .containsEntry(
                  "pool",
                  Map.of("concurrency", 3, "running", 3, "queues", Set.of("bulk", "login-codes")));
          jobs.permits.release();
          jobs.awaitStarted(4);
          assertThat(jobs.started).containsExactly("bulk", "bulk", "bulk", "urgent");
          jobs.permits.release(10);
        });
  }

  @Test
  void properties_chooseTheQueuesAndTheirLimits() {
    application
        .withPropertyValues(
            "selaras.workers.exclude=bulk", "selaras.workers.queues.login-codes.concurrency=2")
        .run(context -> {
          Selaras selaras = context.getBean(Selaras.class);
          selaras.send("bulk", "bulk");
          selaras.sendAll("login-codes", Collections.nCopies(3, "urgent"));
          jobs.awaitStarted(2);
          jobs.permits.release(3);
          jobs.awaitStarted(3);

          assertThat(jobs.started).containsOnly("urgent");
        });
  }

  @Test
  void propertyThatNamesNoWorker_stopsTheStart() {
    application
        .withPropertyValues("selaras.workers.include=bulks")
        .run(context ->
            assertThat(context.getStartupFailure())
                .hasStackTraceContaining("selaras.workers.include names bulks"));
  }
}
