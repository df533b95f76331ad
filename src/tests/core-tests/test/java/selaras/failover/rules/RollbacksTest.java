package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.guarded;
import static selaras.failover.rules.Situations.loaded;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import selaras.failover.Position;
import selaras.failover.rules.EpochHistory.Epoch;

/** The only copy of writes that a rolled-back cluster has missed must not be overwritten. */
final class RollbacksTest {
  private static final long GUARD = GuardIds.of(SERVING.reign());

  /** The master's data left the epoch 5 at the counter 50, and never had the epoch 6. */
  private static final EpochHistory OF_MASTER =
      new EpochHistory(
          List.of(new Epoch(5, "old", 50), new Epoch(7, "run", Epoch.OPEN)), Position.NONE);

  private final Rollbacks rollbacks = new Rollbacks(new Holds());

  private static EpochHistory ofEpoch(long number, String run, Position confirmed) {
    return new EpochHistory(List.of(new Epoch(number, run, Epoch.OPEN)), confirmed);
  }

  private static Situation serving(Map<String, ServerState> states) {
    return Situations.of(SERVING, states, 1);
  }

  @Test
  void history_lacksWhatIsBeyondItsEpochs_orOfAnotherMaster() {
    EpochHistory same = ofEpoch(5, "old", Position.NONE);

    assertThat(OF_MASTER.lacks(same, new Position(5, 50))).isFalse();
    assertThat(OF_MASTER.lacks(same, new Position(5, 51))).isTrue();
    assertThat(OF_MASTER.lacks(same, new Position(6, 1))).isTrue();
    assertThat(OF_MASTER.lacks(ofEpoch(5, "other", Position.NONE), new Position(5, 1))).isTrue();
    assertThat(OF_MASTER.lacks(same, new Position(4, 999))).as("before its beginning").isFalse();
    assertThat(EpochHistory.UNKNOWN.lacks(same, new Position(5, 51))).isFalse();
  }

  private static Optional<Step.Save.Cause> causeToSave(long guard, long counter, long confirmed) {
    ServerState master = guarded(loaded(master(100, 1, "b"), Trust.IN_MEMORY, OF_MASTER), guard);
    EpochHistory history = ofEpoch(5, "old", new Position(5, confirmed));
    return serving(Map.of("a", master, "b", replica(7, 100)))
        .causeToSave("returned", loaded(sealed(5, counter), Trust.IN_MEMORY, history));
  }

  @Test
  void confirmedWrites_thatTheMasterLacks_areSaved() {
    assertThat(causeToSave(0, 60, 51)).hasValue(Step.Save.Cause.ROLLBACK);
  }

  @Test
  void otherWrites_thatTheMasterLacks_areSavedOnlyAfterAPossibleRollback() {
    assertThat(causeToSave(GUARD, 60, 50)).hasValue(Step.Save.Cause.SURPLUS);
    assertThat(causeToSave(GUARD, 50, 50)).isEmpty();
    assertThat(causeToSave(0, 60, 50)).isEmpty();
  }

  @Test
  void wantedGuard_isThatOfTheMaster_orElseTheLatestOfTheOthers() {
    ServerState master = master(100, 2);
    ServerState b = guarded(replica(7, 100), GUARD - 1);
    ServerState c = guarded(replica(7, 100), GUARD);

    assertThat(serving(Map.of("a", guarded(master, GUARD - 2), "c", c)).wantedGuard())
        .isEqualTo(GUARD - 2);
    assertThat(serving(Map.of("a", master, "b", b, "c", c)).wantedGuard()).isEqualTo(GUARD);
    assertThat(serving(Map.of("a", master)).lacksGuard(b)).isFalse();
  }

  private boolean isPossible(Map<String, ServerState> states) {
    var reign = new MasterRecord.Reign(8, "a", "run", "ours");
    return rollbacks.isPossible(Situations.of(SERVING.chosen(reign, SERVING.voters()), states, 1));
  }

  @Test
  void rollback_isPossible_onlyWithARestartedServerAndAnUnsealedVoter() {
    ServerState running = sealed(7, 100);
    ServerState restarted = loaded(running, Trust.VERIFIED, EpochHistory.UNKNOWN);

    assertThat(isPossible(Map.of("a", running, "b", restarted))).isTrue();
    assertThat(isPossible(Map.of("a", running, "b", restarted, "c", replica(7, 100)))).isTrue();
    assertThat(isPossible(Map.of("a", running, "b", restarted, "c", running))).isFalse();
    assertThat(isPossible(Map.of("a", running, "b", running))).isFalse();
  }

  @Test
  void sealedServer_withAnEpochThatTheLogHasLost_causesAnElectionThatCanSucceed() {
    ServerState a = master(100, 1, "b");
    ServerState b = replica(7, 100);

    assertThat(Rollbacks.reasonToElect(serving(Map.of("a", a, "b", b, "c", sealed(9, 1)))))
        .hasValue("the Redis of c has an epoch that the log has lost");
    assertThat(Rollbacks.reasonToElect(serving(Map.of("a", a, "b", b, "c", replica(9, 1)))))
        .isEmpty();
    assertThat(Rollbacks.reasonToElect(serving(Map.of("a", a, "b", b, "c", sealed(7, 100)))))
        .isEmpty();
    assertThat(Rollbacks.reasonToElect(serving(Map.of("a", a, "c", sealed(9, 1))))).isEmpty();
  }

  @Test
  void guard_isRelaxedOnceOnEachServer_whenAllHaveReturned() {
    ServerState a = guarded(master(100, 2), GUARD);
    ServerState replica = guarded(replica(7, 100), GUARD);
    Situation all = serving(Map.of("a", a, "b", replica, "c", replica));
    assertThat(rollbacks.relaxGuard(serving(Map.of("a", a, "b", replica)))).isEmpty();

    for (String server : all.servers()) {
      assertThat(rollbacks.relaxGuard(all)).hasValue(new Step.Hold(server));
      rollbacks.done(new Step.RelaxGuard(server), replica);
    }
    assertThat(rollbacks.relaxGuard(all)).isEmpty();
  }

  @Test
  void epochOfTheLog_isInAHistory_onlyWithTheSameMaster() {
    EpochHistory reused = ofEpoch(7, "other", Position.NONE);
    EpochHistory unnamed = ofEpoch(7, "", Position.NONE);

    assertThat(List.of(OF_MASTER, reused, unnamed))
        .map(it -> it.includes(SERVING.reign()))
        .containsExactly(true, false, false);
    assertThat(List.of(OF_MASTER, reused, unnamed))
        .map(it -> it.contradicts(SERVING.reign()))
        .containsExactly(false, true, false);
  }
}
