package selaras.queue.paging;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import selaras.store.MasterUsage;

/**
 * Says how many bytes of texts a partition keeps in Redis. Thread-safe.
 *
 * @param usage returns the latest figures of the masters, without blocking
 * @param maxBytes the budget while Redis has memory to spare
 * @param queuePercent the share of the memory at which a queue refuses messages; 0 for all
 */
public record PageBudget(Supplier<List<MasterUsage>> usage, long maxBytes, int queuePercent)
    implements LongSupplier {
  /** The rest of the share takes what arrives before the pager has noticed, and the order. */
  private static final int SHARE_PER_BUDGET = 8;

  /** Many queues that are each below the budget can fill Redis together. */
  private static final int CUT_WHEN_HALF_FULL = 16;

  private static final long MIN_CUT_BYTES = 256 << 10;

  /** Consumers go on in a full Redis too, unless they leave this part of it unsettled. */
  private static final int MEMORY_PER_LEAST_DELIVERED = 32;

  /** Redis needs room for its append-only files, and for a new copy of its data. */
  private static final int COPIES_ON_DISK = 3;

  @Override
  public long getAsLong() {
    long budget = maxBytes;
    boolean isHalfFull = false;
    for (MasterUsage master : usage.get()) {
      long memory = master.maxBytes().orElse(Long.MAX_VALUE);
      long share = memory / 100 * (queuePercent == 0 ? 100 : queuePercent);
      budget = Math.min(budget, share / SHARE_PER_BUDGET);
      isHalfFull |= master.usedBytes().orElse(0) > memory / 2;
    }
    return isHalfFull
        ? Math.min(budget, Math.max(MIN_CUT_BYTES, budget / CUT_WHEN_HALF_FULL))
        : budget;
  }

  /**
   * Returns how many bytes a partition may have in messages that cannot leave Redis again, before
   * its consumers get no more from pages. That is half of the free memory, so that any number of
   * partitions leaves some.
   */
  public long deliveredBytes() {
    long bytes = Long.MAX_VALUE;
    for (MasterUsage master : usage.get()) {
      long memory = master.maxBytes().orElse(Long.MAX_VALUE);
      long free = memory - master.usedBytes().orElse(0);
      bytes = Math.min(bytes, Math.max(free / 2, memory / MEMORY_PER_LEAST_DELIVERED));
    }
    return bytes;
  }

  /** Returns how much of a disk the Redis on it may need. */
  public long diskOfRedis() {
    return usage.get().stream()
        .mapToLong(it -> COPIES_ON_DISK * it.maxBytes().orElse(it.usedBytes().orElse(0)))
        .max()
        .orElse(0);
  }
}
