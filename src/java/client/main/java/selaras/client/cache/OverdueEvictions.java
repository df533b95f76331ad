package selaras.client.cache;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import selaras.client.exceptions.UnavailableException;
import selaras.client.http.DelayedTasks;
import selaras.client.http.LogLimit;

/**
 * The evictions that the cluster has not confirmed. They are retried until the client is closed.
 *
 * <p>When there are too many, an entry of a named cache is covered by clearing that cache. Any
 * other key is dropped, and read-through calls then trust no value that could be as old as the
 * drop. Thread-safe.
 */
public final class OverdueEvictions {
  static final int AT_ONCE = 16;
  static final int MAX_KEYS = 100_000;

  private static final Logger LOG = System.getLogger("selaras.client");
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Function<String, CompletableFuture<?>> remove;
  private final DelayedTasks tasks;
  private final LogLimit warnings = new LogLimit();
  private final LogLimit errors = new LogLimit();
  private final AtomicBoolean isRetrying = new AtomicBoolean();
  private final Set<String> generationKeys = ConcurrentHashMap.newKeySet();

  /** Each failure has a token, so that a retry that began before it does not settle it. */
  private final Map<String, Object> tokens = new ConcurrentHashMap<>();

  /** Keys take turns, so that those that keep failing do not hold up the rest. */
  private Iterator<String> turn = Collections.emptyIterator();

  /** Whether the log shows evictions as pending. */
  private volatile boolean isAnnounced;

  /** When a key was last dropped, or null. */
  private volatile Long droppedAt;

  OverdueEvictions(Function<String, CompletableFuture<?>> remove, DelayedTasks tasks) {
    this.remove = remove;
    this.tasks = tasks;
  }

  void addNamedCache(String generationKey) {
    generationKeys.add(generationKey);
  }

  public int size() {
    return tokens.size();
  }

  boolean contains(String key) {
    return tokens.containsKey(key);
  }

  /** Returns whether a value with this TTL may have outlived an eviction that was dropped. */
  public boolean hasDroppedWithin(Duration ttl) {
    Long at = droppedAt;
    return at != null && Duration.ofNanos(System.nanoTime() - at).compareTo(ttl) < 0;
  }

  void addAll(List<String> keys, String why) {
    keys.forEach(this::add);
    announce();
    warn(keys.get(0), why);
    retryLater();
  }

  private void add(String key) {
    if (size() < MAX_KEYS || contains(key)) {
      tokens.put(key, new Object());
    } else if (generationKeys.contains(NamedEntries.generationKeyOf(key))) {
      tokens.put(NamedEntries.generationKeyOf(key), new Object());
    } else {
      droppedAt = System.nanoTime();
      if (errors.allows(System.nanoTime())) {
        String text = "too many evictions to retry: {0} and others stay stale until they expire";
        LOG.log(Level.ERROR, text, key);
      }
    }
  }

  /** Logs when evictions start and stop being pending, so that a crash in between shows. */
  private synchronized void announce() {
    if (isAnnounced == tokens.isEmpty()) {
      isAnnounced = !isAnnounced;
      LOG.log(
          Level.WARNING,
          isAnnounced
              ? "evictions are pending; if this process dies before they are confirmed, purge the cache"
              : "all pending evictions are confirmed");
    }
  }

  private void warn(String key, String why) {
    if (warnings.allows(System.nanoTime())) {
      String text =
          "{0} is not evicted yet, so other processes may get an old value; {1} to retry: {2}";
      LOG.log(Level.WARNING, text, key, size(), why);
    }
  }

  private void retryLater() {
    if ((size() > 0 || isAnnounced) && isRetrying.compareAndSet(false, true)) {
      tasks.after(PAUSE, () -> flush().thenRun(this::endRetry));
    }
  }

  private void endRetry() {
    announce();
    isRetrying.set(false);
    retryLater();
  }

  /** Retries now. The future completes when no key is left, or a whole batch has failed. */
  public CompletableFuture<?> flush() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    retryBatch(ended);
    return ended;
  }

  private void retryBatch(CompletableFuture<Void> ended) {
    List<CompletableFuture<Boolean>> calls = nextBatch().stream().map(this::retry).toList();
    CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
        .thenRun(() -> {
          if (calls.stream().anyMatch(CompletableFuture::join)) {
            tasks.executor().execute(() -> retryBatch(ended));
          } else {
            ended.complete(null);
          }
        });
  }

  private synchronized List<String> nextBatch() {
    if (!turn.hasNext()) {
      turn = tokens.keySet().iterator();
    }
    List<String> batch = new ArrayList<>();
    while (turn.hasNext() && batch.size() < AT_ONCE) {
      batch.add(turn.next());
    }
    return batch;
  }

  /**
   * Evicts a key now if it is overdue, so that no later retry removes what the caller writes next.
   * Blocks.
   *
   * @throws UnavailableException if that fails
   */
  public void settle(String key) {
    if (!retry(key).join()) {
      throw new UnavailableException(
          "the cache is unavailable: " + key + " is not evicted yet", null);
    }
  }

  private CompletableFuture<Boolean> retry(String key) {
    Object token = tokens.get(key);
    if (token == null) {
      return CompletableFuture.completedFuture(true);
    }
    return remove
        .apply(key)
        .handle((done, failure) -> {
          if (failure == null) {
            tokens.remove(key, token);
          } else {
            warn(key, failure.getMessage());
          }
          return failure == null;
        });
  }

  /** Logs the evictions that a closing client leaves undone. */
  public void reportAbandoned() {
    announce();
    if (size() > 0) {
      String text = "closing with {0} pending evictions; stale until they expire, among them: {1}";
      LOG.log(Level.ERROR, text, size(), tokens.keySet().stream().limit(AT_ONCE).toList());
    }
  }
}
