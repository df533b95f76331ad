package selaras.boot;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import selaras.async.RepeatedTask;
import selaras.cache.redis.CacheMemory;
import selaras.memory.Account;
import selaras.memory.Allowances;
import selaras.queue.Partition;
import selaras.store.redis.keys.ExpirySweep;
import selaras.store.redis.keys.FenceKeeper;

/** The background tasks that free the memory of cached values, old fences and expired keys. */
record EvictionTasks(Parts parts) {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(2);

  /** Its owner evicts for the whole cluster. */
  private static final Partition EVICTIONS = new Partition("evictions", 0);

  void start() {
    Map<String, FenceKeeper> keepers = new HashMap<>();
    RepeatedTask.every(INTERVAL, "cache eviction", this::evictValues, parts.queueTimer);
    parts.cacheOrigin.memory().shrinkOnGrowth(this::evictsHere, parts.queueTimer);
    RepeatedTask.every(
        INTERVAL, "merging old fences", () -> mergeFences(keepers), parts.queueTimer);
    var sweep = new ExpirySweep(parts.store);
    RepeatedTask.every(SWEEP_INTERVAL, "key expiry", () -> expireKeys(sweep), parts.queueTimer);
  }

  private boolean evictsHere() {
    return parts.partitionOwners.isOwnedHere(EVICTIONS);
  }

  private void expireKeys(ExpirySweep sweep) {
    if (evictsHere()) {
      sweep.run();
    }
  }

  private void evictValues() {
    CacheMemory cache = parts.cacheOrigin.memory();
    cache.sweep();
    if (evictsHere()) {
      cache.shrink();
    }
  }

  private void mergeFences(Map<String, FenceKeeper> keepers) {
    if (evictsHere()) {
      List<Allowances> masters = parts.memory.masters();
      keepers.keySet().retainAll(masters.stream().map(Allowances::master).toList());
      for (Allowances it : masters) {
        keepers
            .computeIfAbsent(
                it.master(), master -> new FenceKeeper(parts.store, parts.fences, master))
            .keepWithin(
                parts.memory.quotaOf(Account.FENCES, it), parts.memory.bytesOf(Account.FENCES, it));
      }
    }
  }
}
