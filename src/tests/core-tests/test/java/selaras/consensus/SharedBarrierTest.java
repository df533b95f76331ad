package selaras.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SharedBarrierTest {
  private final List<CompletableFuture<Void>> begun = new ArrayList<>();
  private final SharedBarrier shared =
      new SharedBarrier(() -> {
        begun.add(new CompletableFuture<>());
        return begun.get(begun.size() - 1);
      });

  @Test
  void await_duringAnotherBarrier_sharesTheNextOne() {
    CompletableFuture<Void> first = shared.await();
    CompletableFuture<Void> second = shared.await();
    CompletableFuture<Void> third = shared.await();
    assertThat(begun).hasSize(1);
    begun.get(0).complete(null);
    assertThat(first).isCompleted();
    assertThat(second).isNotDone();
    assertThat(begun).hasSize(2);
    begun.get(1).complete(null);
    assertThat(second).isCompleted();
    assertThat(third).isCompleted();
    assertThat(begun).hasSize(2);
  }

  @Test
  void await_barrierCannotStart_failsAndLaterOnesStartAgain() {
    AtomicInteger tries = new AtomicInteger();
    SharedBarrier failing =
        new SharedBarrier(() -> {
          if (tries.getAndIncrement() == 0) {
            throw new IllegalStateException("the log is closed");
          }
          return CompletableFuture.completedFuture(null);
        });
    assertThat(failing.await()).isCompletedExceptionally();
    assertThat(failing.await()).isCompleted();
  }

  @Test
  void await_afterAllHaveEnded_beginsAnew() {
    shared.await();
    begun.get(0).complete(null);
    CompletableFuture<Void> later = shared.await();
    assertThat(begun).hasSize(2);
    assertThat(later).isNotDone();
  }

  @Test
  void await_currentBarrierFails_nextFailsTooAndLaterOnesStartAgain() {
    shared.await();
    CompletableFuture<Void> second = shared.await();
    begun.get(0).completeExceptionally(new ConsensusException.NoQuorum("none"));
    assertThat(second).isCompletedExceptionally();
    assertThat(begun).hasSize(1);
    shared.await();
    assertThat(begun).hasSize(2);
  }
}
