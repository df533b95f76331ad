package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the simulation notices each broken rule. */
@Tag("release")
final class FailoverFlawsIT {
  static Stream<Flaw> flawsOfSafety() {
    return Stream.of(Flaw.values()).filter(flaw -> flaw != Flaw.NONE && flaw.shownBy == null);
  }

  @ParameterizedTest
  @MethodSource("flawsOfSafety")
  void run_withOneRuleBroken_losesAChange(Flaw flaw) {
    long seed =
        LongStream.range(flaw.firstSeed, flaw.firstSeed + 2_000)
            .filter(each -> loses(each, flaw))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no run has lost a change"));
    assertThat(loses(seed, Flaw.NONE)).as("the same seed with all rules").isFalse();
  }

  private static boolean loses(long seed, Flaw flaw) {
    try {
      new FailoverSimulation(seed, flaw).strike();
      return false;
    } catch (FailoverSimulation.LossException e) {
      return true;
    }
  }

  static Stream<Flaw> flawsOfLiveness() {
    return Stream.of(Flaw.values()).filter(flaw -> flaw.shownBy != null);
  }

  @ParameterizedTest
  @MethodSource("flawsOfLiveness")
  void act_withOneRuleBroken_endsBadly(Flaw flaw) {
    assertThat(LongStream.range(0, 20).anyMatch(seed -> suffers(seed, flaw))).isTrue();
  }

  private static boolean suffers(long seed, Flaw flaw) {
    try {
      new FailoverSimulation(seed, flaw).endure(flaw.shownBy);
      return false;
    } catch (FailoverSimulation.OutageException | FailoverSimulation.LossException e) {
      return true;
    }
  }
}
