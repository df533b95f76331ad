package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.REGISTERED;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.foreign;
import static selaras.failover.rules.Situations.loaded;
import static selaras.failover.rules.Situations.misconfigured;
import static selaras.failover.rules.Situations.sealed;
import static selaras.failover.rules.Situations.withoutPosition;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import selaras.failover.Position;

final class ElectionTest {
  private static Optional<MasterRecord> decide(
      MasterRecord record, Map<String, ServerState> states) {
    Situation now = Situations.of(record, states, 1);
    return Election.decide(now, now.states(), Preference.NEUTRAL);
  }

  @Test
  void recovery_passesOverAFurtherServerThatIsForeignMisconfiguredOrDamaged() {
    ServerState damaged = loaded(sealed(7, 900), Trust.DAMAGED, EpochHistory.UNKNOWN);
    for (ServerState unfit : List.of(foreign(900), misconfigured(sealed(7, 900)), damaged)) {
      var states = Map.of("b", sealed(7, 50), "c", unfit);

      assertThat(decide(SERVING.recovering(Position.NONE), states).orElseThrow().master())
          .as("%s", unfit)
          .isEqualTo("b");
    }
  }

  @Test
  void election_neverChoosesAMisconfiguredServer() {
    var states = Map.of("b", sealed(7, 100), "c", misconfigured(sealed(7, 200)));

    assertThat(decide(SERVING.electing("test"), states)).isEmpty();
  }

  @Test
  void serverOfALaterEpoch_hasNoVote() {
    assertThat(Election.whyNoVote(SERVING, Position.NONE, sealed(8, 1)))
        .get()
        .asString()
        .contains("later epoch");
  }

  @Test
  void serverOfAnEpochThatARollbackHasReused_hasNoVote() {
    var other = new EpochHistory.Epoch(7, "another run", EpochHistory.Epoch.OPEN);
    var history = new EpochHistory(List.of(other), Position.NONE);
    ServerState state = loaded(sealed(7, 200), Trust.VERIFIED, history);

    assertThat(Election.whyNoVote(SERVING, Position.NONE, state))
        .get()
        .asString()
        .contains("rollback");
  }

  @Test
  void firstElection_waitsForAMisconfiguredServer_whichMayHaveTheLatestData() {
    var states = Map.of("a", sealed(0, 1), "b", sealed(0, 1), "c", misconfigured(sealed(0, 2)));

    assertThat(decide(REGISTERED, states)).isEmpty();
  }

  @Test
  void firstMaster_givesTheDataALineage() {
    var states = Map.of("a", sealed(0, 1), "b", sealed(0, 1), "c", sealed(0, 1));

    assertThat(decide(REGISTERED, states).orElseThrow().reign().lineage()).isEqualTo("run");
  }

  @Test
  void emptyServer_hasNoVote_evenWithoutAFloor() {
    assertThat(Election.whyNoVote(SERVING, Position.NONE, withoutPosition(0)))
        .hasValue("it has no data");
  }

  @Test
  void recovery_prefersDamagedDataToNone() {
    ServerState damaged = loaded(sealed(7, 50), Trust.DAMAGED, EpochHistory.UNKNOWN);
    var states = Map.of("b", damaged, "c", withoutPosition(0));

    assertThat(decide(SERVING.recovering(Position.NONE), states).orElseThrow().master())
        .isEqualTo("b");
  }

  @Test
  void server_thatWasChosenInVain_givesWayToAnEqualOne() {
    var states = Map.of("b", sealed(7, 100), "c", sealed(7, 100));
    Situation now = Situations.of(SERVING.electing("test"), states, 1);
    for (String failed : states.keySet()) {
      var preference = new Preference(Map.of(failed, 1), Set.of());

      assertThat(Election.decide(now, now.states(), preference).orElseThrow().master())
          .isNotEqualTo(failed);
    }
  }
}
