package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.GenericType;
import selaras.client.Loader;
import selaras.client.NamedCache;
import selaras.client.Selaras;
import selaras.client.cache.EntryFormat;
import selaras.testing.Eventually;

/** Tests of cached values, which all clients share until they are evicted. */
interface CacheCases extends ContractCluster {
  Duration KEPT = Duration.ofMinutes(1);

  /** How long a slow load takes: long enough for the other threads to miss the key too. */
  Duration LOADING = Duration.ofSeconds(1);

  /** A database row that counts how often it was loaded. */
  final class Source {
    final AtomicInteger loads = new AtomicInteger();

    record Row(String name, int version) {}

    Row load() {
      return new Row("ann", loads.incrementAndGet());
    }

    Row cached(Selaras selaras, String key, Duration ttl) {
      return selaras.cached(key, ttl, Row.class, this::load);
    }

    /**
     * Returns the value when it comes from the cache. Values are stored in the background, so the
     * first calls may load it more than once.
     */
    Row kept(Selaras selaras, String key, Duration ttl) {
      return Eventually.found(
          "kept",
          ContractCluster.WAIT,
          () -> {
            int before = loads.get();
            Row row = cached(selaras, key, ttl);
            return loads.get() == before ? Optional.of(row) : Optional.empty();
          });
    }
  }

  @Test
  default void cached_loaderAsksForItsOwnKey_failsAndLeavesTheKeyUsable() {
    String key = name("self");
    Loader<String, RuntimeException> inner =
        () -> one().cached(key, KEPT, String.class, () -> "in");
    assertThatThrownBy(() -> one().cached(key, KEPT, String.class, inner))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(key);
    assertThat(inner.load()).isEqualTo("in");
  }

  @Test
  default void namedCache_storesUnlessEvictedSince_andIsEmptiedAtOnce() {
    NamedCache users = one().cache(name("users"));
    NamedCache same = two().cache(name("users"));
    String odd = "x".repeat(300) + "\n";
    for (String key : List.of("ann", odd)) {
      NamedCache.Lookup<Source.Row> look = users.lookUp(key, Source.Row.class);
      assertThat(look.value()).isEmpty();
      look.store(new Source.Row(key, 1), KEPT);
      assertThat(same.lookUp(key, Source.Row.class).value()).contains(new Source.Row(key, 1));
    }

    same.evict("ann");
    NamedCache.Lookup<Source.Row> beforeTheChange = users.lookUp("ann", Source.Row.class);
    assertThat(beforeTheChange.value()).isEmpty();
    same.evict("ann");
    beforeTheChange.store(new Source.Row("outdated", 1), KEPT);
    assertThat(users.lookUp("ann", Source.Row.class).value()).isEmpty();

    NamedCache.Lookup<Source.Row> beforeAll = users.lookUp("ann", Source.Row.class);
    same.evictAll();
    beforeAll.store(new Source.Row("outdated", 1), KEPT);
    assertThat(users.lookUp("ann", Source.Row.class).value()).isEmpty();
    assertThat(users.lookUp(odd, Source.Row.class).value()).isEmpty();
  }

  @Test
  default void cached_isLoadedOnce_andAgainAfterEvict() {
    String key = name("user/1");
    Source source = new Source();
    Source.Row row = source.kept(one(), key, KEPT);
    assertThat(source.cached(two(), key, KEPT)).isEqualTo(row);
    two().evict(key);
    assertThat(source.cached(one(), key, KEPT).version()).isGreaterThan(row.version());
  }

  @Test
  default void cached_timeIsOver_isLoadedAgain() {
    String key = name("user/2");
    Source source = new Source();
    Source.Row row = source.kept(one(), key, lease().dividedBy(2));
    Eventually.holds(
        "loaded again", WAIT, () -> source.cached(one(), key, KEPT).version() > row.version());
  }

  /** These keys have the paths of other calls. */
  @ParameterizedTest
  @ValueSource(strings = {"stats", "entries", "get"})
  default void cached_keyWithThePathOfAnotherCall_isKeptAndEvicted(String key) {
    Source source = new Source();
    Source.Row row = source.kept(one(), key, KEPT);
    one().evict(key);
    assertThat(source.cached(two(), key, KEPT).version()).isGreaterThan(row.version());
  }

  @Test
  default void cached_null_isLoadedAgain() {
    String key = name("user/4");
    AtomicInteger loads = new AtomicInteger();
    for (int call = 1; call <= 3; call++) {
      String value =
          one()
              .cached(
                  key,
                  KEPT,
                  String.class,
                  () -> {
                    loads.incrementAndGet();
                    return null;
                  });
      assertThat(value).isNull();
      assertThat(loads).hasValue(call);
    }
  }

  @Test
  default void evictedWhileItIsLoaded_isNotKept() {
    String key = name("user/3");
    Source source = new Source();
    Source.Row old =
        one()
            .cached(
                key,
                KEPT,
                Source.Row.class,
                () -> {
                  two().evict(key);
                  return source.load();
                });
    assertThat(source.kept(one(), key, KEPT).version()).isGreaterThan(old.version());
  }

  /** The first call gets the loaded value, and later ones that of the cache. */
  @Test
  default void cached_eachCallReturnsTheSame() {
    String key = name("stock");
    Map<String, Object> stock = Map.of("apples", 1234567890123456789L, "price", 0.5);
    AtomicInteger loads = new AtomicInteger();
    Eventually.holds(
        "kept",
        WAIT,
        () -> {
          int before = loads.get();
          Map<?, ?> got =
              one()
                  .cached(
                      key,
                      KEPT,
                      Map.class,
                      () -> {
                        loads.incrementAndGet();
                        return stock;
                      });
          assertThat(got).isEqualTo(stock);
          return loads.get() == before;
        });
    List<Source.Row> rows = List.of(new Source.Row("ann", 1));
    Type type = new GenericType<List<Source.Row>>() {};
    for (int call = 1; call <= 2; call++) {
      List<Source.Row> got = two().cached(name("rows"), KEPT, type, () -> rows);
      assertThat(got).isEqualTo(rows);
    }
  }

  /** A value that JSON would read as its base class. */
  class Price {
    int cents = 1000;

    static final class Reduced extends Price {
      int percent = 30;
    }
  }

  @Test
  default void cached_valueThatJsonWouldChange_isReturnedAsItIsAndNotKept() {
    for (int call = 1; call <= 3; call++) {
      Price loaded = new Price.Reduced();
      assertThat(one().cached(name("price"), KEPT, Price.class, () -> loaded)).isSameAs(loaded);
    }
  }

  @Test
  default void namedCache_manyPutIfAbsent_storeOneValue() {
    List<CompletableFuture<Optional<Object>>> calls = new ArrayList<>();
    for (Selaras selaras : List.of(one(), two(), one(), two())) {
      var access = selaras.cache(name("once")).part().access("k", EntryFormat.of(Integer.class));
      int mine = calls.size();
      calls.add(
          CompletableFuture.supplyAsync(
              () -> access.putIfAbsent(mine, KEPT), task -> new Thread(task).start()));
    }
    List<Optional<Object>> results = calls.stream().map(CompletableFuture::join).toList();
    Optional<Object> winner = Optional.of(results.indexOf(Optional.empty()));
    assertThat(results).filteredOn(winner::equals).hasSize(3);
  }

  @Test
  default void manyThreadsMissAKey_oneLoadsIt() {
    Selaras selaras = one();
    Source source = new Source();
    List<CompletableFuture<Source.Row>> calls = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 50; i++) {
        calls.add(
            CompletableFuture.supplyAsync(
                () ->
                    selaras.cached(
                        name("slow"),
                        KEPT,
                        Source.Row.class,
                        () -> {
                          LockSupport.parkNanos(LOADING.toNanos());
                          return source.load();
                        }),
                threads));
      }
    }
    assertThat(calls).extracting(CompletableFuture::join).containsOnly(new Source.Row("ann", 1));
  }

  @Test
  default void loaderFails_otherThreadsLoad() {
    AtomicInteger loads = new AtomicInteger();
    Loader<String, IllegalStateException> loader =
        () -> {
          if (loads.incrementAndGet() == 1) {
            LockSupport.parkNanos(LOADING.toNanos());
            throw new IllegalStateException("meant to fail");
          }
          return "x";
        };
    Selaras selaras = one();
    CompletableFuture<String> first =
        CompletableFuture.supplyAsync(
            () -> selaras.cached(name("failing"), KEPT, String.class, loader));
    Eventually.holds("begun", WAIT, () -> loads.get() == 1);
    assertThat(selaras.cached(name("failing"), KEPT, String.class, loader)).isEqualTo("x");
    assertThat(first).failsWithin(WAIT).withThrowableOfType(ExecutionException.class);
  }
}
