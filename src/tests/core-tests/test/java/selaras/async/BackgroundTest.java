package selaras.async;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

final class BackgroundTest {
  private static final Duration PAUSE = Duration.ofMillis(1);
  private static final Duration BOUND = Duration.ofMinutes(1);

  /** Only the web server runs this task, so no other test here affects its metric. */
  private static final Task TASK = Task.HANGUPS;

  private final Background background = Background.serial();
  private final AtomicInteger count = new AtomicInteger();
  private Rounds rounds;

  @AfterEach
  void close() {
    background.close();
  }

  @Test
  void hungWork_delaysNoOtherComponent() {
    var end = new CompletableFuture<Void>();
    try (var hung = Background.parallel()) {
      IntStream.range(0, 100).forEach(any -> hung.after(Duration.ZERO, end::join));
      background.repeat(TASK, PAUSE, count::incrementAndGet);
      Eventually.holds("the task runs", () -> count.get() > 3);
    } finally {
      end.complete(null);
    }
  }

  @Test
  void failingRounds_areRepeated_andAgeTheMetricUntilOneSucceeds() {
    var mended = new CompletableFuture<Void>();
    background
        .standby(
            TASK,
            PAUSE,
            () -> {
              count.incrementAndGet();
              if (!mended.isDone()) {
                throw new NoClassDefFoundError("expected by the test");
              }
              return false;
            })
        .wake();
    Eventually.holds("it is repeated", () -> count.get() > 100);
    assertThat(age()).isGreaterThan(0.1);
    mended.complete(null);
    Eventually.holds("it sleeps", () -> age() == 0);
    background.close();
    assertThat(Rounds.secondsSinceSuccess()).doesNotContainKey(TASK.label());
  }

  @Test
  void standby_runsWhileWorkIsLeft_andLosesNoWakeDuringItsLastRound() {
    rounds =
        background.standby(
            TASK,
            PAUSE,
            () -> {
              if (count.incrementAndGet() == 2) {
                rounds.wake();
                rounds.wake();
              }
              return count.get() == 1;
            });
    rounds.wake();
    Eventually.holds("it sleeps again", () -> count.get() > 0 && age() == 0);
    assertThat(count).hasValue(3);
  }

  @Test
  void closeWith_finishesTheWorkInOrder_andDropsLaterWork() throws InterruptedException {
    List<Integer> done = new CopyOnWriteArrayList<>();
    IntStream.range(0, 100).forEach(it -> background.execute(() -> done.add(it)));
    background.closeWith(() -> done.add(100));
    background.execute(() -> done.add(101));
    assertThat(background.awaitIdle(BOUND)).isTrue();
    assertThat(done).hasSize(101).isSorted();
  }

  @Test
  void close_interrupts_andDropsWaitingWork() throws InterruptedException {
    background.execute(() -> {
      count.incrementAndGet();
      new StopSignal().isGivenWithin(Long.MAX_VALUE);
    });
    background.execute(count::incrementAndGet);
    Eventually.holds("it has begun", () -> count.get() == 1);
    background.close();
    assertThat(background.awaitIdle(BOUND)).isTrue();
    assertThat(count).hasValue(1);
  }

  @Test
  void manual_listsEveryTask() throws IOException {
    assertThat(Files.readAllLines(Path.of("docs/internals/background.md")))
        .filteredOn(it -> it.startsWith("| `"))
        .containsExactlyElementsOf(
            Stream.of(Task.values())
                .map(it -> "| `%s` | %s | %s |".formatted(it.label(), it.purpose(), it.cadence()))
                .toList());
  }

  private static double age() {
    return Rounds.secondsSinceSuccess().get(TASK.label());
  }
}
