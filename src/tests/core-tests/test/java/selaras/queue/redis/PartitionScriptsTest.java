package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import selaras.async.Futures;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.store.StoreUnavailableException;

class PartitionScriptsTest {

  private static final RuntimeException BUSY = new QueueBusyException("busy");
  private static final RuntimeException DOWN = new StoreUnavailableException("down", false, null);
  private static final int NONE = -1;

  private final List<CompletableFuture<Void>> begun = new ArrayList<>();

  /** Runs three parts, each of which begins only after the previous one has ended. */
  private CompletableFuture<Void> run() {
    Map<Partition, Integer> parts = new LinkedHashMap<>();
    for (int i = 0; i < 3; i++) {
      parts.put(new Partition("orders", i), i);
    }
    return PartitionScripts.inTurn(
        parts,
        (partition, index) -> {
          assertThat(begun).hasSize(index).allMatch(CompletableFuture::isDone);
          begun.add(new CompletableFuture<>());
          return begun.get(index);
        });
  }

  private void runFailing(int failing, RuntimeException failure) {
    CompletableFuture<Void> all = run();
    for (int i = 0; i < begun.size(); i++) {
      assertThat(all).isNotDone();
      if (i == failing) {
        begun.get(i).completeExceptionally(failure);
      } else {
        begun.get(i).complete(null);
      }
    }
    Futures.await(all);
  }

  private static CompletableFuture<String> ok() {
    return CompletableFuture.completedFuture("ok");
  }

  @Test
  void limited_hotQueueFull_refusedUntilACallEndsWhileOthersAreServed() {
    PartitionScripts scripts = new PartitionScripts(null, 2, null);
    CompletableFuture<String> first = new CompletableFuture<>();
    scripts.limited("hot", false, () -> first);
    scripts.limited("hot", false, CompletableFuture::new);

    assertThat(scripts.limited("cold", false, PartitionScriptsTest::ok)).isCompletedWithValue("ok");
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(scripts.limited("hot", false, PartitionScriptsTest::ok)::join)
          .hasCauseInstanceOf(QueueBusyException.class);
    }
    first.complete("done");
    assertThat(scripts.limited("hot", false, PartitionScriptsTest::ok)).isCompletedWithValue("ok");
  }

  @Test
  void limited_newWorkIsAtItsLimit_finishingCallsHaveTheirOwn() {
    PartitionScripts scripts = new PartitionScripts(null, 1, null);
    scripts.limited("hot", false, CompletableFuture::new);
    for (int i = 0; i < 10; i++) {
      assertThat(scripts.<String>limited("hot", true, CompletableFuture::new)).isNotDone();
    }
    assertThat(scripts.limited("hot", true, PartitionScriptsTest::ok)).isCompletedExceptionally();
  }

  @Test
  void limited_answerIsThere_turnIsOver() {
    PartitionScripts scripts = new PartitionScripts(null, 1, null);
    CompletableFuture<String> first = new CompletableFuture<>();
    var second =
        scripts
            .limited("hot", false, () -> first)
            .thenCompose(done -> scripts.limited("hot", false, () -> ok()));
    first.complete("done");
    assertThat(second).isCompletedWithValue("ok");
  }

  @Test
  void limited_callFails_givesItsTurnBack() {
    PartitionScripts scripts = new PartitionScripts(null, 1, null);
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(scripts.limited("hot", false, () -> failing(List.<String>of()))::join)
          .hasCauseInstanceOf(NoSuchElementException.class);
    }
    assertThat(scripts.limited("hot", false, PartitionScriptsTest::ok)).isCompletedWithValue("ok");
  }

  private static CompletableFuture<String> failing(List<String> nothing) {
    return CompletableFuture.completedFuture(nothing.iterator().next());
  }

  @Test
  void inTurn_noneFails_oneAfterTheOther() {
    runFailing(NONE, BUSY);
    assertThat(begun).hasSize(3);
  }

  @Test
  void inTurn_firstPartFails_asItSays() {
    assertThatThrownBy(() -> runFailing(0, BUSY)).isSameAs(BUSY);
    begun.clear();
    assertThatThrownBy(() -> runFailing(0, DOWN)).isSameAs(DOWN);
  }

  @Test
  void inTurn_laterPartFails_mayHaveHappened() {
    assertMayHaveHappened(BUSY);
    assertMayHaveHappened(DOWN);
  }

  private void assertMayHaveHappened(RuntimeException failure) {
    begun.clear();
    assertThatThrownBy(() -> runFailing(1, failure))
        .isInstanceOf(StoreUnavailableException.class)
        .hasCause(failure)
        .extracting(e -> ((StoreUnavailableException) e).mayHaveHappened())
        .isEqualTo(true);
    assertThat(begun).hasSize(2);
  }

  @Test
  void inTurn_waitedForAndBusyAfterTheFirst_mayHaveHappened() {
    List<Partition> done = new ArrayList<>();
    List<Partition> parts = List.of(new Partition("orders", 0), new Partition("orders", 1));
    assertThatThrownBy(() ->
            PartitionCalls.inTurn(
                parts,
                () -> !done.isEmpty(),
                partition -> {
                  if (partition.index() == 1) {
                    throw BUSY;
                  }
                  done.add(partition);
                }))
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isTrue());
  }
}
