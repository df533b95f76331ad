package selaras.client.messaging;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Consumer;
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
 * <p>Used by the handler's thread: begin, call the handler, {@link #end}, and then settle.
 */
public final class HandlerRun {
  private static final Logger LOG = System.getLogger("selaras.client");

  private final MessageLease message;
  private final boolean isListener;
  private final InterruptGuard guard = new InterruptGuard();
  private final HandlerSignal signal;
  private final Optional<Future<?>> timer;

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
      timeLimitError().ifPresent(message::noteError);
    } else if (reason == StopReason.SHUTDOWN && timeLimitError().isEmpty()) {
      message.excuse();
    } else if (reason == StopReason.EXIT && message.isBeingExtended()) {
      settleAsStopped();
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

  boolean hasLostLease() {
    return signal.wasRaised(StopReason.LEASE_LOST);
  }

  /** Returns the attempt's error if the handler has run into the time limit. */
  public Optional<String> timeLimitError() {
    return message
        .timeLimit()
        .filter(any -> signal.wasRaised(StopReason.TIME_LIMIT))
        .map(limit -> "the handler exceeded the time limit of " + limit.toMillis() + " ms");
  }

  /** Returns the message of a handler that {@link #wasStopped}. A shutdown costs no attempt. */
  public void settleAsStopped() {
    Optional<String> timeLimit = timeLimitError();
    if (timeLimit.isPresent()) {
      LOG.log(Level.WARNING, "{0} failed: {1}", message, timeLimit.get());
      message.fail(timeLimit.get());
    } else if (signal.wasRaised(StopReason.CANCELLED)) {
      message.fail("the handler stopped because the job was cancelled");
    } else {
      LOG.log(Level.DEBUG, "{0} is returned to its queue because of a shutdown", message);
      message.giveBackUntried();
    }
  }
}
