package selaras.survey;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import selaras.queue.Partition;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueStats;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.limit.Backlogs;
import selaras.queue.pool.LivePool;
import selaras.queue.pool.PoolDirectory;
import selaras.store.outage.Gaps;
import selaras.webhook.Webhooks;

/** Reads all queues, in two round trips per hundred partitions and a few more. Thread-safe. */
public record QueueSurveyor(
    QueueCatalog catalog,
    QueueAdmin admin,
    Backlogs backlogs,
    PoolDirectory pools,
    RecentConsumers consumers,
    Webhooks webhooks) {
  /** While a part of Redis is unavailable, a consumer may be hidden, so no queue is unattended. */
  public QueueSurvey read(Gaps gaps) {
    List<Partition> all =
        catalog.latestOfAll().entrySet().stream()
            .flatMap(it -> it.getValue().partitionsOf(it.getKey()).stream())
            .toList();
    Map<String, QueueStats> stats = admin.stats(all, gaps);
    List<Partition> busy =
        all.stream()
            .filter(it -> stats.getOrDefault(it.queue(), QueueStats.NONE).inFlight() > 0)
            .toList();
    Optional<List<LivePool>> live = Gaps.allowed().read("pools", () -> pools.live(busy, gaps));
    Optional<Set<String>> asked =
        live.flatMap(it -> Gaps.allowed().read("consumers", () -> askedFor(it)));
    Set<String> unattended =
        asked
            .filter(any -> gaps.reasons().isEmpty())
            .flatMap(it -> Gaps.allowed().read("webhooks", () -> unattended(stats, it)))
            .orElse(Set.of());
    Set<String> awaited = new HashSet<>(asked.orElse(Set.of()));
    all.forEach(it -> awaited.remove(it.queue()));
    return new QueueSurvey(
        all.size(), stats, backlogs.survey(gaps), live.orElse(List.of()), unattended, awaited);
  }

  private Set<String> askedFor(List<LivePool> live) {
    Set<String> queues = new HashSet<>(consumers.queuesAskedWithin(PoolDirectory.MAX_SILENCE));
    live.forEach(pool -> pool.description().queues().forEach(it -> queues.add(it.queue())));
    return queues;
  }

  private Set<String> unattended(Map<String, QueueStats> stats, Set<String> asked) {
    Set<String> queues = new HashSet<>(stats.keySet());
    queues.removeIf(it -> asked.contains(it) || !QueueTrouble.looksUnattended(stats.get(it)));
    if (!queues.isEmpty()) {
      webhooks.all().forEach(it -> queues.remove(it.queue()));
    }
    return queues;
  }
}
