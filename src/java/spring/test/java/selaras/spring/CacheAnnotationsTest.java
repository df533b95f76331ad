package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.support.NoOpCacheManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.testing.Eventually;

/** Tests that a hit is what the method returned, for each kind of method. */
final class CacheAnnotationsTest {
  private static final Duration BOUND = Duration.ofSeconds(60);

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final ApplicationContextRunner application =
      CachingApplication.on(cluster).withBean(Shop.class);

  record Order(String id) {}

  public static class Price {
    public int cents = 1000;
  }

  public static class Reduced extends Price {
    public int percent;
  }

  public static class Customer {
    @JsonIgnore public boolean blocked;
  }

  abstract static class Store<T> {
    private final AtomicInteger loads = new AtomicInteger();

    public int loads() {
      return loads.get();
    }

    <V> V load(Supplier<V> source) {
      loads.incrementAndGet();
      return source.get();
    }

    @Cacheable(cacheNames = "inherited", key = "'k'")
    public List<T> inherited(Supplier<List<T>> source) {
      return load(source);
    }
  }

  static class Shop extends Store<Order> {
    @Cacheable(cacheNames = "prices", key = "'k'")
    public Price price(Price price) {
      return load(() -> price);
    }

    @Cacheable("customers")
    public Customer customer(boolean isBlocked) {
      Customer customer = new Customer();
      customer.blocked = isBlocked;
      return load(() -> customer);
    }

    @Cacheable("people")
    public String search(String name, String city) {
      return load(() -> name + " in " + city);
    }

    @Cacheable(cacheNames = "orders", key = "'k'", unless = "#result.id() == 'draft'")
    public Order find(String id) {
      return load(() -> new Order(id));
    }

    @CachePut(cacheNames = "orders", key = "'k'")
    public Order save(Order order) {
      return order;
    }

    @Cacheable(cacheNames = "named", cacheManager = "selarasCacheManager")
    public Order byNamedManager(String id) {
      return load(() -> new Order(id));
    }

    @Cacheable(cacheNames = "sync", key = "'k'", sync = true)
    public Order once(Supplier<Order> source) {
      return load(source);
    }

    @Cacheable(cacheNames = "futures", key = "'k'")
    public CompletableFuture<Order> future(CompletableFuture<Order> source) {
      return load(() -> source);
    }

    @Cacheable(cacheNames = "sync-futures", key = "'k'", sync = true)
    public CompletableFuture<Order> futureOnce(CompletableFuture<Order> source) {
      return load(() -> source);
    }

    @Cacheable("monos")
    public Mono<Order> mono(String id) {
      return Mono.fromSupplier(() -> load(() -> new Order(id)));
    }

    @Cacheable(cacheNames = "fluxes", sync = true)
    public Flux<Order> flux(String id) {
      return Flux.defer(() -> load(() -> Flux.just(new Order(id), new Order("next"))));
    }
  }

  private void run(Consumer<Shop> test) {
    application.run(context -> test.accept(context.getBean(Shop.class)));
  }

  private static Order unexpected() {
    throw new AssertionError("the value should have come from the cache");
  }

  @Test
  void keysWithTheSameText_doNotShareAValue() {
    run(shop -> {
      shop.search("Lee, Ann", "Bern");
      assertThat(shop.search("Lee, Ann", "Bern")).isEqualTo("Lee, Ann in Bern");
      assertThat(shop.loads()).isOne();
      assertThat(shop.search("Lee", "Ann, Bern")).isEqualTo("Lee in Ann, Bern");
    });
  }

  @Test
  void subclass_comesBackWithItsClass() {
    Reduced reduced = new Reduced();
    reduced.percent = 30;
    Consumer<Shop> process =
        shop -> {
          for (int call = 0; call < 3; call++) {
            assertThat(shop.price(reduced))
                .isInstanceOfSatisfying(
                    Reduced.class, its -> assertThat(its.percent).isEqualTo(30));
          }
          assertThat(shop.loads()).as("a process loads no class by its name").isOne();
        };
    run(process);
    run(process);
  }

  @Test
  void valueThatJsonWouldChange_isNotCached() {
    run(shop -> {
      assertThat(shop.customer(true).blocked).isTrue();
      assertThat(shop.customer(true).blocked).isTrue();
      assertThat(shop.loads()).isEqualTo(2);
      shop.customer(false);
      assertThat(shop.customer(false).blocked).isFalse();
      assertThat(shop.loads()).isEqualTo(3);
    });
  }

  @Test
  void inheritedMethod_hasTheTypeThatTheBeanNames() {
    run(shop -> shop.inherited(() -> List.of(new Order("1"))));
    run(shop ->
        assertThat(shop.inherited(() -> List.of(unexpected()))).containsExactly(new Order("1")));
  }

  @Test
  void cachePut_afterAMissThatStoredNothing_evicts() {
    run(shop -> {
      shop.find("draft");
      CompletableFuture.runAsync(() -> shop.find("old")).join();
      shop.save(new Order("new"));
      assertThat(shop.find("new")).isEqualTo(new Order("new"));
    });
  }

  @Test
  void methodThatNamesTheManager_hitsInAnotherProcess() {
    run(shop -> shop.byNamedManager("1"));
    run(shop -> {
      assertThat(shop.byNamedManager("1")).isEqualTo(new Order("1"));
      assertThat(shop.loads()).isZero();
    });
  }

  static class OneKey implements CachingConfigurer {
    @Override
    public KeyGenerator keyGenerator() {
      return (bean, method, arguments) -> "one key";
    }
  }

  @Test
  void ownConfigurer_isUsed_andValuesKeepTheirTypes() {
    ApplicationContextRunner own = application.withBean(OneKey.class);
    own.run(context -> context.getBean(Shop.class).mono("1").block(BOUND));
    own.run(context ->
        assertThat(context.getBean(Shop.class).mono("2").block(BOUND)).isEqualTo(new Order("1")));
  }

  @Test
  void cacheTypeNone_leavesTheCachesToSpringBoot() {
    application
        .withPropertyValues("spring.cache.type=none")
        .withBean(CachingConfigurer.class, NoCaches::new)
        .run(context -> assertThat(context).doesNotHaveBean(SelarasCacheManager.class));
  }

  static class NoCaches implements CachingConfigurer {
    @Override
    public CacheManager cacheManager() {
      return new NoOpCacheManager();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sync_manyThreads_waitForOneLoad(boolean isNull) {
    Order value = isNull ? null : new Order("1");
    CountDownLatch mayEnd = new CountDownLatch(1);
    run(shop -> {
      List<CompletableFuture<Order>> results = new ArrayList<>();
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        results.add(
            CompletableFuture.supplyAsync(
                () -> shop.once(() -> after(mayEnd, value)),
                task -> threads.add(new Thread(task))));
      }
      threads.forEach(Thread::start);
      Eventually.holds("the others wait", () -> countWaiting(threads) == threads.size() - 1);
      assertThat(shop.loads()).isLessThanOrEqualTo(1);
      mayEnd.countDown();
      assertThat(results).extracting(CompletableFuture::join).containsOnly(value);
      assertThat(isNull || shop.loads() == 1).as("a stored value is loaded once").isTrue();
    });
  }

  private static long countWaiting(List<Thread> threads) {
    return threads.stream()
        .filter(thread ->
            Stream.of(thread.getStackTrace())
                .anyMatch(frame ->
                    frame.getClassName().endsWith("BlockingCaller")
                        && frame.getMethodName().equals("await")))
        .count();
  }

  private static Order after(CountDownLatch latch, Order value) {
    try {
      assertThat(latch.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
      return value;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void sync_methodThatThrows_throwsItsExceptionAndLetsTheNextLoad() {
    run(shop -> {
      assertThatIllegalStateException()
          .isThrownBy(() ->
              shop.once(() -> {
                throw new IllegalStateException("meant to fail");
              }));
      assertThat(shop.once(() -> new Order("1"))).isEqualTo(new Order("1"));
      assertThat(shop.once(CacheAnnotationsTest::unexpected)).isEqualTo(new Order("1"));
    });
  }

  @Test
  void future_isCachedWhenItEnds_unlessItFailedOrWasEvictedMeanwhile() {
    run(shop -> {
      assertThat(shop.future(CompletableFuture.failedFuture(new IllegalStateException())))
          .failsWithin(BOUND)
          .withThrowableOfType(ExecutionException.class);
      CompletableFuture<Order> source = new CompletableFuture<>();
      CompletableFuture<Order> outdated = shop.future(source);
      Eventually.holds("it has missed", () -> shop.loads() == 2);
      try (Selaras other = cluster.connect()) {
        other.cache("futures").evict("k");
      }
      source.complete(new Order("old"));
      assertThat(outdated).succeedsWithin(BOUND);
      for (String id : List.of("new", "not loaded")) {
        assertThat(shop.future(CompletableFuture.completedFuture(new Order(id))))
            .succeedsWithin(BOUND)
            .isEqualTo(new Order("new"));
      }
    });
  }

  @Test
  void sync_futures_shareOneLoad() {
    run(shop -> {
      CompletableFuture<Order> source = new CompletableFuture<>();
      var results = Stream.generate(() -> shop.futureOnce(source)).limit(10).toList();
      source.complete(new Order("1"));
      assertThat(results).extracting(CompletableFuture::join).containsOnly(new Order("1"));
      assertThat(shop.loads()).isOne();
    });
  }

  @Test
  void reactiveTypes_areCached() {
    run(shop -> {
      for (int call = 0; call < 2; call++) {
        assertThat(shop.mono("1").block(BOUND)).isEqualTo(new Order("1"));
        assertThat(shop.flux("1").collectList().block(BOUND))
            .containsExactly(new Order("1"), new Order("next"));
      }
      assertThat(shop.loads()).isEqualTo(2);
    });
  }

  /** A named cache writes its entries as the starter of release 0.3 did. */
  @Test
  void entryOfTheRelease_isAHitOnlyIfItCannotBeWrong() {
    try (Selaras old = cluster.connect()) {
      Duration ttl = Duration.ofMinutes(10);
      old.cache("named").lookUp("1", Order.class).store(new Order("kept"), ttl);
      old.cache("prices").lookUp("k", Price.class).store(new Price(), ttl);
      old.cache("people").lookUp("SimpleKey [a, b, c]", String.class).store("another's", ttl);
      run(shop -> {
        assertThat(shop.byNamedManager("1")).isEqualTo(new Order("kept"));
        assertThat(shop.price(new Reduced())).isInstanceOf(Reduced.class);
        assertThat(shop.search("a", "b, c")).isEqualTo("a in b, c");

        assertThat(old.cache("people").lookUp("SimpleKey [a, b, c]", String.class).value())
            .contains("a in b, c");
        old.cache("people").evict("SimpleKey [a, b, c]");
        int loads = shop.loads();
        shop.search("a", "b, c");
        assertThat(shop.loads()).isEqualTo(loads + 1);
      });
    }
  }
}
