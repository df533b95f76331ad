package selaras.store.retry;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import selaras.store.ElectedMaster;

/**
 * Decides whether a failed call gets another attempt. A call is either <em>rerouted</em> to another
 * server immediately, or <em>retried</em> after a pause.
 *
 * <p>Both share one deadline, 900 ms after the call began. Time spent queueing for a connection or
 * a master postpones it, unless the wait itself timed out. With the default timeout of 500 ms, an
 * idempotent call therefore fails after about 1 s if Redis hangs, and after 350 ms if it is down,
 * plus any queueing. A large call has longer timeouts.
 *
 * <p>Not thread-safe: the attempts of a call are sequential.
 */
public final class RetryBudget {
  private static final Duration WINDOW = Duration.ofMillis(900);
  private static final int[] PAUSES_MILLIS = {50, 100, 200};
  private static final int MAX_REROUTES = 4;

  /** Well below the time for which Redis remembers its response to a call without a request id. */
  private static final Duration REPEAT_LIMIT = Duration.ofSeconds(5);

  private final boolean isIdempotent;
  private final LongSupplier nanoTime;
  private long deadline;
  private long extensionLeft;
  private int retries;
  private int reroutes;
  private AttemptOutcome latest = AttemptOutcome.NOT_SENT;
  private boolean mayHaveBeenApplied;
  private long repeatableUntil;
  private long previousEnd;

  /**
   * @param start when the call began, on the given clock
   * @param connectionWait the longest wait for a connection; the deadline moves by at most this
   *     plus one wait for a master
   */
  public RetryBudget(
      boolean isIdempotent, long start, Duration connectionWait, LongSupplier nanoTime) {
    this.isIdempotent = isIdempotent;
    this.nanoTime = nanoTime;
    this.previousEnd = start;
    this.deadline = start + WINDOW.toNanos();
    this.extensionLeft = connectionWait.plus(ElectedMaster.CHANGE_MAX).toNanos();
  }

  /**
   * Records a failed attempt.
   *
   * @param queuedNanos how long it waited for its turn, or 0 if it never got one
   */
  public void failed(AttemptOutcome outcome, long queuedNanos) {
    long extension = Math.min(queuedNanos, extensionLeft);
    extensionLeft -= extension;
    deadline += extension;
    latest = outcome;
    if (outcome == AttemptOutcome.UNKNOWN && !mayHaveBeenApplied) {
      mayHaveBeenApplied = true;
      repeatableUntil = previousEnd + queuedNanos + REPEAT_LIMIT.toNanos();
    }
    previousEnd = nanoTime.getAsLong();
  }

  /**
   * Returns whether Redis may soon forget an attempt that could have taken effect. Another attempt
   * must then not be sent, however long it has queued.
   */
  public boolean isTooLateToRepeat() {
    return mayHaveBeenApplied && nanoTime.getAsLong() - repeatableUntil > 0;
  }

  /**
   * Returns whether the call may go to another server now. If the attempt had no effect, the first
   * hop ignores the deadline, so that a slow refusal cannot fail a call during a planned handover.
   *
   * @param isRepeatable whether running the command twice is harmless, even if the caller has not
   *     asked for retries
   */
  public boolean tryReroute(boolean isRepeatable) {
    boolean isAllowed =
        latest == AttemptOutcome.UNKNOWN
            ? (isIdempotent || isRepeatable) && !isLate()
            : reroutes == 0 || !isLate();
    return isAllowed && reroutes++ < MAX_REROUTES;
  }

  /** Returns the pause before the next retry, or empty if the call has to fail. */
  public Optional<Duration> nextPause() {
    if (!isIdempotent || isLate() || retries == PAUSES_MILLIS.length) {
      return Optional.empty();
    }
    reroutes = 0;
    return Optional.of(Duration.ofMillis(PAUSES_MILLIS[retries++]));
  }

  /** Returns whether any attempt so far may have taken effect. */
  public boolean mayHaveBeenApplied() {
    return mayHaveBeenApplied;
  }

  private boolean isLate() {
    return nanoTime.getAsLong() - deadline > 0 || isTooLateToRepeat();
  }
}
