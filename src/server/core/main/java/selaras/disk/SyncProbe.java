package selaras.disk;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import selaras.async.Background;
import selaras.async.Task;

/**
 * Samples the sync time of one disk.
 *
 * <p>One thread syncs while another waits for it in short steps. A step counts only for its planned
 * length, so a garbage collection or a suspended process adds one step, however long it lasts. The
 * waiting thread also reports a sync that never ends.
 */
public final class SyncProbe implements AutoCloseable {
  private static final long FIRST_STEP = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_STEP = Duration.ofMillis(100).toNanos();

  /** At rest, one round in this many syncs, and the others repeat its result. */
  private static final int ROUNDS_AT_REST = 12;

  /** The disk. Only one thread calls it. */
  public interface Target {
    /** Returns the nanoseconds that a sync took, or empty if the disk cannot be written. */
    OptionalLong sync();

    default void close() {}
  }

  private final Background background = Background.serial();
  private final Background syncs = Background.serial();
  private final SyncWindow window = new SyncWindow(SyncTimes.Basis.PROBES);
  private final SyncWindow peaks = new SyncWindow(SyncTimes.Basis.PEAKS);
  private final Target target;
  private final Supplier<Optional<Duration>> peak;
  private long rounds;
  private OptionalLong latest = OptionalLong.empty();

  /**
   * @param peak the longest recent sync of the disk's user, in case some member cannot write to its
   *     target
   */
  public SyncProbe(Target target, Supplier<Optional<Duration>> peak) {
    this.target = target;
    this.peak = peak;
  }

  void start(BooleanSupplier isAlert) {
    background.start(
        Task.DISK_PROBE,
        () -> {
          if (rounds++ % ROUNDS_AT_REST == 0 || latest.isEmpty() || isAlert.getAsBoolean()) {
            sample();
          } else {
            window.add(latest.getAsLong(), System.nanoTime());
          }
        });
  }

  /** Returns whether a recent sync was slow enough to matter in a {@link DiskVote}. */
  boolean isSuspect() {
    return window.longest() / 1000 >= DiskVote.STEADY_MICROS;
  }

  Optional<SyncTimes> times() {
    return window.summary(System.nanoTime()).or(this::peaks);
  }

  Optional<SyncTimes> peaks() {
    return peaks.summary(System.nanoTime());
  }

  /** Never blocks. It needs another thread than the probes, which wait for the disk. */
  void samplePeak() {
    peak.get().ifPresent(it -> peaks.addPeak(it.toNanos(), System.nanoTime()));
  }

  void sample() {
    var sync = new FutureTask<>(target::sync);
    syncs.execute(sync);
    try {
      latest = await(sync);
      latest.ifPresent(took -> window.add(took, System.nanoTime()));
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private OptionalLong await(Future<OptionalLong> sync)
      throws ExecutionException, InterruptedException {
    long waited = 0;
    while (true) {
      long step = Math.clamp(waited / 2, FIRST_STEP, LONGEST_STEP);
      waited += step;
      try {
        OptionalLong took = sync.get(step, TimeUnit.NANOSECONDS);
        return took.isEmpty() ? took : OptionalLong.of(Math.min(took.getAsLong(), waited));
      } catch (TimeoutException stillRunning) {
        if (step == LONGEST_STEP) {
          window.addPending(waited, System.nanoTime());
        }
      }
    }
  }

  /** Does not wait, since the disk may hang. */
  @Override
  public void close() {
    background.close();
    syncs.closeWith(target::close);
  }
}
