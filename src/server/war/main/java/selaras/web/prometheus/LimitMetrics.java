package selaras.web.prometheus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import selaras.queue.HiddenQueue;
import selaras.queue.Housekeeper;
import selaras.queue.Partition;
import selaras.queue.limit.Backlog;
import selaras.queue.limit.Backlogs;
import selaras.queue.limit.Backlogs.Survey;
import selaras.queue.policy.Fullness;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.temporary.TemporaryName;
import selaras.topic.Forwarders;

/**
 * The metrics of how near the partitions and topics that this node owns are to their limits. They
 * are read and cached like those of {@link QueueMetrics}. Thread-safe.
 */
@ApplicationScoped
class LimitMetrics {
  private static final String LIMIT = "limit";

  /** These leave a margin before the thresholds of the alerts. */
  private static final double FILLING_RATIO = 0.5;

  private static final Duration FULL_SOON = Duration.ofHours(12);

  @Inject private Backlogs backlogs;
  @Inject private Housekeeper housekeeper;
  @Inject private Forwarders forwarders;
  @Inject private QueueMetrics queues;
  @Inject private QueueMetricsLimits limits;

  private final CachedReading<Survey> cache = new CachedReading<>();

  void describe(MetricSet<?> metrics) {
    describe(metrics.of("queue_", () -> owned(false)), "queue");
    describe(metrics.of("topic_", () -> owned(true)), "topic");
    metrics
        .of("queue_", () -> owned(false))
        .gauge(
            "full_in_seconds",
            "Time until the nearest limit is reached at the current rate; missing if never.",
            List.of("queue", LIMIT),
            fullest(it -> it.fullIn().map(Duration::toSeconds).map(Long::doubleValue)));
    metrics
        .of("cluster_", () -> backlogs.ofCluster())
        .gauge(
            "full_ratio",
            "Fraction used of a limit that all queues share. At 1 they all refuse messages.",
            LIMIT,
            all -> {
              Map<String, Double> byKind = new HashMap<>();
              all.forEach(it -> byKind.put(it.limit().kind().word(), it.ratio()));
              return byKind;
            });
  }

  private void describe(MetricSet<List<Backlog>> each, String label) {
    each.gauge("bytes", "Bytes of the stored messages and dead letters.", label, this::bytes);
    each.gauge(
        "full_ratio",
        "Fraction used of the nearest limit, excluding cluster-wide limits. At 1"
            + " messages are refused.",
        List.of(label, LIMIT),
        fullest(it -> Optional.of(it.ratio())));
  }

  /** Returns the bytes by name. Those beyond the limit are summed up under the empty name. */
  private Map<String, Long> bytes(List<Backlog> all) {
    Map<String, Long> byName = new HashMap<>();
    Set<String> named = queues.named();
    for (Backlog it : all) {
      boolean isNamed =
          HiddenQueue.isOne(it.queue())
              ? byName.size() < limits.queues()
              : named.contains(it.queue());
      byName.merge(isNamed ? name(it) : "", it.bytes(), Long::sum);
    }
    return byName;
  }

  /**
   * Returns a figure of the fullest ones that would refuse messages, so that an alert names them.
   */
  private Function<List<Backlog>, Map<List<String>, Double>> fullest(
      Function<Fullness, Optional<Double>> figure) {
    return all -> {
      Map<List<String>, Double> series = new HashMap<>();
      Set<String> named = queues.named();
      Stream<Backlog> ranking =
          all.stream()
              .filter(it -> !it.dropsOldest())
              .sorted(Comparator.comparingDouble(it -> -it.own().ratio()));
      NamedSeries.topOrTroubled(
              ranking, limits.queues(), it -> named.contains(it.queue()) || isFilling(it.own()))
          .forEach(it -> {
            List<String> labels = List.of(name(it), it.own().limit().kind().word());
            figure.apply(it.own()).ifPresent(value -> series.put(labels, value));
          });
      return series;
    };
  }

  private static boolean isFilling(Fullness it) {
    return it.ratio() > FILLING_RATIO
        || it.fullIn().filter(time -> time.compareTo(FULL_SOON) < 0).isPresent();
  }

  private static String name(Backlog backlog) {
    return HiddenQueue.topicOf(backlog.queue()).orElse(backlog.queue());
  }

  private List<Backlog> owned(boolean ofTopics) {
    return survey().backlogs().stream()
        .filter(it -> HiddenQueue.isOne(it.queue()) == ofTopics)
        .toList();
  }

  private Survey survey() {
    return cache.get(limits.maxAge(), this::read);
  }

  private Survey read() {
    Stream<Partition> topics =
        forwarders.owned().stream()
            .filter(topic -> !TemporaryName.TOPIC.matches(topic))
            .map(HiddenQueue::partitionOf);
    try {
      return backlogs.survey(
          Stream.concat(housekeeper.owned().stream(), topics).toList(), Gaps.allowed());
    } catch (StoreUnavailableException e) {
      return new Survey(List.of(), List.of());
    }
  }
}
