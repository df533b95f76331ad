import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** The messages of one turn of a {@link FleetLoad}, and their latencies. Thread-safe. */
final class FleetTurn {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long LATE_ARRIVALS_NANOS = 20 * SECOND;
  private static final long NORMAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final AtomicLong IDS = new AtomicLong();

  /** Both times are in nanoseconds, and the first counts from the start of the turn. */
  private record Sample(long planned, long latency) {}

  final long began = System.nanoTime();
  private final Map<Long, Long> open = new HashMap<>();
  private final List<Sample> samples = new ArrayList<>();
  private boolean hasFailed;
  private volatile boolean isOver;

  /** Returns the body of a new message. */
  synchronized String expect(long planned) {
    long id = IDS.incrementAndGet();
    open.put(id, planned);
    return id + " " + MessageLoads.TEXT;
  }

  /** Ignores the messages of earlier turns, and the duplicates that repeated sends may cause. */
  synchronized void arrived(String text) {
    Long planned = open.remove(Long.parseLong(text, 0, text.indexOf(' '), 10));
    if (planned != null) {
      addSample(planned);
      notifyAll();
    }
  }

  private void addSample(long planned) {
    samples.add(new Sample(planned - began, System.nanoTime() - planned));
  }

  synchronized void noteFailure(Exception failure) {
    if (!hasFailed) {
      System.err.println("sends are repeated after " + failure);
    }
    hasFailed = true;
  }

  /** Returns false if too many messages are still open at the deadline. */
  synchronized boolean awaitFewerThan(int count, long deadline) throws InterruptedException {
    for (long left; open.size() >= count && (left = deadline - System.nanoTime()) > 0; ) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return open.size() < count;
  }

  synchronized double rateSoFar() {
    return samples.size() * 1e9 / (System.nanoTime() - began);
  }

  /** Returns how many messages have not arrived. They count with the time that they have waited. */
  synchronized int finish() throws InterruptedException {
    awaitFewerThan(1, System.nanoTime() + LATE_ARRIVALS_NANOS);
    isOver = true;
    int missing = open.size();
    open.values().forEach(this::addSample);
    open.clear();
    return missing;
  }

  boolean isOver() {
    return isOver;
  }

  synchronized double percentileMillis(int percent) {
    long[] sorted = samples.stream().mapToLong(Sample::latency).sorted().toArray();
    return sorted[Math.ceilDiv(sorted.length * percent, 100) - 1] / 1e6;
  }

  /** Returns the time of the last slow message in a second in which over a tenth were slow. */
  synchronized double secondsUntilNormal() {
    long last = 0;
    for (List<Sample> second :
        samples.stream().collect(Collectors.groupingBy(it -> it.planned() / SECOND)).values()) {
      var slow =
          second.stream()
              .filter(it -> it.latency() > NORMAL_NANOS)
              .mapToLong(Sample::planned)
              .summaryStatistics();
      if (slow.getCount() * 10 > second.size()) {
        last = Math.max(last, slow.getMax());
      }
    }
    return last / 1e9;
  }
}
