package selaras.jms.message;

import java.util.Map;

/**
 * A message as a queue stores it.
 *
 * @param json the body, as the text of one JSON value
 * @param properties the properties and the headers, in a new map to which the producer may add
 */
public record EncodedMessage(String json, Map<String, Object> properties) {
  /** Returns the key of the message in its queue, which is its {@code JMSXGroupID}, or null. */
  public String key() {
    return properties.get(MessageCodec.GROUP_ID) instanceof String group && !group.isEmpty()
        ? group
        : null;
  }
}
