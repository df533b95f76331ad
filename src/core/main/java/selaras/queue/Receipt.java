package selaras.queue;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The proof of one delivery of a message. Only the receipt of the latest delivery settles the
 * message, and the token makes a receipt impossible to guess.
 *
 * <p>As text: {@code <message id>.<delivery>.<token>}. Clients treat it as opaque.
 *
 * @param messageId the message delivered
 * @param delivery the number of the delivery, from 1
 * @param token random letters and digits, generated for the consume call and marked with the owner
 *     of the receipt
 */
public record Receipt(MessageId messageId, int delivery, String token) {
  private static final Pattern TEXT =
      Pattern.compile(MessageId.TEXT + "\\.([0-9]{1,9})\\.([0-9a-z]{1,64})");

  /** Returns the token of a text that may be a receipt. */
  public static String tokenOf(String text) {
    return text.substring(text.lastIndexOf('.') + 1);
  }

  /** Parses a receipt. Returns empty for a text that cannot be one. */
  public static Optional<Receipt> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new Receipt(MessageId.of(parts), Integer.parseInt(parts.group(4)), parts.group(5)))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return messageId + "." + delivery + "." + token;
  }
}
