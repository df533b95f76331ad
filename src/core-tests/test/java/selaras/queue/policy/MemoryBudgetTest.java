package selaras.queue.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import selaras.store.MasterUsage;

/** The shares of a Redis of 40 MB with pages, whose reserve begins at 36 MB. */
final class MemoryBudgetTest {
  private static final long MB = 1_000_000;
  private static final String REPORTS = "reports/0";

  private final MemoryBudget budget =
      new MemoryBudget(this::usage, 25, 10, () -> OptionalLong.of(Long.MAX_VALUE), bytes -> {});
  private long used;

  private List<MasterUsage> usage() {
    return List.of(
        new MasterUsage(
            "a", OptionalLong.of(used), OptionalLong.of(40 * MB), OptionalLong.empty()));
  }

  private long share() {
    return budget.share(1, true).bytes();
  }

  @Test
  void tenQueues_thatFillTheirShares_leaveAMargin_inWhichASmallOneIsServed() {
    for (int queues = 0; queues < 10; queues++) {
      for (long own = 0; own < share(); own += 1_000) {
        used += 1_000;
      }
    }

    assertThat(used).isBetween(28 * MB, 32 * MB);
    used += 2 * MB;
    assertThat(share()).isGreaterThan(30_000);
    assertThat(budget.limitOfCall(16_000)).isEmpty();
    assertThat(budget.limitOfCall(100_000)).isPresent();
  }

  @Test
  void promisedMemory_shrinksTheShares_butLeavesRoomForSmallQueues() {
    assertThat(budget.roomForResults(64)).isBetween(2 * MB, 5 * MB);

    budget.promised().note(REPORTS, 50 * MB);

    assertThat(share()).isEqualTo(10 * MB / 8);
    assertThat(budget.roomForResults(1)).isGreaterThan(JobPolicy.DEFAULT.resultBytes());
    assertThat(budget.roomForResults(64)).isLessThan(JobPolicy.DEFAULT.resultBytes());
    assertThat(budget.isDownToReserve()).isFalse();

    budget.promised().note(REPORTS, MB);
    assertThat(share()).isEqualTo(10 * MB);
  }

  @Test
  void promise_thatIsNotRepeated_isForgotten() {
    budget.promised().note(REPORTS, 30 * MB);

    budget.promised().forgetSilent();
    assertThat(share()).isLessThan(10 * MB);

    budget.promised().forgetSilent();
    assertThat(share()).isEqualTo(10 * MB);
  }
}
