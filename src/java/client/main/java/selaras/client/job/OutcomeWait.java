package selaras.client.job;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Backoff;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.Target;

/**
 * One wait for the end of a job, which is a series of short waits at the nodes. A node that is
 * silent for a second longer than it was asked to wait is left for another one. No thread blocks.
 * The wait takes one step at a time, on any thread.
 */
final class OutcomeWait {
  /** The waits at a node begin short, so that a silent node delays a quick job only a little. */
  private static final Duration FIRST_WAIT = Duration.ofSeconds(1);

  private static final Duration MAX_WAIT = Duration.ofSeconds(5);
  private static final Duration BEFORE_NEXT = Duration.ofSeconds(1);
  private static final Duration MIN_FOR_RESPONSE = Duration.ofSeconds(3);

  /** Any longer time is the same to a caller, and may not fit into nanoseconds. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(36_500);

  private final JobClient calls;
  private final long end;
  private final CompletableFuture<Answer> result = new CompletableFuture<>();
  private final Backoff pauses = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));
  private Target job;
  private Duration nextWait = FIRST_WAIT;
  private volatile Future<?> inFlight = result;

  OutcomeWait(JobClient calls, Target job, Duration timeout) {
    this.calls = calls;
    this.job = job;
    this.end = System.nanoTime() + CallTimeouts.shorter(timeout, MAX_TIMEOUT).toNanos();
  }

  /**
   * Returns the response that shows the outcome or is a lasting refusal. When the time is over or
   * the client is closed, it is the latest response or failure. Cancelling it ends the wait.
   */
  CompletableFuture<Answer> begin() {
    result.whenComplete((answer, failure) -> inFlight.cancel(true));
    calls.unsent().noteWait(result);
    ask(true);
    return result;
  }

  static boolean showsOutcome(Answer answer) {
    return JobInfo.State.of(answer.string("state")).hasEnded();
  }

  private Duration left() {
    return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
  }

  private void ask(boolean mayWait) {
    if (result.isDone()) {
      return;
    }
    Duration wanted = CallTimeouts.shorter(nextWait, left().plusNanos(999_999));
    boolean isFirst = nextWait.equals(FIRST_WAIT);
    if (mayWait && wanted.toMillis() > 0 && calls.waits.tryLongPoll(isFirst)) {
      send(wanted, calls.waits::endLongPoll);
    } else {
      read(isFirst);
    }
  }

  /** Reads the job as soon as there is a slot, and at the deadline without one. */
  private void read(boolean isFirst) {
    CompletableFuture<Boolean> slot = calls.waits.requestRead(isFirst);
    Future<?> deadline =
        calls.messaging.delayedTasks().afterOrAtClose(left(), () -> slot.complete(false));
    slot.thenAccept(hasSlot -> {
      deadline.cancel(false);
      send(Duration.ZERO, hasSlot ? calls.waits::endRead : () -> {});
    });
  }

  private void send(Duration wait, Runnable releaseSlot) {
    if (result.isDone()) {
      releaseSlot.run();
      return;
    }
    CompletableFuture<Answer> sent =
        calls
            .messaging
            .transport()
            .send(ApiCall.get(job.with("wait_ms", wait.toMillis())), timeoutsOf(wait));
    inFlight = sent;
    if (result.isDone()) {
      sent.cancel(true);
    }
    sent.whenComplete((answer, failure) -> {
      releaseSlot.run();
      if (failure == null && answer.isNotFound()) {
        calls.unsent().resolve(job, answer).whenComplete((it, e) -> takeOrFail(it, e, false));
      } else {
        takeOrFail(answer, failure, !wait.isZero());
      }
    });
  }

  private void takeOrFail(Answer answer, Throwable failure, boolean hasWaited) {
    try {
      take(answer, failure, hasWaited);
    } catch (RuntimeException | Error e) {
      result.completeExceptionally(e);
    }
  }

  /** A slow response may take the timeout of the client, as far as the caller still waits. */
  private CallTimeouts timeoutsOf(Duration wait) {
    Duration spare = CallTimeouts.shorter(left().minus(wait), calls.messaging.timeout());
    Duration total = wait.plus(CallTimeouts.longer(spare, MIN_FOR_RESPONSE));
    return new CallTimeouts(total, wait.plus(BEFORE_NEXT), !wait.isZero(), false);
  }

  private void take(Answer answer, Throwable failure, boolean hasWaited) {
    DelayedTasks tasks = calls.messaging.delayedTasks();
    boolean isOpen = failure == null && answer.isSuccess() && !showsOutcome(answer);
    // a node may have too many waits, or allow only shorter ones
    boolean isWaitRefused =
        failure == null && hasWaited && (answer.status() == 429 || answer.status() == 400);
    boolean mayChange = isOpen || failure != null || answer.status() == 429;
    Optional<String> joined = failure == null ? JobHandle.joinedIn(answer) : Optional.empty();
    if (joined.isPresent()) {
      job = Route.JOB.of(job.names().get(0), joined.get());
      ask(true);
    } else if (isWaitRefused) {
      tasks.afterOrAtClose(CallTimeouts.shorter(pauses.next(), left()), () -> ask(false));
    } else if (mayChange && !left().isZero() && !(failure != null && tasks.isClosed())) {
      nextWait = CallTimeouts.shorter(nextWait.multipliedBy(2), MAX_WAIT);
      Duration pause = isOpen && hasWaited ? Duration.ZERO : pauses.next();
      tasks.afterOrAtClose(CallTimeouts.shorter(pause, left()), () -> ask(true));
    } else if (failure == null) {
      result.complete(answer);
    } else {
      // a read changes nothing, so its outcome is never unknown
      result.completeExceptionally(new NoAnswerException(failure.getMessage(), false));
    }
  }
}
