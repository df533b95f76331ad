package selaras.queue.discard;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** What a queue or a topic has discarded, in the order of the causes. */
public record Discards(Map<DiscardCause, Tally> byCause) {
  public static final Discards NONE = new Discards(Map.of());

  /** How long a discard needs attention. */
  private static final Duration RECENT = Duration.ofHours(1);

  /**
   * @param count all messages with this cause, however long ago
   * @param agoMs the time since the latest one
   */
  public record Tally(long count, long agoMs) {
    private Tally plus(Tally other) {
      return new Tally(count + other.count, Math.min(agoMs, other.agoMs));
    }
  }

  public Discards {
    byCause = Collections.unmodifiableMap(new TreeMap<>(byCause));
  }

  public Discards plus(Discards other) {
    Map<DiscardCause, Tally> sum = new TreeMap<>(byCause);
    other.byCause.forEach((cause, tally) -> sum.merge(cause, tally, Tally::plus));
    return new Discards(sum);
  }

  /** Returns the causes that have occurred in the last hour. */
  public Discards recent() {
    Map<DiscardCause, Tally> recent = new TreeMap<>(byCause);
    recent.values().removeIf(it -> it.agoMs > RECENT.toMillis());
    return new Discards(recent);
  }

  public boolean isEmpty() {
    return byCause.isEmpty();
  }
}
