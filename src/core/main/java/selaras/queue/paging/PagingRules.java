package selaras.queue.paging;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * When texts leave Redis, and in what portions.
 *
 * @param mayPageOut whether new pages may be written now. Texts come back in any case
 * @param budgetBytes the size of the messages in Redis above which a partition is deep
 * @param pageBytes the size after which a page ends
 * @param pageMessages the maximum number of messages in a page
 */
public record PagingRules(
    BooleanSupplier mayPageOut, LongSupplier budgetBytes, int pageBytes, int pageMessages) {
  /** A script moves a page in about two milliseconds. */
  public static PagingRules of(BooleanSupplier mayPageOut, LongSupplier budgetBytes) {
    return new PagingRules(mayPageOut, budgetBytes, 1 << 20, 2_000);
  }
}
