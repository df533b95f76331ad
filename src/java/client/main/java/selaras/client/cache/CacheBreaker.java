package selaras.client.cache;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import selaras.client.http.Answer;
import selaras.client.http.DelayedTasks;
import selaras.client.http.LogLimit;
import selaras.client.http.NoAnswerException;

/**
 * A circuit breaker for the reads that have a loader to fall back on. While it is open, they fail
 * at once, and one read at a time probes the cache in the background. Thread-safe.
 */
public final class CacheBreaker {
  private static final Logger LOG = System.getLogger("selaras.client");
  private static final int FAILURES_TO_OPEN = 2;
  private static final Duration PROBE_PAUSE = Duration.ofMillis(250);

  private final DelayedTasks tasks;
  private final AtomicInteger failuresInARow = new AtomicInteger();
  private final AtomicBoolean isProbing = new AtomicBoolean();
  private final LogLimit logLimit = new LogLimit();

  /** The latest read that was not served, so that one bad key cannot keep the breaker open. */
  private volatile Supplier<CompletableFuture<Answer>> probe;

  CacheBreaker(DelayedTasks tasks) {
    this.tasks = tasks;
  }

  /** Returns whether the cache is known to be unavailable. */
  public boolean isOpen() {
    return failuresInARow.get() >= FAILURES_TO_OPEN;
  }

  /** Starts a read, unless the breaker is open. The read may be repeated later as a probe. */
  public CompletableFuture<Answer> guard(Supplier<CompletableFuture<Answer>> read) {
    if (!isOpen()) {
      return observe(read);
    }
    probe = read;
    return CompletableFuture.failedFuture(new NoAnswerException("the cache is unavailable", false));
  }

  private CompletableFuture<Answer> observe(Supplier<CompletableFuture<Answer>> read) {
    CompletableFuture<Answer> call = read.get();
    return CacheCalls.after(
        call,
        answer -> {
          if (answer.isPresent()) {
            failuresInARow.set(0);
          } else if (!call.isCancelled() && !isOpen()) {
            probe = read;
            failuresInARow.incrementAndGet();
            probeAfter(Duration.ZERO);
          }
        });
  }

  private void probeAfter(Duration pause) {
    if (isOpen() && isProbing.compareAndSet(false, true)) {
      tasks.after(pause, this::sendProbe);
    }
  }

  private void sendProbe() {
    observe(probe)
        .whenComplete((answer, failure) -> {
          isProbing.set(false);
          probeAfter(PROBE_PAUSE);
          if (failure != null && !tasks.isClosed() && logLimit.allows(System.nanoTime())) {
            String text = "the cache is bypassed until it responds again: {0}";
            LOG.log(Level.WARNING, text, failure.getMessage());
          }
        });
  }
}
