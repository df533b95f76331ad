/**
 * Moves the texts of deep partitions from Redis into {@linkplain selaras.page pages}, and back. The
 * order and the state of each message stay in Redis, so no verb has a second way for deep queues.
 *
 * <p>The text of a message is in Redis or it is <em>out</em>, never both and never neither: one
 * script changes that, together with the catalog. The ranges of a partition's pages do not overlap,
 * so a sequence finds its page without an entry of its own. There are three moves:
 *
 * <ul>
 *   <li><b>Out, into a new page:</b> read the texts, write the page, enter it. The script that
 *       enters it checks that they are still the same messages, and refuses after a deadline that
 *       is shorter than the life of a page outside the catalog. A node that dies on the way leaves
 *       only such a file.
 *   <li><b>In:</b> read the page, and give the texts to a script, which takes only those that are
 *       still out. So it revives nothing, and any node may repeat it. A page leaves the catalog
 *       when none of its texts is out.
 *   <li><b>Out again:</b> a text whose page is still in the catalog is dropped without a write.
 * </ul>
 *
 * <p>A thin page is brought in whole, and its texts go out again with their neighbours. So merging
 * is no move of its own, and has no crashes of its own.
 *
 * <p>A message that was ever delivered stays in Redis. So no verb with a receipt meets a page. To
 * remove or reorder a paged message, a script needs only its size, time, key and options, which the
 * catalog keeps in a few bytes. A consume call that meets one stops there, and its node brings the
 * text in and asks again. Scripts that only show messages return a reference, which the node
 * replaces from the page.
 *
 * <p>The {@link selaras.queue.paging.Pager} only saves memory and time. Nothing is wrong if two
 * nodes run it for one partition, or none does.
 */
package selaras.queue.paging;
