package selaras.client.xa;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import selaras.client.http.Answer;
import selaras.client.http.DelayedTasks;

/**
 * Repeats calls that end a transaction in the background, until a node has carried them out or the
 * adapter or the client stops. Thread-safe.
 */
public final class UnansweredCalls {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** The maximum number of repeated calls. Further transactions are left to the recovery. */
  private static final int MOST = 1_000;

  final DelayedTasks tasks;
  private final BooleanSupplier isRunning;
  private final AtomicInteger waiting = new AtomicInteger();

  /** One future per call, completed when the call is no longer repeated. */
  private final Set<CompletableFuture<Void>> open = ConcurrentHashMap.newKeySet();

  public UnansweredCalls(DelayedTasks tasks, BooleanSupplier isRunning) {
    this.tasks = tasks;
    this.isRunning = isRunning;
  }

  /**
   * Makes a call until the transaction has ended. The result is complete then.
   *
   * @param call commits the transaction or rolls it back
   */
  CompletableFuture<Void> untilEnded(Supplier<CompletableFuture<Answer>> call) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    open.add(stopped);
    stopped.thenRun(() -> open.remove(stopped));
    attempt(call, ended, stopped);
    return ended;
  }

  /** Returns a future that is completed when the present calls are over, or after a time. */
  CompletableFuture<Void> whenOver(Duration atMost) {
    CompletableFuture<Void> over = CompletableFuture.allOf(open.toArray(CompletableFuture[]::new));
    if (!over.isDone()) {
      Future<?> limit = tasks.afterOrAtClose(atMost, () -> over.complete(null));
      over.thenRun(() -> limit.cancel(false));
    }
    return over;
  }

  /** Does the same after a pause. */
  void laterUntilEnded(Supplier<CompletableFuture<Answer>> call) {
    tasks.after(PAUSE, () -> untilEnded(call));
  }

  private void attempt(
      Supplier<CompletableFuture<Answer>> call,
      CompletableFuture<Void> ended,
      CompletableFuture<Void> stopped) {
    CompletableFuture.completedFuture(call)
        .thenCompose(Supplier::get)
        .whenComplete((answer, failure) -> {
          if (failure == null && hasEnded(answer)) {
            stopped.complete(null);
            ended.complete(null);
          } else if (isRunning.getAsBoolean() && waiting.get() < MOST) {
            waiting.incrementAndGet();
            tasks.after(
                PAUSE,
                () -> {
                  waiting.decrementAndGet();
                  attempt(call, ended, stopped);
                });
          } else {
            stopped.complete(null);
          }
        });
  }

  private static boolean hasEnded(Answer answer) {
    return answer.isSuccess()
        || answer.isProblem("transaction-ended")
        || answer.isProblem("not-found");
  }
}
