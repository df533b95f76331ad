package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import selaras.client.InMemoryCluster;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.exceptions.LockLostException;
import selaras.testing.Eventually;

@SuppressWarnings("LockNotBeforeTry") // the tests look at locks while they are held
final class SelarasLockRegistryTest {
  private final InMemoryCluster cluster = new InMemoryCluster();
  private final CountDownLatch lost = new CountDownLatch(1);
  private final Selaras selaras =
      cluster.connect(
          Options.defaults()
              .withName("first")
              .withLease(Duration.ofMillis(3_300)) // outlasts a pause of two seconds
              .withOnLost(which -> lost.countDown()));
  private final Selaras otherProcess = cluster.connect();
  private final SelarasLockRegistry registry = new SelarasLockRegistry(selaras);

  @AfterEach
  void close() {
    selaras.close();
    otherProcess.close();
  }

  @Test
  void thread_canLockAgain() {
    registry.obtain("a").lock();
    assertThat(registry.obtain("a").tryLock()).isTrue();
    registry.obtain("a").unlock();
    assertThat(otherProcess.tryLock("a")).isEmpty();
    registry.obtain("a").unlock();
    assertThat(otherProcess.tryLock("a")).isPresent();
    assertThat(registry.used("a")).isNull();
  }

  @Test
  void lockOfAnotherProcess_isRefused() throws InterruptedException {
    try (var held = otherProcess.tryLock("a").orElseThrow()) {
      assertThat(held.isHeld()).isTrue();
      assertThat(registry.obtain("a").tryLock()).isFalse();
      assertThat(registry.obtain("a").tryLock(50, TimeUnit.MILLISECONDS)).isFalse();
    }
    assertThat(registry.obtain("a").tryLock()).isTrue();
  }

  @Test
  void lockOfAnotherThread_isRefusedAndNotGivenBack() {
    Lock lock = registry.obtain("a");
    lock.lock();
    assertThat(CompletableFuture.supplyAsync(lock::tryLock).join()).isFalse();
    assertThat(CompletableFuture.runAsync(lock::unlock))
        .failsWithin(10, TimeUnit.SECONDS)
        .withThrowableThat()
        .withCauseInstanceOf(IllegalMonitorStateException.class);
    assertThat(cluster.holders()).isNotEmpty();
    lock.unlock();
    assertThat(cluster.holders()).isEmpty();
  }

  @Test
  void unlock_reportsTheLoss() throws InterruptedException {
    Lock lock = registry.obtain("a");
    lock.lock();
    cluster.revoke("a");
    assertThat(lost.await(10, TimeUnit.SECONDS)).isTrue();
    assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
    assertThat(registry.used("a")).isNull();
  }

  @Test
  void lockAgain_afterTheLoss_throwsUntilItIsUnlocked() throws InterruptedException {
    Lock lock = registry.obtain("a");
    lock.lock();
    cluster.revoke("a");
    assertThat(lost.await(10, TimeUnit.SECONDS)).isTrue();
    assertThatThrownBy(lock::tryLock).isInstanceOf(LockLostException.class);
    assertThatThrownBy(lock::lock).isInstanceOf(LockLostException.class);
    assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
    assertThat(lock.tryLock()).isTrue();
    lock.unlock();
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
  }

  @Test
  void leader_whoseLockIsLost_stepsDownAndCanLeadAgain() {
    var first = new LockRegistryLeaderInitiator(registry, new DefaultCandidate("first", "lead"));
    first.start();
    try {
      Eventually.holds("it leads", () -> first.getContext().isLeader());
      var next =
          CompletableFuture.supplyAsync(() -> otherProcess.lock("lead", Duration.ofMinutes(1)));
      Eventually.holds(
          "another process has the lock",
          () -> {
            cluster.holders().getOrDefault("lead", List.of()).stream()
                .filter(holder -> holder.startsWith("first/"))
                .forEach(holder -> cluster.revoke("lead"));
            return next.isDone();
          });
      Eventually.holds("it has stepped down", () -> !first.getContext().isLeader());
      next.join().close();
      Eventually.holds("it leads again", () -> first.getContext().isLeader());
    } finally {
      first.stop();
    }
  }

  @Test
  void waitingThread_getsTheLockAfterTheLastUnlock() throws InterruptedException {
    Lock lock = registry.obtain("a");
    lock.lockInterruptibly();
    lock.lockInterruptibly();
    var holders = cluster.holders();
    var other = CompletableFuture.runAsync(lock::lock);
    lock.unlock();
    assertThat(cluster.holders()).isEqualTo(holders);
    assertThat(CompletableFuture.supplyAsync(lock::tryLock).join()).isFalse();
    assertThat(other).isNotDone();
    lock.unlock();
    assertThat(other).succeedsWithin(30, TimeUnit.SECONDS);
  }

  @Test
  void interruptedThread_thatDoesNotAskForInterrupts_getsTheLockAndKeepsItsFlag() {
    Thread.currentThread().interrupt();
    assertThat(registry.obtain("a").tryLock()).isTrue();
    registry.obtain("b").lock();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(cluster.holders()).containsOnlyKeys("a", "b");
  }

  @Test
  void keyWithAnotherTextInEachProcess_isRefused() {
    assertThatThrownBy(() -> registry.obtain(new Object())).hasMessageContaining("toString");
  }

  @Test
  void interruptedThread_unlocksAndKeepsItsFlag() {
    registry.obtain("a").lock();
    Thread.currentThread().interrupt();
    registry.obtain("a").unlock();
    assertThat(Thread.interrupted()).isTrue();
    Eventually.holds("it is released", () -> cluster.holders().isEmpty());
  }

  @Test
  void interruptWhileItWaits_lockGoesOnAndKeepsTheFlag() throws Exception {
    FutureTask<Boolean> waiter =
        new FutureTask<>(() -> {
          registry.obtain("a").lock();
          return Thread.interrupted();
        });
    interruptWhileTheLockIsHeld(waiter);
    assertThat(waiter.get(30, TimeUnit.SECONDS)).isTrue();
    assertThat(otherProcess.tryLock("a")).isEmpty();
  }

  @Test
  void interruptJustBeforeTheGrant_leavesNoLockBehind() throws Exception {
    FutureTask<Boolean> waiter =
        new FutureTask<>(() -> {
          try {
            registry.obtain("a").tryLock(Long.MAX_VALUE, TimeUnit.DAYS);
            registry.obtain("a").unlock();
            return true;
          } catch (InterruptedException e) {
            return false;
          }
        });
    interruptWhileTheLockIsHeld(waiter);
    waiter.get(30, TimeUnit.SECONDS);
    Eventually.holds("nobody holds it", () -> cluster.holders().isEmpty());
  }

  private void interruptWhileTheLockIsHeld(Runnable waiter) {
    var held = otherProcess.tryLock("a").orElseThrow();
    Thread thread = new Thread(waiter);
    thread.start();
    Eventually.holds("it waits", () -> thread.getState().name().endsWith("WAITING"));
    thread.interrupt();
    held.close();
  }

  @Test
  void keyThatIsNoNameOfTheCluster_isLockedAllTheSame() {
    var other = new SelarasLockRegistry(otherProcess);
    for (String key : List.of("", "two\nlines", "x".repeat(300), "x".repeat(301))) {
      assertThat(registry.obtain(key).tryLock()).isTrue();
      assertThat(other.obtain(key).tryLock()).isFalse();
    }
  }

  @Test
  void interruptedThread_getsNoLock() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(registry.obtain("a")::lockInterruptibly)
        .isInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
    assertThat(registry.used("a")).isNull();
  }
}
