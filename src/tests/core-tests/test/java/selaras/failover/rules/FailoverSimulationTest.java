package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.consensus.roles.Handicap;
import selaras.testing.Seeds;

/** {@link ManyFailoversIT} runs more seeds. */
final class FailoverSimulationTest {
  @Test
  void run_withAllRules_losesNothingAndServesAgain() {
    check(Seeds.fixedAndFresh(2, 2));
  }

  @Test
  @Tag("faults")
  void run_thatEndsWhileAnOldServerRetriesItsCopy_isHealthy() {
    var simulation = new FailoverSimulation(138_088_354, Flaw.NONE);
    simulation.strike();

    assertThatCode(simulation::heal).doesNotThrowAnyException();
  }

  @Test
  void roles_amongFaultyMachines_settleOnFitOnes() {
    Seeds.fixedAndFresh(4, 4).forEach(seed -> new RoleSimulation(seed).run());
  }

  @Test
  void leader_withASlowDisk_passesOverAWrongClock_orStays() {
    assertThat(new RoleSimulation(0).leaderAmong(Handicap.SLOW_DISK, Handicap.WRONG_CLOCK))
        .isEqualTo(2);
    assertThat(
            new RoleSimulation(0)
                .leaderAmong(Handicap.SLOW_DISK, Handicap.WRONG_CLOCK, Handicap.DAMAGED_LOG))
        .isZero();
  }

  static void check(Seeds seeds) {
    var epochs = new LongSummaryStatistics();
    seeds.forEach(seed -> {
      var simulation = new FailoverSimulation(seed, Flaw.NONE);
      simulation.strike();
      simulation.heal();
      epochs.accept(simulation.committed().epoch());
    });
    if (epochs.getCount() > 1) { // a single run may be a quiet one
      assertThat(epochs.getAverage()).as("the changes of the master").isGreaterThan(5);
    }
  }

  @Test
  @Tag("faults")
  void actChosenByTheSeed_withAllRules_endsInHealthAfterFewChanges() {
    OrdinaryAct[] acts = OrdinaryAct.values();
    Seeds.fresh(4).forEach(seed -> check(acts[Math.floorMod(seed, acts.length)], seed));
  }

  static void check(OrdinaryAct act, long seed) {
    var simulation = new FailoverSimulation(seed, Flaw.NONE);
    assertThatCode(() -> simulation.endure(act)).as("%s", act).doesNotThrowAnyException();
  }
}
