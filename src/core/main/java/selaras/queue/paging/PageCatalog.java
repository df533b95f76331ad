package selaras.queue.paging;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;

/**
 * The catalog of pages, and the moves of texts out of the store and into it. Each call blocks, is
 * atomic unless it only reads, and may be repeated by any node at any time.
 */
public interface PageCatalog {
  /**
   * The counts of a partition.
   *
   * @param sequence that of the latest message
   * @param delivered the number of all deliveries so far
   * @param residentBytes the size of the messages whose texts are in Redis
   * @param deadBytes that of the dead letters
   * @param paged the number of the messages whose texts are out
   */
  record Depth(
      long sequence,
      long delivered,
      long residentBytes,
      long deadBytes,
      long paged,
      long meanBytes) {}

  /**
   * What {@link #dropOrChoose} has done.
   *
   * @param last the last sequence that it has dealt with
   * @param chosen the messages for a new page; empty if the first one has a page already
   * @param bytes their size
   * @param isComplete whether no later message could join that page
   * @param storeMillis the time of the store
   */
  record Choice(long last, List<Long> chosen, long bytes, boolean isComplete, long storeMillis) {}

  /**
   * @param first the first sequence of the range of the page
   * @param rest its messages that are out; empty if it is thin only because texts were brought in
   */
  record ThinPage(long first, List<PageSlice> rest) {}

  Depth depth(Partition partition);

  /** Returns the number of messages that have been delivered, and are neither gone nor dead. */
  long unsettled(Partition partition);

  /** Returns the pages in the order of their messages. */
  Set<PageName> pages(Partition partition);

  /** Returns the sequences of the messages whose texts are in Redis, in ascending order. */
  long[] residents(Partition partition);

  /** Returns the messages that consumers will probably get next: so many in each kind of order. */
  Set<Long> front(Partition partition, int count);

  /** Returns those of the front that are out, up to the one that reaches a size. */
  List<PageSlice> pagedFront(Partition partition, int count, long maxBytes);

  /**
   * Begins at the first of some messages. If it is in the range of a page, this drops the texts
   * that this page has. Otherwise it chooses the messages for a new page.
   *
   * @param sequences messages in ascending order
   * @param hot those of them whose texts stay in Redis
   */
  Choice dropOrChoose(Partition partition, List<Long> sequences, List<Long> hot, int pageBytes);

  /** Returns the texts of those of the messages that still have them in Redis. */
  List<PagedText> texts(Partition partition, List<Long> sequences);

  /** Returns a name that no page has had. */
  PageName newName();

  /**
   * Enters a page that is safely stored, and drops its texts but for those of the hot messages.
   * Does nothing if it comes too late, or if the partition has changed too much.
   */
  void enter(
      Partition partition, PageName page, List<PagedText> texts, List<Long> hot, long deadline);

  /** Stores those of the texts of a page that are still out. */
  void bringIn(Partition partition, PageName page, List<PagedText> texts);

  /** Returns the next page after a sequence of which less than a quarter is out. */
  Optional<ThinPage> thinPageAfter(Partition partition, long sequence);

  /** Returns the number of messages whose texts only this page has. */
  long messagesOnlyIn(Partition partition, PageName page);

  /** Removes those messages, as if they were cancelled. The page leaves the catalog with them. */
  void giveUp(Partition partition, PageName page);
}
