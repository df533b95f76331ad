package selaras.async;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PiggybackTest {
  private record Timer(Duration delay, Runnable task) {}

  private long millis;
  private final List<Timer> timers = new ArrayList<>();
  private Piggyback piggyback =
      new Piggyback(
          () -> millis * 1_000_000,
          nanos -> task -> timers.add(new Timer(Duration.ofNanos(nanos), task)));

  private void send(long takesMillis) {
    var stored = new CompletableFuture<String>();
    var sent = piggyback.carry(() -> stored);
    millis += takesMillis;
    stored.complete("stored");
    assertThat(sent).isCompletedWithValue("stored");
  }

  private void sendSteadily() {
    send(6);
    send(6);
  }

  private CompletableFuture<String> ride() {
    return piggyback.ride(() -> completedFuture("done"));
  }

  @Test
  void call_betweenSteadySends_goesWithTheNext() {
    sendSteadily();
    var call = ride();
    assertThat(call).isNotDone();
    send(6);
    assertThat(call).isCompletedWithValue("done");
  }

  @Test
  void call_afterAnOccasionalSendOrAPause_isNotHeld() {
    send(6);
    millis += 6;
    send(6);
    assertThat(ride()).isCompleted();
    sendSteadily();
    millis += 6;
    assertThat(ride()).isCompleted();
  }

  @Test
  void calls_goAlone_onceTheNextSendIsOverdue() {
    sendSteadily();
    var carried = ride();
    send(6);
    var calls = List.of(ride(), ride());
    timers.getFirst().task().run();
    assertThat(carried).isCompleted();
    assertThat(calls).noneMatch(CompletableFuture::isDone);

    assertThat(timers.getLast().delay()).hasMillis(6);
    timers.getLast().task().run();
    assertThat(calls).allMatch(CompletableFuture::isDone);
  }

  @Test
  void heldCalls_areBoundedInTimeAndNumber() {
    send(15);
    send(0);
    for (int i = 0; i < Piggyback.MAX_HELD; i++) {
      assertThat(ride()).isNotDone();
    }
    assertThat(ride()).isCompleted();
    assertThat(timers).extracting(Timer::delay).containsExactly(Piggyback.MAX_INTERVAL);
  }

  @Test
  void callThatThrows_failsNeitherTheSendNorOtherCalls() {
    sendSteadily();
    var failing =
        piggyback.ride(() -> {
          throw new IllegalStateException("as a test");
        });
    var other = ride();
    send(6);
    assertThat(failing).isCompletedExceptionally();
    assertThat(other).isCompleted();
  }

  @Test
  void disabled_holdsNothing() {
    piggyback = Piggyback.disabled();
    sendSteadily();
    assertThat(ride()).isCompleted();
  }
}
