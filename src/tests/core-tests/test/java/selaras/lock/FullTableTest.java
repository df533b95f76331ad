package selaras.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.Task;
import selaras.cluster.NodeId;
import selaras.lock.table.Claim;
import selaras.lock.table.LockCommand;
import selaras.lock.table.LockLimits;
import selaras.lock.table.LockOutcome;
import selaras.lock.table.LockTerms;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** A table that is full of remembered outcomes recovers by itself, and its holders lose nothing. */
final class FullTableTest {
  private static final NodeId SELF = new NodeId("node-1");
  private static final Duration LEASE = Duration.ofMinutes(1);
  private static final long REMEMBERED_MILLIS = LockLimits.DEFAULT.requestMillis();

  private final PendingGrants pending = new PendingGrants(Runnable::run, () -> {});
  private final ReplicatedLocks copy = new ReplicatedLocks(List.of(pending));
  private final ImmediateConsensus consensus = new ImmediateConsensus(copy);
  private final Locks locks =
      new Locks(
          SELF,
          consensus,
          copy,
          new TableRoom(copy, PrincipalShare.WHOLE, LockLimits.DEFAULT, 10_000),
          pending,
          new LeaseGrace(0));

  @Test
  void acquire_afterTheOutcomesAreDue_isGrantedWithoutAnotherCommand() {
    for (int i = 0; acquire("take-" + i, "r", false) instanceof LockOutcome.Granted lock; i++) {
      locks.release("free-" + i, lock.lockId()).join();
    }

    passTimeUntil(REMEMBERED_MILLIS - 1_000);
    assertThat(acquire("early", "r", false)).isInstanceOf(LockOutcome.OverLimit.class);

    passTimeUntil(REMEMBERED_MILLIS + 1_000);
    assertThat(copy.footprint()).isZero();
    assertThat(acquire("late", "r", false)).isInstanceOf(LockOutcome.Granted.class);
  }

  @Test
  void expirer_whileOutcomesAreRemembered_logsTheTimeRarelyAndThenStops() {
    locks.release("once", "no-such-lock").join();

    passTimeUntil(REMEMBERED_MILLIS / 2);
    assertThat(copy.now()).as("what a new leader continues from").isEqualTo(REMEMBERED_MILLIS / 2);

    passTimeUntil(3 * REMEMBERED_MILLIS);
    assertThat(consensus.log).hasSize(1 + 30);
  }

  @Test
  void expirer_afterItsFrequentChecksHaveStopped_stillEndsALease() {
    try (var expirer = new LeaseExpirer(SELF, consensus, copy, pending, LockLimits.DEFAULT)) {
      consensus.leads();
      expirer.start();
      acquire("1", "r", false);
      Pause.millis(8 * Task.LEASE_EXPIRY.pause().toMillis());
      assertThat(copy.nextDeadline()).isPresent();

      consensus.clockMillis = 2 * LEASE.toMillis();
      Eventually.holds("the lease has ended", () -> copy.nextDeadline().isEmpty());
    }
  }

  @Test
  void holder_whenNoMoreRequestsAreRemembered_renewsAndReleases() {
    var lock = (LockOutcome.Granted) acquire("1", "r", false);
    var session =
        (LockOutcome.SessionAlive) locks.openSession(Owner.NOBODY, "2", "h", LEASE).join();
    rememberAtMost(2);

    assertThat(acquire("3", "other", false)).isInstanceOf(LockOutcome.OverLimit.class);
    assertThat(locks.renew("4", lock.lockId(), LEASE).join())
        .isInstanceOf(LockOutcome.Renewed.class);
    assertThat(locks.heartbeat("5", session.sessionId()).join())
        .isInstanceOf(LockOutcome.SessionAlive.class);
    assertThat(locks.release("6", lock.lockId()).join()).isInstanceOf(LockOutcome.Released.class);
    locks.closeSession("7", session.sessionId()).join();
    assertThat(locks.session(session.sessionId()).join()).isEmpty();
  }

  @Test
  void release_ofALockHeldTwice_staysRefusedSinceARepetitionWouldFreeIt() {
    acquire("1", "r", true);
    var lock = (LockOutcome.Granted) acquire("2", "r", true);
    rememberAtMost(2);

    assertThat(locks.release("3", lock.lockId()).join()).isInstanceOf(LockOutcome.OverLimit.class);
  }

  private void rememberAtMost(int requests) {
    locks.log(new LockCommand.Configure(new LockLimits(9, 9, 9, requests, 300_000))).join();
  }

  private LockOutcome acquire(String requestId, String resource, boolean isReentrant) {
    LockTerms terms = new LockTerms(LEASE.toMillis(), 0, 0, isReentrant, "");
    return locks
        .acquire(Owner.NOBODY, requestId, "h", List.of(Claim.exclusive(resource)), terms)
        .join();
  }

  private void passTimeUntil(long millis) {
    consensus.leads();
    try (var expirer = new LeaseExpirer(SELF, consensus, copy, pending, LockLimits.DEFAULT)) {
      while (consensus.clockMillis < millis) {
        long next = consensus.clockMillis + Task.LEASE_EXPIRY.pause().toMillis();
        consensus.clockMillis = next;
        expirer.check();
      }
    }
  }
}
