package selaras.client.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.HeldLock;
import selaras.client.Selaras;
import selaras.testing.Eventually;

/** The behavior that ShedLock expects of each lock provider. */
public abstract class ShedLockContract {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final List<Selaras> clients = new ArrayList<>();
  private final String task = "task-" + System.nanoTime();
  private Selaras one;
  private Selaras two;

  /** Creates a new client. All clients belong to the same cluster. */
  protected abstract Selaras connect();

  @AfterEach
  final void close() {
    clients.forEach(Selaras::close);
  }

  private Selaras one() {
    one = one == null ? client() : one;
    return one;
  }

  private Selaras two() {
    two = two == null ? client() : two;
    return two;
  }

  private Selaras client() {
    Selaras client = connect();
    clients.add(client);
    return client;
  }

  private static Optional<SimpleLock> lock(Selaras node, String name, Duration most, Duration min) {
    return new SelarasLockProvider(node)
        .lock(new LockConfiguration(ClockProvider.now(), name, most, min));
  }

  @Test
  final void nameThatIsTooLong_isRefusedAndNotTakenForLocked() {
    assertThatThrownBy(() -> lock(one(), "x".repeat(300), LONG, Duration.ZERO))
        .hasMessageContaining("256");
  }

  /** A brief lock whose time is over when its grant arrives is rightly not returned. */
  private SimpleLock locked(Duration atMost, Duration atLeast) {
    while (true) {
      long asked = System.nanoTime();
      Optional<SimpleLock> lock = lock(one(), task, atMost, atLeast);
      if (lock.isPresent() || !hasPassed(atMost.dividedBy(2), asked)) {
        return lock.orElseThrow();
      }
      freeAfter(asked);
    }
  }

  private boolean isFree() {
    Optional<HeldLock> free = two().tryLock(task);
    free.ifPresent(HeldLock::close);
    return free.isPresent();
  }

  /**
   * Blocks until another client can acquire the lock, and returns the time since the given moment.
   */
  private Duration freeAfter(long begun) {
    two().lock(task, WAIT).close();
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  /** On a slow machine, a short time can be over before the next call of a test. */
  private static boolean hasPassed(Duration time, long begun) {
    return System.nanoTime() - begun >= time.toNanos();
  }

  @Test
  void lock_isHeldUntilUnlocked_againAndAgain() {
    for (int time = 0; time < 10; time++) {
      SimpleLock lock = locked(LONG, Duration.ZERO);
      assertThat(lock(one(), task, LONG, Duration.ZERO)).isEmpty();
      assertThat(lock(two(), task, LONG, Duration.ZERO)).isEmpty();
      lock.unlock();
    }
    assertThat(isFree()).isTrue();
  }

  @Test
  void lock_ofAnotherName_isAnotherLock() {
    SimpleLock lock = locked(LONG, Duration.ZERO);
    SimpleLock other = lock(two(), task + "/other", LONG, Duration.ZERO).orElseThrow();
    lock.unlock();
    assertThat(lock(one(), task + "/other", LONG, Duration.ZERO)).isEmpty();
    other.unlock();
  }

  @Test
  void lock_taskIsNotDone_endsAfterAtMost() {
    long begun = System.nanoTime();
    locked(SHORT, Duration.ZERO);
    assertThat(freeAfter(begun)).isBetween(SHORT, WAIT.dividedBy(3));
    locked(Duration.ZERO, Duration.ZERO);
    assertThat(freeAfter(begun)).isLessThan(WAIT);
  }

  @Test
  void lock_processEnds_lastsForAtMost() {
    long begun = System.nanoTime();
    locked(SHORT.multipliedBy(3), Duration.ZERO);
    one().close();
    assertThat(freeAfter(begun)).isGreaterThanOrEqualTo(SHORT.multipliedBy(3));
  }

  @Test
  void unlock_early_nobodyGetsItBeforeAtLeast() {
    long begun = System.nanoTime();
    locked(LONG, SHORT.multipliedBy(3)).unlock();
    one().close();
    Optional<SimpleLock> rival = lock(two(), task, LONG, Duration.ZERO);
    assertThat(rival.isEmpty() || hasPassed(SHORT.multipliedBy(3), begun)).isTrue();
    rival.ifPresent(SimpleLock::unlock);
    assertThat(freeAfter(begun)).isBetween(SHORT.multipliedBy(3), WAIT);
  }

  @Test
  void unlock_afterAtMost_leavesTheLockToItsNextHolder() {
    SimpleLock late = locked(SHORT, SHORT);
    try (HeldLock next = two().lock(task, WAIT)) {
      late.unlock();
      assertThat(lock(one(), task, LONG, Duration.ZERO)).isEmpty();
      assertThat(next.isHeld()).isTrue();
    }
  }

  @Test
  void extend_lastsLonger_andReplacesTheLock() throws InterruptedException {
    List<SimpleLock> both =
        Eventually.found(
            "an extension before the lock ends",
            WAIT,
            () -> {
              SimpleLock brief = locked(SHORT.multipliedBy(3), Duration.ZERO);
              return brief.extend(LONG, Duration.ZERO).map(next -> List.of(brief, next));
            });
    SimpleLock lock = both.get(0);
    SimpleLock longer = both.get(1);
    Thread.sleep(SHORT.multipliedBy(4));
    assertThat(isFree()).isFalse();
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> lock.extend(LONG, LONG)).isInstanceOf(IllegalStateException.class);
    longer.unlock();
    assertThat(isFree()).isTrue();
    assertThatThrownBy(() -> longer.extend(LONG, LONG)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void extend_withAtLeast_countsFromThen() {
    SimpleLock lock = locked(LONG, Duration.ZERO);
    long begun = System.nanoTime();
    lock.extend(LONG, SHORT.multipliedBy(3)).orElseThrow().unlock();
    assertThat(!isFree() || hasPassed(SHORT.multipliedBy(3), begun)).isTrue();
    assertThat(freeAfter(begun)).isBetween(SHORT.multipliedBy(3), WAIT);
  }

  @Test
  void extend_afterAtMost_isRefusedAndLeavesNothing() throws InterruptedException {
    SimpleLock lock = locked(SHORT, Duration.ZERO);
    Thread.sleep(SHORT.plusMillis(1));
    assertThat(lock.extend(LONG, Duration.ZERO)).isEmpty();
    assertThat(freeAfter(System.nanoTime())).isLessThan(WAIT);
  }

  @Test
  void executor_twoNodesAtOnce_taskRunsOnOne() {
    AtomicInteger runs = new AtomicInteger();
    LockConfiguration job = new LockConfiguration(ClockProvider.now(), task, LONG, LONG);
    for (Selaras node : List.of(one(), two())) {
      new DefaultLockingTaskExecutor(new SelarasLockProvider(node))
          .executeWithLock((Runnable) runs::incrementAndGet, job);
    }
    assertThat(runs).hasValue(1);
  }

  /**
   * The counter is not volatile, so the lock has to make the change of one thread visible to the
   * next.
   */
  @Test
  void lock_manyThreads_oneAtATime() throws Exception {
    int[] counter = {0};
    List<Future<?>> workers = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(6);
    for (int worker = 0; worker < 6; worker++) {
      Selaras node = worker % 2 == 0 ? one() : two();
      workers.add(threads.submit(() -> count(node, counter)));
    }
    for (Future<?> worker : workers) {
      worker.get();
    }
    threads.shutdown();
    assertThat(counter[0]).isEqualTo(6 * 10);
  }

  private void count(Selaras node, int[] counter) {
    for (int done = 0; done < 10; ) {
      Optional<SimpleLock> lock = lock(node, task, LONG, Duration.ZERO);
      if (lock.isPresent()) {
        int before = counter[0];
        Thread.onSpinWait();
        counter[0] = before + 1;
        lock.get().unlock();
        done++;
      }
    }
  }
}
