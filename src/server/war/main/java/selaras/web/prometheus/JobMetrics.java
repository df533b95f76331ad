package selaras.web.prometheus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.job.JobState;
import selaras.job.listing.JobListing;
import selaras.job.listing.JobTimings;
import selaras.queue.Housekeeper;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;

/**
 * The outcomes and timings of jobs, for the queues that have their own series in {@link
 * QueueMetrics}. Percentiles cannot be added up, so the node that owns the first partition of a
 * queue reports the whole queue. Thread-safe.
 */
@ApplicationScoped
class JobMetrics {
  /** After this long, a scrape leaves the remaining queues to the next one. */
  private static final Duration REFRESH_TIME = Duration.ofMillis(500);

  private static final Figures NO_JOBS =
      new Figures(Map.of(), new JobTimings(0, Map.of(), Map.of()));

  @Inject private JobListing listing;
  @Inject private QueueMetrics queues;
  @Inject private Housekeeper housekeeper;
  @Inject private QueueMetricsLimits limits;

  /** The queue that was read longest ago comes first. */
  private final LinkedHashMap<String, Figures> figures = new LinkedHashMap<>();

  private final CachedReading<Map<String, Figures>> cache = new CachedReading<>();

  private record Figures(Map<JobState, Long> totals, JobTimings timings) {}

  void describe(MetricSet<?> metrics) {
    var all = metrics.of("jobs_", this::figures);
    Stream.of(JobState.values())
        .filter(JobState::hasEnded)
        .forEach(state ->
            all.counter(
                state.word(),
                "Jobs and joins with the outcome " + state.word() + ".",
                "queue",
                it -> totals(it, state)));
    List<String> labels = List.of("queue", "percentile");
    all.gauge(
        "wait_seconds",
        "Time until the first delivery, among the latest 1,000 jobs.",
        labels,
        it -> seconds(it, JobTimings::waited));
    all.gauge(
        "run_seconds",
        "Duration of the last attempt, among the latest 1,000 jobs.",
        labels,
        it -> seconds(it, JobTimings::ran));
  }

  private static Map<String, Long> totals(Map<String, Figures> all, JobState state) {
    return all.keySet().stream()
        .filter(it -> all.get(it).totals().containsKey(state))
        .collect(Collectors.toMap(it -> it, it -> all.get(it).totals().get(state)));
  }

  private static Map<List<String>, Double> seconds(
      Map<String, Figures> all, Function<JobTimings, Map<Integer, Long>> time) {
    Map<List<String>, Double> series = new HashMap<>();
    all.forEach((queue, its) ->
        time.apply(its.timings())
            .forEach((percentile, millis) ->
                series.put(List.of(queue, percentile.toString()), millis / 1e3)));
    return series;
  }

  private Map<String, Figures> figures() {
    return cache.get(limits.maxAge(), this::refresh);
  }

  private Map<String, Figures> refresh() {
    Set<String> named = queues.named();
    Set<String> owned =
        housekeeper.owned().stream()
            .filter(it -> it.index() == 0 && named.contains(it.queue()))
            .map(Partition::queue)
            .collect(Collectors.toSet());
    figures.keySet().retainAll(owned);
    owned.forEach(it -> figures.putIfAbsent(it, NO_JOBS));
    long start = System.nanoTime();
    for (String queue : List.copyOf(figures.keySet())) {
      if (System.nanoTime() - start < REFRESH_TIME.toNanos()) {
        figures.putLast(queue, read(queue, figures.get(queue)));
      }
    }
    return Map.copyOf(figures);
  }

  private Figures read(String queue, Figures before) {
    try {
      Map<JobState, Long> totals = Polling.get(() -> listing.totals(queue));
      if (totals.values().stream().allMatch(it -> it == 0)) {
        return NO_JOBS;
      }
      return totals.equals(before.totals()) ? before : new Figures(totals, timings(queue));
    } catch (StoreUnavailableException | QueueBusyException e) {
      return NO_JOBS;
    }
  }

  private JobTimings timings(String queue) {
    try {
      return JobTimings.of(listing, queue);
    } catch (StoreUnavailableException unreadablePage) {
      return NO_JOBS.timings();
    }
  }
}
