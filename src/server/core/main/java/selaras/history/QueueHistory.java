package selaras.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import selaras.async.Background;
import selaras.async.Task;
import selaras.queue.HiddenQueue;
import selaras.queue.Partition;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueStats;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.store.outage.Sweep;
import selaras.temporary.TemporaryName;

/** Takes the samples of queues, and makes points of a chart of them. Thread-safe. */
public final class QueueHistory {
  /** After so many intervals without a sample, a queue was idle or nobody could look at it. */
  private static final int GAP_INTERVALS = 3;

  private final HistoryStore store;
  private final Duration interval;

  /**
   * A sample, with the rates since the one before it.
   *
   * @param rates empty for the first point, after a gap, and if the queue was deleted in between
   * @param isAfterGap whether nothing is known of the time before this point
   */
  public record Point(QueueSample sample, Optional<Rates> rates, boolean isAfterGap) {}

  /** Messages a second. */
  public record Rates(double produced, double acknowledged) {}

  public QueueHistory(HistoryStore store, Duration interval) {
    this.store = store;
    this.interval = interval;
  }

  public Duration interval() {
    return interval;
  }

  /**
   * Starts to sample queues. A hundred of them share a round trip.
   *
   * @param partitions returns all partitions of the queues that this node samples
   */
  public void start(Supplier<List<Partition>> partitions, QueueAdmin admin, Background background) {
    background.repeat(
        Task.QUEUE_HISTORY, interval, () -> Polling.run(() -> sampleAll(partitions.get(), admin)));
  }

  /** Temporary queues have no history, since there is no limit to how many a day has. */
  private static boolean isSampled(Partition it) {
    return !TemporaryName.isAny(it.queue()) && !HiddenQueue.isOne(it.queue());
  }

  private void sampleAll(List<Partition> partitions, QueueAdmin admin) {
    try {
      sample(partitions, admin);
    } catch (StoreUnavailableException e) {
      throw e;
    } catch (RuntimeException damage) { // it must not cost the other queues their samples
      Sweep.each(
          partitions.stream().collect(Collectors.groupingBy(Partition::queue)).values(),
          ofOneQueue -> sample(ofOneQueue, admin));
    }
  }

  private void sample(List<Partition> partitions, QueueAdmin admin) {
    Gaps gaps = Gaps.allowed();
    Map<String, QueueStats> stats =
        admin.stats(partitions.stream().filter(QueueHistory::isSampled).toList(), gaps);
    List<String> used = stats.keySet().stream().filter(it -> stats.get(it).produced() > 0).toList();
    gaps.readAll(used, it -> it, it -> store.add(it, QueueSample.of(stats.get(it)), interval))
        .forEach(added -> {});
  }

  /** Returns the points of a queue, the oldest first. An idle time has a point at each end. */
  public List<Point> of(String queue) {
    HistoryStore.Samples samples = store.samples(queue);
    List<Point> points = new ArrayList<>();
    for (QueueSample sample : samples.all()) {
      fillIdleTime(points, sample.atMillis());
      points.add(
          points.isEmpty() ? new Point(sample, Optional.empty(), false) : next(points, sample));
    }
    fillIdleTime(points, samples.nowMillis() + interval.toMillis());
    long begin = samples.nowMillis() - HistoryStore.MAX_SAMPLES * interval.toMillis();
    return points.stream().filter(point -> point.sample().atMillis() >= begin).toList();
  }

  /** Repeats the last point if the queue was empty there, and no sample has followed in time. */
  private void fillIdleTime(List<Point> points, long nextMillis) {
    if (!points.isEmpty() && last(points).isEmpty() && isGap(last(points), nextMillis)) {
      QueueSample idle = last(points);
      points.add(next(points, idle.at(idle.atMillis() + interval.toMillis())));
      points.add(
          new Point(idle.at(nextMillis - interval.toMillis()), points.getLast().rates(), false));
    }
  }

  private Point next(List<Point> points, QueueSample sample) {
    QueueSample before = last(points);
    boolean isAfterGap = isGap(before, sample.atMillis());
    double seconds = (sample.atMillis() - before.atMillis()) / 1000.0;
    Rates rates =
        new Rates(
            (sample.produced() - before.produced()) / seconds,
            (sample.acknowledged() - before.acknowledged()) / seconds);
    boolean isKnown = !isAfterGap && rates.produced() >= 0 && rates.acknowledged() >= 0;
    return new Point(sample, isKnown ? Optional.of(rates) : Optional.empty(), isAfterGap);
  }

  private static QueueSample last(List<Point> points) {
    return points.getLast().sample();
  }

  private boolean isGap(QueueSample before, long nextMillis) {
    return nextMillis - before.atMillis() > GAP_INTERVALS * interval.toMillis();
  }
}
