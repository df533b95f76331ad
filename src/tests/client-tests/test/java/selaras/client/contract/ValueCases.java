package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.client.CacheValues;
import selaras.client.GenericType;
import selaras.client.HeldLock;
import selaras.client.LockSpec;
import selaras.client.SendOptions;
import selaras.client.exceptions.RefusedException;
import selaras.client.lease.LockFence;
import selaras.client.value.Versioned;

/** Tests of cached values that a program writes itself, and of fences. */
interface ValueCases extends ContractCluster {
  Duration TTL = Duration.ofMinutes(1);

  @Test
  default void put_isSeenByOthersAtOnce() {
    long version = one().values().put(name("list"), List.of(1, 2), TTL);

    var found = two().values().get(name("list"), new GenericType<List<Integer>>() {});

    assertThat(found.value()).contains(List.of(1, 2));
    assertThat(found.version()).isEqualTo(version);
  }

  @Test
  default void putIfVersion_storesOnlyIfNothingHasChanged() {
    CacheValues values = one().values();
    String key = name("counter");
    Versioned<Integer> absent = values.get(key, Integer.class);
    assertThat(absent.value()).isEmpty();
    two().evict(key);

    assertThat(values.putIfVersion(key, 1, TTL, absent.version())).isFalse();
    assertThat(values.putIfVersion(key, 2, TTL, 0)).isTrue();
    assertThat(values.putIfVersion(key, 3, TTL, 0)).isFalse();
    long version = values.get(key, Integer.class).version();
    assertThat(values.putIfVersion(key, 4, TTL, version)).isTrue();
    assertThat(values.putIfVersion(key, 5, TTL, version)).isFalse();
    assertThat(two().values().get(key, Integer.class).value()).contains(4);
  }

  @Test
  default void getAll_ofMoreKeysThanOneCallTakes_returnsThePresentOnesInOrder() {
    List<String> keys = IntStream.range(0, 250).mapToObj(i -> name("many" + i)).toList();
    String large = "x".repeat(600_000);
    List.of(240, 5, 4, 3).forEach(i -> one().values().put(keys.get(i), large + i, TTL));

    Map<String, String> found = two().values().getAll(keys, String.class);

    assertThat(found.keySet())
        .containsExactly(keys.get(3), keys.get(4), keys.get(5), keys.get(240));
    assertThat(found.get(keys.get(5)).substring(large.length())).isEqualTo("5");
    assertThat(two().values().getAll(List.of(), String.class)).isEmpty();
    assertThatThrownBy(() -> two().values().getAll(List.of("a", ""), String.class))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  default void fence_ofAnEarlierHolder_isRefusedByCacheAndQueue() {
    String key = name("sum");
    LockFence earlier;
    try (HeldLock lock = one().lock(name("fenced"), WAIT)) {
      earlier = lock.fence();
      one().values().fencedBy(earlier).put(key, 1, TTL);
    }
    CacheValues late = one().values().fencedBy(earlier);
    SendOptions lateMessage = SendOptions.defaults().withFence(earlier);

    try (HeldLock lock = two().lock(name("fenced"), WAIT)) {
      CacheValues values = two().values().fencedBy(lock.fence());
      assertThat(values.get(key, Integer.class).value()).contains(1);
      assertThat(values.get(name("absent"), Integer.class).value()).isEmpty();
      two().send(name("sums"), 1, SendOptions.defaults().withFence(lock.fence()));

      List<Runnable> calls =
          List.of(
              () -> late.put(key, 2, TTL),
              () -> late.get(key, Integer.class),
              () -> late.evict(key),
              () -> one().send(name("sums"), 2, lateMessage),
              () -> one().sendAll(name("sums"), List.of(2, 3), message -> lateMessage));
      for (Runnable call : calls) {
        assertThatThrownBy(call::run)
            .isInstanceOf(RefusedException.class)
            .hasMessageContaining("stale fencing token");
      }
      assertThat(values.getAll(List.of(key), Integer.class)).containsEntry(key, 1);
      values.evict(key);
      assertThat(values.get(key, Integer.class).value()).isEmpty();
    }
  }

  @Test
  default void fence_thatIsAmbiguous_isRefusedByTheClient() {
    try (HeldLock lock = one().lock(LockSpec.shared(name("read")), WAIT)) {
      assertThatThrownBy(lock::fence).isInstanceOf(IllegalStateException.class);
    }
    SendOptions plain = SendOptions.defaults();
    assertThatThrownBy(() ->
            one().sendAll(name("q"), List.of(1, 2), n -> plain.withFence(new LockFence("a", n))))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
