package selaras.client.http;

import java.time.Duration;

/**
 * The place of a {@link RetriedCall} in its {@link Slots}, and its deadline, which the line can
 * move. Guarded by the lock of the call.
 */
final class Turn {
  /** How long a call of the cache waits for a slot at most, while the service decides others. */
  private static final Duration LONGEST_IN_LINE = Duration.ofSeconds(30);

  /** The extra time of such a call, since a node that serves a peak may stall for a moment. */
  private static final Duration EXTRA_IN_PEAK = Duration.ofSeconds(2);

  private final Slots slots;
  private final CallKind kind;
  private final Object line;
  private final Runnable begin;
  private final CallTimeouts timeouts;
  private final long created;

  /** The time from which the timeout counts, and the progress of the slots then. */
  private long start;

  private long progress;
  private State state = State.IN_LINE;

  private enum State {
    IN_LINE,
    UNDER_WAY,
    /** The wait for a slot took so long that a failure says little about the nodes. */
    LATE,
    OVER
  }

  /**
   * @param begin runs when the call has a slot, without the lock, and has to call {@link #take}
   */
  Turn(Slots slots, CallKind kind, ApiCall call, CallTimeouts timeouts, long now, Runnable begin) {
    this.slots = slots;
    this.kind = kind;
    this.line = kind.isSend() ? call.target().names() : kind;
    this.begin = begin;
    this.timeouts = timeouts;
    this.created = now;
    this.start = now;
    this.progress = slots.progress();
  }

  /** Asks for a slot. The caller must not hold the lock. */
  void enter() {
    slots.enter(line, begin);
  }

  boolean isInLine() {
    return state == State.IN_LINE;
  }

  /** Notes that no slot was free, and returns when to call {@link #stillInLine}. */
  Duration queued() {
    if (kind == CallKind.CACHE && !slots.isFailing()) {
      start = created + EXTRA_IN_PEAK.toNanos();
    }
    return startsWork() ? timeouts.total().dividedBy(2) : timeouts.total();
  }

  void stillInLine(long now) {
    restartIfLineMoves(now);
    if (startsWork()) {
      slots.postpone(line, begin);
    }
  }

  private boolean startsWork() {
    return kind.isSend() || kind == CallKind.LOCK;
  }

  void take(long now) {
    restartIfLineMoves(now);
    state = now - start > timeouts.beforeNext().toNanos() ? State.LATE : State.UNDER_WAY;
  }

  /**
   * Starts the timeout of a cache call anew while it waits for a slot behind calls that succeed.
   * That timeout is for a cache that is away. If it counted the time in line, a peak of callers
   * would go to the database, which is slower than the line.
   */
  private void restartIfLineMoves(long now) {
    if (kind == CallKind.CACHE) {
      long before = progress;
      progress = slots.progress();
      if (progress > before && now - created < LONGEST_IN_LINE.toNanos()) {
        start = now + EXTRA_IN_PEAK.toNanos();
      }
    }
  }

  /** Returns whether the call is part of a peak, to which early repetitions would add. */
  boolean isInPeak() {
    return start != created;
  }

  /** Returns the nanoseconds until the deadline. */
  long left(long now) {
    return timeouts.total().toNanos() - (now - start);
  }

  /** Ends the turn. Returns what frees the slot, which must run without the lock. */
  Runnable end(boolean wasDecided) {
    State before = state;
    state = State.OVER;
    if (before == State.IN_LINE) {
      return () -> slots.withdraw(line, begin);
    }
    if (wasDecided || before != State.LATE) {
      slots.count(wasDecided);
    }
    return slots::leave;
  }
}
