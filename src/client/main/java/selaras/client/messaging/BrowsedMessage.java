package selaras.client.messaging;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A message that a {@link MessageBrowser} has read, and that is still in its queue.
 *
 * @param json the content as JSON text
 * @param deliveries how often it has been delivered so far
 */
public record BrowsedMessage(
    String id,
    Optional<String> key,
    String json,
    int deliveries,
    Map<String, String> trace,
    Map<String, Object> properties,
    int priority,
    Optional<Instant> expiresAt) {

  static BrowsedMessage of(JsonObject shown) {
    return new BrowsedMessage(
        shown.get("message_id").getAsString(),
        Optional.ofNullable(shown.get("key")).map(JsonElement::getAsString),
        "" + shown.get("message"),
        shown.get("deliveries").getAsInt(),
        CurrentTrace.of(shown),
        TypedProperties.of(shown),
        MessageOptions.priorityOf(shown),
        MessageOptions.expiryOf(shown));
  }
}
