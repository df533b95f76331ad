package selaras.queue.policy;

import java.util.Optional;
import selaras.store.StoreUnavailableException;

/**
 * Decides whether the store has room for the bytes of one call, whichever queue gets them. Each
 * check returns the limit that the call is beyond, or else counts its bytes as sent. Thread-safe.
 */
public record MemoryAdmission(MemoryBudget memory) {
  private static final String DISKS_ARE_FULL =
      " Texts stay in Redis since the disks are full, down to pages.disk.reserve.mb.";

  /** Leaves the reserve to the caller, since a repeated send still gets its first answer there. */
  public Optional<Limit> admitSend(long bytes) {
    Optional<Limit> limit = memory.limitOfCall(bytes);
    if (limit.isEmpty()) {
      memory.onSend().accept(bytes);
    }
    return limit;
  }

  /** A small transaction passes even in the reserve, since it may be what empties a queue. */
  public Optional<Limit> admitTransaction(long bytes) {
    if (bytes > memory.roomForMove()) {
      return admitSend(bytes);
    }
    memory.onSend().accept(bytes);
    return Optional.empty();
  }

  /**
   * Checks what is stored in another way than as messages.
   *
   * @throws StoreUnavailableException if only the reserve is left
   */
  public Optional<Limit> admitRecords(long bytes) {
    if (memory.isDownToReserve()) {
      throw outOfMemory();
    }
    return admitSend(bytes);
  }

  /** Returns the share of a queue in bytes while the store is crowded, and else 0. */
  public long crowdedShare() {
    MemoryBudget.Share share = memory.share(1, true);
    return share.isCrowded() ? share.bytes() : 0;
  }

  /** Returns the failure of a call for which only the reserve is left. */
  public StoreUnavailableException outOfMemory() {
    return new StoreUnavailableException(
        "Redis is nearly out of memory, and keeps the rest for the work that empties queues."
            + memory.total().map(it -> it.reachedBy(" The cluster")).orElse("")
            + (memory.pageRoom().get().orElse(1) > 0 ? "" : DISKS_ARE_FULL),
        false,
        null);
  }
}
