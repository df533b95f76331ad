package selaras.cache.redis;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import selaras.async.Futures;
import selaras.cluster.NodeId;
import selaras.store.Polling;
import selaras.store.outage.Gaps;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * Evicts recomputable values, roughly the least recently used first. It picks partitions at random,
 * weighted by how many such values they have. Thread-safe.
 */
final class Evictor {
  /** Stands for the principal when anybody's values may be evicted. */
  static final String ANYBODY = "";

  private static final LuaScript SWEEP = LuaScript.load("cache/sweep").alsoWhenFull().expendable();
  private static final LuaScript EVICT = LuaScript.load("cache/evict").alsoWhenFull();
  private static final int MAX_SWEEPS = 100;
  private static final int MAX_ROUNDS = 100;
  private static final int MAX_CALLS_PER_ROUND = 8;
  private static final int BYTES_PER_CALL = 16 << 10;

  /** A round that frees nothing counts as this many, so that a hopeless eviction ends soon. */
  private static final int COST_OF_EMPTY_ROUND = 20;

  private final RedisStore store;
  private final ScriptCall evict;
  private final List<ScriptCall> sweeps;
  private final AtomicLongArray counts;
  private final LongAdder evicted = new LongAdder();

  Evictor(NodeId self, RedisStore store, ChannelSettings settings) {
    this.store = store;
    this.evict = settings.withChannels(EVICT.call().with("node", self.value()));
    this.sweeps =
        EntryKeys.forAllPartitions(SWEEP, settings.partitions(), store).stream()
            .map(Evictor::guarded)
            .toList();
    this.counts = new AtomicLongArray(settings.partitions().count());
  }

  /** Keeps a script from starting while its slot moves; see {@code queue/partition.lua}. */
  private static ScriptCall guarded(ScriptCall call) {
    return call.key("NONE", call.keys().getFirst() + ":none");
  }

  long evictedValues() {
    return evicted.sum();
  }

  /** Makes a new recomputable value known before the next sweep. */
  void noteWritten(int partition) {
    counts.incrementAndGet(partition);
  }

  /** Removes expired values from the index, and learns where the others are. Blocks. */
  void sweep() {
    boolean hasMore = true;
    for (int round = 0; hasMore && round < MAX_SWEEPS; round++) {
      List<List<?>> rows =
          Polling.get(() -> store.scripts().runAll(sweeps)).stream()
              .flatMap(reply -> rowsOf(reply).stream())
              .<List<?>>map(row -> (List<?>) row)
              .toList();
      IntStream.range(0, rows.size()).forEach(i -> counts.set(i, (Long) rows.get(i).getFirst()));
      hasMore = rows.stream().anyMatch(row -> row.getLast().equals(1L));
    }
  }

  /**
   * In a Redis Cluster a call is about one partition, which has nothing to evict while it is
   * unavailable.
   */
  private static List<?> rowsOf(CompletableFuture<Object> reply) {
    return (List<?>)
        Gaps.allowed().read("cache", () -> Futures.await(reply)).orElse(List.of(List.of(0L, 0L)));
  }

  long valuesOn(String master) {
    return IntStream.range(0, counts.length())
        .filter(it -> masterOf(it).equals(master))
        .mapToLong(counts::get)
        .sum();
  }

  String masterOf(int partition) {
    return store.isPartitioned() ? store.masterOf(EntryKeys.partition(partition)) : "";
  }

  /**
   * Evicts a principal's values on a master. Returns the freed bytes, which may be more or less.
   */
  CompletableFuture<Long> free(String master, long bytes, String principal) {
    return free(master, bytes, evict.with("principal", principal), MAX_ROUNDS)
        .thenApply(missing -> bytes - missing);
  }

  /** Returns how many bytes are still missing. */
  private CompletableFuture<Long> free(String master, long bytes, ScriptCall call, int roundsLeft) {
    if (bytes <= 0 || roundsLeft <= 0) {
      return CompletableFuture.completedFuture(bytes);
    }
    // the first round is one call, since one large value may be enough
    int calls =
        roundsLeft == MAX_ROUNDS ? 1 : Math.clamp(bytes / BYTES_PER_CALL, 1, MAX_CALLS_PER_ROUND);
    List<CompletableFuture<Long>> round =
        IntStream.range(0, calls)
            .flatMap(any -> pickPartition(master).stream())
            .mapToObj(partition -> evictFrom(partition, Math.ceilDiv(bytes, calls), call))
            .toList();
    return Futures.all(round)
        .thenApply(each -> each.stream().mapToLong(Long::longValue).sum())
        .thenCompose(freed ->
            free(master, bytes - freed, call, roundsLeft - (freed > 0 ? 1 : COST_OF_EMPTY_ROUND)));
  }

  private OptionalInt pickPartition(String master) {
    OptionalInt picked = OptionalInt.empty();
    long total = 0;
    for (int partition = 0; partition < counts.length(); partition++) {
      long count = masterOf(partition).equals(master) ? counts.get(partition) : 0;
      total += count;
      if (count > 0 && ThreadLocalRandom.current().nextLong(total) < count) {
        picked = OptionalInt.of(partition);
      }
    }
    return picked;
  }

  private CompletableFuture<Long> evictFrom(int partition, long bytes, ScriptCall call) {
    String key = EntryKeys.partition(partition);
    return store
        .scripts()
        .run(guarded(call.key("PARTITION", key)).data("bytes", bytes))
        .thenApply(reply -> {
          List<?> result = (List<?>) reply;
          evicted.add((Long) result.get(1));
          counts.set(partition, (Long) result.get(2));
          return (Long) result.get(0);
        });
  }
}
