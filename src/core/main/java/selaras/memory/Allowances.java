package selaras.memory;

import java.util.List;
import java.util.OptionalLong;
import selaras.store.MasterUsage;

/**
 * What may be stored, given one reading of Redis. Immutable.
 *
 * <p>Redis is under <em>pressure</em> when less is free than half of what one full account would
 * leave. From there on, every allowance shrinks with the square of the free memory. This is the
 * dynamic threshold of a network switch (Choudhury and Hahne). The square is needed because
 * accounts, unlike ports, keep what they took earlier: with a linear threshold, a few that fill up
 * one after another would leave nothing.
 *
 * <p>Allowances shrink by halves, so that they do not change with each reading. In a Redis Cluster,
 * the smallest master sets their size and the fullest one the pressure.
 */
public final class Allowances {
  /** Consumers free memory, so even a full Redis leaves each queue this fraction to work with. */
  private static final int SMALLEST_QUOTAS = 2_000;

  /** Quotas bottom out a margin before the reserve, since the buffers of Redis come and go. */
  private static final int AMPLE_PER_MARGIN = 6;

  private static final int MEMORY_PER_BODY_BUDGET = 8;
  private static final int MEMORY_PER_CALL = 32;
  private static final int QUOTA_PER_FENCE_QUOTA = 4;
  private static final int SMALL_CALL_BYTES = 16 << 10;
  private static final int USUAL_CALL_BYTES = 4 << 20;

  private final MemorySettings settings;
  private final List<MasterUsage> masters;
  private final OptionalLong pageRoom;
  private final long smallestMax;
  private final long mostFree;
  private final int halvings;

  Allowances(MemorySettings settings, List<MasterUsage> masters, OptionalLong pageRoom) {
    this.settings = settings;
    this.masters = masters;
    this.pageRoom = pageRoom;
    long smallest = Long.MAX_VALUE;
    long most = masters.isEmpty() ? Long.MAX_VALUE : 0;
    int worst = 0;
    for (MasterUsage master : masters) {
      long max = master.maxBytes().orElse(Long.MAX_VALUE);
      long free = Math.max(0, settings.capacity(max) - master.usedBytes().orElse(0));
      smallest = Math.min(smallest, max);
      most = Math.max(most, free);
      worst =
          Math.max(worst, halvings(free, (settings.capacity(max) - settings.fullQuota(max)) / 2));
    }
    this.smallestMax = smallest;
    this.mostFree = most;
    this.halvings = worst;
  }

  private static int halvings(long free, long ample) {
    double margin = (double) ample / AMPLE_PER_MARGIN;
    double ratio = Math.max(0, free - margin) / (ample - margin);
    return free >= ample ? 0 : Math.min(Long.SIZE - 1, -Math.getExponent(ratio * ratio));
  }

  /** Returns whether Redis has a {@code maxmemory}. Without one there are no quotas. */
  public boolean isLimited() {
    return smallestMax < Long.MAX_VALUE;
  }

  public boolean isUnderPressure() {
    return halvings > 0;
  }

  /** Returns whether no master has more memory left than the reserve. */
  public boolean isDownToReserve() {
    return mostFree == 0 && settings.reservePercent() > 0;
  }

  /** Returns what one account may hold on one master. */
  private long quota() {
    return Math.max(settings.fullQuota(smallestMax) >> halvings, smallestMax / SMALLEST_QUOTAS);
  }

  /** Returns the quota of each partition of a queue, or 0 if there is none. */
  public long partitionQuota(int partitions) {
    return isLimited() ? Math.max(1, quota() / Math.ceilDiv(partitions, masters.size())) : 0;
  }

  /** Returns what {@link #partitionQuota} would be without pressure. */
  public long nominalQuota(int partitions) {
    return isLimited()
        ? settings.fullQuota(smallestMax) / Math.ceilDiv(partitions, masters.size())
        : 0;
  }

  /** Returns whether senders are refused at the quota of their queue or topic. */
  public boolean limitsSenders() {
    return isLimited() && settings.quotaPercent() > 0;
  }

  /** Returns the quota of an account that holds so many bytes, or {@link Long#MAX_VALUE}. */
  public long quotaOf(Account account, long heldBytes) {
    if (!isLimited()) {
      return Long.MAX_VALUE;
    }
    return switch (account.kind()) {
      case CACHE -> Math.max(quota() * masters.size(), heldBytes + spareBytes());
      case FENCES -> quota() * masters.size() / QUOTA_PER_FENCE_QUOTA;
      default -> quota();
    };
  }

  /**
   * Returns how many bytes fit until Redis is half full, or a negative number beyond that. The
   * cache may borrow them, since they cause no pressure.
   */
  public long spareBytes() {
    return masters.stream()
        .filter(it -> it.maxBytes().isPresent())
        .mapToLong(
            it -> (it.maxBytes().getAsLong() / 2 - it.usedBytes().orElse(0)) * masters.size())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns how many bytes one call may store. The quota alone is not enough, since each of many
   * partitions accepts the call that takes it over its quota.
   */
  public long callBytes() {
    return isUnderPressure()
        ? Math.max(SMALL_CALL_BYTES, (smallestMax / MEMORY_PER_CALL) >> (halvings - 1))
        : Math.max(USUAL_CALL_BYTES, mostFree / 2);
  }

  /**
   * Returns how many bytes of message bodies each master keeps before some move to pages.
   *
   * @param maxBytes the configured budget
   */
  public long bodyBudget(long maxBytes) {
    return Math.min(maxBytes, smallestMax / MEMORY_PER_BODY_BUDGET) >> halvings;
  }

  /**
   * Returns the free bytes of the page store, up to {@link Long#MAX_VALUE}; empty without pages.
   */
  public OptionalLong pageRoom() {
    return pageRoom;
  }

  public boolean hasPages() {
    return pageRoom.isPresent();
  }

  public boolean canPageOut() {
    return pageRoom.orElse(0) > 0;
  }

  /** Bodies are exempt from the quota while they can move to pages and Redis can wait for that. */
  public boolean countsBodies() {
    return !canPageOut() || isUnderPressure();
  }

  /** Returns the reading, including what this node has stored since. */
  public List<MasterUsage> masters() {
    return masters;
  }

  public long usedBytes() {
    return masters.stream().mapToLong(it -> it.usedBytes().orElse(0)).sum();
  }

  /** Returns the memory of a master that is outside the reserve. */
  public long capacityOf(MasterUsage master) {
    return settings.capacity(master.maxBytes().orElse(Long.MAX_VALUE));
  }

  /** Returns the same for all masters together, or empty if one of them has no limit. */
  public OptionalLong capacity() {
    return isLimited() && masters.stream().allMatch(it -> it.maxBytes().isPresent())
        ? OptionalLong.of(masters.stream().mapToLong(this::capacityOf).sum())
        : OptionalLong.empty();
  }
}
