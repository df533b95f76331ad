package selaras.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.cluster.NodeId;

class PartitionOwnersTest {
  private static final NodeId ONE = new NodeId("node-1");
  private static final NodeId TWO = new NodeId("node-2");
  private static final NodeId THREE = new NodeId("node-3");

  private Set<NodeId> live = Set.of(ONE, TWO, THREE);

  @Test
  void isOwnedHere_allNodesAlive_eachPartitionOwnedOnce() {
    List<PartitionOwners> views = List.of(seenBy(ONE), seenBy(TWO), seenBy(THREE));

    assertThat(partitions())
        .allMatch(partition -> views.stream().filter(v -> v.isOwnedHere(partition)).count() == 1);
  }

  @Test
  void ownerOf_nodeLeavesAndReturns_onlyItsShareMovesAndComesBack() {
    PartitionOwners ring = seenBy(ONE);
    Map<Partition, NodeId> before = owners(ring);
    live = Set.of(ONE, THREE);
    Map<Partition, NodeId> without = owners(ring);
    live = Set.of(ONE, TWO, THREE);

    assertThat(without).doesNotContainValue(TWO);
    before.forEach((partition, owner) -> {
      if (!owner.equals(TWO)) {
        assertThat(without.get(partition)).isEqualTo(owner);
      }
    });
    assertThat(owners(ring)).isEqualTo(before);
  }

  @Test
  void ownerOf_nobodyKnownAlive_self() {
    live = Set.of();

    assertThat(seenBy(TWO).ownerOf(new Partition("orders", 0))).isEqualTo(TWO);
  }

  @Test
  void preferredNode_ownsAll_onlyWhileItIsAlive() {
    var preferred = Optional.of(TWO);
    PartitionOwners one = seenBy(ONE);
    PartitionOwners two = seenBy(TWO);
    assertThat(partitions())
        .allMatch(it -> two.isOwnedHere(it, preferred))
        .noneMatch(it -> one.isOwnedHere(it, preferred));

    live = Set.of(ONE, THREE);
    assertThat(partitions()).allMatch(it -> one.isOwnedHere(it, preferred) == one.isOwnedHere(it));
  }

  private PartitionOwners seenBy(NodeId self) {
    return new PartitionOwners(self, () -> live);
  }

  private static Map<Partition, NodeId> owners(PartitionOwners ring) {
    Map<Partition, NodeId> owners = new HashMap<>();
    partitions().forEach(partition -> owners.put(partition, ring.ownerOf(partition)));
    return owners;
  }

  private static List<Partition> partitions() {
    return IntStream.range(0, 300).mapToObj(i -> new Partition("queue-" + i % 30, i / 30)).toList();
  }
}
