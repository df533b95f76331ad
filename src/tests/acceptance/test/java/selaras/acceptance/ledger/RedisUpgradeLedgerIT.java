package selaras.acceptance.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.Seeds;
import selaras.testing.neighbour.RealRedis;

/**
 * Upgrades Redis 7.0 as docs/operating/redis.md says, under load and with a power cut after each of
 * the first two machines. Each parameter is a system property that names the newer program.
 */
@Tag("release")
@Tag("own-nodes")
class RedisUpgradeLedgerIT {
  @ParameterizedTest
  @ValueSource(strings = {"selaras.redis.newest", "selaras.valkey"})
  void upgrade_oneMachineAfterTheOther_losesNothing(String property) {
    String newer = System.getProperty(property, "");
    assumeFalse(newer.isEmpty(), "-D" + property + " names no program");
    Seeds.fresh(1).forEach(seed -> upgradeAll(newer, seed));
  }

  private static void upgradeAll(String newer, long seed) {
    try (var trial = new Trial(new Network.Loopback(), seed)) {
      List<Machine> machines = trial.machines();
      machines.forEach(machine -> machine.redis().install("" + RealRedis.binary()));
      trial.start();

      Machine first = trial.roles().master();
      first.stop();
      first.redis().install(newer);
      trial.awaitHealth();
      machines.forEach(Machine::kill);
      trial.awaitHealth();
      assertThat(trial.roles().master()).as("an older server is the master").isNotSameAs(first);

      Machine second = trial.roles().master();
      upgrade(second, newer);
      trial.awaitHealth();
      machines.forEach(machine -> machine.redis().kill());
      machines.forEach(machine -> machine.redis().start());
      trial.awaitService();

      machines.stream().filter(it -> it != first && it != second).forEach(it -> upgrade(it, newer));
      trial.awaitHealth();
      trial.survive(List.of(Fault.KILL_MASTER, Fault.KILL_ALL_REDIS));
    }
  }

  /** The node goes on, as with a Redis in a container of its own. */
  private static void upgrade(Machine machine, String program) {
    machine.redis().stop();
    machine.redis().install(program);
  }
}
