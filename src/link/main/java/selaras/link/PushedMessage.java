package selaras.link;

import java.util.List;

/**
 * A message as the response to a consume call has it. A text that it does not have is empty.
 *
 * @param expiresAt in milliseconds since 1970, or 0
 * @param json the content
 */
public record PushedMessage(
    String id,
    String receipt,
    int deliveries,
    String key,
    int priority,
    long expiresAt,
    String traceparent,
    String tracestate,
    List<Property> properties,
    String json) {
  /** A property, with the name of its type in the API and its value as text. */
  public record Property(String name, String type, String text) {}
}
