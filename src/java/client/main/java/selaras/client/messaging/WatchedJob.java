package selaras.client.messaging;

import com.google.gson.JsonElement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.client.http.Answer;
import selaras.client.http.DelayedTasks;
import selaras.client.lease.LossReason;

/**
 * A job while its handler runs. Extensions of its lease carry its progress to the cluster, and
 * bring back whether it is cancelled. One progress is under way at a time, so that none overtakes a
 * later one. Safe for use by many threads.
 */
public final class WatchedJob {
  private static final Duration BETWEEN_REPORTS = Duration.ofMillis(250);

  /** How long the end of a job waits for each call with its progress. */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);

  private static final CompletableFuture<Boolean> NOTHING = CompletableFuture.completedFuture(true);

  private final MessageLease message;
  private final DelayedTasks delayedTasks;
  private final Runnable onCancel;
  private final AtomicBoolean isCancelled = new AtomicBoolean();
  private final AtomicBoolean isChecking = new AtomicBoolean();
  private volatile boolean hasEnded;

  /** The latest progress, until the cluster has it. */
  private JsonElement unsent;

  /** Whether a report or the pause after it is under way. */
  private boolean isReporting;

  private CompletableFuture<Boolean> inFlight = NOTHING;

  /**
   * @param onCancel called once, and must not block
   */
  WatchedJob(MessageLease message, DelayedTasks delayedTasks, Runnable onCancel) {
    this.message = message;
    this.delayedTasks = delayedTasks;
    this.onCancel = onCancel;
  }

  public boolean isCancelled() {
    return isCancelled.get();
  }

  /** Has a progress sent soon, unless a later one replaces it before. Does not block. */
  public void report(JsonElement progress) {
    synchronized (this) {
      unsent = progress;
      if (isReporting) {
        return;
      }
      isReporting = true;
    }
    reportLatest();
  }

  private void reportLatest() {
    JsonElement progress;
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    synchronized (this) {
      if (unsent == null || hasEnded) {
        isReporting = false;
        return;
      }
      progress = unsent;
      inFlight = sent;
    }
    send(progress)
        .thenAccept(isDecided -> {
          forgetIf(isDecided, progress);
          sent.complete(isDecided);
          delayedTasks.after(BETWEEN_REPORTS, this::reportLatest);
        });
  }

  private synchronized void forgetIf(boolean isDecided, JsonElement progress) {
    if (isDecided && progress.equals(unsent)) {
      unsent = null;
    }
  }

  /** Returns whether another attempt is of no use. The future never fails. */
  private CompletableFuture<Boolean> send(JsonElement progress) {
    return message
        .extendWith(progress, REPORT_TIMEOUT)
        .handleAsync(
            (answer, failure) -> {
              take(answer);
              return failure == null && answer.status() != 429;
            },
            delayedTasks.executor());
  }

  /** The cluster refuses extensions once a listener has begun to commit. */
  private boolean isWatched() {
    return !hasEnded && message.isBeingExtended();
  }

  /** Asks whether the job is cancelled, with the next shared call. */
  void check() {
    if (isWatched() && !isCancelled() && message.lease().isHeld() && !isChecking.getAndSet(true)) {
      message
          .enqueueExtension()
          .whenCompleteAsync(
              (answer, failure) -> {
                isChecking.set(false);
                take(answer);
              },
              delayedTasks.executor());
    }
  }

  /**
   * @param answer null if no node has responded
   */
  private void take(Answer answer) {
    if (answer == null || !isWatched()) {
      return;
    }
    if (answer.isSuccess()) {
      message.lease().renewed(answer.sent());
      if (answer.body().has("cancel_requested") && !isCancelled.getAndSet(true)) {
        onCancel.run();
      }
    } else if (answer.status() == 409 || answer.isNotFound()) {
      message.lease().lose(LossReason.REFUSED);
    }
  }

  /**
   * Ends the watch. Blocks until the cluster has the last progress, which it would refuse after the
   * job is settled, or until that has failed.
   */
  public void end() {
    CompletableFuture<Boolean> earlier;
    synchronized (this) {
      if (hasEnded) {
        return;
      }
      hasEnded = true;
      earlier = inFlight;
    }
    earlier.join();
    JsonElement last;
    synchronized (this) {
      last = unsent;
    }
    if (last != null && message.lease().isHeld()) {
      send(last).join();
    }
  }
}
