package selaras.web.prometheus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import selaras.queue.Housekeeper;
import selaras.queue.Partition;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueStats;
import selaras.queue.discard.Discards;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;

/**
 * The metrics of the queue partitions that this node owns. The sum over all nodes is the value for
 * the whole queue. {@link NamedSeries} chooses the queues with metrics of their own, and the others
 * are shown as one.
 *
 * <p>The statistics are read from the store at a scrape and then cached for a while, so that
 * frequent scrapes cause little load on the store. Statistics that cannot be read are left out.
 * Thread-safe.
 */
@ApplicationScoped
class QueueMetrics {
  private static final String QUEUE = "queue";

  /**
   * The name for the sum of the other queues. Prometheus treats an empty label as a missing one.
   */
  private static final String OTHERS = "";

  @Inject private QueueAdmin queues;
  @Inject private Housekeeper housekeeper;

  @Inject private QueueMetricsLimits limits;

  private final NamedSeries names = new NamedSeries();
  private final CachedReading<Map<String, QueueStats>> cache = new CachedReading<>();
  private volatile int unmeasured;

  /** Registers the metrics. This is called once; the values are read at each scrape. */
  void describe(MetricSet<?> metrics) {
    var all = metrics.of("queue_", () -> this);
    all.gauge(
        "partitions", "Partitions that this node owns.", its -> its.housekeeper.owned().size());
    all.gauge(
        "unmeasured",
        "Queues owned here that have no series of their own, and are shown as one without a name.",
        QueueMetrics::unmeasured);

    var each = metrics.of("queue_", this::stats);
    each.gauge("depth", "Messages that are ready for consumers.", QUEUE, each(QueueStats::depth));
    each.gauge("in_flight", "Messages under a lease.", QUEUE, each(QueueStats::inFlight));
    each.gauge("delayed", "Delayed messages.", QUEUE, each(QueueStats::delayed));
    each.gauge(
        "waiting",
        "Messages that wait for an earlier one of their key.",
        QUEUE,
        each(QueueStats::waiting));
    each.gauge("dead", "Dead letters.", QUEUE, each(QueueStats::dead));
    each.gauge(
        "oldest_age_seconds",
        "Longest wait of a message that is ready for consumers, without its delay.",
        QUEUE,
        each(stats -> stats.oldestAgeMs() / 1e3));
    each.gauge(
        "oldest_running_seconds",
        "Time for which the oldest running message has been with its consumer.",
        QUEUE,
        each(it -> it.running().oldestMs() / 1e3));
    each.gauge(
        "ignored_cancellations",
        "Jobs that still run ten seconds after they were cancelled.",
        QUEUE,
        each(it -> it.running().ignoredCancellations()));
    each.counter("produced", "Messages produced.", QUEUE, each(QueueStats::produced));
    each.counter(
        "delivered",
        "Deliveries, including those that reached no consumer.",
        QUEUE,
        each(QueueStats::delivered));
    each.counter("acknowledged", "Messages acknowledged.", QUEUE, each(QueueStats::acknowledged));
    each.counter(
        "expired",
        "Messages removed at the end of their time to live or their retention.",
        QUEUE,
        each(QueueStats::expired));
    each.counter(
        "dropped",
        "Messages removed to make room for the copies of a topic.",
        QUEUE,
        each(QueueStats::dropped));
    each.gauge(
        DiscardAges.NAME, DiscardAges.HELP, List.of(QUEUE, "cause"), QueueMetrics::discardAges);

    each.counter(
        "cancelled", "Messages cancelled or replaced.", QUEUE, each(it -> it.pacing().cancelled()));
    each.gauge(
        "paused",
        "1 while the queue is paused.",
        QUEUE,
        each(it -> it.pacing().isPaused() ? 1 : 0));
    each.gauge(
        "throttled_keys",
        "Keys whose messages are held back by a rate limit or a hold.",
        QUEUE,
        each(it -> it.pacing().throttledKeys()));
    // These cannot be computed from the totals: when a partition moves to another node, its totals
    // move with it.
    String lately = " a second, over the last 10 to 20 seconds.";
    each.gauge(
        "produced_per_second",
        "Messages stored" + lately,
        QUEUE,
        each(QueueStats::producedPerSecond));
    each.gauge(
        "delivered_per_second", "Deliveries" + lately, QUEUE, each(QueueStats::deliveredPerSecond));
    each.gauge(
        "acknowledged_per_second",
        "Messages acknowledged" + lately,
        QUEUE,
        each(QueueStats::acknowledgedPerSecond));
  }

  private static Function<Map<String, QueueStats>, Map<?, ? extends Number>> each(
      ToDoubleFunction<QueueStats> figure) {
    return byName ->
        byName.entrySet().stream()
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey, entry -> figure.applyAsDouble(entry.getValue())));
  }

  private static Map<List<String>, Double> discardAges(Map<String, QueueStats> byName) {
    Map<String, Discards> discards = new HashMap<>();
    byName.forEach((queue, stats) -> discards.put(queue, stats.discards()));
    return DiscardAges.of(discards);
  }

  /** Returns the queues that have series of their own. */
  Set<String> named() {
    return stats().keySet();
  }

  private int unmeasured() {
    stats();
    return unmeasured;
  }

  /**
   * Returns the statistics by queue name, with the sum of the other queues under {@link #OTHERS}.
   * Only partitions of this node are counted.
   */
  private Map<String, QueueStats> stats() {
    return cache.get(limits.maxAge(), this::read);
  }

  private Map<String, QueueStats> read() {
    long now = System.nanoTime();
    List<Partition> partitions = housekeeper.owned();
    Set<String> owned =
        partitions.stream().map(Partition::queue).collect(Collectors.toCollection(TreeSet::new));
    try {
      Map<String, QueueStats> all = queues.stats(partitions, Gaps.allowed());
      Set<String> named = names.choose(owned, all, limits.queues(), now);
      unmeasured = owned.size() - named.size();
      return all.keySet().stream()
          .collect(
              Collectors.toMap(it -> named.contains(it) ? it : OTHERS, all::get, QueueStats::plus));
    } catch (StoreUnavailableException e) {
      return Map.of();
    }
  }
}
