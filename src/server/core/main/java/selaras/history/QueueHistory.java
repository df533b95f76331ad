package selaras.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import selaras.async.Background;
import selaras.async.Task;
import selaras.queue.HiddenQueue;
import selaras.queue.Partition;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueBusyException;
import selaras.store.Polling;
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

  /** Starts to sample each queue whose first partition this node owns. */
  public void start(Supplier<List<Partition>> owned, QueueAdmin admin, Background background) {
    Runnable round =
        () ->
            Sweep.each(
                owned.get().stream().filter(QueueHistory::isSampled).toList(),
                it -> Polling.run(() -> sample(it, admin)));
    background.repeat(Task.QUEUE_HISTORY, interval, round);
  }

  /** Temporary queues have no history, since there is no limit to how many a day has. */
  private static boolean isSampled(Partition it) {
    return it.index() == 0 && !TemporaryName.isAny(it.queue()) && !HiddenQueue.isOne(it.queue());
  }

  private void sample(Partition first, QueueAdmin admin) {
    QueueBusyException.unlessBusy(() -> admin.stats(first.queue()))
        .filter(stats -> stats.produced() > 0)
        .ifPresent(stats -> store.add(first.queue(), QueueSample.of(stats), interval));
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
