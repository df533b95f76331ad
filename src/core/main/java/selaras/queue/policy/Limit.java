package selaras.queue.policy;

import java.util.Locale;

/**
 * A limit at which a queue or topic refuses messages.
 *
 * @param value in bytes or in messages, as its kind counts
 * @param isPerPartition whether the queue has several partitions, each of which may hold that much
 */
public record Limit(Kind kind, long value, boolean isPerPartition) {
  private static final long MEGABYTE = 1 << 20;

  /** What a limit counts, and which settings raise it. */
  public enum Kind {
    MESSAGES("its limit of %s", "depth_max"),
    BYTES("its limit of %s", "depth_max_bytes"),
    MEMORY_SHARE(
        "its share of the memory of Redis, %s",
        "depth_max_bytes", ", queue.memory.percent or maxmemory"),
    MEMORY("the %s that sends may fill in Redis", "maxmemory"),
    DISK("the %s that the disks have room for", "pages.disk.reserve.mb"),
    ALL_MESSAGES("the limit of %s in all queues", "queue.messages.max"),
    PRINCIPAL_MESSAGES(
        "the limit of %s in the queues of its creator",
        "security.share.percent", " or queue.messages.max");

    private final String phrase;
    private final String setting;
    private final String settings;

    Kind(String phrase, String setting) {
      this(phrase, setting, "");
    }

    Kind(String phrase, String setting, String alternatives) {
      this.phrase = phrase;
      this.setting = setting;
      this.settings = setting + alternatives;
    }

    /** Returns the name in the API and in the metrics. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the setting that moves the limit most directly. */
    public String setting() {
      return setting;
    }

    public boolean countsBytes() {
      return this == BYTES || this == DISK || countsMemory();
    }

    /** Returns whether it counts bytes, but not those of texts in pages. */
    public boolean countsMemory() {
      return this == MEMORY_SHARE || this == MEMORY;
    }
  }

  public Limit(Kind kind, long value) {
    this(kind, value, false);
  }

  /** Returns the limit and its value, as the object of a sentence. */
  public String text() {
    String amount = kind.countsBytes() ? bytesText(value) : messagesText(value);
    return kind.phrase.replace("%s", amount + (isPerPartition ? " in a partition" : ""));
  }

  /** Returns what raises the limit, as an order in lower case. */
  public String howToRaise() {
    return kind == Kind.DISK
        ? "free space on the disks of the nodes, or lower " + kind.settings
        : "raise " + kind.settings;
  }

  /** Returns the sentences that tell why a subject, such as "The queue", refuses messages. */
  public String reachedBy(String subject) {
    return "%s has reached %s. %s".formatted(subject, text(), remedy());
  }

  public String remedy() {
    return "Consume messages, or " + howToRaise() + ".";
  }

  public static String messagesText(long messages) {
    return String.format(Locale.ROOT, "%,d message%s", messages, messages == 1 ? "" : "s");
  }

  public static String bytesText(long bytes) {
    return bytes < 10 * MEGABYTE
        ? String.format(Locale.ROOT, "%,d bytes", bytes)
        : String.format(Locale.ROOT, "%,d MB", Math.round((double) bytes / MEGABYTE));
  }
}
