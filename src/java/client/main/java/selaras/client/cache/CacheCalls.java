package selaras.client.cache;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Route;
import selaras.client.http.Transport;
import selaras.client.value.LocalCacheStatistics;

/**
 * The way of a client to the cache. If the client keeps copies, all its calls for keys have to go
 * through here, so that no copy is older than what a caller has seen. No method blocks.
 * Thread-safe.
 */
public final class CacheCalls {
  private final Transport transport;
  private final CacheBreaker breaker;

  /** Null if the client keeps no copies. */
  private final HeapCopies copies;

  private final WatchLoop watch;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  /**
   * Creates it; the first read opens a watch.
   *
   * @param capacity the highest number of copies; 0: none are kept
   * @param sleepAwareNanos a clock that includes the time in which the machine was suspended
   */
  public CacheCalls(
      Transport transport, int capacity, DelayedTasks delayedTasks, LongSupplier sleepAwareNanos) {
    this.transport = transport;
    this.breaker = new CacheBreaker(delayedTasks);
    this.copies = capacity == 0 ? null : new HeapCopies(capacity, System::nanoTime);
    this.watch =
        capacity == 0 ? null : new WatchLoop(copies, transport, delayedTasks, sleepAwareNanos);
  }

  /**
   * Makes a write expire at a random time in the last tenth of its TTL, so that values that were
   * loaded together do not expire together.
   */
  public static void expireWithin(Duration ttl, JsonObject write) {
    long jitter = ttl.toMillis() / 10;
    write.addProperty("ttl_ms", ttl.toMillis() - jitter);
    write.addProperty("ttl_jitter_ms", jitter);
  }

  public CacheBreaker breaker() {
    return breaker;
  }

  public boolean keepsCopies() {
    return copies != null;
  }

  /** Returns the copy of a key, or null if there is none, and counts a hit or a miss. */
  public StoredValue copyOf(String key) {
    StoredValue copy = peek(key);
    count(copy != null);
    return copy;
  }

  /** Counts a read that {@link #peek} has answered, or could not. */
  void count(boolean isHit) {
    if (copies != null) {
      (isHit ? hits : misses).increment();
    }
  }

  /** Returns the copy of a key, or null if there is none, without counting it. */
  StoredValue peek(String key) {
    return copies == null ? null : copies.get(key);
  }

  /**
   * Reads distinct keys at a node; {@link StoredValue#allOf} reads the response. A client with
   * copies always reads strictly: the copy of another node may be older than what it has seen.
   */
  public CompletableFuture<Answer> read(
      List<String> keys, boolean isStrict, CallTimeouts timeouts) {
    JsonObject body = new JsonObject();
    body.add("keys", arrayOf(keys));
    if (isStrict || copies != null) {
      body.addProperty("consistency", "strict");
    }
    if (copies == null) {
      return transport.send(ApiCall.post(Route.CACHE_KEYS.of(), body), timeouts);
    }
    watch.start();
    // the watch belongs to the principal that has opened it, and the token may have changed since
    return readAndKeep(keys, body, true, timeouts)
        .thenCompose(answer ->
            answer.isProblem("not-yours")
                ? readAndKeep(keys, body, false, timeouts)
                : CompletableFuture.completedFuture(answer));
  }

  private CompletableFuture<Answer> readAndKeep(
      List<String> keys, JsonObject members, boolean namesWatch, CallTimeouts timeouts) {
    HeapCopies.Read read = copies.begin(keys);
    JsonObject body = members.deepCopy();
    read.watchId().filter(id -> namesWatch).ifPresent(id -> addWatch(body, id, read));
    return after(
        transport.send(ApiCall.post(Route.CACHE_KEYS.of(), body), timeouts),
        answer -> copies.end(read, answer.map(StoredValue::allOf).orElse(Map.of())));
  }

  private static void addWatch(JsonObject body, String id, HeapCopies.Read read) {
    body.addProperty("watch_id", id);
    body.addProperty("read_number", read.number());
    if (!read.released().isEmpty()) {
      body.add("released", arrayOf(read.released()));
    }
  }

  private static JsonArray arrayOf(List<String> keys) {
    JsonArray names = new JsonArray();
    keys.forEach(names::add);
    return names;
  }

  /** Sends any other call for a key. Whatever it changes or finds, the copy is dropped. */
  public CompletableFuture<Answer> send(String key, ApiCall call, CallTimeouts timeouts) {
    CompletableFuture<Answer> sent = transport.send(call, timeouts);
    return copies == null ? sent : after(sent, answer -> copies.drop(key));
  }

  /** Returns a future that acts like that of the call, but is completed after the step. */
  static CompletableFuture<Answer> after(
      CompletableFuture<Answer> call, Consumer<Optional<Answer>> step) {
    CompletableFuture<Answer> result = new CompletableFuture<>();
    call.whenComplete((answer, failure) -> {
      try {
        step.accept(Optional.ofNullable(answer));
      } catch (RuntimeException | Error e) {
        result.completeExceptionally(e);
      }
      if (failure == null) {
        result.complete(answer);
      } else {
        result.completeExceptionally(failure);
      }
    });
    result.whenComplete((answer, failure) -> call.cancel(true));
    return result;
  }

  /** Returns the statistics of the copies, or empty if none are kept. */
  public Optional<LocalCacheStatistics> statistics() {
    return Optional.ofNullable(copies)
        .map(its ->
            new LocalCacheStatistics(
                its.capacity(),
                its.size(),
                hits.sum(),
                misses.sum(),
                its.puts(),
                its.evictions(),
                its.invalidations(),
                watch.age()));
  }

  /** Drops all copies for good. The future completes when no write waits for this client. */
  public CompletableFuture<?> close() {
    return watch == null ? CompletableFuture.completedFuture(null) : watch.close();
  }
}
