package selaras.acceptance.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import selaras.testing.Seeds;

/** Tests the check with long histories of a correct simulated lock, and of locks with a defect. */
final class SimulatedHistoryTest {
  private static final int RUNS = 10;
  private static final int SECONDS = 2;

  /**
   * The maximum number of states to examine. This is enough for most runs; a run that needs more
   * counts as a defect that was not found.
   */
  private static final long STEPS = 5_000;

  @Test
  void check_rightLock_explainedWhateverTheSeed() {
    Seeds.fresh(RUNS)
        .forEach(seed -> {
          Verdict verdict = Linearizability.check(new Simulation(seed, Flaw.NONE, SECONDS).run());
          assertThat(verdict).isInstanceOf(Verdict.Linearizable.class);
        });
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void check_wrongLock_caughtWithMostSeeds(Flaw flaw) {
    long caught =
        LongStream.rangeClosed(1, RUNS)
            .mapToObj(run -> new Simulation(run, flaw, SECONDS).run())
            .map(history -> Linearizability.check(history, STEPS))
            .filter(Verdict.Violation.class::isInstance)
            .count();
    assertThat(caught)
        .as("%s in histories of %d s", flaw, SECONDS)
        .isGreaterThanOrEqualTo(RUNS * 7 / 10);
  }
}
