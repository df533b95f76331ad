package selaras.queue.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import selaras.queue.policy.ConsumerName;

/**
 * Who has asked a queue for messages lately, at any node. This is for people who look for a missing
 * or an unexpected consumer; no delivery depends on it. Thread-safe.
 */
public interface RecentConsumers {
  /**
   * A caller that consumes. Several processes with the same values count as one.
   *
   * @param principal empty if the caller has no token
   * @param protocol {@code poll}, {@code subscribe} or {@code sqs}
   * @param name the name of its program, or an empty text
   * @param programMark the mark of that program if it has sent a {@link ConsumerName}, or an empty
   *     text
   */
  record Identity(
      String principal, String address, String protocol, String name, String programMark) {
    /** The mark in the receipts of the messages that a node posts to a webhook. */
    public static final String WEBHOOK_MARK = "w00000000";

    /** Returns the same caller with the name of one of its consumers. */
    public Identity named(ConsumerName consumer) {
      return new Identity(principal, address, protocol, consumer.label(), consumer.programMark());
    }

    /**
     * Returns the mark in its receipts, as {@code queue/leases.lua} reads it. Only people rely on
     * that of a caller, so a checksum is enough.
     */
    public String mark() {
      if (!programMark.isEmpty()) {
        return programMark;
      }
      CRC32 sum = new CRC32();
      sum.update((protocol + " " + address + " " + name + " " + principal).getBytes(UTF_8));
      return "w" + HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /** Returns how a list of messages names it. */
    public String label() {
      String who = name.isEmpty() ? principal : name;
      return programMark.isEmpty()
          ? (who.isEmpty() ? "" : who + "@") + address + " (" + protocol + ")"
          : name;
    }
  }

  /** A consumer, and the time since it was last noted. */
  record Sighting(Identity consumer, Duration ago) {}

  /** Notes a consumer. Never blocks and never fails, and is cheap if it was noted just before. */
  void note(String queue, Identity consumer);

  /**
   * Returns the consumers of the last five minutes, the latest first.
   *
   * @param holders the marks of those that are wanted even if they have been silent for hours
   */
  List<Sighting> of(String queue, Set<String> holders);

  /** Returns the queues for which any consumer was noted within this time. */
  Set<String> queuesAskedWithin(Duration time);

  /** Returns the labels of consumers by their marks, including these marks if they are known. */
  default Map<String, String> labels(String queue, Set<String> marks) {
    Map<String, String> labels = new HashMap<>(Map.of(Identity.WEBHOOK_MARK, "the webhook"));
    if (!marks.isEmpty()) {
      of(queue, marks).forEach(it -> labels.put(it.consumer().mark(), it.consumer().label()));
    }
    return labels;
  }
}
