package selaras.consensus.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.cluster.NodeId;

final class VoteFloorTest {
  private static final int SEEDS = 5_000;
  private static final LogPosition COMMITTED = new LogPosition(2, 10);

  @Test
  void oneSickMachine_neverElectsALogThatLacksACommittedEntry() {
    assertThat(IntStream.range(0, SEEDS).filter(seed -> new PowerCut(seed).losesData())).isEmpty();
  }

  @Test
  void withoutTheRule_someOfTheSameCasesLoseData() {
    assertThat(IntStream.range(0, SEEDS).mapToObj(PowerCut::new))
        .anyMatch(cut -> {
          cut.uncertain.clear();
          return cut.losesData();
        });
  }

  @Test
  void allMachinesPresent_alwaysElect() {
    for (int seed = 0; seed < SEEDS; seed++) {
      PowerCut cut = new PowerCut(seed);
      cut.present.addAll(cut.logs.keySet());
      assertThat(cut.winners()).as("seed %d", seed).isNotEmpty();
    }
  }

  @Test
  void leader_setsAFloorThatNeedsAnEntryOfItsTerm_andDoesNotRunAway() {
    Set<NodeId> others = Set.of(new NodeId("b"), new NodeId("c"));
    VoteFloor floor = new VoteFloor();
    floor.heardLeader(3, 10, 4);
    floor.heardLeader(3, 500, 500);

    assertThat(floor.admits(new LogPosition(2, 20), others)).isFalse();
    assertThat(floor.admits(new LogPosition(3, 9), others)).isFalse();
    assertThat(floor.admits(new LogPosition(3, 10), others)).isTrue();
  }

  /** Only the leader and this node had entry 11. One more confirmation would commit it. */
  @Test
  void leaderOfFive_setsAFloorThatCoversWhatThisNodeHadConfirmed() {
    Set<NodeId> others = Set.copyOf(Stream.of("b", "c", "d", "e").map(NodeId::new).toList());
    VoteFloor floor = new VoteFloor();
    floor.heardLeader(3, 10, 11);
    floor.heardLeader(3, 10, 10);

    assertThat(floor.admits(new LogPosition(3, 10), others)).isFalse();
    assertThat(floor.admits(new LogPosition(3, 11), others)).isTrue();
  }

  /** The silent leader can commit entry 11 with one follower, while the other two elect. */
  @Test
  void followersOfFive_setNoFloorWithoutTheLeader() {
    Set<NodeId> others = Set.copyOf(Stream.of("b", "c", "d", "e").map(NodeId::new).toList());
    VoteFloor floor = new VoteFloor();
    Stream.of("b", "c", "d").forEach(it -> floor.heard(new NodeId(it), COMMITTED));
    assertThat(floor.admits(COMMITTED, others)).isFalse();

    floor.heard(new NodeId("e"), new LogPosition(2, 11));
    assertThat(floor.admits(COMMITTED, others)).isFalse();
    assertThat(floor.admits(new LogPosition(2, 11), others)).isTrue();
  }

  /** A bare majority had the committed entry. Then one log lost its end, or everything. */
  private static final class PowerCut {
    final Map<NodeId, LogPosition> logs = new HashMap<>();
    final Set<NodeId> uncertain = new HashSet<>();
    final Set<NodeId> present = new HashSet<>();

    PowerCut(int seed) {
      var random = new SplittableRandom(seed);
      int size = random.nextInt(3, 8);
      int sick = random.nextInt(size);
      for (int i = 0; i < size; i++) {
        NodeId node = new NodeId("node-" + i);
        LogPosition behind =
            random.nextBoolean()
                ? new LogPosition(1, random.nextInt(20))
                : new LogPosition(2, random.nextInt(10));
        logs.put(
            node, i <= size / 2 && i != sick ? new LogPosition(2, random.nextInt(10, 14)) : behind);
        if (i == sick && random.nextBoolean()) {
          logs.put(node, LogPosition.NONE);
        }
        if (i == sick || random.nextBoolean()) {
          uncertain.add(node);
        }
        if (random.nextInt(4) > 0) {
          present.add(node);
        }
      }
    }

    boolean losesData() {
      return winners().stream().anyMatch(node -> !logs.get(node).reaches(COMMITTED));
    }

    List<NodeId> winners() {
      return present.stream()
          .filter(node -> votes(node, node))
          .filter(node -> 2 * present.stream().filter(it -> votes(it, node)).count() > logs.size())
          .toList();
    }

    private boolean votes(NodeId voter, NodeId candidate) {
      Set<NodeId> others = new HashSet<>(logs.keySet());
      others.remove(voter);
      VoteFloor floor = new VoteFloor();
      present.forEach(node -> floor.heard(node, logs.get(node)));
      return !logs.get(voter).equals(LogPosition.NONE)
          && logs.get(candidate).reaches(logs.get(voter))
          && (!uncertain.contains(voter) || floor.admits(logs.get(candidate), others));
    }
  }
}
