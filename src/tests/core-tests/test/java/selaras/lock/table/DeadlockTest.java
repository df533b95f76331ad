package selaras.lock.table;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.lock.table.Claim.exclusive;
import static selaras.lock.table.Claim.permits;
import static selaras.lock.table.Claim.shared;

import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.lock.table.LockOutcome.Deadlock;
import selaras.lock.table.LockOutcome.Link;
import selaras.lock.table.LockOutcome.Queued;

final class DeadlockTest {
  private final DrivenTable table = new DrivenTable();

  @Test
  void acquire_wouldCloseACycleOfThree_isRefusedWithTheCycle() {
    table.take("l1", "c1", exclusive("a"));
    table.take("l2", "c2", exclusive("b"));
    table.take("l3", "c3", exclusive("c"));
    assertThat(table.await("w1", "c1", exclusive("b"))).isInstanceOf(Queued.class);
    assertThat(table.await("w2", "c2", exclusive("c"))).isInstanceOf(Queued.class);
    assertThat(table.await("w3", "c3", exclusive("a")))
        .isEqualTo(
            new Deadlock(List.of(new Link("c3", "a"), new Link("c1", "b"), new Link("c2", "c"))));
    assertThat(table.waiting("a")).isEmpty();
  }

  @Test
  void upgrade_thatFitsButWouldCloseACycle_isRefusedAndLeavesTheLockShared() {
    table.take("l1", "c1", shared("a"));
    table.take("l2", "c2", exclusive("b"));
    table.take("l3", "c3", exclusive("c"));
    assertThat(table.await("w2", "c2", shared("a"), exclusive("c"))).isInstanceOf(Queued.class);
    assertThat(table.await("w1", "c1", exclusive("b"))).isInstanceOf(Queued.class);

    assertThat(table.take("up", "c1", exclusive("a"))).isInstanceOf(Deadlock.class);

    table.release("l3");
    assertThat(table.holders("a")).containsExactlyInAnyOrder("c1", "c2");
  }

  @Test
  void waitForMore_movesAheadOnceItsHolderGetsTheLock() {
    table.take("l1", "c1", exclusive("a"));
    table.await("r2", "c2", shared("a"));
    table.await("r3", "c3", shared("a"));
    assertThat(table.await("w2", "c2", exclusive("a"))).isInstanceOf(Queued.class);

    table.release("l1");

    assertThat(table.holders("a")).containsExactly("c2");
    assertThat(table.waiting("a")).containsExactly("c3");
  }

  @Test
  void acquire_oneOfSeveralResourcesClosesACycle_isRefused() {
    table.take("l1", "c1", exclusive("a"));
    table.take("l2", "c2", exclusive("b"), exclusive("c"));
    table.await("w2", "c2", exclusive("a"));
    assertThat(table.await("w1", "c1", exclusive("x"), exclusive("c")))
        .isInstanceOf(Deadlock.class);
    assertThat(table.table.views().resource("x")).isEmpty();
  }

  @Test
  void acquire_cycleThroughAPlaceInAQueue_isRefused() {
    table.take("l1", "c1", shared("a"));
    table.take("l3", "c3", exclusive("b"));
    table.await("w2", "c2", exclusive("a"));
    table.await("w3", "c3", shared("a"));
    assertThat(table.await("w1", "c1", exclusive("b"))).isInstanceOf(Deadlock.class);
  }

  @Test
  void acquire_twoReadersUpgrade_theSecondIsRefused() {
    table.take("l1", "c1", shared("a"));
    table.take("l2", "c2", shared("a"));
    assertThat(table.await("u1", "c1", exclusive("a"))).isInstanceOf(Queued.class);
    assertThat(table.await("u2", "c2", exclusive("a")))
        .isEqualTo(new Deadlock(List.of(new Link("c2", "a"), new Link("c1", "a"))));
    table.release("l2");
    assertThat(((LockOutcome.Granted) table.endOf("u1")).lockId()).isEqualTo("l1");
  }

  @Test
  void acquire_anotherHolderCanMakeRoomInTheSemaphore_isNoDeadlock() {
    table.take("l1", "c1", permits("s", 1, 2));
    table.take("l2", "c2", permits("s", 1, 2));
    table.take("l3", "c3", exclusive("a"));
    assertThat(table.await("w3", "c3", permits("s", 1, 2))).isInstanceOf(Queued.class);
    assertThat(table.await("w1", "c1", exclusive("a"))).isInstanceOf(Queued.class);
    // now no holder of the semaphore is left that could make room
    assertThat(table.await("w2", "c2", exclusive("a"))).isInstanceOf(Deadlock.class);
  }

  @Test
  void acquire_ownResourceTogetherWithAnother_isRefusedAsADeadlock() {
    table.take("l1", "c1", exclusive("a"));
    assertThat(table.await("w1", "c1", exclusive("a"), exclusive("b")))
        .isEqualTo(new Deadlock(List.of(new Link("c1", "a"))));
  }

  @Test
  void acquire_behindALongQueue_theHolderIsStillFoundToWait() {
    table.take("l1", "c1", exclusive("a"));
    table.take("l2", "c2", exclusive("b"));
    table.await("w1", "c1", exclusive("b"));
    for (int i = 0; i < 2 * WaitGraph.MOST_REACHED; i++) {
      table.await("w" + i + "a", "other" + i, exclusive("a"));
    }
    assertThat(table.await("w2", "c2", exclusive("a"))).isInstanceOf(Deadlock.class);
  }

  @Test
  void acquire_cycleBeyondTheSearchLimit_isNotTreatedAsADeadlock() {
    for (int i = 0; i <= WaitGraph.MOST_REACHED; i++) {
      table.take("r" + i, "reader" + i, shared("c"));
    }
    table.take("l1", "c1", shared("c"));
    table.take("l2", "c2", exclusive("b"));
    table.await("w1", "c1", exclusive("b"));
    assertThat(table.await("w2", "c2", exclusive("c"))).isInstanceOf(Queued.class);
    table.table.advance(10_000);
    assertThat(table.waiting("c")).isEmpty();
  }

  @Test
  void acquire_afterTheRefusal_theOthersGoOn() {
    table.take("l1", "c1", exclusive("a"));
    table.take("l2", "c2", exclusive("b"));
    table.await("w1", "c1", exclusive("b"));
    table.await("w2", "c2", exclusive("a"));
    table.release("l2");
    assertThat(table.endOf("w1")).isInstanceOf(LockOutcome.Granted.class);
  }
}
