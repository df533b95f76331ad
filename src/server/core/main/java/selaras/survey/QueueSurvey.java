package selaras.survey;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import selaras.queue.QueueStats;
import selaras.queue.limit.Backlogs;
import selaras.queue.limit.LimitFinding;
import selaras.queue.pool.LivePool;

/**
 * All queues at one time.
 *
 * @param stats those of the queues that could be read, sorted by name
 * @param unattended the queues with waiting work and no consumer
 * @param awaited the queues that consumers ask for, and that do not exist yet
 */
public record QueueSurvey(
    int partitions,
    Map<String, QueueStats> stats,
    Backlogs.Survey limits,
    List<LivePool> pools,
    Set<String> unattended,
    Set<String> awaited) {
  public Set<QueueTrouble> troublesOf(String queue) {
    return QueueTrouble.of(stats.get(queue), unattended.contains(queue));
  }

  /** Returns the queues with troubles, by their most urgent one and then by name. */
  public Stream<String> troubled() {
    return stats.keySet().stream()
        .filter(it -> !troublesOf(it).isEmpty())
        .sorted(Comparator.comparing(it -> troublesOf(it).iterator().next()));
  }

  /**
   * Puts first the queues that are near a limit, then the troubled ones, and then those that are
   * paused, have a backlog or have discarded messages. Amounts play no part, so that the rows of a
   * list rarely move.
   */
  public List<String> byAttention(List<String> names) {
    Stream<String> nearLimit =
        LimitFinding.in(limits).stream()
            .filter(it -> it.state() != LimitFinding.State.TOO_HIGH)
            .flatMap(it -> it.queue().stream())
            .sorted();
    Stream<String> slow =
        stats.entrySet().stream()
            .filter(it ->
                it.getValue().pacing().isPaused()
                    || QueueTrouble.hasBacklog(it.getValue())
                    || !it.getValue().discards().recent().isEmpty())
            .map(Map.Entry::getKey);
    return Stream.of(nearLimit, troubled(), slow, names.stream())
        .flatMap(it -> it)
        .filter(Set.copyOf(names)::contains)
        .distinct()
        .toList();
  }
}
