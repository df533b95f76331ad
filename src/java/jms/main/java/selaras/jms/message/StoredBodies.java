package selaras.jms.message;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import selaras.client.json.PlainJson;

/** Converts between the body of a message and JSON, with the properties that describe it. */
final class StoredBodies {
  /** The kind of the body. A text that is not null needs none. */
  private static final String KIND = PropertyRules.HIDDEN + "Body";

  /** The letters of the {@link FieldType}s in a map or a stream. */
  private static final String TYPES = PropertyRules.HIDDEN + "Types";

  private static final String SQS_BODY = "MessageBody";
  private static final String SQS_START = "{\"" + SQS_BODY + "\":\"";
  private static final Set<String> SQS_MEMBERS =
      Set.of(SQS_BODY, "MessageSystemAttributes", "MessageDeduplicationId");

  private StoredBodies() {}

  /** Returns the body if it is bytes, and then adds its kind to the properties. */
  static Optional<byte[]> writeBytes(SelarasMessage message, Map<String, Object> properties) {
    if (message instanceof SelarasBytesMessage bytes) {
      properties.put(KIND, "bytes");
      return Optional.of(bytes.bytes());
    } else if (message instanceof SelarasObjectMessage object && object.serialized() != null) {
      properties.put(KIND, "object");
      return Optional.of(object.serialized());
    }
    return Optional.empty();
  }

  /** Returns a message with this body, if the properties say that it is bytes. */
  static Optional<SelarasMessage> readBytes(
      byte[] bytes, Map<String, Object> properties, AllowedClasses allowed) {
    Object kind = properties.get(KIND);
    if ("bytes".equals(kind)) {
      return Optional.of(new SelarasBytesMessage(bytes));
    }
    return "object".equals(kind)
        ? Optional.of(new SelarasObjectMessage(bytes, allowed))
        : Optional.empty();
  }

  /** Returns the JSON text of any other body, and adds what describes it to the properties. */
  static String write(SelarasMessage message, Map<String, Object> properties) {
    String kind = "none";
    Object json = null;
    if (message instanceof SelarasTextMessage text) {
      if (text.getText() != null) {
        return PlainJson.write(text.getText());
      }
      kind = "text";
    } else if (message instanceof SelarasObjectMessage) {
      kind = "object";
    } else if (message instanceof SelarasStreamMessage stream) {
      kind = "stream";
      json = toJson(stream.fields(), properties);
    } else if (message instanceof SelarasMapMessage map) {
      kind = "map";
      json = zip(map.entries().keySet(), toJson(map.entries().values(), properties));
    }
    properties.put(KIND, kind);
    return PlainJson.write(json);
  }

  private static List<Object> toJson(Collection<Object> values, Map<String, Object> properties) {
    List<Object> json = new ArrayList<>(values.size());
    StringBuilder letters = new StringBuilder(values.size());
    for (Object value : values) {
      FieldType type = FieldType.of(value);
      letters.append(type.letter);
      json.add(type.toJson(value));
    }
    if (!values.isEmpty()) {
      properties.put(TYPES, letters.toString());
    }
    return json;
  }

  /**
   * Returns a message with this body.
   *
   * @throws RuntimeException if the JSON is not what the properties say
   */
  static SelarasMessage read(String json, Map<String, Object> properties, AllowedClasses allowed) {
    String kind = (String) properties.get(KIND);
    if (kind == null) {
      return new SelarasTextMessage(textOf(json));
    }
    Object value = PlainJson.read(json);
    String letters = (String) properties.get(TYPES);
    return switch (kind) {
      case "none" -> withoutBody(value);
      case "text" -> new SelarasTextMessage((String) value);
      case "bytes" -> new SelarasBytesMessage(Base64.getDecoder().decode((String) value));
      case "object" -> new SelarasObjectMessage((byte[]) FieldType.BYTES.fromJson(value), allowed);
      case "stream" -> stream((List<?>) value, letters);
      case "map" -> map((Map<?, ?>) value, letters);
      default -> throw new IllegalArgumentException("the kind " + kind + " is not known");
    };
  }

  /** Returns the content of a JSON string, the body of an SQS message, or else the JSON itself. */
  static String textOf(String json) {
    try {
      if (json.startsWith("\"")) {
        return (String) PlainJson.read(json);
      }
      return json.startsWith(SQS_START)
              && PlainJson.read(json) instanceof Map<?, ?> members
              && members.entrySet().stream().allMatch(StoredBodies::isOfSqs)
              && members.get(SQS_BODY) instanceof String body
          ? body
          : json;
    } catch (IllegalArgumentException unreadable) {
      return json;
    }
  }

  private static SelarasMessage withoutBody(Object value) {
    if (value != null) {
      throw new IllegalArgumentException("a message of the kind none must be null");
    }
    return new SelarasMessage();
  }

  private static SelarasMessage stream(List<?> json, String letters) {
    SelarasStreamMessage message = new SelarasStreamMessage();
    message.fields().addAll(fromJson(json, letters));
    return message;
  }

  private static SelarasMessage map(Map<?, ?> json, String letters) {
    SelarasMapMessage message = new SelarasMapMessage();
    message.entries().putAll(zip(json.keySet(), fromJson(json.values(), letters)));
    return message;
  }

  private static List<Object> fromJson(Collection<?> json, String letters) {
    if (letters != null && letters.length() != json.size()) {
      throw new IllegalArgumentException(TYPES + " must have one letter for each value");
    }
    List<Object> values = new ArrayList<>(json.size());
    for (Object each : json) {
      FieldType type =
          letters == null
              ? FieldType.guessedFrom(each)
              : FieldType.withLetter(letters.charAt(values.size()));
      values.add(type.fromJson(each));
    }
    return values;
  }

  private static Map<String, Object> zip(Set<?> names, List<Object> values) {
    Map<String, Object> entries = new LinkedHashMap<>();
    Iterator<Object> value = values.iterator();
    names.forEach(name -> entries.put((String) name, value.next()));
    return entries;
  }

  /** SNS stores arrays of numbers with the body, since no property can be one. */
  private static boolean isOfSqs(Map.Entry<?, ?> member) {
    return SQS_MEMBERS.contains(member.getKey())
        || (member.getKey().equals("MessageAttributes")
            && member.getValue() instanceof Map<?, ?> attributes
            && attributes.values().stream()
                .allMatch(it ->
                    it instanceof Map<?, ?> one && "Number.Array".equals(one.get("DataType"))));
  }
}
