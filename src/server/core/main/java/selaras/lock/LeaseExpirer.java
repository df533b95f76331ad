package selaras.lock;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.cluster.NodeId;
import selaras.consensus.Consensus;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;
import selaras.lock.table.LockLimits;
import selaras.lock.table.LockViews;

/**
 * Writes the time to the log while this node is the leader. It does so when a lease or a wait is
 * due, and once a second while there is any: a new leader continues from the last logged time, so
 * it loses at most one second. If a deposed leader writes such an entry, the entry gets the time of
 * the new leader, so it cannot end anything early. Every node also runs {@link AbandonedWaits} once
 * a second.
 *
 * <p>It also writes the time while outcomes of requests are remembered. Only the log time makes the
 * table forget them, and no other command may come: a full table refuses commands before the log.
 *
 * <p>Thread-safe. At most one entry is in flight.
 */
public final class LeaseExpirer implements AutoCloseable {
  /** Longer than the pause of {@link Task#LEASE_LOOKAHEAD}. */
  private static final long SOON_MILLIS = 300;

  private static final long LOG_TIME_AT_LEAST_EVERY_MILLIS = 1_000;

  /** The same while there are only remembered outcomes, which do no harm by staying longer. */
  private static final long LOG_TIME_FOR_OUTCOMES_EVERY_MILLIS = 10_000;

  private final Consensus consensus;
  private final ReplicatedLocks locks;
  private final LockLimits limits;
  private final AbandonedWaits abandonedWaits;
  private final Background background = Background.serial();
  private final AtomicBoolean proposing = new AtomicBoolean();

  /**
   * @param limits the limits that the table is to have
   */
  public LeaseExpirer(
      NodeId self,
      Consensus consensus,
      ReplicatedLocks locks,
      PendingGrants pending,
      LockLimits limits) {
    this.consensus = consensus;
    this.locks = locks;
    this.limits = limits;
    this.abandonedWaits = new AbandonedWaits(self, consensus, locks, pending);
  }

  public void start() {
    var checks = background.standby(Task.LEASE_EXPIRY, this::checkAndGoOn);
    var lookAhead = background.standby(Task.LEASE_LOOKAHEAD, () -> lookAhead(checks));
    locks.whenChanged(() -> {
      checks.wake();
      lookAhead.wake();
    });
    checks.wake();
    lookAhead.wake();
    background.repeat(Task.ABANDONED_WAITS, abandonedWaits::removeAbandoned);
  }

  /** Wakes the frequent checks in time. Returns whether anything will become due. */
  private boolean lookAhead(Rounds checks) {
    if (isDueSoon()) {
      checks.wake();
    }
    return locks.nextDeadline().isPresent() || locks.look(LockViews::nextForgetting).isPresent();
  }

  private boolean checkAndGoOn() {
    check();
    return isDueSoon();
  }

  /** A follower uses the last logged time, from which it would continue as the leader. */
  private boolean isDueSoon() {
    return !locks.limits().equals(limits)
        || isTimeToLog(consensus.leaderMillis().orElseGet(locks::now) + SOON_MILLIS);
  }

  void check() {
    OptionalLong leaderMillis = consensus.leaderMillis();
    if (leaderMillis.isEmpty()) {
      return;
    }
    if (!locks.limits().equals(limits)) {
      propose(new LockCommand.Configure(limits));
    } else if (isTimeToLog(leaderMillis.getAsLong())) {
      propose(new LockCommand.Tick());
    }
  }

  private boolean isTimeToLog(long millis) {
    long silence = millis - locks.now();
    OptionalLong next = locks.nextDeadline();
    if (silence < LOG_TIME_AT_LEAST_EVERY_MILLIS) {
      return next.isPresent() && next.getAsLong() <= millis;
    }
    OptionalLong forgetting = locks.look(LockViews::nextForgetting);
    return next.isPresent()
        || (forgetting.isPresent()
            && (forgetting.getAsLong() <= millis || silence >= LOG_TIME_FOR_OUTCOMES_EVERY_MILLIS));
  }

  private void propose(LockCommand command) {
    if (proposing.compareAndSet(false, true)) {
      Futures.begun(() -> consensus.submit(LockCodec.encode(command)))
          .whenComplete((answer, failure) -> proposing.set(false));
    }
  }

  @Override
  public void close() {
    background.close();
  }
}
