package selaras.cache.redis;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import selaras.async.Futures;
import selaras.cache.Partitions;
import selaras.cache.Put;
import selaras.memory.Account;
import selaras.memory.Allowances;
import selaras.memory.MemoryPolicy;
import selaras.memory.MemoryRefusal;
import selaras.store.redis.RedisStore;

/**
 * Applies the {@link MemoryPolicy} to the cache. A write that the policy refuses is still stored if
 * the cache does not grow by it, because it replaces a value of its size or evicts recomputable
 * ones. Thread-safe.
 */
public final class CacheMemory {
  private static final int BYTES_PER_ENTRY = 250;

  /** Eviction stays this fraction of the quota ahead, so that few writes have to wait for it. */
  private static final int QUOTA_PER_HEADROOM = 32;

  /** A cache below this fraction of its quota is not what queues are short of. */
  private static final int QUOTA_PER_SMALL_CACHE = 8;

  private final MemoryPolicy policy;
  private final Evictor evictor;
  private final RedisStore store;
  private final Partitions partitions;
  private final AtomicBoolean isShrinkDue = new AtomicBoolean();

  /** Keeps two threads from evicting for the same excess. */
  private final Lock shrinking = new ReentrantLock();

  CacheMemory(MemoryPolicy policy, Evictor evictor, RedisStore store, Partitions partitions) {
    this.partitions = partitions;
    this.policy = policy;
    this.evictor = evictor;
    this.store = store;
  }

  Optional<MemoryRefusal> admit(Put put) {
    return policy.admit(Account.CACHE, put.owner(), Map.of(masterOf(put), bytesOf(put)));
  }

  /**
   * Evicts in exchange for an admitted recomputable value, if Redis is over half full and {@link
   * #shrink} would do so anyway. By then, such values could have put the queues under pressure.
   */
  Optional<CompletableFuture<Long>> evictAheadOf(Put put) {
    if (!put.isRecomputable()) {
      return Optional.empty();
    }
    return Optional.of(policy.on(masterOf(put)))
        .filter(this::isCrowded)
        .map(any -> evictFor(put, bytesOf(put), false));
  }

  private static long bytesOf(Put put) {
    return BYTES_PER_ENTRY + (long) put.key().length() + put.value().length();
  }

  private String masterOf(Put put) {
    return evictor.masterOf(partitions.of(put.key()));
  }

  /** Evicts values for a refused write. Returns whether it may take their place. */
  CompletableFuture<Boolean> makeSpace(Put put, long bytes, MemoryRefusal.Cause cause) {
    return evictFor(put, bytes, cause == MemoryRefusal.Cause.PRINCIPAL_MEMORY)
        .thenApply(freed -> {
          policy.noteEvicted(masterOf(put), freed >= bytes ? freed - bytes : freed);
          return freed >= bytes;
        });
  }

  /**
   * A principal that is over its share evicts only its own values. The share follows the memory in
   * use, so it may have grown since the write was refused.
   */
  private CompletableFuture<Long> evictFor(Put put, long bytes, boolean wasOverShare) {
    boolean isOverShare = wasOverShare || policy.overShare(Account.CACHE, put.owner()).isPresent();
    return evictor.free(
        masterOf(put), bytes, isOverShare ? put.owner().fingerprint() : Evictor.ANYBODY);
  }

  /** Forgets expired values. Every node calls this at an interval. Blocks. */
  public void sweep() {
    evictor.sweep();
    policy
        .masters()
        .forEach(it -> policy.noteRecomputable(it.master(), evictor.valuesOn(it.master())));
  }

  /**
   * Also shrinks as soon as writes have taken a master past half full. Before the next sweep, a
   * burst could be refused for memory that recomputable values hold.
   *
   * @param isEvictingNode whether this is the one node that shrinks the cache; must not block
   */
  public void shrinkOnGrowth(BooleanSupplier isEvictingNode, Executor threads) {
    store.onUsageRefreshed(() -> {
      if (policy.masters().stream().anyMatch(this::isCrowded)
          && isEvictingNode.getAsBoolean()
          && !isShrinkDue.getAndSet(true)) {
        // the periodic call makes up for a failure, and logs it
        CompletableFuture.runAsync(this::shrink, threads)
            .whenComplete((done, failure) -> isShrinkDue.set(false));
      }
    });
  }

  /** Gives memory back to growing queues. One node calls this after each sweep. Blocks. */
  public void shrink() {
    if (shrinking.tryLock()) {
      try {
        var evictions = policy.masters().stream().map(this::evictExcess).toList();
        if (Futures.await(Futures.all(evictions)).stream().anyMatch(freed -> freed > 0)) {
          store.refreshUsage();
        }
      } finally {
        shrinking.unlock();
      }
    }
  }

  private CompletableFuture<Long> evictExcess(Allowances master) {
    return evictor
        .free(master.master(), master.isLimited() ? excessOn(master) : 0, Evictor.ANYBODY)
        .thenApply(freed -> {
          policy.noteEvicted(master.master(), freed);
          return freed;
        });
  }

  private boolean isCrowded(Allowances master) {
    return master.spareBytes() < 0 && excessOn(master) > 0;
  }

  private long excessOn(Allowances master) {
    long quota = policy.quotaOf(Account.CACHE, master);
    long needed = quota / QUOTA_PER_HEADROOM - master.spareBytes();
    return Math.min(needed, policy.bytesOf(Account.CACHE, master) - quota / QUOTA_PER_SMALL_CACHE);
  }

  /** Returns how many values this node has evicted since it started. */
  public long evictedValues() {
    return evictor.evictedValues();
  }
}
