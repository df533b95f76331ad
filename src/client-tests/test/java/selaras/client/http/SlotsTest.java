package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SlotsTest {
  /** Tests the case that thousands of callers have given up before their turn comes. */
  @Test
  void leave_manyWaitThatEndAtOnce_allBeginWithoutADeepStack() {
    Slots slots = new Slots(1);
    AtomicInteger begun = new AtomicInteger();
    slots.enter(() -> {});
    for (int i = 0; i < 100_000; i++) {
      slots.enter(
          () -> {
            begun.incrementAndGet();
            slots.leave();
          });
    }
    assertThat(begun).hasValue(0);

    slots.leave();

    assertThat(begun).hasValue(100_000);
  }

  @Test
  void taskThrows_theLineGoesOn() {
    Slots slots = new Slots(1);
    AtomicInteger begun = new AtomicInteger();
    slots.enter(() -> {});
    slots.enter(
        () -> {
          slots.leave();
          throw new IllegalStateException("as a test");
        });
    slots.enter(begun::incrementAndGet);
    slots.leave();
    assertThat(begun).hasValue(1);
  }
}
