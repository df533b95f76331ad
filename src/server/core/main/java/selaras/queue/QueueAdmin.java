package selaras.queue;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import selaras.selector.Selector;
import selaras.store.outage.Gaps;

/**
 * The operations for administrators of a queue: read its state, purge it, and redrive dead letters.
 * Each operation is atomic within a partition, but not across the whole queue.
 *
 * <p>Thread-safe. An unknown queue appears empty. Calls throw {@link
 * selaras.store.StoreUnavailableException} in the cases in which calls of {@link WorkQueue} fail
 * with it.
 */
public interface QueueAdmin {
  QueueStats stats(String queue);

  /**
   * Returns the statistics of many partitions, summed by queue, in few round trips. It also reads
   * busy queues, but leaves out a queue with an unavailable partition.
   */
  SortedMap<String, QueueStats> stats(List<Partition> partitions, Gaps gaps);

  /**
   * Returns how many handlers a queue could keep busy: its leased messages, plus those that its
   * ordering, pauses and limits allow to be delivered now.
   */
  long demand(String queue);

  /**
   * Returns messages that are ready, at most {@code max}, partition after partition and in the
   * order of their delivery.
   */
  PeekedPage peek(String queue, int max, Optional<Selector> selector, PeekedPage.Cursor from);

  /** Returns the first messages that are ready. */
  default List<PeekedMessage> peek(String queue, int max) {
    return peek(queue, max, Optional.empty(), PeekedPage.Cursor.START).messages();
  }

  /**
   * Returns dead letters, at most {@code max}, partition after partition and in the order in which
   * they were produced.
   *
   * @param after the message id of the last dead letter on the previous page, or {@code ""}
   */
  List<DeadLetter> deadLetters(String queue, String after, int max);

  /**
   * Produces dead letters again, as new messages at the end of their partition.
   *
   * @param messageId the only dead letter to redrive; empty for all current ones, at most {@link
   *     QueueLimits#redriveMax}
   * @param requestId the same id within {@link QueueLimits#rememberFor} returns the same response
   *     and redrives no more messages
   * @return their new message ids in the order of the old ones
   */
  default List<String> redrive(
      String queue, Optional<String> messageId, Optional<String> requestId) {
    return redrive(queue, messageId, Long.MAX_VALUE, requestId);
  }

  /** Does the same, but a redrive of all leaves the messages that were produced after a time. */
  List<String> redrive(
      String queue, Optional<String> messageId, long untilMillis, Optional<String> requestId);

  /**
   * Returns the store's time at the start of a redrive, which is the same for a retried request.
   */
  long beginRedrive(String queue, Optional<String> requestId);

  /**
   * Removes messages without delivering them.
   *
   * @param messages whether to remove the messages that are ready, leased, delayed, or waiting
   *     behind another message with their key
   * @param deadLetters whether to remove the dead letters
   * @param requestId the same id within {@link QueueLimits#rememberFor} removes no more messages
   * @return how many were removed
   */
  long purge(String queue, boolean messages, boolean deadLetters, Optional<String> requestId);

  /** Removes one dead letter, and returns whether there was one with this id. */
  boolean deleteDeadLetter(String queue, String messageId, Optional<String> requestId);
}
