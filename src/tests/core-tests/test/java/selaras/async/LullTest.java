package selaras.async;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

final class LullTest {
  private static final Duration PAUSE = Duration.ofMillis(2);

  /** Only the web server runs this task, so its metric tells whether it sleeps. */
  private static final Task TASK = Task.TOKEN_FILE;

  private final Background background = Background.serial();
  private final Lull lull = new Lull(PAUSE);
  private final AtomicInteger rounds = new AtomicInteger();

  @AfterEach
  void close() {
    background.close();
  }

  @Test
  void task_sleepsWhileTheMarkStays_andRunsForEachChangeOrFailedProbe() {
    lull.follow(background, TASK, PAUSE, rounds::incrementAndGet);
    int asleep = roundsUntilAsleep("a");
    lull.observe("a", System.nanoTime());
    assertThat(isAsleep()).isTrue();

    int afterChange = roundsUntilAsleep("b");
    assertThat(afterChange).isGreaterThan(asleep);

    lull.end();
    Eventually.holds("it runs without a probe", () -> rounds.get() > afterChange + 10);
  }

  @Test
  void task_withADeadline_keepsRunning() {
    assertKeepsRunning(PAUSE, () -> rounds.incrementAndGet() > 0);
  }

  @Test
  void task_thatRunsMoreOftenThanTheProbe_keepsRunning() {
    assertKeepsRunning(PAUSE.dividedBy(2), () -> rounds.incrementAndGet() < 0);
  }

  @Test
  void task_thatFails_keepsRunning() {
    assertKeepsRunning(
        PAUSE,
        () -> {
          throw new IllegalStateException("round " + rounds.incrementAndGet());
        });
  }

  @Test
  void reading_staysCurrent_onlyIfItBeganAfterTheLastChange() {
    long before = System.nanoTime() - 1;
    lull.observe("a", before);
    long after = System.nanoTime();
    long probedAt = after + 1000;
    lull.observe("a", probedAt);

    assertThat(lull.currentUntil(before)).isEqualTo(before);
    assertThat(lull.currentUntil(after)).isEqualTo(probedAt);
    assertThat(lull.currentUntil(probedAt + 1)).isEqualTo(probedAt + 1);

    lull.observe("b", probedAt);
    assertThat(lull.currentUntil(after)).isEqualTo(after);
  }

  private void assertKeepsRunning(Duration pause, BooleanSupplier round) {
    lull.observe("a", System.nanoTime());
    lull.observe("a", System.nanoTime() + Duration.ofMinutes(1).toNanos());
    lull.repeat(background, TASK, pause, round);
    Eventually.holds("it keeps running", () -> rounds.get() > 10);
  }

  private int roundsUntilAsleep(String mark) {
    Eventually.holds(
        "the task sleeps",
        () -> {
          lull.observe(mark, System.nanoTime());
          return isAsleep();
        });
    return rounds.get();
  }

  private static boolean isAsleep() {
    return Rounds.secondsSinceSuccess().get(TASK.label()) == 0;
  }
}
