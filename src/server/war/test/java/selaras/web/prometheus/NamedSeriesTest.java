package selaras.web.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.queue.QueueStats;
import selaras.queue.discard.Discards;

final class NamedSeriesTest {
  private final NamedSeries names = new NamedSeries();

  @Test
  void slot_isKeptUntilItsQueueIsGone() {
    names.choose(Set.of("shop"), Map.of(), 1, 0);

    assertThat(names.choose(Set.of("billing", "shop"), Map.of(), 1, 0)).containsOnly("shop");
    assertThat(names.choose(Set.of("billing"), Map.of(), 1, 0)).containsOnly("billing");
  }

  @Test
  void troubledQueues_areNamedWithoutASlot_untilAnHourAfterTheyRecover() {
    Map<String, QueueStats> stats =
        Map.of("dead", stats(1, 0), "old", stats(0, 61_000), "fine", stats(0, 500));
    Set<String> owned = stats.keySet();

    assertThat(names.choose(owned, stats, 0, 0)).containsOnly("dead", "old");
    assertThat(names.choose(owned, Map.of(), 0, Duration.ofMinutes(59).toNanos()))
        .containsOnly("dead", "old");
    assertThat(names.choose(owned, Map.of(), 0, Duration.ofMinutes(61).toNanos())).isEmpty();
  }

  @Test
  void ranking_keepsTroubledEntriesBeyondTheTop() {
    assertThat(NamedSeries.topOrTroubled(Stream.of(9, 8, 7, 1), 1, it -> it > 5))
        .containsExactly(9, 8, 7);
  }

  private static QueueStats stats(long dead, long oldestAgeMs) {
    return new QueueStats(
        1,
        0,
        0,
        0,
        dead,
        oldestAgeMs,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        QueueStats.Pacing.NONE,
        QueueStats.History.NONE,
        QueueStats.Running.NONE,
        Discards.NONE);
  }
}
