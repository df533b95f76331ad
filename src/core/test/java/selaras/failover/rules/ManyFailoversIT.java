package selaras.failover.rules;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulation of the fail-over with many seeds. */
@Tag("release")
final class ManyFailoversIT {
  @Test
  void run_withAllRules_losesNothingAndServesAgain() {
    FailoverSimulationTest.check(Integer.getInteger("selaras.failover.runs", 40));
  }
}
