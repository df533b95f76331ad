package selaras.acceptance.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Seeds;

/** The slower faults of {@link LedgerIT}, and the proof that its ledger notices a loss. */
@Tag("faults")
@Tag("own-nodes")
class SlowFaultsLedgerIT {
  private static final String SAVE =
      """
      for _, key in ipairs(redis.call('KEYS', '*')) do
        if key ~= 'selaras:position' then redis.call('COPY', key, key, 'DB', 1) end
      end
      return 1
      """;

  /** The position stays, so that the nodes cannot notice anything. */
  private static final String SET_BACK =
      """
      for _, key in ipairs(redis.call('KEYS', '*')) do
        if key ~= 'selaras:position' then redis.call('DEL', key) end
      end
      redis.call('SELECT', 1)
      for _, key in ipairs(redis.call('KEYS', '*')) do redis.call('MOVE', key, 0) end
      return 1
      """;

  @Test
  void ledger_afterSlowFaults_isCleanUntilTheDataAreSetBack() {
    Seeds.fresh(1).forEach(SlowFaultsLedgerIT::strikeAndSetBack);
  }

  private static void strikeAndSetBack(long seed) {
    try (var trial = new Trial(new Network.Loopback(), seed)) {
      trial.start();
      trial.strike(Fault.OLD_DISK_AND_STALE_REPLICA);
      trial.strike(Fault.PLANNED_STOP);
      RedisServer master = trial.roles().master().redis();
      Pause.millis(500);
      master.call("EVAL", SAVE, "0");
      trial.audit();
      Pause.millis(1_000);
      assertThat(trial.findings()).isEmpty();

      master.call("EVAL", SET_BACK, "0");
      Pause.millis(3_000);
      Eventually.holds(
          "the traffic has come round to a fence that was set back",
          Duration.ofMinutes(1),
          () -> trial.findings().stream().anyMatch(it -> it.contains("stale fence")));

      assertThat(String.join("\n", trial.finish(Duration.ofSeconds(3))))
          .contains("lost: Copy[queue=sent-kept", "lost: Copy[queue=copied-kept")
          .contains("lost: Copy[queue=committed-kept", "delivered after its ack", "miscounted")
          .contains("gone back", "stale fence", "record lost");
    }
  }
}
