package selaras.queue.discard.notice;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import selaras.queue.discard.DiscardCause;
import selaras.queue.discard.Discards;
import selaras.temporary.TemporaryName;

/**
 * Counts the messages that were published to topics which did not exist. A misspelled name must
 * leave nothing in the store, so each node remembers the latest ones until it stops. Thread-safe.
 */
public final class MissingTopics {
  static final int MAX_TOPICS = 100;

  private final LongSupplier nanos;
  private final SequencedMap<String, Seen> topics = new LinkedHashMap<>();

  private record Seen(long count, long atNanos) {}

  public MissingTopics(LongSupplier nanos) {
    this.nanos = nanos;
  }

  public synchronized void note(DiscardNotice notice) {
    if (notice.uncounted() > 0 && !TemporaryName.isAny(notice.name())) {
      long before = topics.getOrDefault(notice.name(), new Seen(0, 0)).count;
      topics.putLast(notice.name(), new Seen(before + notice.uncounted(), nanos.getAsLong()));
      if (topics.size() > MAX_TOPICS) {
        topics.pollFirstEntry();
      }
    }
  }

  /** Returns what they have discarded, sorted by name. */
  public synchronized Map<String, Discards> discards() {
    Map<String, Discards> all = new TreeMap<>();
    topics.forEach((topic, seen) -> {
      long agoMs = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - seen.atNanos);
      var tally = new Discards.Tally(seen.count, agoMs);
      all.put(topic, new Discards(Map.of(DiscardCause.NO_SUBSCRIPTION, tally)));
    });
    return all;
  }
}
