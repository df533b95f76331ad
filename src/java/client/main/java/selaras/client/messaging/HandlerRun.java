package selaras.client.messaging;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import selaras.client.handler.DeliveryOutcome;
import selaras.client.handler.DeliveryOutcome.Cause;
import selaras.client.handler.DeliveryOutcome.Done;
import selaras.client.handler.DeliveryOutcome.Excused;
import selaras.client.handler.DeliveryOutcome.Failed;
import selaras.client.handler.DeliveryOutcome.Held;
import selaras.client.handler.DeliveryOutcome.Untried;
import selaras.client.handler.FailureText;
import selaras.client.handler.HandlerSignal;
import selaras.client.handler.RunningHandlers;
import selaras.client.handler.StopReason;
import selaras.client.http.DelayedTasks;
import selaras.client.lease.InterruptGuard;
import selaras.client.lease.LossReason;

/**
 * One call of a handler, in any kind of worker. The handler is asked to stop at the queue's time
 * limit, when its job is cancelled, when its lease is lost and at a shutdown. Its lease is still
 * extended until it has really stopped, so the job's state stays true.
 *
 * <p>Used by the handler's thread: begin, call the handler, and settle the outcome that {@link
 * #end(DeliveryOutcome)} returns.
 */
public final class HandlerRun {
  private final MessageLease message;
  private final boolean isListener;
  private final InterruptGuard guard = new InterruptGuard();
  private final HandlerSignal signal;
  private final Optional<Future<?>> timer;
  private Throwable logged;

  private HandlerRun(
      MessageLease message, boolean isListener, Optional<Consumer<StopReason>> stop) {
    DelayedTasks tasks = message.source.delayedTasks;
    this.message = message;
    this.isListener = isListener;
    this.signal = new HandlerSignal(message, tasks, stop.orElse(this::interrupt));
    this.timer = message.timeLimit().map(limit -> tasks.after(limit, this::onTimeLimit));
    message.lease().onLost(this::onLoss);
    if (message.jobId().isPresent()) {
      message.source.jobChecks.add(message.beginWatch(() -> signal.raise(StopReason.CANCELLED)));
    }
  }

  /** Begins the run of one of the client's handlers, which is stopped by an interrupt. */
  static HandlerRun ofHandler(MessageLease message, RunningHandlers worker) {
    return new HandlerRun(message, false, Optional.empty()).addTo(worker);
  }

  /**
   * Begins the run of a JMS listener or a message-driven bean. These know nothing of leases, so an
   * outage does not interrupt them.
   */
  public static HandlerRun ofListener(MessageLease message, RunningHandlers worker) {
    return new HandlerRun(message, true, Optional.empty()).addTo(worker);
  }

  /**
   * Begins the run of a child process.
   *
   * @param stop signals the process; must not block
   */
  public static HandlerRun ofProcess(MessageLease message, Consumer<StopReason> stop) {
    return new HandlerRun(message, false, Optional.of(stop));
  }

  private HandlerRun addTo(RunningHandlers worker) {
    worker.add(signal);
    return this;
  }

  /** A listener may react with a rollback, which must have the same effect as throwing. */
  private void interrupt(StopReason reason) {
    if (reason == StopReason.TIME_LIMIT) {
      timeLimitError().map(DeliveryOutcome::failed).ifPresent(message::note);
    } else if (reason == StopReason.SHUTDOWN && timeLimitError().isEmpty()) {
      message.note(new Excused(Cause.NONE));
    } else if (reason == StopReason.EXIT && message.isBeingExtended()) {
      message.settle(decide(new Untried()));
    }
    guard.interrupt();
  }

  private void onTimeLimit() {
    if (message.isBeingExtended()) { // otherwise the handler has acknowledged, or is committing
      signal.raise(StopReason.TIME_LIMIT);
    }
  }

  private void onLoss(LossReason why) {
    if (!isListener || why == LossReason.REFUSED) {
      signal.raise(StopReason.LEASE_LOST);
    }
  }

  /**
   * Records that the handler has returned or thrown, and clears an interrupt of this run. Blocks
   * while a job's last progress is sent. Further calls have no effect.
   */
  public void end() {
    signal.end();
    guard.end();
    timer.ifPresent(it -> it.cancel(false));
    message.watch().ifPresent(message.source.jobChecks::remove);
    message.watch().ifPresent(WatchedJob::end);
    if (isAborted()) {
      message.lease().giveBack(); // so that a container's transaction cannot commit
    }
  }

  /** Ends the run, and returns the handler's own outcome unless a request to stop overrides it. */
  public DeliveryOutcome end(DeliveryOutcome own) {
    end();
    return decide(own);
  }

  private DeliveryOutcome decide(DeliveryOutcome own) {
    boolean isDone = own instanceof Done;
    if (timeLimitError().isPresent()) {
      return failed(own, timeLimitError().get());
    } else if (wasStopped(!isDone)) {
      return signal.wasRaised(StopReason.CANCELLED)
          ? failed(own, "the handler stopped because the job was cancelled")
          : new Untried();
    } else if (isDone && !isListener && signal.wasRaised(StopReason.LEASE_LOST)) {
      // the receipt may still be valid, but the work half done
      return failed(own, "the handler was interrupted because its lease was lost");
    }
    return message.assess(own);
  }

  private DeliveryOutcome failed(DeliveryOutcome own, String error) {
    return message.assess(new Failed(own.cause().withError(error)));
  }

  /**
   * Returns whether the message must not be acknowledged, even if the handler returned. It may have
   * swallowed the interrupt and left its work half done.
   */
  public boolean isAborted() {
    return signal.wasRaised(StopReason.TIME_LIMIT) || signal.wasRaised(StopReason.SHUTDOWN);
  }

  /** Returns whether a request to stop, rather than the handler, decides the attempt's outcome. */
  public boolean wasStopped(boolean hasFailed) {
    return isAborted() || (hasFailed && signal.wasRaised(StopReason.CANCELLED));
  }

  /** Returns the attempt's error if the handler has run into the time limit. */
  public Optional<String> timeLimitError() {
    return message
        .timeLimit()
        .filter(any -> signal.wasRaised(StopReason.TIME_LIMIT))
        .map(limit -> "the handler exceeded the time limit of " + limit.toMillis() + " ms");
  }

  /** Ends the run of a handler that has thrown, or returned if null, and logs a failure. */
  public DeliveryOutcome endAndLog(Throwable thrown, Logger log) {
    DeliveryOutcome outcome = end(thrown == null ? new Done() : DeliveryOutcome.of(thrown));
    log(outcome, thrown, log);
    return outcome;
  }

  /**
   * Logs an exception while the interceptors around it still provide their context, such as a
   * request ID. It is not logged again, even if they wrap it.
   */
  public void logInContext(Throwable thrown) {
    if (message.settled().isDone()) {
      return;
    }
    boolean isInterrupted = Thread.interrupted(); // some appenders would drop the line
    try {
      log(decide(DeliveryOutcome.of(thrown)), thrown, Worker.LOG);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void log(DeliveryOutcome outcome, Throwable thrown, Logger log) {
    boolean isExpected = outcome instanceof Done || outcome instanceof Held || wasStopped(true);
    boolean isLogged = logged != null && FailureText.causesOf(thrown).anyMatch(it -> it == logged);
    if (!isLogged && (!isExpected || timeLimitError().isPresent())) {
      logged = thrown;
      String what = message + " failed (" + message.describeDelivery() + "): ";
      log.log(Level.WARNING, what + outcome.cause().error(), thrown);
    }
  }
}
