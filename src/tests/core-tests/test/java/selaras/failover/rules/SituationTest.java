package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.inMemory;
import static selaras.failover.rules.Situations.loaded;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.misconfigured;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;
import static selaras.failover.rules.Situations.withoutPosition;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import selaras.failover.Position;

final class SituationTest {
  private static boolean awaitsReplacementOfB(MasterRecord record, ServerState c) {
    var states = Map.of("a", master(100, 2, "b", "c"), "b", replica(7, 100), "c", c);
    return Situations.of(record, states, 1).awaitsReplacementOf("b");
  }

  @Test
  void awaitsReplacement_untilTheOthersServeFromTheirDisks() {
    assertThat(awaitsReplacementOfB(SERVING.electing("b stops"), replica(7, 100))).isTrue();
    assertThat(awaitsReplacementOfB(SERVING, sealed(6, 100))).isTrue();
    assertThat(awaitsReplacementOfB(SERVING, inMemory(replica(7, 100)))).isTrue();
    assertThat(awaitsReplacementOfB(SERVING, replica(7, 100))).isFalse();
  }

  @Test
  void awaitsReplacement_whileTheThirdServerIsDown_isFalse() {
    var states = Map.of("a", master(100, 2, "b"), "b", replica(7, 100));
    assertThat(Situations.of(SERVING, states, 1).awaitsReplacementOf("b")).isFalse();
  }

  private static Situation serving(Map<String, ServerState> states) {
    return Situations.of(SERVING, states, 1);
  }

  @Test
  void master_thatIsNoLongerTheChosenOne_hasAFault() {
    ServerState fit = master(100, 2, "b", "c");
    ServerState restarted = loaded(fit, Trust.VERIFIED, EpochHistory.UNKNOWN);

    assertThat(serving(Map.of("a", fit)).masterFault()).isEmpty();
    assertThat(serving(Map.of("a", restarted)).masterFault()).hasValue("it has restarted");
    assertThat(serving(Map.of("a", sealed(7, 100))).masterFault())
        .hasValue("it was made a replica");
    assertThat(serving(Map.of("a", misconfigured(fit))).masterFault())
        .hasValue("its setting is wrong");
  }

  @Test
  void majority_countsOnlyServersWithTheEpochOnDisk() {
    ServerState unsaved = inMemory(replica(7, 100));
    Situation two = serving(Map.of("a", master(100, 2), "b", replica(7, 100), "c", unsaved));
    Situation one = serving(Map.of("a", master(100, 2), "b", unsaved, "c", unsaved));

    assertThat(two.isMajorityFilled(List.of("a", "b", "c"))).isTrue();
    assertThat(two.isMajorityFilled(List.of("a", "c"))).isFalse();
    assertThat(two.hasWorkingMajority()).isTrue();
    assertThat(one.isMajorityFilled(List.of("a", "b", "c"))).isFalse();
    assertThat(one.hasWorkingMajority()).isFalse();
  }

  @Test
  void floors_riseOnlyToWhatIsOnDisk_andNeverFall() {
    var states = Map.of("a", master(300, 2), "b", inMemory(replica(7, 300)), "c", replica(7, 50));

    assertThat(serving(states).floorsOf(List.of("a", "b", "c")).values())
        .containsExactly(new Position(7, 300), new Position(7, 100), new Position(7, 100));
  }

  @Test
  void replica_belowItsFloor_isSavedAsEvidenceBeforeItIsRefilled() {
    Situation now = serving(Map.of("a", master(200, 1), "b", sealed(7, 99)));

    assertThat(now.causeToSave("b", sealed(7, 99))).hasValue(Step.Save.Cause.DAMAGE);
    assertThat(now.causeToSave("b", sealed(7, 100))).isEmpty();
    assertThat(now.causeToSave("b", withoutPosition(0))).isEmpty();
  }

  @Test
  void successor_needsAMajorityWithoutTheMaster() {
    var all = Map.of("a", master(200, 2), "b", replica(7, 150), "c", replica(7, 200));
    Situation two = serving(Map.of("a", master(200, 1), "b", replica(7, 200)));

    assertThat(serving(all).successor()).hasValue("c");
    assertThat(serving(all).furthestPosition()).hasValue(new Position(7, 200));
    assertThat(two.successor()).isEmpty();
    assertThat(two.hasSuccessor()).isFalse();
  }

  @Test
  void cluster_isAtRest_onlyWhileAllServersAreAtTheNotedPosition() {
    ServerState replica = replica(7, 100);

    assertThat(serving(Map.of("a", master(100, 2), "b", replica, "c", replica)).isAtRest())
        .isTrue();
    assertThat(serving(Map.of("a", master(101, 2), "b", replica, "c", replica)).isAtRest())
        .isFalse();
    assertThat(serving(Map.of("a", master(100, 2), "b", replica)).isAtRest()).isFalse();
  }

  private static Situation withMaster(Sighting sighting) {
    return new Situation(SERVING, Situations.MEMBERS, Map.of("a", sighting), 1);
  }

  @Test
  void master_thatMayOnlyBeLate_hasNoFault() {
    assertThat(withMaster(new Sighting.Failed("silent", Sighting.Absence.BRIEF)).masterFault())
        .isEmpty();
  }

  @Test
  void master_isComparedWithTheFloorAtTheTimeOfItsProbe() {
    var early = new Sighting.Answered(master(90, 2), new Position(7, 90), 1, 1, 0);

    assertThat(withMaster(early).masterFault()).isEmpty();
  }

  @Test
  void servingMaster_withoutItsEpoch_hasAFault() {
    MasterRecord later =
        SERVING
            .chosen(new MasterRecord.Reign(8, "a", "run", "ours"), SERVING.voters())
            .serving(SERVING.voters());

    assertThat(Situations.of(later, Map.of("a", master(100, 2)), 1).masterFault())
        .hasValue("its data were replaced");
  }

  /** Such data would let a full disk be emptied, whatever the others have. */
  @Test
  void data_areFromBeforeARecovery_onlyIfTheirEpochIsEarlier() {
    MasterRecord recovered =
        SERVING.recovering(Position.NONE).chosen(SERVING.reign(), SERVING.voters());
    Situation now = Situations.of(recovered, Map.of(), 1);

    assertThat(now.isFromBeforeRecovery(sealed(6, 100))).isTrue();
    assertThat(now.isFromBeforeRecovery(sealed(7, 1))).isFalse();
    assertThat(now.isFromBeforeRecovery(withoutPosition(0))).isFalse();
  }
}
