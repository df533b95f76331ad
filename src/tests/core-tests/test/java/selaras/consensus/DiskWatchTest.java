package selaras.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DiskWatchTest {
  private final DiskWatch watch = new DiskWatch();

  private long stalledAt(long millis, long written, long last) {
    return watch.stalledFor(written, last, millis * 1_000_000) / 1_000_000;
  }

  @Test
  void stall_excludesIdleTime_andLastsUntilTheDiskWrites() {
    assertThat(stalledAt(0, 7, 7)).isZero();
    assertThat(stalledAt(10_000, 7, 9)).isEqualTo(100);
    assertThat(stalledAt(11_400, 7, 12)).isEqualTo(1_500);
    assertThat(stalledAt(11_500, 8, 12)).isZero();
  }

  @Test
  void stall_withNothingWrittenYet_beginsAtTheFirstCheck() {
    assertThat(stalledAt(10_000, -1, 0)).isZero();
    assertThat(stalledAt(11_600, -1, 0)).isEqualTo(1_600);
  }

  @Test
  void slowDisk_doesNotStall() {
    for (int entry = 0; entry < 20; entry++) {
      assertThat(stalledAt(entry * 1_400L, entry, 1_000)).isZero();
    }
  }
}
