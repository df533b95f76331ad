package selaras.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import selaras.cluster.NodeId;
import selaras.consensus.DiskRecord.Stage;
import selaras.consensus.FoundingRule.Step;

/**
 * A model of nodes that follow the {@link FoundingRule}, and of the log that they replicate. In
 * each step any majority of the members that take part may elect a leader and commit an entry. The
 * leader must have all entries that were committed before.
 */
final class FoundingSimulation {
  private final Random random;
  private final boolean recoverable;
  private final List<Node> nodes = new ArrayList<>();
  private final Set<NodeId> names = new HashSet<>();

  /** The disks that founded the present cluster; empty before that. */
  private Map<NodeId, String> founders = Map.of();

  private Set<NodeId> members = Set.of();
  private int committed;

  /**
   * @param recoverable whether a majority of the disks always stays
   */
  FoundingSimulation(int count, long seed, boolean recoverable) {
    this.random = new Random(seed);
    this.recoverable = recoverable;
    IntStream.rangeClosed(1, count).forEach(n -> names.add(new NodeId("node-" + n)));
    names.stream().sorted().forEach(name -> nodes.add(new Node(name)));
  }

  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      Node node = nodes.get(random.nextInt(nodes.size()));
      switch (random.nextInt(20)) {
        case 0 -> node.crash();
        case 1 -> node.loseDisk();
        case 2, 3, 4 -> node.isUp = true;
        case 5, 6, 7 -> commit(Set.of());
        default -> node.step();
      }
    }
  }

  /** Checks that all nodes are members soon after the last fault. */
  void assertAllReturn() {
    nodes.forEach(node -> node.isUp = true);
    for (int i = 0; i < 200 * nodes.size(); i++) {
      nodes.get(random.nextInt(nodes.size())).step();
    }
    assertThat(nodes).as("members " + members).allMatch(Node::takesPart);
    assertThat(members).isEqualTo(names);
    assertThat(commit(Set.of())).isTrue();
  }

  /** Commits an entry with a random majority, if there is one without the excluded nodes. */
  private boolean commit(Set<NodeId> excluded) {
    List<Node> voters = new ArrayList<>(nodes);
    Collections.shuffle(voters, random);
    voters.removeIf(
        node -> !node.takesPart() || !members.contains(node.name) || excluded.contains(node.name));
    int majority = members.size() / 2 + 1;
    if (members.isEmpty() || voters.size() < majority) {
      return false;
    }
    List<Node> quorum = voters.subList(0, majority);
    assertThat(quorum.stream().mapToInt(node -> node.entries).max()).hasValue(committed);
    committed++;
    quorum.forEach(node -> node.entries = committed);
    return true;
  }

  private void founded(Map<NodeId, String> disks) {
    if (disks.equals(founders)) {
      return;
    }
    boolean anyLeft = nodes.stream().anyMatch(node -> node.disk.stage() != Stage.NEW);
    assertThat(anyLeft).as("a second cluster beside the first").isFalse();
    assertThat(nodes.stream().filter(node -> founders.containsValue(node.disk.id())).count())
        .as("disks that may remember " + committed + " entries")
        .satisfies(left -> assertThat(left == 0 || committed == 0).isTrue());
    founders = disks;
    members = names;
    committed = 0;
  }

  private final class Node {
    private final NodeId name;
    private final FoundingRule rule;
    private final Map<NodeId, DiskRecord> answers = new HashMap<>();
    private final Set<NodeId> asked = new HashSet<>();
    private DiskRecord disk = DiskRecord.ofNewDisk();
    private int entries;
    private boolean isUp;

    Node(NodeId name) {
      this.name = name;
      this.rule = new FoundingRule(name, names);
    }

    @Override
    public String toString() {
      return name + (isUp ? " up " : " down ") + disk.text() + " with " + entries;
    }

    boolean takesPart() {
      return isUp && (disk.stage() == Stage.FOUNDED || disk.stage() == Stage.JOINED);
    }

    void crash() {
      isUp = false;
      forget();
    }

    private void forget() {
      answers.clear();
      asked.clear();
    }

    void loseDisk() {
      if (!recoverable || othersSuffice()) {
        crash();
        if (recoverable) {
          nodes.forEach(Node::forget); // a restart takes longer than the questions of the others
        }
        disk = DiskRecord.ofNewDisk();
        entries = 0;
      }
    }

    private boolean othersSuffice() {
      Map<NodeId, String> agreed = new HashMap<>(founders);
      if (founders.isEmpty()) {
        return nodes.stream().allMatch(node -> node == this || node.knowsMostWithout(name));
      }
      long left =
          nodes.stream()
              .filter(node -> node != this && members.contains(node.name))
              .filter(node ->
                  node.disk.stage() == Stage.JOINED || node.disk.id().equals(agreed.get(node.name)))
              .count();
      return 2 * left > members.size();
    }

    private boolean knowsMostWithout(NodeId lost) {
      long known =
          nodes.stream()
              .filter(node -> !node.name.equals(lost))
              .filter(node -> node.disk.id().equals(disk.founders().get(node.name)))
              .count();
      return 2 * known >= disk.founders().size();
    }

    /** Asks one more node or, when all were asked, does what the rule says. */
    void step() {
      if (!isUp || takesPart()) {
        return;
      }
      if (disk.stage() == Stage.JOINING) {
        beAdded();
        return;
      }
      List<Node> left =
          nodes.stream().filter(node -> node != this && !asked.contains(node.name)).toList();
      if (!left.isEmpty()) {
        Node other = left.get(random.nextInt(left.size()));
        asked.add(other.name);
        if (other.isUp) {
          answers.put(other.name, other.disk);
        }
        return;
      }
      Step next = rule.next(disk, Map.copyOf(answers));
      forget();
      follow(next);
    }

    private void follow(Step next) {
      switch (next) {
        case Step.Agree agree -> disk = disk.with(agree.founders());
        case Step.Found found -> {
          founded(found.founders());
          disk = disk.with(found.founders()).in(Stage.FOUNDED);
        }
        case Step.Rejoin rejoin -> beRemoved();
        case Step.Wait wait -> {}
      }
    }

    private void beRemoved() {
      if (!members.contains(name) || commit(Set.of(name))) {
        Set<NodeId> others = new HashSet<>(members);
        others.remove(name);
        members = others;
        disk = disk.with(Map.of()).in(Stage.JOINING);
      }
    }

    private void beAdded() {
      if (members.contains(name) || commit(Set.of(name))) {
        Set<NodeId> more = new HashSet<>(members);
        more.add(name);
        members = more;
        entries = committed;
        disk = disk.in(Stage.JOINED);
      }
    }
  }
}
