package selaras.queue.consumer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import selaras.queue.Delivery;
import selaras.queue.Receipt;

/**
 * The unsettled messages that were pushed to subscribers of this node. A receipt may be used at any
 * node; this node is then notified and updates the credit of the subscriber. There are
 * notifications only for messages that were consumed under the {@linkplain #watcher name of this
 * node}; other acknowledgements cause none.
 *
 * <p>Thread-safe. A notification may be lost with a connection; the message then counts as
 * unacknowledged until its lease ends.
 */
public final class Settlements {
  private final Map<String, Subscriber> watched = new ConcurrentHashMap<>();

  /**
   * The name of this node, which is different after each start. The Lua scripts rely on its nine
   * characters, of which the first is {@code s}.
   */
  private final String watcher = "s%08x".formatted(ThreadLocalRandom.current().nextInt());

  /** Returns the name under which subscribers of this node consume. */
  public String watcher() {
    return watcher;
  }

  /** Returns the ID under which the subscriber learns what becomes of the delivery. */
  String watch(Delivery delivery, Subscriber subscriber) {
    String deliveryId = deliveryId(delivery);
    watched.put(deliveryId, subscriber);
    return deliveryId;
  }

  void forget(String deliveryId) {
    watched.remove(deliveryId);
  }

  /**
   * Updates the credit of a subscriber. To be called when a receipt was used.
   *
   * @param sequence the sequence number of the message in its partition
   * @param token the token of the receipt, which is generated for one call on one partition, so
   *     that sequence and token together identify the delivery
   * @param leaseMillis how long the message stays leased from now on; 0 if it is settled
   */
  public void receiptUsed(String sequence, String token, long leaseMillis) {
    String deliveryId = deliveryId(sequence, token);
    Subscriber subscriber = watched.get(deliveryId);
    if (subscriber != null) {
      subscriber.receiptUsed(deliveryId, leaseMillis);
    }
  }

  static String deliveryId(Delivery delivery) {
    Receipt receipt = delivery.receipt();
    return deliveryId(receipt.messageId().sequence(), receipt.token());
  }

  private static String deliveryId(String sequence, String token) {
    return sequence + " " + token;
  }
}
