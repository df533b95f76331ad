package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import selaras.client.HeldLock;
import selaras.client.LockChange;
import selaras.client.LockChange.Kind;
import selaras.client.LockSpec;
import selaras.client.Options;
import selaras.client.Reservation;
import selaras.client.Selaras;
import selaras.client.exceptions.LockLostException;
import selaras.testing.Eventually;

/** Tests of locks that end without being released, and of the notifications about them. */
interface LeaseCases extends ContractCluster {
  @Test
  default void events_tellWhatHappens_inOrder() {
    String name = name("told");
    try (LockWatch watch = new LockWatch(two(), name)) {
      HeldLock lock = one().lock(name, WAIT);
      lock.close();
      one().lock(name("untold"), WAIT).close();
      Eventually.holds("two", WAIT, () -> watch.changes().size() == 2);
      assertThat(watch.changes())
          .extracting(LockChange::kind)
          .containsExactly(Kind.GRANTED, Kind.RELEASED);
      assertThat(watch.changes())
          .allMatch(change -> change.resource().equals(name))
          .allMatch(change -> change.holderId().equals(lock.holderId()))
          .allMatch(change -> change.token().orElseThrow() == lock.token());
    }
  }

  @Test
  default void holderStandsStill_lockExpiresAndIsKeptForItsDelay() {
    String name = name("still");
    Duration delay = lease().dividedBy(3);
    Selaras holder = connect(Options.defaults().withLease(lease()));
    try (LockWatch watch = new LockWatch(two(), name)) {
      long begun = System.nanoTime();
      HeldLock lock = holder.lock(LockSpec.exclusive(name).withDelay(delay), WAIT);
      holder.messaging().delayedTasks().close(); // its timer stands still
      try (HeldLock next = two().lock(name, WAIT)) {
        assertThat(System.nanoTime() - begun).isGreaterThan(lease().plus(delay).toNanos());
        assertThat(next.token()).isGreaterThan(lock.token());
      }
      assertThat(lock.isHeld()).isFalse();
      Eventually.holds("told", WAIT, () -> watch.count(Kind.EXPIRED) > 0);
      assertThat(watch.count(Kind.EXPIRED)).isEqualTo(1);
    }
  }

  /** Their renewals share calls. */
  @Test
  default void manyLocks_areRenewedTogether() throws InterruptedException {
    Duration length = Duration.ofSeconds(4); // long enough for a busy machine
    Selaras holder = connect(Options.defaults().withLease(length));
    List<HeldLock> locks = new ArrayList<>();
    for (int number = 0; number < 150; number++) {
      locks.add(holder.tryLock(name("many/" + number)).orElseThrow());
    }
    HeldLock taken = locks.get(7);
    revoke(name("many/7"));
    Thread.sleep(length.plusSeconds(1));
    assertThat(locks).allMatch(lock -> lock == taken ? !lock.isHeld() : lock.isHeld());
    assertThat(two().tryLock(name("many/149"))).isEmpty();
  }

  @Test
  default void operatorTakesIt_holderIsToldAndItsWorkInterrupted() {
    String name = name("taken");
    Duration length = Duration.ofMillis(3_300); // must not end before the operator comes
    Selaras holder = connect(Options.defaults().withLease(length));
    try (LockWatch watch = new LockWatch(two(), name)) {
      assertThatThrownBy(() ->
              holder.withLock(
                  name,
                  WAIT,
                  lock -> {
                    revoke(name);
                    Thread.sleep(WAIT);
                  }))
          .isInstanceOf(LockLostException.class);
      Eventually.holds("told", WAIT, () -> watch.count(Kind.LOST) == 1);
    }
    two().lock(name, WAIT).close();
  }

  @Test
  default void reservation_outlivesItsClient() {
    String name = name("reserved");
    Duration time = lease().dividedBy(2);
    long begun = System.nanoTime();
    Reservation reservation = one().reserve(name, time).orElseThrow();
    Optional<Reservation> rival = two().reserve(name, time);
    boolean isOver = System.nanoTime() - begun > time.toNanos(); // on a slow machine
    assertThat(rival.isEmpty() || isOver).as("refused while it is reserved").isTrue();
    one().close();
    try (HeldLock next = two().lock(name, WAIT)) {
      assertThat(next.token()).isGreaterThan(reservation.token());
      assertThat(System.nanoTime() - begun).isGreaterThan(time.toNanos());
    }
  }

  @Test
  default void runOnOneNode_otherIsLate_doesNothing() {
    String job = name("job");
    List<String> done = new CopyOnWriteArrayList<>();
    Duration atLeast = Duration.ofMinutes(5);
    assertThat(one().runOnOneNode(job, atLeast, lock -> done.add("one"))).isTrue();
    assertThat(two().runOnOneNode(job, atLeast, lock -> done.add("two"))).isFalse();
    assertThat(done).containsExactly("one");
  }

  /** The lock of a run must not last until the next one. */
  @Test
  default void runOnOneNode_asOftenAsAtLeast_runsEachTime() throws InterruptedException {
    Duration second = Duration.ofSeconds(1);
    one().tryLock(name("warm")).orElseThrow().close();
    boolean wasLate = false; // the lock of a run that is late may last until the next one
    for (int run = 1; run <= 3; run++) {
      long begun = System.nanoTime();
      boolean hasRun = one().runOnOneNode(name("each second"), second, lock -> {});
      assertThat(hasRun || wasLate).as("run %d", run).isTrue();
      boolean hasRunAgain = one().runOnOneNode(name("each second"), second, lock -> {});
      wasLate = System.nanoTime() - begun > second.dividedBy(5).toNanos();
      assertThat(hasRun && hasRunAgain && !wasLate).as("run %d twice", run).isFalse();
      TimeUnit.NANOSECONDS.sleep(begun + second.toNanos() - System.nanoTime());
    }
  }

  @Test
  default void lead_leaderEnds_theNextOneLeads() {
    String name = name("lead");
    List<String> leaders = new CopyOnWriteArrayList<>();
    one()
        .lead(
            name,
            lock -> {
              leaders.add("one");
              Thread.sleep(WAIT);
            });
    Eventually.holds("leads", WAIT, () -> leaders.equals(List.of("one")));
    two().lead(name, lock -> leaders.add("two"));
    one().close();
    Eventually.holds("the next one", WAIT, () -> leaders.contains("two"));
    assertThat(leaders.get(0)).isEqualTo("one");
  }
}
