package selaras.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.cluster.NodeId;
import selaras.consensus.DiskRecord.Stage;
import selaras.consensus.FoundingRule.Step.Agree;
import selaras.consensus.FoundingRule.Step.Found;
import selaras.consensus.FoundingRule.Step.Rejoin;
import selaras.consensus.FoundingRule.Step.Wait;
import selaras.testing.Seeds;

final class FoundingRuleTest {

  private static final NodeId ONE = new NodeId("node-1");
  private static final NodeId TWO = new NodeId("node-2");
  private static final NodeId THREE = new NodeId("node-3");

  private final FoundingRule rule = new FoundingRule(ONE, Set.of(ONE, TWO, THREE));
  private final DiskRecord mine = DiskRecord.ofNewDisk();
  private final DiskRecord second = DiskRecord.ofNewDisk();
  private final DiskRecord third = DiskRecord.ofNewDisk();
  private final Map<NodeId, String> all =
      Map.of(ONE, mine.id(), TWO, second.id(), THREE, third.id());

  @Test
  void allDisksEmpty_agreesFirstAndFoundsWhenAllHaveAgreed() {
    assertThat(rule.next(mine, Map.of(TWO, second, THREE, third))).isEqualTo(new Agree(all));
    assertThat(rule.next(mine.with(all), Map.of(TWO, second.with(all), THREE, third)))
        .isInstanceOfSatisfying(Wait.class, wait -> assertThat(wait.reason()).contains("node-3"));
    assertThat(rule.next(mine.with(all), Map.of(TWO, second.with(all), THREE, third.with(all))))
        .isEqualTo(new Found(all));
  }

  @Test
  void oneNodeAway_twoEmptyDisksAreNoNewCluster() {
    assertThat(rule.next(mine.with(all), Map.of(TWO, second.with(all))))
        .isInstanceOfSatisfying(Wait.class, wait -> assertThat(wait.reason()).contains("node-3"));
  }

  @Test
  void anotherHasFoundedWithThisDisk_followsThoughTheThirdIsAway() {
    assertThat(rule.next(mine, Map.of(TWO, second.with(all).in(Stage.FOUNDED))))
        .isEqualTo(new Found(all));
  }

  @Test
  void clusterExistsWithoutThisDisk_rejoins() {
    DiskRecord founded = second.with(Map.of(ONE, "lost", TWO, second.id())).in(Stage.FOUNDED);
    assertThat(rule.next(mine, Map.of(TWO, founded, THREE, third))).isEqualTo(new Rejoin());
    assertThat(rule.next(mine, Map.of(TWO, second.in(Stage.JOINED)))).isEqualTo(new Rejoin());
    assertThat(rule.next(mine, Map.of(TWO, DiskRecord.ofOlderRelease()))).isEqualTo(new Rejoin());
  }

  @Test
  void disksReplacedDuringTheFounding_followsOnlyAMinority() {
    DiskRecord before = mine.with(Map.of(ONE, mine.id(), TWO, "lost", THREE, third.id()));
    assertThat(rule.next(before, Map.of(TWO, second, THREE, third))).isEqualTo(new Agree(all));
    before = mine.with(Map.of(ONE, mine.id(), TWO, "lost", THREE, "lost too"));
    assertThat(rule.next(before, Map.of(TWO, second, THREE, third))).isInstanceOf(Wait.class);
  }

  @Test
  void record_isReadAsItWasWritten() {
    DiskRecord founded = mine.with(all).in(Stage.FOUNDED);
    assertThat(DiskRecord.parse(founded.text() + "\n")).isEqualTo(founded);
    assertThat(DiskRecord.parse(mine.text())).isEqualTo(mine);
    String stored = "selaras-disk 1 a-b founded node-1=a-b,node-2=c\n";
    assertThat(DiskRecord.parse(stored))
        .isEqualTo(new DiskRecord("a-b", Stage.FOUNDED, Map.of(ONE, "a-b", TWO, "c")));
  }

  /** Nodes start, are killed and lose their disks in random order, also during the founding. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void anyOrderOfCrashesAndLostDisks_losesNothingAndEndsWithAllNodes(int nodes) {
    Seeds.fixedAndFresh(200, 50)
        .forEach(seed -> {
          new FoundingSimulation(nodes, seed, false).run(300);
          FoundingSimulation recoverable = new FoundingSimulation(nodes, seed, true);
          recoverable.run(300);
          recoverable.assertAllReturn();
        });
  }
}
