package selaras.queue.paging;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.store.StoreUnavailableException;

/**
 * What the verbs of a queue need when they meet a paged message. If its page cannot be read, a call
 * fails with a {@link StoreUnavailableException}, and the message waits.
 */
public interface PagedTexts {
  /** For queues that have no store of pages. */
  PagedTexts NONE =
      new PagedTexts() {
        @Override
        public CompletableFuture<Void> bringIn(
            Partition partition, List<PageSlice> slices, boolean isForConsumer) {
          return CompletableFuture.failedFuture(noStore());
        }

        @Override
        public PagedText read(PageName page, long sequence) {
          throw noStore();
        }

        private static StoreUnavailableException noStore() {
          return new StoreUnavailableException("this node has no store of pages", false, null);
        }
      };

  /**
   * Puts those of the texts into Redis that are still out. Does not block.
   *
   * @param isForConsumer whether they may have to stay there, so that the call is refused if Redis
   *     has too many such texts already
   */
  CompletableFuture<Void> bringIn(
      Partition partition, List<PageSlice> slices, boolean isForConsumer);

  /** Returns a text, which stays out of Redis. Blocks. */
  PagedText read(PageName page, long sequence);
}
