package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.client.LockSpec.exclusive;
import static selaras.client.LockSpec.permits;
import static selaras.client.LockSpec.shared;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import selaras.client.HeldLock;
import selaras.client.LockChange;
import selaras.client.LockSpec;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.exceptions.LockTimeoutException;
import selaras.client.exceptions.RefusedException;
import selaras.testing.Eventually;

/** Tests of all kinds of locks, and of the order in which they are granted. */
interface LockCases extends ContractCluster {
  Duration MOMENT = Duration.ofMillis(50);

  @Test
  default void lock_isForOne_andItsTokenGrows() {
    String name = name("door");
    HeldLock first = one().lock(name, Duration.ofDays(1_000_000)); // a wait without limit
    assertThat(first.isHeld()).isTrue();
    assertThat(one().tryLock(name)).isEmpty();
    assertThat(two().tryLock(name)).isEmpty();
    assertThatThrownBy(() -> two().lock(name, MOMENT)).isInstanceOf(LockTimeoutException.class);
    first.close();
    try (HeldLock next = two().lock(name, WAIT);
        HeldLock other = one().lock(name("window"), WAIT)) {
      assertThat(next.token()).isGreaterThan(first.token());
      assertThat(other.token()).isGreaterThan(next.token());
    }
  }

  /** The released lock must not be granted to a caller of the closed client. */
  @Test
  default void close_whileItsOwnThreadsWait_leavesTheResourceToOthers() {
    String name = name("left");
    Selaras leaving = connect(Options.defaults().withLease(Duration.ofSeconds(60)));
    leaving.lock(shared(name), WAIT);
    CompletableFuture<?> waiting = new CompletableFuture<>();
    new Thread(
            () -> {
              try {
                leaving.lock(name, WAIT);
              } catch (RuntimeException e) {
                waiting.completeExceptionally(e);
              }
            })
        .start();
    Eventually.holds("in line", WAIT, () -> !isFree(shared(name)));

    leaving.close();

    assertThat(waiting)
        .failsWithin(Duration.ofSeconds(5))
        .withThrowableOfType(ExecutionException.class);
    try (HeldLock next = two().lock(name, Duration.ofSeconds(10))) {
      assertThat(next.isHeld()).isTrue();
    }
  }

  @Test
  default void shared_isForAllReaders_butNobodyPassesAWriterInLine() {
    LockSpec page = shared(name("page"));
    HeldLock reader = one().lock(page, WAIT);
    HeldLock other = two().lock(page, WAIT);
    CompletableFuture<HeldLock> writer = waiting(name("page"));
    assertThat(two().tryLock(page, Duration.ZERO)).isEmpty();
    reader.close();
    assertThat(writer).isNotDone();
    other.close();
    writer.join().close();
    two().lock(page, WAIT).close();
  }

  /** Requests an exclusive lock with the second client, and returns when the request is queued. */
  private CompletableFuture<HeldLock> waiting(String name) {
    CompletableFuture<HeldLock> lock = new CompletableFuture<>();
    Thread thread = new Thread(() -> lock.complete(two().lock(name, WAIT)));
    thread.start();
    Eventually.holds("in line", WAIT, () -> !isFree(shared(name)));
    return lock;
  }

  private boolean isFree(LockSpec spec) {
    Optional<HeldLock> free = one().tryLock(spec, Duration.ZERO);
    free.ifPresent(HeldLock::close);
    return free.isPresent();
  }

  @Test
  default void permits_areAsManyAsNamed() {
    String name = name("printers");
    HeldLock two = one().lock(permits(name, 2, 3), WAIT);
    assertThat(two().tryLock(permits(name, 2, 3), Duration.ZERO)).isEmpty();
    try (HeldLock last = two().lock(permits(name, 1, 3), WAIT)) {
      assertThat(last.isHeld()).isTrue();
      assertThat(one().tryLock(permits(name, 1, 3), Duration.ZERO)).isEmpty();
      assertThatThrownBy(() -> one().lock(permits(name, 1, 4), WAIT))
          .isInstanceOfSatisfying(
              RefusedException.class, e -> assertThat(e.type()).isEqualTo("permits-differ"));
    }
    two.close();
    two().lock(permits(name, 3, 3), WAIT).close();
  }

  @Test
  default void all_areHeldTogether_andNoneOfThemInLine() {
    LockSpec both = LockSpec.all(exclusive(name("from")), shared(name("to")));
    HeldLock to = one().lock(name("to"), WAIT);
    assertThat(two().tryLock(both, Duration.ZERO)).isEmpty();
    one().lock(name("from"), WAIT).close();
    to.close();
    try (HeldLock transfer = two().lock(both, WAIT)) {
      assertThat(transfer.isHeld()).isTrue();
      assertThat(one().tryLock(name("from"))).isEmpty();
      assertThat(one().tryLock(name("to"))).isEmpty();
      one().lock(shared(name("to")), WAIT).close();
    }
    one().lock(name("from"), WAIT).close();
  }

  @Test
  default void lock_severalWait_firstComeFirstServed() {
    String name = name("line");
    List<Integer> served = new CopyOnWriteArrayList<>();
    LockWatch watch = new LockWatch(one(), name);
    HeldLock first = one().lock(name, WAIT);
    for (int number = 0; number < 3; number++) {
      int place = number;
      new Thread(
              () -> {
                try (HeldLock lock = two().lock(name, WAIT)) {
                  served.add(lock.isHeld() ? place : -1);
                }
              })
          .start();
      Eventually.holds("in line", WAIT, () -> watch.count(LockChange.Kind.QUEUED) == place + 1);
    }
    first.close();
    Eventually.holds("all served", WAIT, () -> served.size() == 3);
    assertThat(served).containsExactly(0, 1, 2);
    watch.close();
  }
}
