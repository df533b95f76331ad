package selaras.queue.property;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import selaras.content.Content;

/**
 * Decides whether a message is within a limit. Its size is that of its JSON text and its
 * properties. A limit of 1 MiB or more also takes a string whose content has that size, as text or
 * in Base64, with some properties. So a sender need not reckon with escapes and encodings, while a
 * small limit, which protects a consumer, stays exact.
 */
public final class MessageSize {
  private static final int MEBIBYTE = 1 << 20;
  private static final int MAX_BYTES_OF_CHAR = 3;
  private static final int FREE_PROPERTY_BYTES = 64 << 10;

  private MessageSize() {}

  /** Returns the size of the JSON text and the properties in UTF-8. */
  public static int bytes(Content content, Map<String, MessageProperty> properties) {
    return content.size() + MessageProperty.bytes(properties);
  }

  public static boolean fits(Content content, Map<String, MessageProperty> properties, int limit) {
    return ((long) content.length() + MessageProperty.chars(properties)) * MAX_BYTES_OF_CHAR
            <= limit
        || bytes(content, properties) <= limit
        || (limit >= MEBIBYTE
            && MessageProperty.bytes(properties) <= FREE_PROPERTY_BYTES
            && stringFits(content, limit));
  }

  private static boolean stringFits(Content content, int limit) {
    if (content.bytes().isPresent()) {
      return content.bytes().get().length <= limit;
    }
    String json = content.json();
    return json.startsWith("\"") && contentBytes(json.substring(1, json.length() - 1)) <= limit;
  }

  /** Returns the size of the bytes or the text that the inside of a JSON string stands for. */
  private static int contentBytes(String inside) {
    return Base64Digits.decodedSize(inside).orElseGet(() -> textBytes(inside));
  }

  private static int textBytes(String inside) {
    int bytes = inside.getBytes(UTF_8).length;
    // a node writes six characters only for a control character, which has one byte
    for (int at = inside.indexOf('\\'); at >= 0; at = inside.indexOf('\\', at + 2)) {
      bytes -= inside.charAt(at + 1) == 'u' ? 5 : 1;
    }
    return bytes;
  }
}
