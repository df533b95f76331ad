package selaras.failover.rules;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import selaras.testing.Seeds;

/** Runs the simulation of the fail-over with many seeds. */
final class ManyFailoversIT {
  @Test
  @Tag("release")
  void run_withAllRules_losesNothingAndServesAgain() {
    FailoverSimulationTest.check(Seeds.fixedAndFresh(30, 10));
  }

  @Test
  @Tag("release")
  void roles_amongFaultyMachines_settleOnFitOnes() {
    Seeds.fixedAndFresh(80, 20).forEach(seed -> new RoleSimulation(seed).run());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("faults")
  void act_withOneSeed_endsInHealthAfterFewChanges(OrdinaryAct act) {
    FailoverSimulationTest.check(act, 0);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("release")
  void act_withAllRules_endsInHealthAfterFewChanges(OrdinaryAct act) {
    Seeds.fixedAndFresh(7, 1).forEach(seed -> FailoverSimulationTest.check(act, seed));
  }
}
