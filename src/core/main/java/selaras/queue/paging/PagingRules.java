package selaras.queue.paging;

import java.util.function.BooleanSupplier;
import selaras.queue.Partition;

/**
 * When texts leave Redis, and in what portions.
 *
 * @param mayPageOut whether new pages may be written now. Texts come back in any case
 * @param pageBytes the size after which a page ends
 * @param pageMessages the maximum number of messages in a page
 */
public record PagingRules(
    BooleanSupplier mayPageOut, Budget budget, int pageBytes, int pageMessages) {
  /** Says above which size of its messages in Redis a partition is paged. */
  public interface Budget {
    long bytes(Partition partition, boolean hasPages);
  }

  /** A script moves a page in about two milliseconds. */
  public static PagingRules of(BooleanSupplier mayPageOut, Budget budget) {
    return new PagingRules(mayPageOut, budget, 1 << 20, 2_000);
  }
}
