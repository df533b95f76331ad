package selaras.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import selaras.async.Futures;
import selaras.cache.ReadOutcome.Found;
import selaras.cache.ReadOutcome.Source;
import selaras.cluster.NodeId;
import selaras.store.Fence;
import selaras.store.StoreUnavailableException;

/**
 * A write-through cache in front of the origin, coherent with the caches of the other nodes. The
 * package page describes the protocol.
 *
 * <p>Thread-safe. A hit makes no call and returns a completed future. Every other operation calls
 * the origin once, or a few times for several keys, and takes no longer than these calls may. It
 * fails with {@link StoreUnavailableException} if the origin does not respond. No thread is blocked
 * in the meantime.
 */
public final class CoherentCache {
  private final Origin origin;
  private final LongSupplier nanos;
  private final LocalCopies copies;
  private final Fills fills;
  private final Writes writes;
  private final CacheSettings settings;

  /**
   * @param nanos a monotonic clock in nanoseconds
   * @param callbacks the executor on which reads that share another read's call are completed
   */
  public CoherentCache(
      NodeId self, CacheSettings settings, Origin origin, LongSupplier nanos, Executor callbacks) {
    this(new LocalCopies(self, settings, origin, nanos), settings, origin, nanos, callbacks);
  }

  CoherentCache(
      LocalCopies copies,
      CacheSettings settings,
      Origin origin,
      LongSupplier nanos,
      Executor callbacks) {
    this.origin = origin;
    this.nanos = nanos;
    this.copies = copies;
    this.fills = new Fills(copies, origin, callbacks);
    this.writes = new Writes(copies, origin);
    this.settings = settings;
  }

  /** Returns the receiver for the messages of the other nodes. */
  public Invalidations invalidations() {
    return copies;
  }

  public CompletableFuture<ReadOutcome> get(String key) {
    ReadOutcome hit = hit(key);
    return hit == null ? fills.read(List.of(key)).get(0) : CompletableFuture.completedFuture(hit);
  }

  /** Returns the outcome of a hit, or null for a miss, and counts either. */
  private ReadOutcome hit(String key) {
    Copy copy = copies.get(key);
    if (copy == null) {
      copies.counters().misses.increment();
      return null;
    }
    copies.counters().hits.increment();
    return copy.isAbsence()
        ? new ReadOutcome.Absent(copy.version())
        : new Found(copy.value(), copy.version(), copy.state(), Source.CACHE);
  }

  /**
   * Reads the value at the origin, without using a copy or sharing a read in flight. Such reads are
   * linearizable. They count neither as hits nor as misses.
   */
  public CompletableFuture<ReadOutcome> getStrictly(String key) {
    return fills.readAlone(List.of(key), false).get(0);
  }

  /**
   * Reads each key as {@link #get(String)} does, and loads missing keys together.
   *
   * @param chars the number of characters of all values after which reading ends; the remaining
   *     keys have no outcome
   */
  public CompletableFuture<Map<String, ReadOutcome>> getAll(List<String> keys, long chars) {
    return new BatchRead(chars, this::getTogether).of(distinct(keys));
  }

  /** Reads like {@link #getAll}, but each key as {@link #getStrictly} does. */
  public CompletableFuture<Map<String, ReadOutcome>> getAllStrictly(List<String> keys, long chars) {
    return new BatchRead(chars, some -> together(some, fills.readAlone(some, false)))
        .of(distinct(keys));
  }

  /**
   * Reads like {@link #getAllStrictly} for a program that keeps copies. If this node has the watch,
   * it adds the keys to it, and the outcomes say for how long they may be kept.
   */
  public CompletableFuture<Map<String, ReadOutcome>> getAllWatched(
      WatchedRead read, List<String> keys, long chars) {
    watches().release(read);
    return new BatchRead(
            chars, some -> together(some, fills.readAlone(some, watches().add(read, some))))
        .of(distinct(keys));
  }

  /** Returns the programs that keep copies under the proof of this node. */
  public Watches watches() {
    return copies.watches();
  }

  /**
   * Renews the proof if it has lapsed for lack of use, since watches need one. The future completes
   * within a heartbeat's time, whether or not that has succeeded.
   */
  public CompletableFuture<Void> wake() {
    return copies.rest().end();
  }

  private static List<String> distinct(List<String> keys) {
    return keys.stream().distinct().toList();
  }

  private CompletableFuture<Map<String, ReadOutcome>> getTogether(List<String> keys) {
    Map<String, ReadOutcome> outcomes = new LinkedHashMap<>();
    keys.forEach(key -> outcomes.put(key, hit(key)));
    List<String> missing = keys.stream().filter(key -> outcomes.get(key) == null).toList();
    return together(missing, fills.read(missing))
        .thenApply(loaded -> {
          outcomes.putAll(loaded);
          return outcomes;
        });
  }

  private static CompletableFuture<Map<String, ReadOutcome>> together(
      List<String> keys, List<CompletableFuture<ReadOutcome>> reads) {
    return Futures.all(reads)
        .thenApply(all -> {
          Map<String, ReadOutcome> outcomes = new LinkedHashMap<>();
          for (int i = 0; i < keys.size(); i++) {
            outcomes.put(keys.get(i), all.get(i));
          }
          return outcomes;
        });
  }

  /**
   * Reads a value that a lock guards, for the holder of the lock. The value comes from the origin
   * and never from a copy, and no earlier holder can change it any more. Such reads count neither
   * as hits nor as misses.
   */
  public CompletableFuture<ReadOutcome> get(String key, Fence fence) {
    return origin
        .show(key, fence)
        .thenCompose(newest ->
            newest.isPresent()
                ? CompletableFuture.completedFuture(
                    new ReadOutcome.StaleFence(fence, newest.getAsLong()))
                : getStrictly(key));
  }

  public CompletableFuture<WriteOutcome> put(Put put) {
    return writes.put(put).thenApply(Origin.Answer::outcome);
  }

  public CompletableFuture<WriteOutcome> delete(Delete delete) {
    return writes.delete(delete).thenApply(Origin.Answer::outcome);
  }

  /**
   * Writes a value. The future completes when no other node and no program serves an older value.
   * This takes longer than {@link #put} by at most the maximum silence plus one hundredth of it.
   */
  public CompletableFuture<WriteOutcome> putStrictly(Put put) {
    return writes.put(put).thenCompose(answer -> whenOthersAreCurrent(put.key(), answer));
  }

  /**
   * Deletes a value. The future completes when no other node and no program serves a value from
   * before the deletion, even if the key was absent already.
   */
  public CompletableFuture<WriteOutcome> deleteStrictly(Delete delete) {
    return writes.delete(delete).thenCompose(answer -> whenOthersAreCurrent(delete.key(), answer));
  }

  private CompletableFuture<WriteOutcome> whenOthersAreCurrent(String key, Origin.Answer answer) {
    if (answer.sequence() == 0) {
      return CompletableFuture.completedFuture(answer.outcome());
    }
    return copies
        .strictWrites()
        .whenOthersAreCurrent(
            settings.partitions().of(key), answer.sequence(), watches().whenKeyIsDropped(key))
        .thenApply(done -> answer.outcome());
  }

  /** Returns the number of strict writes that wait for other nodes. */
  public int strictWaiting() {
    return copies.strictWrites().waiting();
  }

  /**
   * Returns copies of this node in the order of their keys, beginning after the given key.
   *
   * @param limit the highest number of copies to return
   */
  public List<LocalCopy> entries(String after, int limit) {
    return copies.copies().stream()
        .filter(entry -> entry.getKey().compareTo(after) > 0)
        .sorted(Map.Entry.comparingByKey())
        .limit(limit)
        .map(entry -> toLocalCopy(entry.getKey(), entry.getValue()))
        .toList();
  }

  private LocalCopy toLocalCopy(String key, Copy copy) {
    long left = Math.max(0, copy.expiresAtNanos() - nanos.getAsLong()) / 1_000_000;
    long version = copy.isAbsence() ? 0 : copy.version();
    return new LocalCopy(key, copy.state(), version, left);
  }

  public CacheStats stats() {
    Counters counters = copies.counters();
    long hits = counters.hits.sum();
    long misses = counters.misses.sum();
    return new CacheStats(
        settings.capacity(),
        copies.size(),
        hits,
        misses,
        hits == 0 ? 0 : (double) hits / (hits + misses),
        counters.evictions.sum(),
        counters.invalidationsSent.sum(),
        counters.invalidationsReceived.sum(),
        counters.notKept.sum(),
        counters.repairs.sum(),
        counters.repairDrops.sum(),
        copies.states(),
        counters.transitions(),
        strictWaiting(),
        copies.proof().isConnected(),
        proofAgeMillis());
  }

  /** A resting cache has no copy that could be stale. */
  private long proofAgeMillis() {
    long age = copies.proof().ageNanos();
    if (age < 0) {
      return -1;
    }
    return copies.rest().isResting() ? 0 : age / 1_000_000;
  }
}
