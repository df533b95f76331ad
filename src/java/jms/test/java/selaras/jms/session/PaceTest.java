package selaras.jms.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PaceTest {
  private static final long MILLISECOND = 1_000_000;

  private final Pace pace = new Pace();
  private long now;

  private int aheadAfter(int messages, long nanosEach, int chars) {
    for (int i = 0; i < messages; i++) {
      pace.taken(chars, now);
      now += nanosEach;
      pace.asked(now);
      now += 1_000 * MILLISECOND; // the wait for the next message
    }
    return pace.ahead(false);
  }

  @Test
  void ahead_growsWithTheMessagesTaken_upToALimit() {
    assertThat(aheadAfter(8, 1_000, 10)).isZero();
    assertThat(aheadAfter(10, 1_000, 10)).isEqualTo(10);
    assertThat(aheadAfter(2_000, 1_000, 10)).isEqualTo(1_000);
  }

  @Test
  void ahead_followsTheTimeOfAMessage() {
    assertThat(aheadAfter(300, 5 * MILLISECOND, 10)).isEqualTo(5);
    assertThat(aheadAfter(300, 30 * MILLISECOND, 10)).isZero();
  }

  @Test
  void ahead_growsAlthoughAcknowledgementsAreSlow() {
    for (int i = 0; i < 10; i++) {
      pace.taken(10, now);
      now += 300 * MILLISECOND + 1_000;
      pace.waitedForCluster(300 * MILLISECOND, now);
      pace.asked(now);
    }
    assertThat(pace.ahead(false)).isEqualTo(2);
  }

  @Test
  void ahead_afterOneBreak_isZero() {
    aheadAfter(300, 1_000, 10);
    assertThat(aheadAfter(1, 100 * MILLISECOND, 10)).isZero();
  }

  @Test
  void ahead_ofLargeMessages_isFew() {
    assertThat(aheadAfter(300, 1_000, 1 << 20)).isEqualTo(8);
  }

  @Test
  void listener_fetchesAheadAfterTwoMessages_unlessTheyWereSlow() {
    assertThat(aheadOfListener(1, 1_000)).isZero();
    assertThat(aheadOfListener(2, 1_000)).isEqualTo(8);
    assertThat(aheadOfListener(2, 30_000_000)).isZero();
    assertThat(aheadOfListener(200, 1_000)).isEqualTo(Pace.MAX_AHEAD);
  }

  private static int aheadOfListener(int messages, long nanosEach) {
    Pace its = new Pace();
    for (int i = 0; i < messages; i++) {
      its.taken(10, i * nanosEach);
      its.asked((i + 1) * nanosEach);
    }
    return its.ahead(true);
  }
}
