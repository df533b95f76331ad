package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class FailoverSimulationTest {
  @Test
  void run_withAllRules_losesNothingAndServesAgain() {
    check(8);
  }

  static void check(int runs) {
    long[] epochs = {0};
    for (int seed = 0; seed < runs; seed++) {
      var simulation = new FailoverSimulation(seed, Flaw.NONE);
      assertThatCode(() -> epochs[0] += simulation.run())
          .as("seed " + seed)
          .doesNotThrowAnyException();
    }
    assertThat(epochs[0]).as("the changes of the master").isGreaterThan(5L * runs);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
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
      new FailoverSimulation(seed, flaw).run();
      return false;
    } catch (FailoverSimulation.LossException e) {
      return true;
    } catch (FailoverSimulation.OutageException e) {
      return false;
    }
  }
}
