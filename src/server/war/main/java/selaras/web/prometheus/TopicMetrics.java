package selaras.web.prometheus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.queue.HiddenQueue;
import selaras.queue.PartitionOwners;
import selaras.queue.discard.Discards;
import selaras.queue.discard.notice.MissingTopics;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.temporary.Temporaries;
import selaras.temporary.TemporaryName;
import selaras.topic.Forwarders;
import selaras.topic.SubscriptionState;
import selaras.topic.TopicStats;
import selaras.topic.Topics;

/**
 * The metrics of the topics that this node owns. They are read, cached and limited like those of
 * {@link QueueMetrics}. Thread-safe.
 */
@ApplicationScoped
class TopicMetrics {
  private static final String TOPIC = "topic";

  @Inject private Topics topics;
  @Inject private Forwarders forwarders;
  @Inject private MissingTopics missing;
  @Inject private PartitionOwners owners;
  @Inject private Temporaries temporaries;
  @Inject private QueueMetricsLimits limits;

  private final CachedReading<List<TopicStats>> cache = new CachedReading<>();

  void describe(MetricSet<?> metrics) {
    var each = metrics.of("topic_", this::stats);
    each.gauge(
        "depth",
        "Messages that some subscription has not received yet.",
        TOPIC,
        each(TopicStats::depth));
    each.gauge("subscriptions", "Subscribed queues.", TOPIC, each(it -> it.subscriptions().size()));
    each.counter("published", "Messages published.", TOPIC, each(TopicStats::published));
    each.gauge(
        "blocked_seconds",
        "Age of the oldest message that waits since the queue is full or failing; else 0.",
        List.of(TOPIC, "queue"),
        this::blocked);
    each.gauge(DiscardAges.NAME, DiscardAges.HELP, List.of(TOPIC, "cause"), this::discardAges);
    metrics
        .of("", this::temporaries)
        .gauge(
            "temporaries",
            "Temporary queues, temporary topics and consumers of named subscriptions in the cluster.",
            "",
            count -> count);
  }

  /** Returns the number under the empty name, or nothing while Redis does not respond. */
  private Map<String, Long> temporaries() {
    try {
      return Map.of("", temporaries.count());
    } catch (StoreUnavailableException e) {
      return Map.of();
    }
  }

  /** Returns a figure by topic. The topics beyond the limit are summed up under the empty name. */
  private Function<List<TopicStats>, Map<?, ? extends Number>> each(
      ToDoubleFunction<TopicStats> figure) {
    return all -> {
      Map<String, Double> byName = new HashMap<>();
      for (TopicStats it : all) {
        byName.merge(
            byName.size() < limits.queues() ? it.topic() : "",
            figure.applyAsDouble(it),
            Double::sum);
      }
      return byName;
    };
  }

  /** Returns those subscriptions first that are held up longest, so that an alert names them. */
  private Map<List<String>, Double> blocked(List<TopicStats> all) {
    var ranking =
        all.stream()
            .flatMap(topic ->
                Stream.concat(topic.subscriptions().stream(), topic.leaving().stream())
                    .map(it ->
                        Map.entry(
                            List.of(topic.topic(), label(it.definition().queue())),
                            it.state() == SubscriptionState.OK ? 0 : it.oldestAgeMs() / 1e3)))
            .sorted(Map.Entry.<List<String>, Double>comparingByValue().reversed());
    return NamedSeries.topOrTroubled(ranking, limits.queues(), it -> it.getValue() > 0)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
  }

  private Map<List<String>, Double> discardAges(List<TopicStats> all) {
    Map<String, Discards> discards = new HashMap<>(missing.discards());
    discards.keySet().removeIf(it -> !owners.isOwnedHere(HiddenQueue.partitionOf(it)));
    all.forEach(it -> discards.merge(it.topic(), it.discards(), Discards::plus));
    return DiscardAges.of(discards);
  }

  /** All temporary queues have one label, since each name would be a new time series. */
  private static String label(String queue) {
    return TemporaryName.QUEUE.matches(queue) ? "temporary" : queue;
  }

  private List<TopicStats> stats() {
    return cache.get(limits.maxAge(), this::read);
  }

  private List<TopicStats> read() {
    try {
      return topics.stats(
          forwarders.owned().stream()
              .filter(topic -> !TemporaryName.TOPIC.matches(topic))
              .sorted()
              .toList(),
          Gaps.allowed());
    } catch (StoreUnavailableException e) {
      return List.of();
    }
  }
}
