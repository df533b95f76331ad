package selaras.queue.paging;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;

/**
 * The catalog of pages, and the moves of texts out of the store and into it. Each call blocks, is
 * atomic unless it only reads, and may be repeated by any node at any time. What it says of
 * messages holds for dead letters too.
 */
public interface PageCatalog {
  /**
   * The counts of a partition.
   *
   * @param delivered the number of all deliveries so far
   * @param residentBytes the size of the messages whose texts are in Redis
   * @param paged the number of the messages whose texts are out
   * @param historyBytes the size of the job history that is in Redis and could leave
   * @param linkBytes about the memory of the links between jobs and their reruns
   */
  record Depth(
      long delivered,
      long residentBytes,
      long paged,
      long meanBytes,
      long historyBytes,
      long linkBytes) {}

  /**
   * What {@link #choose} has found.
   *
   * @param last the last sequence that it has dealt with
   * @param chosen the messages for a new page
   * @param bytes their size
   * @param storeMillis the time of the store
   * @param obstacle a page whose range has the first text, which it lacks. Nothing is chosen then
   */
  record Choice(
      long last, List<Long> chosen, long bytes, long storeMillis, Optional<PageName> obstacle) {}

  /**
   * @param first the first sequence of its range
   */
  record Entry(PageName page, long first) {}

  /** Returns the catalog of the pages with job history. */
  ArchiveCatalog archive();

  default Depth depth(Partition partition) {
    return Futures.await(CallBatch.inOneRoundTrip(() -> readDepth(partition)));
  }

  /** Does the same without blocking, so that many partitions can share a round trip. */
  CompletableFuture<Depth> readDepth(Partition partition);

  /** Returns the name of the master that has a partition. It is the same on all nodes. */
  String masterOf(Partition partition);

  /** Returns at most so many of the pages that begin after a sequence, in their order. */
  List<Entry> pagesAfter(Partition partition, long sequence, int max);

  /**
   * Returns in ascending order the messages whose texts are probably in Redis. If it leaves one
   * out, that is older than all that it returns.
   */
  long[] residents(Partition partition);

  /** Returns pages of the first messages in each kind of order, and of the first dead letters. */
  List<PageName> frontPages(Partition partition, int messages, int maxOfEach);

  /**
   * Chooses the messages for a new page, from the first of some candidates on.
   *
   * @param sequences in ascending order
   */
  Choice choose(Partition partition, List<Long> sequences, PagingRules rules);

  /** Returns the texts of those of the messages that still have them in Redis. */
  List<PagedText> texts(Partition partition, List<Long> sequences);

  /** Returns a name that no page has had. */
  PageName newName();

  /**
   * Enters a page that is safely stored, and drops its texts. Does nothing if it comes too late, or
   * if the partition has changed too much.
   */
  void enter(Partition partition, PageName page, List<PagedText> texts, long deadline);

  /**
   * Adds what release 0.6 has not written to the index of a page. Returns false if the texts are
   * not those of the index.
   */
  boolean completeIndex(Partition partition, PageName page, List<PagedText> texts);

  /** Stores those of the texts of a page that are still out, and returns their size. */
  long bringIn(Partition partition, PageName page, List<PagedText> texts);

  /** Returns the first pages of which less than a quarter is out, each with the size of that. */
  Map<PageName, Long> thinPages(Partition partition, int max);

  /** Returns the messages whose texts only this page has. */
  List<Long> messagesOnlyIn(Partition partition, PageName page);

  /** Removes those messages as if they were cancelled, and returns their number. */
  long giveUp(Partition partition, PageName page);
}
