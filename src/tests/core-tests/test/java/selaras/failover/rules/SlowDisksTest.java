package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.cluster.NodeId;
import selaras.disk.DiskVerdict;

final class SlowDisksTest {
  private static Situation withSlow(String name, Map<String, ServerState> states) {
    Situation plain = Situations.of(Situations.SERVING, states, 1);
    var slow = new NodeId(name);
    Set<NodeId> others = new HashSet<>(plain.members());
    others.remove(slow);
    var verdict =
        new DiskVerdict(
            Map.of(), Set.of(slow), Optional.of(new DiskVerdict.Handover(slow, others, 40)));
    return new Situation(plain.record(), plain.members(), plain.sightings(), 1, verdict);
  }

  private static Optional<String> review(String slow, ServerState third) {
    return new MasterReview(new Progress(1), 2)
        .reasonToHandOver(
            withSlow(slow, Map.of("a", master(120, 1, "b"), "b", replica(7, 120), "c", third)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "c"})
  void slowServer_losesAgainstAnEqualCopy(String slow) {
    assertThat(
            withSlow(slow, Map.of("b", sealed(7, 100), "c", sealed(7, 100)))
                .likelyWinner()
                .orElseThrow())
        .isNotEqualTo(slow);
  }

  @Test
  void slowServer_thatAloneHasTheLatestData_wins() {
    assertThat(withSlow("b", Map.of("b", sealed(7, 101), "c", sealed(7, 100))).likelyWinner())
        .contains("b");
  }

  @Test
  void slowMaster_handsOver_onceTheOthersCanConfirmWithoutIt() {
    assertThat(review("a", sealed(7, 100))).isEmpty();
    assertThat(review("a", replica(7, 110)).orElseThrow()).endsWith("took 40 ms to sync its disk");
  }

  @Test
  void verdictOnAFormerMaster_movesNothing() {
    assertThat(review("b", replica(7, 110))).isEmpty();
  }
}
