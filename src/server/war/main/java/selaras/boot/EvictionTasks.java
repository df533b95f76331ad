package selaras.boot;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import selaras.async.Task;
import selaras.cache.redis.CacheMemory;
import selaras.memory.Account;
import selaras.memory.Allowances;
import selaras.queue.Partition;
import selaras.store.redis.keys.ExpirySweep;
import selaras.store.redis.keys.FenceKeeper;

/** The background tasks that free the memory of cached values, old fences and expired keys. */
record EvictionTasks(Parts parts) {

  /** Its owner evicts for the whole cluster. */
  private static final Partition EVICTIONS = new Partition("evictions", 0);

  void start() {
    Map<String, FenceKeeper> keepers = new HashMap<>();
    Task eviction = Task.CACHE_EVICTION;
    parts.store.lull().follow(parts.background, eviction, eviction.pause(), this::evictValues);
    parts.cacheOrigin.memory().shrinkOnGrowth(this::evictsHere, parts.background);
    parts.background.repeat(Task.OLD_FENCES, () -> mergeFences(keepers));
    var sweep = new ExpirySweep(parts.store);
    parts.background.repeat(Task.KEY_EXPIRY, () -> expireKeys(sweep));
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
