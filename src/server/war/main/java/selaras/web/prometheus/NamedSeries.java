package selaras.web.prometheus;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import selaras.queue.QueueStats;

/**
 * Chooses the queues that have time series under their own names. A limited number hold a slot for
 * as long as this node owns them, so that new queues never displace them. Any other queue is named
 * while it needs attention, and for an hour afterwards. Not thread-safe.
 */
final class NamedSeries {
  /** Well below the threshold of the alert, so that the series shows how the backlog grew. */
  private static final long LONG_WAIT_MILLIS = 60_000;

  private static final long LONG_RUN_MILLIS = 600_000;
  private static final long LINGER_NANOS = Duration.ofHours(1).toNanos();

  private final Set<String> slotHolders = new HashSet<>();
  private final Map<String, Long> troubledAt = new HashMap<>();

  /**
   * @param owned all queues of this node, in the order in which they get free slots
   * @param stats the statistics of those that could be read
   */
  Set<String> choose(Set<String> owned, Map<String, QueueStats> stats, int slots, long nanos) {
    slotHolders.retainAll(owned);
    for (String queue : owned) {
      if (slotHolders.size() < slots) {
        slotHolders.add(queue);
      }
      if (needsAttention(stats.getOrDefault(queue, QueueStats.NONE))) {
        troubledAt.put(queue, nanos);
      }
    }
    troubledAt.keySet().retainAll(owned);
    troubledAt.values().removeIf(at -> nanos - at > LINGER_NANOS);
    Set<String> named = new HashSet<>(slotHolders);
    named.addAll(troubledAt.keySet());
    return named;
  }

  private static boolean needsAttention(QueueStats it) {
    return it.dead() > 0
        || it.dropped() > 0
        || !it.discards().recent().isEmpty()
        || it.pacing().isPaused()
        || it.oldestAgeMs() > LONG_WAIT_MILLIS
        || it.running().oldestMs() > LONG_RUN_MILLIS
        || it.running().ignoredCancellations() > 0;
  }

  /** Returns the first entries of a ranking, and all further ones that need attention. */
  static <T> Stream<T> topOrTroubled(Stream<T> ranking, int top, Predicate<T> needsAttention) {
    List<T> all = ranking.toList();
    int kept = Math.max(1, top);
    return Stream.concat(all.stream().limit(kept), all.stream().skip(kept).filter(needsAttention));
  }
}
