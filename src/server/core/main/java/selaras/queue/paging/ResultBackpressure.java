package selaras.queue.paging;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import selaras.memory.MemoryPolicy;
import selaras.memory.Verdict;
import selaras.memory.Write;

/**
 * Slows workers down to the speed of the pager when their results or errors would otherwise fill
 * Redis. An acknowledgement is never refused and takes effect at once; only its response is
 * delayed.
 */
public record ResultBackpressure(MemoryPolicy memory, String master, Executor callbacks) {

  private static final Duration MAX_DELAY = Duration.ofSeconds(1);
  private static final long PAUSE_MILLIS = 20;

  /**
   * Counts results that have been stored, and returns a future that says when to respond. It never
   * fails.
   *
   * @param isBehind asks whether the results of their partition exceed its quota
   */
  public CompletableFuture<Void> afterStoring(
      long bytes, Supplier<CompletableFuture<Boolean>> isBehind) {
    memory.noteStored(master, bytes);
    return waitForPager(bytes, isBehind, System.nanoTime() + MAX_DELAY.toNanos())
        .exceptionally(failure -> null);
  }

  private CompletableFuture<Void> waitForPager(
      long bytes, Supplier<CompletableFuture<Boolean>> isBehind, long deadline) {
    if (memory.on(master).verdict(Write.RESULT, bytes) == Verdict.ADMIT
        || System.nanoTime() - deadline >= 0) {
      return completedFuture(null);
    }
    return isBehind
        .get()
        .thenCompose(waits ->
            waits
                ? pause().thenCompose(over -> waitForPager(bytes, isBehind, deadline))
                : completedFuture(null));
  }

  private CompletableFuture<Void> pause() {
    return CompletableFuture.runAsync(
        () -> {}, CompletableFuture.delayedExecutor(PAUSE_MILLIS, MILLISECONDS, callbacks));
  }
}
