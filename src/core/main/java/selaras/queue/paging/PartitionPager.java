package selaras.queue.paging;

import java.util.List;
import java.util.Optional;
import selaras.queue.Partition;
import selaras.queue.paging.PageCatalog.Depth;
import selaras.queue.paging.PageCatalog.ThinPage;

/**
 * Keeps the front of one partition in Redis, and the rest in pages. What it remembers only saves
 * work. One thread at a time may use it.
 */
public final class PartitionPager {
  /** The front has a quarter of the budget, and no more messages than a short script can list. */
  private static final int MAX_FRONT = 4_000;

  private static final int THIN_PAGES_AT_ONCE = 32;

  /** The front of an idle partition changes only by delays, which are read seconds ahead. */
  private static final int IDLE_STEPS_PER_LOOK = 3;

  /** Texts that could not leave are tried again, since a full queue gets no sends that cause it. */
  private static final int STEPS_PER_RETRY = 10;

  /** What the pagers of all partitions share. */
  public record Parts(
      PageCatalog catalog, PageReader reader, PageWriter writer, PagingRules rules) {}

  private final Partition partition;
  private final PageCatalog catalog;
  private final Parts parts;

  /** The bytes that have stayed in Redis although all was paged out that could be. */
  private long unpageable;

  private long pagedOutTo;
  private long thoroughSteps;
  private long deliveredAtReadAhead;
  private long thinSeenTo;
  private Optional<Depth> seen = Optional.empty();

  public PartitionPager(Partition partition, Parts parts) {
    this.partition = partition;
    this.catalog = parts.catalog();
    this.parts = parts;
  }

  /** Returns whether a partition needs a pager. */
  static boolean isDeep(Partition partition, Depth depth, PagingRules rules) {
    return depth.paged() > 0
        || (depth.residentBytes() > rules.budget().bytes(partition, false)
            && rules.mayPageOut().getAsBoolean());
  }

  /**
   * Does what sends and deliveries have made necessary, and returns whether another step should
   * follow soon.
   *
   * @param isThorough whether to look also for what the counts do not show: delays that end,
   *     messages that have returned, and thin pages
   */
  public boolean step(boolean isThorough) {
    Depth depth = catalog.depth(partition);
    boolean hasChanged = !seen.equals(Optional.of(depth));
    seen = Optional.of(depth);
    long budget = parts.rules().budget().bytes(partition, depth.paged() > 0);
    int front = Math.clamp(budget / 4 / Math.max(1, depth.meanBytes()), 1, MAX_FRONT);
    unpageable = Math.min(unpageable, depth.residentBytes());
    boolean isLookDue = isThorough && (hasChanged || thoroughSteps % IDLE_STEPS_PER_LOOK == 0);
    boolean isRetryDue = isThorough && ++thoroughSteps % STEPS_PER_RETRY == 0;
    try {
      boolean isDue = isLookDue || depth.delivered() - deliveredAtReadAhead > front / 3;
      if (depth.paged() > 0 && isDue && depth.residentBytes() < unpageable + 2 * budget) {
        deliveredAtReadAhead = depth.delivered();
        if (parts.reader().hasRoomForDeliveries(partition, depth)) {
          bringIn(catalog.pagedFront(partition, front, budget / 2));
        }
        if (isLookDue && parts.rules().mayPageOut().getAsBoolean()) {
          dissolveThinPages(unpageable + budget);
        }
      }
    } finally { // a page that cannot be read must not keep the others from being written
      long allowed = isRetryDue ? budget : Math.max(budget, unpageable + budget / 2);
      boolean isOver = depth.residentBytes() > allowed;
      if ((isOver || pagedOutTo > 0) && parts.rules().mayPageOut().getAsBoolean()) {
        pageOut(front, budget, depth);
      }
    }
    return hasChanged || pagedOutTo > 0;
  }

  private void bringIn(List<PageSlice> slices) {
    parts.reader().bringInAndWait(partition, slices);
  }

  private void pageOut(int front, long budget, Depth before) {
    pagedOutTo = parts.writer().pageOut(partition, front, budget, pagedOutTo);
    if (pagedOutTo == 0) {
      Depth after = catalog.depth(partition);
      long arrived = (after.sequence() - before.sequence()) * after.meanBytes();
      unpageable = Math.max(0, after.residentBytes() - arrived);
    }
  }

  /** Brings in the rest of thin pages in their order, so that neighbours can share a new page. */
  private void dissolveThinPages(long maxResidentBytes) {
    for (int pages = 0; pages < THIN_PAGES_AT_ONCE; pages++) {
      Optional<ThinPage> thin = catalog.thinPageAfter(partition, thinSeenTo);
      if (thin.isEmpty()) {
        thinSeenTo = 0;
        return;
      } else if (catalog.depth(partition).residentBytes() > maxResidentBytes) {
        return;
      }
      thinSeenTo = thin.get().first();
      bringIn(thin.get().rest());
    }
  }
}
