package selaras.client.outage;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import selaras.client.handler.FailureText;
import selaras.client.http.Backoff;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.LogLimit;
import selaras.client.local.ApplicationLoader;

/** Application code that is run in the background until an outage no longer makes it fail. */
final class DeferredSetup {
  private static final Logger LOG = System.getLogger("selaras.client");

  /**
   * How long messages still wait for a setup that hangs, has failed or was cancelled. A shutdown
   * often follows, and must leave them to the next start.
   */
  static final Duration GRACE = Duration.ofMinutes(1);

  private static final Duration LONGEST_CALL = Duration.ofDays(1);

  private final Runnable setup;
  private final Declarations.Pending pending;
  private final DelayedTasks tasks;

  /** When an attempt counts as hanging. In an outage, one of its calls takes the whole timeout. */
  private final Duration attemptLimit;

  private final Consumer<Runnable> asCaller = ApplicationLoader.ofCaller().listener(Runnable::run);
  private final Backoff pauses = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));
  private final LogLimit logLimit = new LogLimit();
  private final CompletableFuture<Void> result = new CompletableFuture<>();

  DeferredSetup(
      Runnable setup, Declarations.Pending pending, DelayedTasks tasks, Duration callTimeout) {
    this.setup = setup;
    this.pending = pending;
    this.tasks = tasks;
    this.attemptLimit = GRACE.plus(CallTimeouts.shorter(callTimeout, LONGEST_CALL));
  }

  CompletableFuture<Void> start() {
    result.whenComplete((done, failure) -> tasks.after(GRACE, pending::end));
    attemptAfter(Duration.ZERO);
    return result;
  }

  private void attemptAfter(Duration pause) {
    tasks.afterOrAtClose(pause, () -> asCaller.accept(this::attempt));
  }

  private void attempt() {
    if (tasks.isClosed() || result.isDone()) {
      result.cancel(false);
      return;
    }
    try {
      runSetup();
      if (!result.isCancelled()) {
        pending.end();
      }
      result.complete(null);
    } catch (Exception | Error e) { // other languages throw checked exceptions too
      failed(e);
    }
  }

  private void runSetup() {
    Future<?> overdue = tasks.after(attemptLimit, pending::end);
    pending.declarer = Thread.currentThread();
    try {
      setup.run();
    } finally {
      pending.declarer = null;
      overdue.cancel(false);
    }
  }

  /** Futures, JMS and frameworks wrap the exception that reports an outage. */
  private void failed(Throwable failure) {
    if (FailureText.causesOf(failure).noneMatch(Outages::explain)) {
      LOG.log(Level.ERROR, "a setup has failed and is not retried", failure);
      result.completeExceptionally(failure);
      return;
    }
    if (!tasks.isClosed() && logLimit.allows(System.nanoTime())) {
      LOG.log(Level.WARNING, "a setup has failed and will be retried: {0}", failure.getMessage());
    }
    attemptAfter(pauses.next());
  }
}
