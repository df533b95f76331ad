package selaras.web.sqs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The typed attributes that a program adds to a message. */
final class MessageAttributes {
  private static final int MOST = 10;
  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_.-]{1,256}");
  private static final Pattern TYPE = Pattern.compile("(String|Number|Binary)(\\..{1,249})?");

  private static final Pattern RESERVED =
      Pattern.compile("(?i)(aws\\.|amazon\\.|\\.).*|.*\\.|.*\\.\\..*");

  private MessageAttributes() {}

  /** Does what {@link #check} does, and applies the rules that only hold for new messages. */
  static void checkNew(JsonObject attributes) {
    check(attributes);
    for (String name : attributes.keySet()) {
      if (RESERVED.matcher(name).matches()) {
        throw refused(name, "has a name that is reserved, or a period in a wrong place.");
      }
      JsonElement text = attributes.getAsJsonObject(name).get("StringValue");
      if (text != null && !isAllowed(text.getAsString())) {
        throw refused(name, "contains characters outside the allowed set.");
      }
    }
  }

  /** Returns whether XML 1.0 allows all characters of the text. */
  static boolean isAllowed(String text) {
    return text.codePoints()
        .allMatch(c ->
            (c >= 0x20 && c <= 0xD7FF)
                || c == '\t'
                || c == '\n'
                || c == '\r'
                || (c >= 0xE000 && c <= 0xFFFD)
                || c >= 0x10000);
  }

  /**
   * Throws an {@link SqsException} if an attribute is invalid. Removes the members that the type of
   * an attribute does not use, which some libraries send as null or empty.
   */
  static void check(JsonObject attributes) {
    if (attributes.size() > MOST) {
      throw SqsException.invalid(
          "Number of message attributes ["
              + attributes.size()
              + "] exceeds the allowed maximum ["
              + MOST
              + "].");
    }
    attributes.entrySet().forEach(entry -> check(entry.getKey(), entry.getValue()));
  }

  private static void check(String name, JsonElement value) {
    if (!NAME.matcher(name).matches()) {
      throw refused(name, "has a name with characters that are not allowed.");
    }
    if (!(value instanceof JsonObject attribute)) {
      throw refused(name, "must be a structure.");
    }
    String type = text(name, attribute, "DataType");
    if (!TYPE.matcher(type).matches()) {
      throw refused(
          name,
          "has an invalid message attribute type, the set of supported type"
              + " prefixes is Binary, Number, and String.");
    }
    boolean isBinary = type.startsWith("Binary");
    String member = isBinary ? "BinaryValue" : "StringValue";
    String content = text(name, attribute, member);
    attribute.keySet().retainAll(List.of("DataType", member));
    if (isBinary && !isBase64(content)) {
      throw refused(name, "must contain a value in Base64.");
    }
  }

  private static String text(String name, JsonObject attribute, String member) {
    JsonElement text = attribute.get(member);
    boolean isText = text != null && text.isJsonPrimitive() && !text.getAsString().isEmpty();
    if (!isText) {
      String type = member.equals("BinaryValue") ? "Binary" : "String";
      throw refused(name, "must contain a non-empty value of type '" + type + "'.");
    }
    return text.getAsString();
  }

  private static SqsException refused(String name, String why) {
    return SqsException.invalid("Message (user) attribute '" + name + "' " + why);
  }

  private static boolean isBase64(String text) {
    try {
      Base64.getDecoder().decode(text);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns the size that counts towards the limit of a message: names, types and values. */
  static int bytes(JsonObject attributes) {
    int bytes = 0;
    for (Map.Entry<String, JsonElement> entry : attributes.entrySet()) {
      bytes += entry.getKey().getBytes(UTF_8).length;
      for (Map.Entry<String, JsonElement> part : entry.getValue().getAsJsonObject().entrySet()) {
        String text = part.getValue().getAsString();
        boolean isBinary = part.getKey().equals("BinaryValue");
        bytes += (isBinary ? Base64.getDecoder().decode(text) : text.getBytes(UTF_8)).length;
      }
    }
    return bytes;
  }

  /**
   * Returns the attributes that a consumer has asked for.
   *
   * @param names full names, beginnings of names with {@code .*} after them, or {@code All}
   */
  static JsonObject select(JsonObject attributes, List<String> names) {
    if (names.isEmpty() || attributes.isEmpty()) {
      return new JsonObject();
    }
    JsonObject selected = new JsonObject();
    attributes.entrySet().stream()
        .filter(entry -> names.stream().anyMatch(asked -> matches(asked, entry.getKey())))
        .forEach(entry -> selected.add(entry.getKey(), entry.getValue()));
    return selected;
  }

  private static boolean matches(String asked, String attribute) {
    return asked.equals("All")
        || asked.equals("*")
        || asked.equals(attribute)
        || (asked.endsWith(".*") && attribute.startsWith(asked.substring(0, asked.length() - 2)));
  }
}
