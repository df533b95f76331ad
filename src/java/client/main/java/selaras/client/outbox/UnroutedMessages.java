package selaras.client.outbox;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.LogLimit;
import selaras.client.http.Target;
import selaras.client.http.Transport;

/**
 * Counts the messages that were relayed to a topic without subscriptions. The response to a publish
 * does not tell, so this looks the topic up afterwards. Thread-safe.
 */
final class UnroutedMessages {
  private static final System.Logger LOG = System.getLogger("selaras.client");
  private static final CallTimeouts LOOKUP = CallTimeouts.of(Duration.ofSeconds(2));
  private static final long TRUST_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The topics that recently had subscriptions, with the time of the lookup. */
  private final Map<String, Long> subscribed = new ConcurrentHashMap<>();

  private final AtomicLong count = new AtomicLong();
  private final LogLimit warnings = new LogLimit();
  private final Transport transport;

  UnroutedMessages(Transport transport) {
    this.transport = transport;
  }

  long count() {
    return count.get();
  }

  /** Checks where the messages of a finished shipment went. May block. */
  void check(Shipment shipment) {
    if (!OutboxEntry.isTopic(shipment.destination) || shipment.sent.isEmpty()) {
      return;
    }
    String topic = OutboxEntry.nameOf(shipment.destination);
    long now = System.nanoTime();
    subscribed.values().removeIf(it -> now - it > TRUST_NANOS);
    if (subscribed.containsKey(topic)) {
      return;
    }
    if (!isUnsubscribed(topic)) {
      subscribed.put(topic, System.nanoTime());
      return;
    }
    long total = count.addAndGet(shipment.sent.size());
    LOG.log(
        warnings.allows(now) ? Level.WARNING : Level.DEBUG,
        "The topic {0} has no subscriptions, so it has discarded {1} messages from the outbox."
            + " That makes {2} for all topics",
        topic,
        shipment.sent.size(),
        total);
  }

  /**
   * An empty list of subscriptions would prove nothing, as it has only those the caller may see.
   */
  private boolean isUnsubscribed(String topic) {
    return transport
        .send(ApiCall.get(Target.of("/topic/{}", topic)), LOOKUP)
        .thenApply(answer -> answer.isNotFound() || answer.body().has("unsubscribed"))
        .exceptionally(unknown -> false)
        .join();
  }
}
