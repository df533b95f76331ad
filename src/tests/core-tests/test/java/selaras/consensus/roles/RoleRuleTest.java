package selaras.consensus.roles;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import selaras.cluster.NodeId;
import selaras.consensus.roles.RoleRule.Contender;

final class RoleRuleTest {
  private final RoleRule rule = new RoleRule();

  private static Contender with(String name, Handicap... handicaps) {
    return new Contender(name, Set.of(handicaps), EnumSet.allOf(Handicap.class));
  }

  private Optional<String> successorAt(int second, Handicap holder, Contender... others) {
    return rule.decide(Set.of(holder), List.of(others), second * 1_000_000_000L)
        .flatMap(RoleRule.Move::successor);
  }

  @ParameterizedTest
  @EnumSource
  void role_goesToNoEqual_andFromASlowDiskToNoOtherHandicap(Handicap handicap) {
    assertThat(successorAt(0, handicap, with("b", handicap))).isEmpty();
    assertThat(successorAt(0, Handicap.SLOW_DISK, with("b", handicap))).isEmpty();
  }

  @Test
  void hangingDisk_prefersASlowDiskToAWrongClock() {
    assertThat(
            successorAt(
                0,
                Handicap.HANGING_DISK,
                with("b", Handicap.WRONG_CLOCK),
                with("c", Handicap.SLOW_DISK)))
        .contains("c");
  }

  @Test
  void leaderWithoutMajority_needsNoSuccessor() {
    assertThat(rule.decide(Set.of(Handicap.NO_MAJORITY), List.of(), 0))
        .contains(new RoleRule.Move(Handicap.NO_MAJORITY, Optional.empty()));
  }

  @Test
  void failedMoves_fromASlowDisk_becomeRarer_andDelayNoGraverOne() {
    assertThat(
            IntStream.range(0, 99)
                .filter(
                    it -> successorAt(it, Handicap.SLOW_DISK, with("b"), with("c")).isPresent()))
        .containsExactly(0, 3, 15, 63);
    assertThat(successorAt(99, Handicap.WRONG_CLOCK, with("b"))).contains("b");
  }

  @Test
  void failedMoves_forReach_tryEachFollowerEveryTenSeconds() {
    assertThat(
            Stream.of(0, 2, 9, 10)
                .map(it -> successorAt(it, Handicap.FEW_SERVERS, with("b"), with("c")).orElse("")))
        .containsExactly("b", "c", "", "b");
  }

  @Test
  void report_extendsTheOfferOfTheFormerRelease() {
    var report = new SelfReport(new NodeId("b"), 0, Set.of(Handicap.DAMAGED_LOG), 1);
    assertThat(report.text()).isEqualTo("offer b 0 DAMAGED_LOG");
    assertThat(SelfReport.parse(report.text() + " FUTURE", 1)).contains(report);
    assertThat(SelfReport.parse("offer b 3", 1))
        .contains(new SelfReport(report.node(), 3, Set.of(), 1));
  }
}
