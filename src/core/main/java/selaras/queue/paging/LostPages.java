package selaras.queue.paging;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import selaras.page.DamagedPageException;
import selaras.page.PageName;
import selaras.page.PageStore;
import selaras.queue.Partition;
import selaras.store.StoreUnavailableException;

/**
 * Finds the pages of a queue of which no sound copy exists, and lets an operator give up their
 * messages, so that the others go on. A page is lost only if every node has said that it has no
 * such copy. Thread-safe; all calls block.
 */
public final class LostPages {
  /** How long the search may take, and how long the removal goes on. */
  private static final Duration MAX_TIME = Duration.ofSeconds(20);

  /** So many of the next messages are checked even if this node does not miss their pages. */
  private static final int FRONT = 1_000;

  private static final int MAX_FRONT_PAGES = 32;

  private final PageCatalog catalog;
  private final PageStore store;
  private final Supplier<Set<PageName>> lacking;
  private final Function<String, List<Partition>> partitions;

  /**
   * @param lacking returns the pages of which this node is known to have no sound copy
   * @param partitions returns those of a queue
   */
  public LostPages(
      PageCatalog catalog,
      PageStore store,
      Supplier<Set<PageName>> lacking,
      Function<String, List<Partition>> partitions) {
    this.catalog = catalog;
    this.store = store;
    this.lacking = lacking;
    this.partitions = partitions;
  }

  /**
   * Numbers of messages in lost pages.
   *
   * @param left those for which the time was too short
   */
  public record Removal(long removed, long left) {}

  /** Returns the number of messages that {@link #giveUp} would remove. */
  public long count(String queue) {
    return find(queue).entrySet().stream()
        .mapToLong(it -> catalog.messagesOnlyIn(it.getValue(), it.getKey()))
        .sum();
  }

  public Removal giveUp(String queue) {
    Map<PageName, Partition> lost = find(queue);
    long start = System.nanoTime();
    long removed = 0;
    long left = 0;
    for (Map.Entry<PageName, Partition> it : lost.entrySet()) {
      long messages = catalog.messagesOnlyIn(it.getValue(), it.getKey());
      if (removed > 0 && isLate(start)) {
        left += messages;
      } else {
        catalog.giveUp(it.getValue(), it.getKey());
        removed += messages;
      }
    }
    return new Removal(removed, left);
  }

  private Map<PageName, Partition> find(String queue) {
    long start = System.nanoTime();
    Map<PageName, Partition> lost = new LinkedHashMap<>();
    for (Partition partition : partitions.apply(queue)) {
      Set<PageName> suspects = new HashSet<>(lacking.get());
      catalog.pagedFront(partition, FRONT, Long.MAX_VALUE).stream()
          .limit(MAX_FRONT_PAGES)
          .forEach(it -> suspects.add(it.page()));
      for (PageName page : catalog.pages(partition)) {
        if (isLate(start)) {
          throw new StoreUnavailableException(
              "this node still fetches pages; ask again after selaras wait-ready", false, null);
        } else if (suspects.contains(page) && isLost(page)) {
          lost.put(page, partition);
        }
      }
    }
    return lost;
  }

  private static boolean isLate(long start) {
    return System.nanoTime() - start > MAX_TIME.toNanos();
  }

  private boolean isLost(PageName page) {
    try {
      return store.read(page).isEmpty();
    } catch (DamagedPageException e) {
      return true;
    } catch (IOException e) {
      throw new StoreUnavailableException(
          "page %s may still be on a node that does not answer, or in the bucket; bring that node back first"
              .formatted(page),
          false,
          e);
    }
  }
}
