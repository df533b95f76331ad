package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** The client outlives beans that use it without Spring's knowledge, as a scheduler does. */
final class ClientShutdownTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
          .withPropertyValues("selaras.workers.stop-timeout=200ms")
          .withBean(InMemoryCluster.class, () -> cluster);

  /** Finishes its task when it is destroyed. */
  static final class Scheduler implements AutoCloseable {
    Runnable restOfTask = () -> {};

    @Override
    public void close() {
      restOfTask.run();
    }
  }

  /** Spring would destroy the client first, since it is created later. */
  static class Beans {
    @Bean
    Scheduler scheduler() {
      return new Scheduler();
    }

    @Bean
    @DependsOn("scheduler")
    Selaras client(InMemoryCluster cluster) {
      return cluster.connect();
    }
  }

  static class ClosedByItsOwner {
    @Bean(destroyMethod = "")
    Selaras client(InMemoryCluster cluster) {
      return cluster.connect();
    }
  }

  @Test
  void taskEndsWhileBeansAreDestroyed_keepsItsLocksUntilThen_andReleasesThem() {
    AtomicReference<Selaras> client = new AtomicReference<>();
    List<String> heldAtItsEnd = new ArrayList<>();
    application
        .withUserConfiguration(Beans.class)
        .run(context -> {
          client.set(context.getBean(Selaras.class));
          var task =
              new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(10), Duration.ZERO);
          SimpleLock ofTask = context.getBean(LockProvider.class).lock(task).orElseThrow();
          context.getBean(SelarasLockRegistry.class).obtain("stock").lock();
          context.getBean(Scheduler.class).restOfTask =
              () -> {
                heldAtItsEnd.addAll(cluster.holders().keySet());
                ofTask.unlock();
              };
        });
    assertThat(heldAtItsEnd).containsExactly("report", "stock");
    Eventually.holds("all are released", WAIT, () -> cluster.holders().isEmpty());
    assertThatThrownBy(() -> client.get().tryLock("a")).hasMessage("the client is closed");
  }

  @Test
  void handler_getsNoMessageWhileTheRemainingBeansAreDestroyed() {
    List<String> handled = new CopyOnWriteArrayList<>();
    application
        .withUserConfiguration(Beans.class)
        .run(context -> {
          Selaras client = context.getBean(Selaras.class);
          client.listen("mails", 1, String.class, mail -> handled.add("early"));
          context.getBean(Scheduler.class).restOfTask =
              () -> {
                client.send("mails", "last");
                Pause.of(Duration.ofMillis(300));
                client.listen("mails", 1, String.class, mail -> handled.add("late"));
                Eventually.holds("it is handled", WAIT, () -> !handled.isEmpty());
              };
        });
    assertThat(handled).containsExactly("late");
  }

  @Test
  void leadersAndHandlers_endBeforeTheRemainingBeansAreDestroyed() {
    List<String> events = new CopyOnWriteArrayList<>();
    CountDownLatch running = new CountDownLatch(2);
    application
        .withUserConfiguration(Beans.class)
        .run(context -> {
          Selaras client = context.getBean(Selaras.class);
          client.lead("reports", lock -> workUntilInterrupted("leader", running, events));
          client.listen(
              "mails", 1, String.class, mail -> workUntilInterrupted("handler", running, events));
          client.send("mails", "long");
          Eventually.holds("both run", WAIT, () -> running.getCount() == 0);
          context.getBean(Scheduler.class).restOfTask = () -> events.add("bean");
        });
    assertThat(events).containsExactly("handler", "leader", "bean");
  }

  private static void workUntilInterrupted(String who, CountDownLatch running, List<String> ended)
      throws InterruptedException {
    running.countDown();
    try {
      Thread.sleep(WAIT.toMillis());
    } finally {
      ended.add(who);
    }
  }

  @Test
  void clientWithoutADestroyMethod_staysOpen() {
    AtomicReference<Selaras> client = new AtomicReference<>();
    application
        .withUserConfiguration(ClosedByItsOwner.class)
        .run(context -> client.set(context.getBean(Selaras.class)));
    try (Selaras open = client.get()) {
      assertThat(open.tryLock("a")).isPresent();
    }
  }
}
