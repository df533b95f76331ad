package selaras.queue.paging;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import selaras.queue.Partition;
import selaras.store.MasterUsage;

/**
 * Says how many bytes of texts a partition keeps in Redis. Thread-safe.
 *
 * @param usage returns the latest figures of the masters, without blocking
 * @param maxBytes the budget while Redis has memory to spare
 * @param share returns the bytes at which a partition refuses messages; 0 for no limit
 */
public record PageBudget(
    Supplier<List<MasterUsage>> usage, long maxBytes, ToLongFunction<Partition> share)
    implements PagingRules.Budget {
  /** The rest of the share takes what arrives before the pager has noticed, and the order. */
  private static final int SHARE_PER_BUDGET = 4;

  /** A partition that has pages needs only its front, and leaves the memory to its order. */
  private static final int CUT_WHEN_PAGED = 2;

  /** The pager lists all texts in Redis for each move, which a short script does for so many. */
  private static final long MAX_PAGED_BYTES = 16 << 20;

  /** Many queues that are each below the budget can fill Redis together. */
  private static final int CUT_WHEN_HALF_FULL = 16;

  private static final long MIN_CUT_BYTES = 256 << 10;

  /** Consumers go on in a full Redis too, unless they leave this part of it unsettled. */
  private static final int MEMORY_PER_LEAST_DELIVERED = 32;

  /** Redis needs room for its append-only files, and for a new copy of its data. */
  private static final int COPIES_ON_DISK = 3;

  @Override
  public long bytes(Partition partition, boolean hasPages) {
    long ofShare = share.applyAsLong(partition) / SHARE_PER_BUDGET;
    long budget = Math.min(maxBytes, ofShare == 0 ? Long.MAX_VALUE : ofShare);
    if (hasPages) {
      budget = Math.min(budget / CUT_WHEN_PAGED, MAX_PAGED_BYTES);
    }
    boolean isHalfFull =
        usage.get().stream()
            .anyMatch(it -> it.usedBytes().orElse(0) > it.maxBytes().orElse(Long.MAX_VALUE) / 2);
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
