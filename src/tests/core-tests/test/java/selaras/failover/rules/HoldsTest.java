package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.loaded;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A seal is a vote only as long as nothing can have changed the server. */
final class HoldsTest {
  private static final ServerState STATE = sealed(7, 100);
  private static final Step.Seal SEAL = new Step.Seal("b");

  private final Holds holds = new Holds();

  private void seal() {
    holds.done(new Step.Hold("b"), Optional.of(STATE), 1);
    holds.logWasRead();
    holds.done(SEAL, Optional.of(STATE), 2);
    assertThat(holds.votes(Map.of("b", STATE))).containsEntry("b", STATE);
  }

  @Test
  void step_needsAHoldOfTheSameRun_andThenALookAtTheLog() {
    holds.logWasRead();
    assertThat(holds.guarded(SEAL, "run")).isEqualTo(new Step.Hold("b"));
    holds.done(new Step.Hold("b"), Optional.of(STATE), 1);
    assertThat(holds.guarded(SEAL, "run")).isEqualTo(new Step.ReadLog());
    holds.logWasRead();
    assertThat(holds.guarded(SEAL, "run")).isEqualTo(SEAL);
    assertThat(holds.guarded(SEAL, "restarted")).isEqualTo(new Step.Hold("b"));
  }

  @Test
  void seal_ofAnEarlierRun_isNoVote() {
    seal();

    assertThat(holds.votes(Map.of("b", loaded(STATE, Trust.VERIFIED, EpochHistory.UNKNOWN))))
        .isEmpty();
  }

  @Test
  void seal_ofAnEarlierElection_isNoVote() {
    seal();
    holds.discardVotes();

    assertThat(holds.votes(Map.of("b", STATE))).isEmpty();
  }

  @Test
  void seal_isForgotten_onlyIfALaterProbeShowsAChange() {
    seal();
    holds.forgetOutdatedSeals(Situations.of(SERVING, Map.of("b", replica(7, 100)), 2));
    holds.forgetOutdatedSeals(Situations.of(SERVING, Map.of("b", STATE), 3));
    assertThat(holds.sealed("b", "run")).hasValue(STATE);

    holds.forgetOutdatedSeals(Situations.of(SERVING, Map.of("b", sealed(7, 101)), 3));
    assertThat(holds.sealed("b", "run")).isEmpty();
  }

  @Test
  void server_onWhichStepsKeepFailing_restsBriefly_untilOneSucceeds() {
    long start = Duration.ofHours(1).toNanos();
    holds.done(SEAL, Optional.empty(), start);
    assertThat(holds.isResting("b", start)).isFalse();
    holds.done(SEAL, Optional.empty(), start);
    assertThat(holds.isResting("b", start)).isTrue();
    assertThat(holds.isResting("b", start + Duration.ofMillis(500).toNanos())).isFalse();

    holds.done(new Step.Hold("b"), Optional.of(STATE), start);
    holds.done(new Step.Follow("b", "a", true), Optional.of(STATE), start);
    assertThat(holds.isResting("b", start)).isFalse();
  }
}
