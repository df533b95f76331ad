package selaras.queue.consumer;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Wakes the waiting consumers of a queue at the time when its rate or a hold lets it deliver again.
 * It keeps only the earliest time of each queue, since the poll at that time learns the next one.
 * Thread-safe.
 */
public final class WakeTimer implements AutoCloseable {
  /** A later time is cut to this, so that the timer soon forgets a queue without consumers. */
  private static final Duration LONGEST = Duration.ofSeconds(5);

  private final Map<String, ScheduledFuture<?>> pending = new HashMap<>();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("queue-wakes").factory());
  private final Consumer<String> wake;

  /**
   * @param wake receives the name of a queue that may deliver; it must return quickly
   */
  public WakeTimer(Consumer<String> wake) {
    this.wake = wake;
    timer.setRemoveOnCancelPolicy(true);
  }

  public synchronized void wakeAfter(String queue, Duration time) {
    long nanos = Collections.min(List.of(time, LONGEST)).toNanos();
    ScheduledFuture<?> earlier = pending.get(queue);
    if (timer.isShutdown()
        || (earlier != null && earlier.getDelay(TimeUnit.NANOSECONDS) <= nanos)) {
      return;
    }
    if (earlier != null) {
      earlier.cancel(false);
    }
    pending.put(queue, timer.schedule(() -> ring(queue), nanos, TimeUnit.NANOSECONDS));
  }

  private void ring(String queue) {
    synchronized (this) {
      pending.remove(queue);
    }
    wake.accept(queue);
  }

  @Override
  public synchronized void close() {
    timer.shutdownNow();
  }
}
