package selaras.disk;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import selaras.async.Task;

/** Summarizes the latest syncs of one disk. Thread-safe. All arguments are in nanoseconds. */
public final class SyncWindow {
  /** The pause between two samples, and so the most that a probe can miss of a stall. */
  public static final Duration PAUSE = Task.DISK_PROBE.pause();

  private static final long RECENT = Duration.ofSeconds(6).toNanos();
  private static final long PERIOD = Duration.ofSeconds(5).toNanos();
  private static final int PERIODS = 3;
  private static final long WHOLE = PERIODS * PERIOD;

  private record Sample(long took, long from, long until) {
    long timeAfter(long start) {
      return Math.max(0, until - Math.max(from, start));
    }
  }

  private final Deque<Sample> samples = new ArrayDeque<>();
  private final SyncTimes.Basis basis;
  private boolean isLastPending;

  public SyncWindow(SyncTimes.Basis basis) {
    this.basis = basis;
  }

  /** Records a sync that has just ended. */
  public synchronized void add(long took, long now) {
    add(new Sample(took, now - took - PAUSE.toNanos(), now));
  }

  private void add(Sample sample) {
    if (isLastPending) {
      samples.removeLast();
      isLastPending = false;
    }
    samples.removeIf(old -> sample.until - old.until >= WHOLE);
    samples.add(sample);
  }

  /** Records a sync that is still running. The next sample replaces it. */
  synchronized void addPending(long soFar, long now) {
    add(soFar, now);
    isLastPending = true;
  }

  synchronized void addPeak(long took, long now) {
    add(new Sample(took, now - PAUSE.toNanos(), now));
  }

  synchronized long longest() {
    return samples.stream().mapToLong(Sample::took).max().orElse(0);
  }

  /** Returns empty if there is no recent sample. */
  public synchronized Optional<SyncTimes> summary(long now) {
    long start = now - RECENT;
    if (covered(start) == 0) {
      return Optional.empty();
    }
    long[] peaks = new long[PERIODS];
    for (Sample sample : samples) {
      int period = (int) (Math.max(0, now - sample.until) / PERIOD);
      if (period < PERIODS) {
        peaks[period] = Math.max(peaks[period], sample.took / 1000);
      }
    }
    Arrays.sort(peaks);
    boolean isComplete = covered(start) >= RECENT * 2 / 3 && covered(now - WHOLE) >= WHOLE * 2 / 3;
    long[] quartiles = quartiles(start);
    return Optional.of(
        new SyncTimes(
            isComplete ? basis : SyncTimes.Basis.INCOMPLETE,
            quartiles[0],
            quartiles[1],
            quartiles[2],
            peaks[0],
            peaks[PERIODS - 1]));
  }

  private long covered(long start) {
    return samples.stream().mapToLong(it -> it.timeAfter(start)).sum();
  }

  /** Weighs the samples by time, because a slow disk yields fewer of them. */
  private long[] quartiles(long start) {
    long[] quartiles = new long[3];
    long total = covered(start);
    long passed = 0;
    int found = 0;
    for (Sample sample : samples.stream().sorted(Comparator.comparingLong(Sample::took)).toList()) {
      passed += sample.timeAfter(start);
      while (found < quartiles.length && 4 * passed >= (found + 1) * total) {
        quartiles[found++] = sample.took / 1000;
      }
    }
    return quartiles;
  }
}
