package selaras.queue.redis;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import selaras.input.NumberedId;
import selaras.queue.MessageOrigin;
import selaras.queue.QueueLimits;

/**
 * The id under which the answer to a call is remembered.
 *
 * @param id the id from the client, or an id generated for this call
 * @param sent whether the id is from the client
 * @param rememberFor how long the answer is remembered: longer for requests of clients than for
 *     retries by this node
 */
record RequestId(String id, boolean sent, Duration rememberFor) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final String OF_CLIENT = "c:";

  /** A retry starts within five seconds, but a busy Redis may take much longer to read it. */
  private static final Duration OWN_ATTEMPTS = Duration.ofMinutes(1);

  /** A time that is longer than any transaction lasts, since Redis needs a number. */
  private static final Duration UNTIL_FORGOTTEN = Duration.ofDays(36_500);

  static RequestId of(Optional<String> sentId, QueueLimits limits) {
    // the prefixes keep ids of clients and generated ids apart
    return sentId
        .map(id -> new RequestId(OF_CLIENT + id, true, limits.rememberFor()))
        .orElseGet(RequestId::ofNode);
  }

  /** Returns a new id, for the retries of this node. */
  static RequestId ofNode() {
    return new RequestId("n:" + unique(), false, OWN_ATTEMPTS);
  }

  /**
   * Returns the id under which a {@link DirectCommit} produces. It selects the same partitions at
   * each attempt; the commit remembers its outcome itself.
   */
  static RequestId ofDirectCommit(String id) {
    return new RequestId("d:" + id, false, Duration.ZERO);
  }

  /**
   * Returns the id under which a transaction produces its messages. It is remembered until {@link
   * TransactionCommit#forget}.
   */
  static RequestId ofTransaction(String id) {
    return new RequestId("t:" + id, true, UNTIL_FORGOTTEN);
  }

  /**
   * Returns the id under which messages move between queues. Each message then has {@linkplain
   * #ofMove(MessageOrigin) an id of its own}. It is remembered until the move has ended.
   */
  static RequestId ofMoves() {
    return new RequestId("m:", true, UNTIL_FORGOTTEN);
  }

  static String ofMove(MessageOrigin origin) {
    return "m:" + origin;
  }

  /** Returns the id of one part of the call. The first part has the id of the call. */
  String part(int index) {
    return index == 0 ? id : index + ":" + id;
  }

  /** Returns the place of the call in a series of its client, if it has one. */
  Optional<NumberedId> numbered() {
    return id.startsWith(OF_CLIENT)
        ? NumberedId.parse(id.substring(OF_CLIENT.length()))
        : Optional.empty();
  }

  /** Returns 64 random bits in hexadecimal, which are unique but no secret. */
  static String unique() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  /** Returns 64 random bits in hexadecimal, which are unique and impossible to guess. */
  static String random() {
    return HexFormat.of().toHexDigits(RANDOM.nextLong());
  }
}
