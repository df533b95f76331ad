package selaras.queue;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a message, which contains its position in the queue. As text it is {@code
 * <partition>-<sequence>-<random>}; clients treat it as opaque.
 *
 * @param partition the index of its partition
 * @param sequence the sequence number of the message in the partition
 * @param random keeps the id unique if the store has lost the writes of its last second and assigns
 *     the same sequence number again
 */
public record MessageId(int partition, String sequence, String random) {
  static final String TEXT = "([0-9]{1,4})-([0-9]{1,16})-([0-9a-z]{1,32})";
  private static final Pattern PATTERN = Pattern.compile(TEXT);

  /** Parses a message id. Returns empty for a text that cannot be one. */
  public static Optional<MessageId> parse(String text) {
    Matcher parts = PATTERN.matcher(text);
    return parts.matches() ? Optional.of(of(parts)) : Optional.empty();
  }

  /** Returns the id in a match that begins with {@link #TEXT}. */
  static MessageId of(Matcher parts) {
    return new MessageId(Integer.parseInt(parts.group(1)), parts.group(2), parts.group(3));
  }

  @Override
  public String toString() {
    return partition + "-" + sequence + "-" + random;
  }
}
