package selaras.client.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LeaseTest {
  private static final Duration LENGTH = Duration.ofSeconds(20);

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5); // close to an overflow
  private final AtomicLong wallMillis = new AtomicLong();
  private final SleepAwareClock clock = new SleepAwareClock(nanos::get, wallMillis::get);
  private final Lease lease = new Lease(LENGTH, clock, clock.getAsLong());
  private final List<LossReason> told = new ArrayList<>();

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
    wallMillis.addAndGet(time.toMillis());
  }

  @Test
  void isHeld_timeIsOver_isTrueUntilJustBeforeAndTellsThenFirst() {
    lease.onLost(told::add);
    pass(Duration.ofSeconds(18));
    assertThat(lease.isHeld()).isTrue();

    pass(Duration.ofMillis(1_500));

    assertThat(lease.isHeld()).isFalse();
    assertThat(told).containsExactly(LossReason.LEASE_EXPIRED);
  }

  @Test
  void isHeld_machineSlept_isFalse() {
    wallMillis.addAndGet(20_000); // while nanoTime stood still
    assertThat(lease.isHeld()).isFalse();
  }

  @Test
  void isHeld_wallClockIsSetBack_isAsBefore() {
    wallMillis.addAndGet(-3_600_000);
    pass(Duration.ofSeconds(10));
    assertThat(lease.isHeld()).isTrue();
    pass(Duration.ofSeconds(10));
    assertThat(lease.isHeld()).isFalse();
  }

  @Test
  void renewed_answersInReverse_theLaterQuestionCounts() {
    pass(Duration.ofSeconds(5));
    long first = clock.getAsLong();
    pass(Duration.ofSeconds(5));
    long second = clock.getAsLong();
    lease.renewed(second);
    lease.renewed(first);
    assertThat(lease.left()).isEqualTo(Duration.ofSeconds(19));
  }

  @Test
  void lose_renewedJustBefore_isHeld() {
    pass(LENGTH);
    lease.renewed(clock.getAsLong());
    assertThat(lease.lose(LossReason.LEASE_EXPIRED)).isFalse();
    assertThat(lease.isHeld()).isTrue();
  }

  @Test
  void giveBack_then_nothingIsToldAndNothingRenewed() {
    lease.onLost(told::add);
    assertThat(lease.giveBack()).isTrue();
    lease.renewed(clock.getAsLong());
    assertThat(lease.isHeld()).isFalse();
    assertThat(lease.lose(LossReason.REFUSED)).isFalse();
    lease.onLost(told::add);
    assertThat(told).isEmpty();
  }

  @Test
  void onLost_isLostAlready_isToldAtOnce() {
    lease.lose(LossReason.REFUSED);
    lease.onLost(told::add);
    assertThat(told).containsExactly(LossReason.REFUSED);
  }

  @Test
  void onLost_listenerFails_theOthersAreTold() {
    lease.onLost(why -> {
      throw new IllegalStateException("as a test wants it");
    });
    lease.onLost(told::add);
    lease.lose(LossReason.REFUSED);
    assertThat(told).hasSize(1);
  }
}
