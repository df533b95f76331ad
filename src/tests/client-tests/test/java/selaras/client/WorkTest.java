package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.client.StubCluster.WAIT;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import selaras.client.exceptions.LockLostException;
import selaras.testing.Eventually;

/** Tests work that runs under a lock: once, on one node, and by a leader. */
@Execution(ExecutionMode.CONCURRENT)
final class WorkTest {
  private static final Duration LEASE = Duration.ofSeconds(4);

  private final StubCluster cluster = new StubCluster();
  private final StubService service = cluster.service;
  private final Selaras one = cluster.client("one", LEASE);
  private final Selaras two = cluster.client("two", LEASE);

  @AfterEach
  void close() {
    one.close();
    two.close();
    cluster.close();
  }

  @Test
  void withLock_lostAtWork_isInterruptedAndTold() {
    assertThatThrownBy(() ->
            one.withLock(
                "a",
                WAIT,
                lock -> {
                  service.revoke("a");
                  Thread.sleep(WAIT);
                }))
        .isInstanceOf(LockLostException.class)
        .hasCauseInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void withLock_lostUnnoticed_isToldInTheEnd() {
    LockedAction<InterruptedException> work =
        lock -> {
          service.revoke("a");
          Eventually.holds("lost", WAIT, () -> Thread.interrupted() || !lock.isHeld());
        };
    assertThatThrownBy(() -> one.withLock("a", WAIT, work)).isInstanceOf(LockLostException.class);
  }

  @Test
  void callWithLock_workFails_failsLikewiseAndGivesTheLockBack() {
    assertThatThrownBy(() ->
            one.callWithLock(LockSpec.exclusive("a"), WAIT, lock -> List.of().iterator().next()))
        .isInstanceOf(java.util.NoSuchElementException.class);
    assertThat(service.isHeld("a")).isFalse();
    assertThat(one.<Integer, RuntimeException>callWithLock(LockSpec.exclusive("a"), WAIT, l -> 7))
        .isEqualTo(7);
  }

  @Test
  void runOnOneNode_isDoneAtOnce_othersDoNotForAWhile() {
    List<String> done = new CopyOnWriteArrayList<>();
    Duration atLeast = Duration.ofSeconds(6);
    assertThat(one.runOnOneNode("job", atLeast, lock -> done.add("one"))).isTrue();
    assertThat(two.runOnOneNode("job", atLeast, lock -> done.add("two"))).isFalse();
    one.close();
    assertThat(two.runOnOneNode("job", atLeast, lock -> done.add("two"))).isFalse();
    Eventually.holds("next", WAIT, () -> two.runOnOneNode("job", atLeast, l -> done.add("two")));
    assertThat(done).containsExactly("one", "two");
  }

  @Test
  void lead_leaderIsClosed_theOtherLeads() {
    List<String> leaders = new CopyOnWriteArrayList<>();
    Leadership first = one.lead("lead", lock -> lead("one", leaders));
    Eventually.holds("leads", WAIT, () -> first.isLeader() && !leaders.isEmpty());
    Leadership second = two.lead("lead", lock -> lead("two", leaders));
    assertThat(second.isLeader()).isFalse();

    one.close();

    Eventually.holds("leads", WAIT, second::isLeader);
    assertThat(first.isLeader()).isFalse();
    Eventually.holds("both have led", WAIT, () -> leaders.equals(List.of("one", "two")));
  }

  private static void lead(String name, List<String> leaders) throws InterruptedException {
    leaders.add(name);
    new CountDownLatch(1).await();
  }

  @Test
  void close_workGoesOn_lockIsNotGivenToOthersBeforeItsLeaseEnds() {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Void> end = new CompletableFuture<>();
    LockedAction<RuntimeException> work =
        lock -> {
          begun.countDown();
          end.join(); // join cannot be interrupted
        };
    Selaras ending = cluster.client("ending", Duration.ofSeconds(6));
    CompletableFuture<Void> worker =
        CompletableFuture.runAsync(() -> ending.withLock("a", WAIT, work));
    Eventually.holds("at work", WAIT, () -> begun.getCount() == 0);

    ending.close();

    assertThat(two.tryLock("a")).isEmpty();
    assertThat(two.lock("a", WAIT).isHeld()).isTrue();
    end.complete(null);
    assertThatThrownBy(worker::join).hasCauseInstanceOf(LockLostException.class);
  }

  @Test
  void onChange_nodesEnd_everythingIsToldOnce() {
    List<LockChange> changes = new CopyOnWriteArrayList<>();
    Subscription following = one.onChange("a", changes::add);
    try (following) {
      Eventually.holds("follows", WAIT, () -> tellsOf(changes));
      HeldLock lock = two.lock("a", WAIT);
      long first = lock.token();
      for (StubNode node : cluster.nodes) {
        node.mood = StubNode.Mood.UNAVAILABLE;
        lock.close();
        node.mood = StubNode.Mood.SERVES;
        lock = two.lock("a", WAIT);
      }
      lock.close();
      Eventually.holds("all", WAIT, () -> tokensFrom(first, changes).size() == 8);
      assertThat(tokensFrom(first, changes)).isSorted();
    }
  }

  private static List<Long> tokensFrom(long first, List<LockChange> changes) {
    return changes.stream()
        .map(change -> change.token().orElseThrow())
        .filter(token -> token >= first)
        .toList();
  }

  private boolean tellsOf(List<LockChange> changes) {
    two.lock("a", WAIT).close();
    return !changes.isEmpty();
  }
}
