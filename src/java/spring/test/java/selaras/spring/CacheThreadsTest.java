package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import selaras.client.InMemoryCluster;

/** Tests cached methods that call each other, or whose thread is interrupted. */
final class CacheThreadsTest {
  /** Shorter than the time for which a caller waits for the load of another. */
  private static final Duration BOUND = Duration.ofSeconds(20);

  static class Prices {
    @Cacheable(cacheNames = "prices", key = "'tea'")
    public Integer of(Supplier<Integer> row) {
      return row.get();
    }

    @Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
    public Integer once(Supplier<Integer> row) {
      return row.get();
    }

    @Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
    public CompletableFuture<Integer> later(Supplier<CompletableFuture<Integer>> row) {
      return row.get();
    }

    @Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
    public Mono<Integer> reactive(Supplier<Mono<Integer>> row) {
      return row.get();
    }

    @CacheEvict(cacheNames = "prices", key = "'tea'")
    public void change(Runnable update) {
      update.run();
    }

    @CacheEvict(cacheNames = "prices", key = "'tea'")
    public Mono<Integer> changeReactively() {
      return Mono.just(0);
    }
  }

  private static void run(Consumer<Prices> test) {
    CachingApplication.on(new InMemoryCluster())
        .withBean(Prices.class)
        .run(context -> test.accept(context.getBean(Prices.class)));
  }

  @Test
  void sync_methodThatCallsAnotherWithItsKey_doesNotWaitForItself() {
    run(prices -> {
      assertThat(CompletableFuture.supplyAsync(() -> prices.once(() -> prices.once(() -> 1))))
          .succeedsWithin(BOUND)
          .isEqualTo(1);
      prices.change(() -> {});
      assertThat(prices.later(() -> prices.later(() -> CompletableFuture.completedFuture(2))))
          .succeedsWithin(BOUND)
          .isEqualTo(2);
      prices.change(() -> {});
      assertThat(prices.reactive(() -> prices.reactive(() -> Mono.just(3))).block(BOUND))
          .isEqualTo(3);
    });
  }

  @Test
  void sync_manySubscribersOnOneThread_shareOneLoad() {
    AtomicInteger loads = new AtomicInteger();
    Mono<Integer> row = Mono.delay(Duration.ofMillis(100)).map(tick -> loads.incrementAndGet());
    run(prices -> {
      List<Integer> all =
          Flux.range(0, 100).flatMap(i -> prices.reactive(() -> row)).collectList().block(BOUND);
      assertThat(all).hasSize(100).containsOnly(1);
    });
  }

  @Test
  void evictionInTheContinuationOfARead_ends() {
    run(prices -> {
      prices.reactive(() -> Mono.just(1)).flatMap(any -> prices.changeReactively()).block(BOUND);
      assertThat(prices.of(() -> 2)).isEqualTo(2);
    });
  }

  @Test
  void methodThatIsInterrupted_returnsItsResultAndEvicts() {
    run(prices -> {
      try {
        for (int i = 0; i < 20; i++) {
          int row = i;
          assertThat(prices.of(() -> interrupted(row))).isEqualTo(row);
          assertThat(prices.once(() -> row)).isEqualTo(row);
          prices.change(() -> {});
          assertThat(Thread.interrupted()).isTrue();
        }
      } finally {
        Thread.interrupted();
      }
    });
  }

  private static int interrupted(int row) {
    Thread.currentThread().interrupt();
    return row;
  }
}
