package selaras.queue.inspection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import selaras.queue.Message;
import selaras.queue.property.Base64Digits;
import selaras.queue.property.MessageProperty;

/** Reads a body that is a string in Base64 as UTF-8. */
final class BodyBytes {
  private static final String JMS_KIND = "JMS_SelarasBody";
  private static final Set<String> JMS_KINDS = Set.of("bytes", "object");
  private static final char NO_CHARACTER = '\uFFFD';

  private BodyBytes() {}

  /**
   * Returns the text in the bytes, or an empty one. Many a word is valid Base64 too, so a body that
   * does not say that it is bytes must be text as a whole.
   */
  static String text(Message message) {
    return decoded(message).filter(it -> isDeclared(message) || isText(it)).orElse("");
  }

  /** Returns whether a body is bytes in which a text may be hidden, as by compression. */
  static boolean isBinary(Message message) {
    return isDeclared(message) && decoded(message).filter(it -> !isText(it)).isPresent();
  }

  private static boolean isDeclared(Message message) {
    MessageProperty kind = message.properties().get(JMS_KIND);
    return kind != null && JMS_KINDS.contains(kind.text());
  }

  private static boolean isText(String decoded) {
    return decoded
        .chars()
        .allMatch(it -> it < ' ' ? Character.isWhitespace(it) : it != NO_CHARACTER);
  }

  private static Optional<String> decoded(Message message) {
    return message
        .content()
        .bytes()
        .or(() -> base64In(MessageFilter.unescaped(message.body())))
        .map(it -> new String(it, UTF_8));
  }

  private static Optional<byte[]> base64In(String json) {
    if (!json.startsWith("\"") || json.length() < 2) {
      return Optional.empty();
    }
    String text = json.substring(1, json.length() - 1);
    // most texts are none, and an exception for each would slow a search down
    return Base64Digits.decodedSize(text).isPresent()
        ? Optional.of(Base64.getDecoder().decode(text))
        : Optional.empty();
  }
}
