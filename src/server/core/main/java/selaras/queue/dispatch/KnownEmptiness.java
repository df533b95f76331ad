package selaras.queue.dispatch;

import java.util.List;
import selaras.queue.Delivery;

/**
 * Knows whether a queue is empty, without asking it. Deterministic; not thread-safe.
 *
 * <p>Each message that becomes ready causes a notification. If a consume call began after n
 * notifications and left nothing, then a message that becomes ready later causes notification n+1.
 * So the queue is empty as long as their number is n, however late the response arrives.
 *
 * <p>A call often takes a new message before its notification is there. Notifications come in their
 * order, and that of a new message names it. So if the call left nothing behind this message, no
 * notification up to that one is news.
 *
 * <p>A notification may be lost, so the regular poll counts as one.
 */
final class KnownEmptiness {
  private long signals;
  private long emptyAtSignal = -1;

  /** The id of the latest message behind which nothing was left. */
  private String lastTaken = "";

  /** The id of the latest message that a notification has named, and the number of that one. */
  private String lastNamed = "";

  private long namedAtSignal;

  boolean isEmpty() {
    return emptyAtSignal == signals;
  }

  /** Returns the number of notifications so far. */
  long signals() {
    return signals;
  }

  /**
   * Counts a notification.
   *
   * @param message the id of the new message that it names, or an empty text
   */
  void signal(String message) {
    signals++;
    if (!message.isEmpty()) {
      lastNamed = message;
      namedAtSignal = signals;
      if (message.equals(lastTaken)) {
        emptyAtSignal = signals;
      }
    }
  }

  /**
   * Takes the result of a consume call.
   *
   * @param signalsBefore the number of notifications that had come when the call began
   */
  void consumed(long signalsBefore, List<Delivery> found) {
    if (!found.isEmpty() && !found.getLast().isLast()) {
      emptyAtSignal = -1; // there may be more messages, even if their notification was lost
      return;
    }
    emptyAtSignal = Math.max(emptyAtSignal, signalsBefore);
    if (!found.isEmpty()) {
      lastTaken = found.getLast().message().id();
      if (lastTaken.equals(lastNamed)) {
        emptyAtSignal = Math.max(emptyAtSignal, namedAtSignal);
      }
    }
  }
}
