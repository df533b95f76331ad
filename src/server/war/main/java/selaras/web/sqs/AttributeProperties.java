package selaras.web.sqs;

import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import selaras.queue.property.MessageProperty;
import selaras.queue.property.PropertyType;

/**
 * Converts between the attributes of SQS and the properties of a message. Attributes come back
 * exactly as they were sent, since the SDKs check their checksum.
 *
 * <p>A {@code Number} is a long or a double if it is spelt as Java spells these. The other types of
 * JMS are {@code Number.int} and so on, and {@code String.Boolean}.
 */
public final class AttributeProperties {
  private static final Map<PropertyType, String> DATA_TYPES =
      Map.of(
          PropertyType.STRING, "String",
          PropertyType.BOOLEAN, "String.Boolean",
          PropertyType.BYTE, "Number.byte",
          PropertyType.SHORT, "Number.short",
          PropertyType.INT, "Number.int",
          PropertyType.LONG, "Number",
          PropertyType.FLOAT, "Number.float",
          PropertyType.DOUBLE, "Number",
          PropertyType.NUMBER, "Number",
          PropertyType.BINARY, "Binary");

  private AttributeProperties() {}

  /** Returns the properties for attributes that {@link MessageAttributes#check} has accepted. */
  public static Map<String, MessageProperty> properties(JsonObject attributes) {
    Map<String, MessageProperty> properties = new LinkedHashMap<>();
    attributes.asMap().forEach((name, it) -> properties.put(name, property(name, (JsonObject) it)));
    return properties;
  }

  private static MessageProperty property(String name, JsonObject attribute) {
    String dataType = attribute.get("DataType").getAsString();
    String text = attribute.get(memberFor(dataType)).getAsString();
    for (PropertyType type : PropertyType.values()) {
      Optional<MessageProperty> exact =
          DATA_TYPES.get(type).equals(dataType)
              ? MessageProperty.of(type, text, "").filter(it -> it.text().equals(text))
              : Optional.empty();
      if (exact.isPresent()) {
        return exact.get();
      }
    }
    String[] words = dataType.split("\\.", 2);
    PropertyType type =
        switch (words[0]) {
          case "Number" -> PropertyType.NUMBER;
          case "Binary" -> PropertyType.BINARY;
          default -> PropertyType.STRING;
        };
    return MessageProperty.of(type, text, words.length == 1 ? "" : words[1])
        .orElseThrow(() ->
            SqsException.invalid(
                "Can't cast the value of message (user) attribute '%s' to a number."
                    .formatted(name)));
  }

  /** Returns the attributes for properties. SQS has no empty values, so these are left out. */
  public static JsonObject attributes(Map<String, MessageProperty> properties) {
    JsonObject attributes = new JsonObject();
    properties.forEach((name, property) -> {
      if (!property.text().isEmpty()) {
        attributes.add(name, attribute(property));
      }
    });
    return attributes;
  }

  private static JsonObject attribute(MessageProperty property) {
    String dataType = DATA_TYPES.get(property.type());
    if (!property.label().isEmpty()) {
      dataType = dataType.split("\\.")[0] + "." + property.label();
    }
    JsonObject attribute = new JsonObject();
    attribute.addProperty(memberFor(dataType), property.text());
    attribute.addProperty("DataType", dataType);
    return attribute;
  }

  private static String memberFor(String dataType) {
    return dataType.startsWith("Binary") ? "BinaryValue" : "StringValue";
  }
}
