package selaras.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import selaras.client.json.PlainJson;

/** Converts between messages and what a queue stores. Thread-safe. */
public final class MessageCodec {
  /** The codec for an application that has not set {@code allowedClasses}. */
  public static final MessageCodec DEFAULT = new MessageCodec(AllowedClasses.parse(null));

  private static final System.Logger LOG = System.getLogger(MessageCodec.class.getName());

  static final String GROUP_ID = "JMSXGroupID";
  private static final String DELIVERY_COUNT = "JMSXDeliveryCount";

  /** A JSON array with the names of the properties that are null, which a queue does not keep. */
  private static final String NULLS = PropertyRules.HIDDEN + "Nulls";

  /** Is true if the body and all strings in properties have escaped {@link LoneSurrogates}. */
  private static final String ESCAPED = PropertyRules.HIDDEN + "Escaped";

  private final AllowedClasses allowed;

  public MessageCodec(AllowedClasses allowed) {
    this.allowed = allowed;
  }

  /**
   * Returns the stored form of a message of any provider, whose headers must already be set. Later
   * changes of the message do not affect it.
   */
  public EncodedMessage encode(Message message) throws JMSException {
    if (message == null) {
      throw new MessageFormatException("the message must not be null");
    }
    SelarasMessage own = message instanceof SelarasMessage it ? it : ForeignMessages.copy(message);
    Map<String, Object> stored = new LinkedHashMap<>();
    writeProperties(own, stored);
    StoredHeaders.write(own, stored);
    Optional<byte[]> bytes = StoredBodies.writeBytes(own, stored);
    String json = bytes.isPresent() ? "" : StoredBodies.write(own, stored);
    if (hasLoneSurrogates(json, stored)) {
      json = LoneSurrogates.escape(json);
      replaceTexts(stored, LoneSurrogates::escape);
      stored.put(ESCAPED, true);
    }
    return new EncodedMessage(bytes, json, stored);
  }

  private static void writeProperties(SelarasMessage message, Map<String, Object> stored) {
    List<String> nulls = new ArrayList<>();
    message
        .properties()
        .forEach((name, value) -> {
          if (name.equals(DELIVERY_COUNT) || PropertyRules.isReserved(name)) {
            return;
          }
          if (value == null) {
            nulls.add(name);
          } else {
            stored.put(name, value);
          }
        });
    if (!nulls.isEmpty()) {
      stored.put(NULLS, PlainJson.write(nulls));
    }
  }

  private static boolean hasLoneSurrogates(String json, Map<String, Object> stored) {
    for (Object value : stored.values()) {
      if (value instanceof String text && LoneSurrogates.areIn(text)) {
        return true;
      }
    }
    return LoneSurrogates.areIn(json);
  }

  private static void replaceTexts(Map<String, Object> stored, UnaryOperator<String> change) {
    stored.replaceAll((name, value) -> value instanceof String text ? change.apply(text) : value);
  }

  /**
   * Returns a read-only message, whatever its producer has sent. If the JSON is not the body that
   * the properties announce, the result is a {@code TextMessage}.
   */
  public Message decode(String json, Map<String, Object> properties, DeliveryFacts facts) {
    Map<String, Object> stored = unescaped(properties);
    String body = stored.containsKey(ESCAPED) ? LoneSurrogates.unescape(json) : json;
    return received(withBody(body, stored, facts), stored, facts);
  }

  /** Does the same for a JSON string that has these bytes in Base64. Nobody may change them. */
  public Message decode(byte[] bytes, Map<String, Object> properties, DeliveryFacts facts) {
    return StoredBodies.readBytes(bytes, properties, allowed)
        .map(message -> received(message, unescaped(properties), facts))
        .orElseGet(() -> decode(PlainJson.write(FieldType.BYTES.toJson(bytes)), properties, facts));
  }

  private static Map<String, Object> unescaped(Map<String, Object> properties) {
    if (!properties.containsKey(ESCAPED)) {
      return properties;
    }
    Map<String, Object> plain = new LinkedHashMap<>(properties);
    replaceTexts(plain, LoneSurrogates::unescape);
    return plain;
  }

  private static Message received(
      SelarasMessage message, Map<String, Object> stored, DeliveryFacts facts) {
    StoredHeaders.read(stored, facts, message);
    readProperties(stored, facts, message.properties());
    message.markReceived(facts.acknowledger());
    return message;
  }

  private SelarasMessage withBody(String json, Map<String, Object> stored, DeliveryFacts facts) {
    try {
      return StoredBodies.read(json, stored, allowed);
    } catch (RuntimeException e) {
      LOG.log(
          Level.WARNING,
          "The message {0} of {1} is delivered as a text, since its body is not what {2}Body says",
          facts.id(),
          facts.destination(),
          PropertyRules.HIDDEN);
      return new SelarasTextMessage(StoredBodies.textOf(json));
    }
  }

  private static void readProperties(
      Map<String, Object> stored, DeliveryFacts facts, Map<String, Object> visible) {
    stored.forEach((name, value) -> {
      if (!PropertyRules.isReserved(name)) {
        // JMS has no binary properties
        visible.put(name, value instanceof byte[] ? FieldType.BYTES.toJson(value) : value);
      }
    });
    namesOfNulls(stored).forEach(name -> visible.putIfAbsent(String.valueOf(name), null));
    if (facts.key() != null) {
      visible.putIfAbsent(GROUP_ID, facts.key());
    }
    visible.put(DELIVERY_COUNT, facts.deliveries());
  }

  private static List<?> namesOfNulls(Map<String, Object> stored) {
    try {
      return stored.get(NULLS) instanceof String json && PlainJson.read(json) instanceof List<?> all
          ? all
          : List.of();
    } catch (IllegalArgumentException notOurs) {
      return List.of();
    }
  }
}
