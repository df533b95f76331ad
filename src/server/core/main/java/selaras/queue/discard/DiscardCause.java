package selaras.queue.discard;

import java.util.Locale;

/** Why messages were discarded, and what would have kept them. */
public enum DiscardCause {
  TTL(
      "queue",
      "whose time to live had ended",
      "Set dead_letter_expired on the queue to keep them as dead letters, or send them with a"
          + " longer time to live."),
  RETENTION(
      "queue",
      "that had waited longer than its retention_ms",
      "Set dead_letter_expired on the queue to keep them as dead letters, or raise retention_ms."),
  DROPPED(
      "queue",
      "to make space for newer ones from a topic",
      "Raise the queue's depth_max or depth_max_bytes, or subscribe it with when_full=wait."),
  NO_SUBSCRIPTION(
      "topic",
      "because it had no subscriptions",
      "Check the topic's name, and subscribe a queue before you publish."),
  NO_QUEUE(
      "topic",
      "for a subscribed queue that did not exist",
      "Create the queue again, or unsubscribe it.");

  private final String kind;
  private final String reason;
  private final String remedy;

  DiscardCause(String kind, String reason, String remedy) {
    this.kind = kind;
    this.reason = reason;
    this.remedy = remedy;
  }

  public static DiscardCause named(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT));
  }

  /** Returns its name in Redis, the API and the metrics. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the sentences that tell an operator what a queue or topic did, and what to change. */
  public String explain(String name, long count) {
    return explain(
        name, count == 1 ? "1 message" : String.format(Locale.ROOT, "%,d messages", count));
  }

  /** Does the same if their number is not known. */
  public String explain(String name) {
    return explain(name, "messages");
  }

  private String explain(String name, String messages) {
    return "The %s %s has discarded %s %s. %s".formatted(kind, name, messages, reason, remedy);
  }
}
