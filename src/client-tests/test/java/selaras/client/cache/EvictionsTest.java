package selaras.client.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.cache.CacheTransaction.Reads;
import selaras.client.exceptions.UnavailableException;
import selaras.client.http.DelayedTasks;
import selaras.testing.Eventually;

final class EvictionsTest {
  private final DelayedTasks delayedTasks = new DelayedTasks(Optional.empty());
  private final Set<String> removed = ConcurrentHashMap.newKeySet();
  private final Evictions evictions = new Evictions(this::remove, delayedTasks);
  private final CacheTransaction transaction = new CacheTransaction(evictions, Reads.OWN_CHANGES);
  private volatile boolean isAway;

  private CompletableFuture<?> remove(String key) {
    return isAway
        ? CompletableFuture.failedFuture(new IllegalStateException("meant to fail"))
        : CompletableFuture.completedFuture(removed.add(key));
  }

  @AfterEach
  void close() {
    delayedTasks.close();
  }

  @Test
  void clusterThatIsAwayAtTheCommit_getsTheEvictionsLater() {
    evictions.follow(client -> Optional.of(transaction));
    IntStream.range(0, 40).forEach(key -> evictions.evict("k" + key, () -> {}));
    isAway = true;
    transaction.end(true);
    assertThat(evictions.isPending("k39", Optional.empty())).isTrue();
    isAway = false;
    Eventually.holds("all are evicted", () -> removed.size() == 40);
    Eventually.holds("it is read again", () -> !evictions.isPending("k39", Optional.empty()));
  }

  @Test
  void evictionWithoutResponse_throwsAndIsRepeated() {
    isAway = true;
    Runnable failing =
        () -> {
          throw new UnavailableException("meant to fail", null);
        };
    assertThatThrownBy(() -> evictions.evict("k", failing)).hasMessage("meant to fail");
    assertThat(evictions.isPending("k", Optional.empty())).isTrue();
    isAway = false;
    Eventually.holds("it is evicted", () -> removed.contains("k"));
    delayedTasks.close();
    assertThatThrownBy(() -> evictions.evict("k", failing)).hasMessage("meant to fail");
  }

  @Test
  void valueFromBeforeAPartialRollback_isNotStored() {
    Set<String> stored = ConcurrentHashMap.newKeySet();
    transaction.store("before", () -> CompletableFuture.completedFuture(stored.add("before")));
    transaction.rolledBackPartly();
    transaction.store("after", () -> CompletableFuture.completedFuture(stored.add("after")));
    transaction.end(true);
    assertThat(stored).containsExactly("after");
  }
}
