package selaras.client.http.routing;

import java.util.function.LongSupplier;
import selaras.client.http.routing.CallSituation.Budget;

/**
 * Limits how many calls are repeated at another node. All nodes share one Redis master and one
 * leader, so that helps only if the first node is at fault. A few calls find out: each that
 * succeeds quickly pays for several more. So all calls soon leave a dead node, while a slow cluster
 * gets about one extra call a second. Safe for use by many threads.
 */
public final class RepeatBudget {
  private static final int CAPACITY = 10;
  private static final int REWARD = 8;
  private static final long SECOND = 1_000_000_000;

  private final LongSupplier nanos;

  /** Grows with the clock. Each repetition costs a second. */
  private long credit = CAPACITY * SECOND;

  private long updated;

  /** Repetitions that were earned. They lapse a second after the first of them. */
  private int earned;

  private long earnedAt;

  public RepeatBudget(LongSupplier nanos) {
    this.nanos = nanos;
    this.updated = nanos.getAsLong();
  }

  public synchronized Budget level() {
    update();
    if (earned > 0 || credit == CAPACITY * SECOND) {
      return Budget.AMPLE;
    }
    return credit >= SECOND ? Budget.SOME : Budget.NONE;
  }

  /** Takes one repetition from the budget. */
  public synchronized void spend() {
    update();
    if (earned > 0) {
      earned--;
    } else {
      credit = Math.max(0, credit - SECOND);
    }
  }

  /** Notes that a repetition has decided its call. A slow one only pays for itself. */
  public synchronized void helped(boolean wasQuick) {
    update();
    earnedAt = earned == 0 ? updated : earnedAt;
    earned += wasQuick ? REWARD : 1;
  }

  private void update() {
    long now = nanos.getAsLong();
    credit = Math.min(credit + (now - updated), CAPACITY * SECOND);
    earned = now - earnedAt > SECOND ? 0 : earned;
    updated = now;
  }
}
