package selaras.queue;

import java.util.Optional;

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
  /** Returns the token of a text that may be a receipt. */
  public static String tokenOf(String text) {
    return text.substring(text.lastIndexOf('.') + 1);
  }

  /** Returns the message id in a text that may be a receipt. */
  public static String messageIdOf(String text) {
    return text.substring(0, Math.max(0, text.indexOf('.')));
  }

  /** Parses a receipt. Returns empty for a text that cannot be one. */
  public static Optional<Receipt> parse(String text) {
    int tokenAt = text.lastIndexOf('.') + 1;
    int deliveryAt = text.lastIndexOf('.', tokenAt - 2) + 1;
    if (deliveryAt == 0
        || !MessageId.isWord(text, deliveryAt, tokenAt - 1, 9, false)
        || !MessageId.isWord(text, tokenAt, text.length(), 64, true)) {
      return Optional.empty();
    }
    return MessageId.parse(text.substring(0, deliveryAt - 1))
        .map(id ->
            new Receipt(
                id, Integer.parseInt(text, deliveryAt, tokenAt - 1, 10), text.substring(tokenAt)));
  }

  @Override
  public String toString() {
    return messageId + "." + delivery + "." + token;
  }
}
