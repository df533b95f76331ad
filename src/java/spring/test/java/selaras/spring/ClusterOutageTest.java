package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import selaras.client.InMemoryCluster;
import selaras.client.InterceptedTransport;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.ApiCall;
import selaras.client.http.NoAnswerException;
import selaras.testing.Eventually;

@Tag("faults")
final class ClusterOutageTest {
  private volatile Predicate<ApiCall> isLost = call -> false;

  @EnableCaching
  static class Prices {
    @Cacheable(cacheNames = "prices", key = "'tea'")
    public int read(int inDatabase) {
      return inDatabase;
    }

    @CacheEvict(cacheNames = "prices", key = "'tea'")
    public void change() {}

    @CacheEvict(cacheNames = "prices", allEntries = true)
    public void changeAll() {}
  }

  static class Mailer {
    final List<String> sent = new CopyOnWriteArrayList<>();

    @QueueWorker(queue = "mails", topic = "orders")
    @Paced(rate = "100/s")
    void send(String mail) {
      sent.add(mail);
    }
  }

  private Selaras connect(int copies) {
    Options options = Options.defaults().withLocalCache(copies);
    return InterceptedTransport.connect(
        new InMemoryCluster(),
        options,
        (call, passOn) ->
            isLost.test(call)
                ? CompletableFuture.failedFuture(new NoAnswerException("meant to fail", false))
                : passOn.get());
  }

  private ApplicationContextRunner application(Class<?> bean, int copies) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
        .withPropertyValues("selaras.cache.time-to-live=10m")
        .withBean(Selaras.class, () -> connect(copies))
        .withUserConfiguration(bean);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "10, false", "10, true"})
  void eviction_returns_andTheOldValueIsNeverServed(int copies, boolean isOfAll) {
    application(Prices.class, copies)
        .run(context -> {
          Prices prices = context.getBean(Prices.class);
          assertThat(List.of(prices.read(1), prices.read(0))).containsOnly(1);

          isLost = call -> true;
          Runnable change = isOfAll ? prices::changeAll : prices::change;
          change.run();
          assertThat(prices.read(2)).isEqualTo(2);

          isLost = call -> call.method().equals("DELETE");
          assertThat(prices.read(3)).isEqualTo(3);
          assertThat(context.getBean(SelarasHealthIndicator.class).health().getDetails())
              .containsEntry("pendingEvictions", 1);

          isLost = call -> false;
          Selaras selaras = context.getBean(Selaras.class);
          Eventually.holds("it is evicted", () -> selaras.pendingEvictions() == 0);
          assertThat(List.of(prices.read(4), prices.read(0))).containsOnly(4);
        });
  }

  @Test
  void write_comesAfterThePendingEviction() {
    try (Selaras selaras = connect(0)) {
      selaras.values().put("k", "old", Duration.ofHours(1));
      isLost = call -> call.method().equals("DELETE");
      assertThat(selaras.invalidate("k")).isFalse();
      assertThat(selaras.values().get("k", String.class).value()).isEmpty();
      isLost = call -> false;
      selaras.values().put("k", "new", Duration.ofHours(1));
      assertThat(selaras.pendingEvictions()).isZero();
    }
  }

  @Test
  void setup_isRetriedOnlyAfterAnOutage_evenAWrappedOne() {
    try (Selaras selaras = connect(0)) {
      AtomicInteger attempts = new AtomicInteger();
      isLost = call -> attempts.get() < 2;
      Runnable declare = () -> selaras.topic("orders").subscribe("mails", "");
      assertThat(
              selaras.whenAvailable(() -> {
                attempts.incrementAndGet();
                CompletableFuture.runAsync(declare, Runnable::run).join();
              }))
          .succeedsWithin(Duration.ofMinutes(1));
      assertThat(attempts).hasValue(2);
      assertThat(
              selaras.whenAvailable(() -> {
                throw new IllegalStateException("meant to fail");
              }))
          .failsWithin(Duration.ofMinutes(1))
          .withThrowableThat()
          .withCauseInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  void health_isUpOnlyIfTheClusterIsOptional() {
    isLost = call -> true;
    for (Class<?> bean : List.of(Prices.class, Mailer.class)) {
      application(bean, 0)
          .run(context -> assertThat(statusOf(context)).isEqualTo(Status.DOWN))
          .withPropertyValues("selaras.health.require-cluster=false")
          .run(context -> assertThat(statusOf(context)).isEqualTo(Status.UP));
    }
  }

  private static Status statusOf(ApplicationContext context) {
    return context.getBean(SelarasHealthIndicator.class).health().getStatus();
  }

  @Test
  void application_starts_andItsWorkerFollowsItsDeclarations() {
    isLost = call -> true;
    application(Mailer.class, 0)
        .run(context -> {
          HealthIndicator health = context.getBean(SelarasHealthIndicator.class);
          assertThat(health.health().getDetails()).containsEntry("workers", List.of("Mailer.send"));
          WorkerMethods workers = context.getBean(WorkerMethods.class);
          workers.stop();
          assertThat(workers.waiting()).isEmpty();
          workers.start();

          isLost = call -> false;
          Eventually.holds("it has started", () -> health.health().getStatus().equals(Status.UP));
          context.getBean(Selaras.class).publish("orders", "tea");
          Eventually.holds("it works", () -> context.getBean(Mailer.class).sent.contains("tea"));
        });
  }
}
