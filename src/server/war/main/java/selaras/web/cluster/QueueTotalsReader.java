package selaras.web.cluster;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import selaras.access.Caller;
import selaras.async.ElasticExecutor;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueStats;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;

/**
 * Adds up the statistics of all queues in a separate thread, since Redis may not respond. Only one
 * such sum is computed at a time, even if it takes long.
 *
 * <p>Thread-safe.
 */
@ApplicationScoped
class QueueTotalsReader {
  /** As in the alert {@code SelarasQueueNotConsumed}. */
  private static final long LONG_WAIT_MILLIS = 300_000;

  /** As in the alert {@code SelarasHandlerStuck}. */
  private static final long LONG_RUN_MILLIS = 3_600_000;

  @Inject private QueueCatalog catalog;
  @Inject private QueueAdmin admin;
  @Inject private StatusFeedLimits limits;
  @Inject private ElasticExecutor threads;

  private CompletableFuture<JsonAnswer> sum;

  /**
   * Returns the sum that is being computed, or starts a new one. The result is null if Redis does
   * not respond within {@code console.patience_ms}.
   */
  synchronized CompletableFuture<JsonAnswer> ask() {
    if (sum == null || sum.isDone()) {
      sum = CompletableFuture.supplyAsync(() -> read(new NameChecks(Caller.ANYBODY)), threads);
    }
    return sum.copy().completeOnTimeout(null, limits.patience().toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the sum of the queues that a caller sees, or null if Redis does not respond. */
  JsonAnswer read(NameChecks rights) {
    try {
      List<String> names =
          rights.page(catalog::names, rights::seesQueue, name -> name, "", limits.queues() + 1);
      List<String> counted = names.subList(0, Math.min(names.size(), limits.queues()));
      Gaps gaps = Gaps.allowed();
      Map<String, QueueStats> each = admin.stats(catalog.partitionsOfAll(counted), gaps);
      QueueStats sum = each.values().stream().reduce(QueueStats.NONE, QueueStats::plus);
      return new JsonAnswer()
          .with("queues", each.size())
          .with("all", counted.size() == names.size() && gaps.reasons().isEmpty())
          .with("depth", sum.depth())
          .with("in_flight", sum.inFlight())
          .with("delayed", sum.delayed())
          .with("waiting", sum.waiting())
          .with("dead", sum.dead())
          .with("oldest_age_ms", sum.oldestAgeMs())
          .with("troubled", troubled(each));
    } catch (StoreUnavailableException e) {
      return null;
    }
  }

  private static List<JsonAnswer> troubled(Map<String, QueueStats> byName) {
    return byName.entrySet().stream()
        .filter(it -> isTroubled(it.getValue()))
        .map(
            it ->
                new JsonAnswer()
                    .with("queue", it.getKey())
                    .with("dead", it.getValue().dead())
                    .withPositive("waited_ms", longWait(it.getValue()))
                    .withPositive("running_ms", longRun(it.getValue()))
                    .withPositive(
                        "ignored_cancellations", it.getValue().running().ignoredCancellations())
                    .withFlag("paused", it.getValue().pacing().isPaused()))
        .toList();
  }

  /** Returns for how long the oldest message has waited, or 0 if that is not long. */
  private static long longWait(QueueStats stats) {
    return stats.oldestAgeMs() > LONG_WAIT_MILLIS ? stats.oldestAgeMs() : 0;
  }

  private static long longRun(QueueStats stats) {
    return stats.running().oldestMs() > LONG_RUN_MILLIS ? stats.running().oldestMs() : 0;
  }

  private static boolean isTroubled(QueueStats stats) {
    return stats.dead() > 0
        || longWait(stats) > 0
        || longRun(stats) > 0
        || stats.running().ignoredCancellations() > 0;
  }
}
