package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import selaras.client.InMemoryCluster;
import selaras.client.NamedCache;
import selaras.client.Options;
import selaras.client.Selaras;

/** Tests the methods of Spring's interface for a cache. */
final class CacheByHandTest {
  private static final Duration TTL = Duration.ofMinutes(10);

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final Selaras selaras = cluster.connect();
  private final Cache cache = cacheOfNewManager();

  record Order(String id) {}

  record Secret(String text) {
    @Override
    public String toString() {
      return "***";
    }
  }

  private Cache cacheOfNewManager() {
    return new SelarasCacheManager(selaras, TTL).getCache("things");
  }

  @AfterEach
  void close() {
    selaras.close();
  }

  @Test
  void loaderThatIsInterrupted_leavesTheFlagSet() {
    assertThatThrownBy(() ->
            cache.get(
                "k",
                () -> {
                  throw new InterruptedException();
                }))
        .isInstanceOf(Cache.ValueRetrievalException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void cache_hasItsName() {
    assertThat(cache.getName()).isEqualTo("things");
    assertThat(cache.getNativeCache()).isInstanceOf(NamedCache.class);
  }

  @Test
  void put_afterAMiss_isFoundByEachKindOfGet() {
    assertThat(cache.get("k", String.class)).isNull();
    cache.put("k", "Bern");
    assertThat(cache.get("k").get()).isEqualTo("Bern");
    assertThat(cache.get("k", Object.class)).isEqualTo("Bern");
    assertThat(cache.get("k", (Class<?>) null)).isEqualTo("Bern");
    assertThat(cache.get("k", () -> "not loaded")).isEqualTo("Bern");
    assertThat(((Cache.ValueWrapper) cache.retrieve("k").join()).get()).isEqualTo("Bern");
    assertThatIllegalStateException().isThrownBy(() -> cache.get("k", Integer.class));
    cache.put("k", null);
    assertThat(cache.get("k")).isNull();
  }

  @Test
  void put_afterAMissOfAnEarlierRequest_leavesNoOldValue() {
    assertThat(cache.get("k")).isNull();
    cacheOfNewManager().get("k", () -> "old");
    cache.put("k", "new");
    assertThat(cache.get("k", () -> "new")).isEqualTo("new");
  }

  @Test
  void put_ofTheValueThatAnotherThreadHasLoaded_keepsIt() {
    assertThat(cache.get("k")).isNull();
    cacheOfNewManager().get("k", () -> "same");
    cache.put("k", "same");
    assertThat(cache.get("k", String.class)).isEqualTo("same");
  }

  @Test
  void put_ofAValueThatWasEvictedWhileItWasLoaded_storesNothing() {
    assertThat(cache.get("k")).isNull();
    cacheOfNewManager().evict("k");
    cache.put("k", "old");
    assertThat(cache.get("k")).isNull();
  }

  static Stream<Object> values() {
    return Stream.of(
        7,
        7L,
        0.5f,
        new Order("1"),
        List.of(new Order("1")),
        Map.of(1, List.of(2L)),
        Thread.State.NEW);
  }

  @ParameterizedTest
  @MethodSource("values")
  void hit_hasTheClassOfTheValue(Object value) {
    cache.get("k", () -> value);
    assertThat(cache.get("k").get()).isEqualTo(value);
  }

  @Test
  void classThatThisProcessHasNotMet_isAMissUntilItIsNamed() {
    cache.get("k", () -> new Order("1"));
    assertThat(cacheOfNewManager().get("k")).isNull();
    assertThat(cacheOfNewManager().get("k", Order.class)).isEqualTo(new Order("1"));
  }

  @Test
  void loaderThatThrows_isWrapped() {
    assertThatThrownBy(() -> cache.get("k", () -> List.of().get(0)))
        .isInstanceOf(Cache.ValueRetrievalException.class)
        .hasCauseInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void putIfAbsent_ofManyProcesses_storesOneValue() {
    List<CompletableFuture<Optional<Object>>> calls =
        IntStream.range(0, 8)
            .mapToObj(mine ->
                CompletableFuture.supplyAsync(
                    () ->
                        Optional.ofNullable(cacheOfNewManager().putIfAbsent("k", mine))
                            .map(Cache.ValueWrapper::get),
                    task -> new Thread(task).start()))
            .toList();
    List<Optional<Object>> results = calls.stream().map(CompletableFuture::join).toList();
    Optional<Object> winner = Optional.of(results.indexOf(Optional.empty()));
    assertThat(results).filteredOn(winner::equals).hasSize(7);
    assertThat(winner).contains(cache.get("k").get());
    assertThatIllegalArgumentException().isThrownBy(() -> cache.putIfAbsent("k", null));
  }

  @Test
  void evictAndClear_removeValues() {
    cache.putIfAbsent("a", 1);
    cache.putIfAbsent("b", 2);
    assertThat(cache.evictIfPresent("a")).isTrue();
    assertThat(cache.evictIfPresent("a")).isFalse();
    cache.invalidate();
    assertThat(cache.putIfAbsent("b", 3)).isNull();
  }

  @Test
  void unavailableCache_missesAndLoads_butRefusesPutIfAbsent() {
    Options options = Options.defaults().withTimeout(Duration.ofMillis(100));
    try (Selaras away = Selaras.connect("http://127.0.0.1:1", options)) {
      Cache none = new SelarasCacheManager(away, TTL).getCache("things");
      assertThat(none.get("k")).isNull();
      none.put("k", "loaded");
      assertThat(none.get("k", () -> "loaded")).isEqualTo("loaded");
      assertThatThrownBy(() -> none.putIfAbsent("k", "mine")).hasMessageContaining("unavailable");
    }
  }

  static Stream<Arguments> keysThatLookAlike() {
    return Stream.of(
        Arguments.of(1, "1"),
        Arguments.of(1, 1L),
        Arguments.of(new SimpleKey((Object) null, "a"), new SimpleKey("null", "a")),
        Arguments.of(List.of("a, b"), List.of("a", "b")),
        Arguments.of(new Secret("a"), new Secret("b")),
        Arguments.of(new Date(1), new Date(2)),
        Arguments.of("\uD800", "\uD801"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("keysThatLookAlike")
  void keysThatAreNotEqual_doNotShareAValue(Object one, Object other) {
    cache.get(one, () -> "one");
    assertThat(cache.get(one, String.class)).isEqualTo("one");
    assertThat(cache.get(other)).isNull();
    cache.evict(one);
    assertThat(cache.get(one)).isNull();
    cache.put(other, "other");
    assertThat(cache.get(one)).isNull();
  }

  @Test
  void equalKeysWithAnotherOrder_shareTheirEntry() {
    Object one = new SimpleKey(new LinkedHashSet<>(List.of("a", "b")), new int[] {1});
    Object other = new SimpleKey(new LinkedHashSet<>(List.of("b", "a")), new int[] {1});
    cache.get(one, () -> "value");
    assertThat(cache.evictIfPresent(other)).isTrue();
    assertThat(cache.get(one)).isNull();
  }

  @Test
  void usualKeys_areNamedByTheirText_asInTheRelease() {
    Object key =
        new SimpleKey("a", 1, null, new Order("1"), List.of(2), Optional.of(3), new long[] {4});
    assertThat(KeyText.of(key)).isEqualTo(key.toString());
    assertThat(KeyText.of(SimpleKey.EMPTY)).isEqualTo(SimpleKey.EMPTY.toString());
  }

  @Test
  void partOfAKeyWithoutText_isRefused() {
    assertThatThrownBy(() -> cache.get(new SimpleKey("a", new Object())))
        .hasMessageContaining("toString");
  }
}
