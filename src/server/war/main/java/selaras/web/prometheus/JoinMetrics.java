package selaras.web.prometheus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import selaras.join.Joins;
import selaras.join.OpenJoins;
import selaras.queue.Housekeeper;
import selaras.queue.Partition;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;

/**
 * The metrics of the open joins. The node that owns the first partition of a queue shows all joins
 * of that queue, so the cluster reads each partition once. The values are cached and limited like
 * those of {@link QueueMetrics}. Thread-safe.
 */
@ApplicationScoped
class JoinMetrics {
  /** A queue with a join that has not changed for this long always has a series. */
  private static final Duration STUCK = Duration.ofMinutes(10);

  @Inject private Joins joins;
  @Inject private Housekeeper housekeeper;
  @Inject private QueueMetricsLimits limits;

  private final CachedReading<Map<String, Figures>> cache = new CachedReading<>();

  record Figures(long open, Duration standstill) {
    Figures plus(Figures other) {
      return new Figures(open + other.open, Collections.max(List.of(standstill, other.standstill)));
    }
  }

  void describe(MetricSet<?> metrics) {
    var all = metrics.of("joins_", this::figures);
    all.gauge("open", "Joins that have not ended.", "queue", each(Figures::open));
    all.gauge(
        "standstill_seconds",
        "Longest time for which an open join has not changed.",
        "queue",
        each(it -> it.standstill.toMillis() / 1e3));
  }

  private static Function<Map<String, Figures>, Map<?, ? extends Number>> each(
      Function<Figures, Number> figure) {
    return all ->
        all.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> figure.apply(it.getValue())));
  }

  private Map<String, Figures> figures() {
    return cache.get(limits.maxAge(), this::read);
  }

  private Map<String, Figures> read() {
    Set<String> owned =
        housekeeper.owned().stream()
            .filter(partition -> partition.index() == 0)
            .map(Partition::queue)
            .collect(Collectors.toSet());
    try {
      return byQueue(joins.open(owned::contains, 1, Gaps.allowed()), Math.max(1, limits.queues()));
    } catch (StoreUnavailableException e) {
      return Map.of();
    }
  }

  /**
   * Returns the figures of so many queues and of all stuck ones, and those of all others under the
   * empty name. The queues with the longest standstills keep their names, so that an alert has
   * them.
   */
  static Map<String, Figures> byQueue(List<OpenJoins> partitions, int max) {
    Map<String, Figures> all = new HashMap<>();
    for (OpenJoins it : partitions) {
      var its = new Figures(it.count(), it.standstill(it.stillest().getFirst()));
      all.merge(it.queue(), its, Figures::plus);
    }
    Map<String, Figures> shown = new HashMap<>();
    all.entrySet().stream()
        .sorted((a, b) -> b.getValue().standstill.compareTo(a.getValue().standstill))
        .forEachOrdered(it ->
            shown.merge(
                shown.size() < max || it.getValue().standstill.compareTo(STUCK) > 0
                    ? it.getKey()
                    : "",
                it.getValue(),
                Figures::plus));
    return shown;
  }
}
