package selaras.boot;

import java.time.Duration;
import selaras.async.RepeatedTask;
import selaras.cache.redis.CacheMemory;
import selaras.memory.Account;
import selaras.queue.Partition;
import selaras.store.redis.keys.FenceKeeper;

/** The background tasks that free the memory of cached values and old fences. */
record EvictionTasks(Parts parts) {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Its owner evicts for the whole cluster. */
  private static final Partition EVICTIONS = new Partition("evictions", 0);

  void start() {
    var keeper = new FenceKeeper(parts.store, parts.fences, parts.upgradeGate);
    RepeatedTask.every(INTERVAL, "cache eviction", this::evictValues, parts.queueTimer);
    RepeatedTask.every(INTERVAL, "merging old fences", () -> mergeFences(keeper), parts.queueTimer);
  }

  private void evictValues() {
    CacheMemory cache = parts.cacheOrigin.memory();
    cache.sweep();
    if (parts.partitionOwners.isOwnedHere(EVICTIONS)) {
      cache.shrink();
    }
  }

  private void mergeFences(FenceKeeper keeper) {
    if (parts.partitionOwners.isOwnedHere(EVICTIONS)) {
      keeper.keepWithin(parts.memory.quotaOf(Account.FENCES), parts.memory.bytesOf(Account.FENCES));
    }
  }
}
