package selaras.client.memory;

import selaras.client.memory.StoredMessage.State;

/**
 * What both sides know of a message.
 *
 * @param due the end of its lease or delay; zero if there is none
 * @param expires the end of its time to live; zero if there is none
 */
record MessageFacts(
    long sequence,
    State state,
    String body,
    String key,
    int priority,
    long expires,
    int deliveries,
    int excused,
    long due,
    boolean hasReceipt,
    String error) {
  /** The start of a body says which message it is. */
  static final int BODY_CHARS = 8;

  static MessageFacts of(StoredMessage it) {
    return new MessageFacts(
        it.sequence,
        it.state,
        it.content.body().getAsString(),
        it.key.orElse(""),
        it.content.priority(),
        it.expires == Long.MAX_VALUE ? 0 : it.expires,
        it.deliveries,
        it.excused,
        it.due,
        !it.receipt.isEmpty(),
        it.error);
  }

  static String nameOf(String body) {
    return body.substring(0, Math.min(BODY_CHARS, body.length())).replaceAll("[\" ]", "");
  }

  /** Returns those facts that count in its state, with times as distances from now. */
  String text(long now) {
    boolean isDead = state == State.DEAD;
    return "#"
        + sequence
        + " "
        + nameOf(body)
        + " "
        + state
        + (key.isEmpty() ? "" : " key=" + key)
        + (priority == 4 ? "" : " priority=" + priority)
        + (expires == 0 || isDead ? "" : " expires=" + (expires - now))
        + (deliveries == 0 ? "" : " deliveries=" + deliveries)
        + (excused == 0 || isDead ? "" : " excused=" + excused)
        + (due <= now || isDead ? "" : " due=" + (due - now))
        + (hasReceipt ? " receipt" : "")
        + (error.isEmpty() ? "" : " error=" + error);
  }
}
