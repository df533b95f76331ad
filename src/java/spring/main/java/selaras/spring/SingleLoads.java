package selaras.spring;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import selaras.client.cache.CachePart.Look;

/**
 * Lets one caller of this process at a time load the value of a key, as {@code sync = true} asks.
 * The others wait and look again. If they still miss, for example since the value is null or the
 * cache is unavailable, they take the value of a load that began after their own call, which cannot
 * be outdated for them. Thread-safe.
 */
final class SingleLoads {
  /** The longest wait for other callers, which also ends a deadlock between loaders. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Map<Object, Load> loads = new ConcurrentHashMap<>();

  /** The threads that are inside a loader, which must not wait for their own load. */
  private final Set<Loading> loading = ConcurrentHashMap.newKeySet();

  private record Loading(Object id, Thread thread) {
    static Loading here(Object id) {
      return new Loading(id, Thread.currentThread());
    }
  }

  /** The steps of a caller. A blocking one returns completed futures, and so keeps its thread. */
  interface Caller {
    CompletableFuture<Look> look();

    /** Loads the value, and stores it by the look that has missed it. */
    CompletableFuture<Object> load(Look miss);

    /** Returns a future that is completed when another one is, which never fails. */
    CompletableFuture<?> await(CompletableFuture<?> other);
  }

  /**
   * A load in progress.
   *
   * @param loaded completed with the value if the loader has returned one
   */
  private record Load(
      long begun, CompletableFuture<Optional<Object>> loaded, CompletableFuture<Void> end) {}

  /** Returns the cached or loaded value of the key with this id. */
  CompletableFuture<Object> get(Object id, Caller caller) {
    if (loading.contains(Loading.here(id))) {
      return getAlone(caller);
    }
    long begun = System.nanoTime();
    return caller.look().thenCompose(look -> hit(look).orElseGet(() -> missed(id, caller, begun)));
  }

  /** Returns the cached value, or loads it without regard to other callers. */
  static CompletableFuture<Object> getAlone(Caller caller) {
    return caller.look().thenCompose(look -> hit(look).orElseGet(() -> caller.load(look)));
  }

  private static Optional<CompletableFuture<Object>> hit(Look look) {
    return look.value().map(CompletableFuture::completedFuture);
  }

  private CompletableFuture<Object> missed(Object id, Caller caller, long begun) {
    Load mine = new Load(System.nanoTime(), new CompletableFuture<>(), new CompletableFuture<>());
    Load other = loads.putIfAbsent(id, mine);
    if (other == null) {
      return lead(id, caller, mine);
    }
    long left = PATIENCE.toNanos() - (mine.begun() - begun);
    if (left <= 0) {
      loads.remove(id, other); // later callers must not wait for a load that never ends
      return getAlone(caller);
    }
    return caller
        .await(other.end().copy().completeOnTimeout(null, left, TimeUnit.NANOSECONDS))
        .thenCompose(ended -> caller.look())
        .thenCompose(look ->
            hit(look).or(() -> valueOf(other, begun)).orElseGet(() -> missed(id, caller, begun)));
  }

  private static Optional<CompletableFuture<Object>> valueOf(Load other, long begun) {
    return other.loaded().isDone() && other.begun() - begun >= 0
        ? Optional.of(other.loaded().thenApply(value -> value.orElse(null)))
        : Optional.empty();
  }

  /** Looks again before it loads, since the previous load may have ended just now. */
  private CompletableFuture<Object> lead(Object id, Caller caller, Load mine) {
    CompletableFuture<Object> value =
        CompletableFuture.completedFuture(caller)
            .thenCompose(Caller::look)
            .thenCompose(look -> hit(look).orElseGet(() -> load(id, caller, look)));
    return value
        .whenComplete((loaded, failure) -> {
          if (failure == null) {
            mine.loaded().complete(Optional.ofNullable(loaded));
          }
          loads.remove(id, mine);
          mine.end().complete(null);
        })
        .copy(); // a caller that cancels its future must not prevent the end
  }

  private CompletableFuture<Object> load(Object id, Caller caller, Look miss) {
    loading.add(Loading.here(id));
    try {
      return caller.load(miss);
    } finally {
      loading.remove(Loading.here(id));
    }
  }
}
