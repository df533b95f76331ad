package selaras.client.messaging;

import static selaras.client.http.CallTimeouts.longer;
import static selaras.client.http.CallTimeouts.shorter;

import java.time.Duration;
import selaras.client.http.CallTimeouts;

/**
 * Chooses the timeouts of the polls of one loop. A poll ends before the leases that it may have
 * begun, so that it can be withdrawn in time. After a poll has timed out, the next one waits much
 * longer for its node, since otherwise no message would ever arrive from a slow cluster. For one
 * thread at a time.
 */
final class PollTimeouts {
  /** How long a slow node may take to respond at most, in addition to the wait of the poll. */
  private static final Duration MAX_PATIENCE = Duration.ofSeconds(20);

  /** The time between the timeout of a node and that of the poll, in which the node is noted. */
  private static final Duration MARGIN = Duration.ofMillis(100);

  private final LoopSettings settings;
  private final Duration beforeNext;
  private final Duration mostOfLease;
  private boolean isPatient;

  /**
   * @param beforeNext how long a node usually may take to respond, before another one is called too
   */
  PollTimeouts(LoopSettings settings, Duration beforeNext, Duration lease) {
    this.settings = settings;
    this.beforeNext = beforeNext;
    this.mostOfLease = lease.minus(lease.dividedBy(10));
  }

  /** Returns the timeouts of the next poll, which waits for the given time at its node. */
  CallTimeouts next(Duration wait) {
    Duration usual = wait.plus(beforeNext);
    Duration timeout =
        isPatient ? longer(MAX_PATIENCE, settings.pollTimeout()) : settings.pollTimeout();
    Duration total = longer(usual.plus(MARGIN), shorter(wait.plus(timeout), mostOfLease));
    return new CallTimeouts(
        total, isPatient ? total.minus(MARGIN) : usual, true, false, settings.oneRound());
  }

  /** Notes how long the node took that responded to a poll. */
  void answered(Duration wait, long nanos) {
    isPatient &= isSlow(wait, nanos);
  }

  /** Notes how long a poll took to fail. If patience has not helped, the nodes are down. */
  void failed(Duration wait, long nanos) {
    isPatient = !isPatient && isSlow(wait, nanos);
  }

  /** Returns whether a poll took so long that another attempt may have been sent. */
  boolean isSlow(Duration wait, long nanos) {
    return nanos >= wait.toNanos() + beforeNext.toNanos();
  }
}
