package selaras.queue.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.store.MasterUsage;

/**
 * Shares out the memory of a store that has a limit. Thread-safe.
 *
 * @param usage returns the latest figures of the masters, without blocking
 * @param queuePercent how much one queue or topic may take unless it has a limit of its own; 0 for
 *     all
 * @param reservePercent how much is kept for the work that empties queues, and for fences
 * @param pageRoom returns how many more bytes of texts the pages take, without blocking: {@link
 *     Long#MAX_VALUE} if there is no limit, and empty if texts do not leave the store
 */
public record MemoryBudget(
    Supplier<List<MasterUsage>> usage,
    int queuePercent,
    int reservePercent,
    Supplier<OptionalLong> pageRoom) {
  public static final MemoryBudget NONE = new MemoryBudget(List::of, 0, 0);

  /** Makes the budget of a store without pages. */
  public MemoryBudget(Supplier<List<MasterUsage>> usage, int queuePercent, int reservePercent) {
    this(usage, queuePercent, reservePercent, OptionalLong::empty);
  }

  /** Returns the limit in bytes of each of so many partitions, or 0 if there is none. */
  public long partitionBytes(int partitions) {
    List<MasterUsage> masters = usage.get();
    long smallest = Long.MAX_VALUE;
    for (MasterUsage master : masters) {
      smallest = Math.min(smallest, master.maxBytes().orElse(Long.MAX_VALUE));
    }
    if (smallest == Long.MAX_VALUE || queuePercent == 0) {
      return 0;
    }
    return Math.max(1, smallest / 100 * queuePercent / Math.ceilDiv(partitions, masters.size()));
  }

  /** Returns how much the order of each of so many paged partitions may take, or 0 for all. */
  public long orderBytes(int partitions) {
    long share = partitionBytes(partitions);
    return share > 0 ? share : total().map(it -> it.value() / 2 / partitions).orElse(0L);
  }

  /** Returns how much sends may fill of all masters together, or empty if one has no limit. */
  public Optional<Limit> total() {
    return pooled(usage.get()).map(Fullness::limit);
  }

  /**
   * Returns how much of the memory for sends is used. Of several masters, one may be out of memory
   * while the others have room. It is then the one that counts.
   */
  public Optional<Fullness> fullness() {
    List<MasterUsage> masters = usage.get();
    Stream<Fullness> each =
        masters.stream()
            .filter(master -> master.maxBytes().isPresent())
            .map(it -> ofMemory(it.maxBytes().getAsLong(), it.usedBytes().orElse(0)));
    return Stream.concat(pooled(masters).stream(), each)
        .max(Comparator.comparingDouble(Fullness::ratio));
  }

  private Optional<Fullness> pooled(List<MasterUsage> masters) {
    if (masters.isEmpty() || masters.stream().anyMatch(it -> it.maxBytes().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        ofMemory(
            masters.stream().mapToLong(this::open).sum(),
            masters.stream().mapToLong(it -> Math.min(it.usedBytes().orElse(0), open(it))).sum()));
  }

  private static Fullness ofMemory(long limit, long used) {
    return new Fullness(new Limit(Limit.Kind.MEMORY, limit), used);
  }

  /** Returns the bytes of a master that are not in the reserve. */
  private long open(MasterUsage master) {
    return master.maxBytes().orElse(Long.MAX_VALUE) / 100 * (100 - reservePercent);
  }

  /** Returns whether no master has more memory left than the reserve. */
  public boolean isDownToReserve() {
    List<MasterUsage> masters = usage.get();
    for (MasterUsage master : masters) {
      if (master.usedBytes().orElse(0) < open(master)) {
        return false;
      }
    }
    return reservePercent > 0 && !masters.isEmpty();
  }
}
