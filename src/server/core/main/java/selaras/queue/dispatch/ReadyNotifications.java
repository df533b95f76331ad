package selaras.queue.dispatch;

/**
 * Notifications for this node that messages of a queue may have become ready, whichever node has
 * caused this. A notification may come although there is no message, and notifications may be lost.
 * So queues with waiting consumers are also checked at an interval.
 *
 * <p>Thread-safe; no call blocks.
 */
public interface ReadyNotifications {
  /**
   * Subscribes to the notifications for a queue. The first notification comes as soon as the
   * subscription is active, since messages may have become ready before.
   */
  void listen(String queue);

  void ignore(String queue);
}
