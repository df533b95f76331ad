package selaras.consensus.trust;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import selaras.cluster.NodeId;
import selaras.damage.Damage;
import selaras.damage.Damage.Kind;

/**
 * The reports of the other members that responded, and what follows from them for this node.
 *
 * @param members all members, including this node if it is one
 */
public record Survey(Set<NodeId> members, Map<NodeId, LogReport> reports) {
  public Survey {
    members = Set.copyOf(members);
    reports = new TreeMap<>(reports);
    reports.keySet().retainAll(members);
  }

  /** Returns the members that have committed other entries than this node. */
  public List<NodeId> dissenters(History own) {
    return matching(report ->
        report.disagrees()
            || own.contradicts(report.committed())
            || report.firstCommands().stream().anyMatch(own.commits()::beganOtherwise));
  }

  /**
   * Returns whether a leader remembers what this node has confirmed, and so can tell a rollback.
   */
  public boolean hasWitness() {
    return !matching(report -> report.confirmed().index() >= 0).isEmpty();
  }

  /** Returns whether the others can commit without this node, and so can refill it. */
  public boolean canRepair() {
    return isMajority(matching(LogReport::isSound));
  }

  /**
   * Returns why this node has to give up a log whose files are intact, if it has to.
   *
   * @param lastIndex the end of this node's log, read after the reports arrived
   * @param term this node's term, read after that
   */
  public Optional<Damage> verdict(History own, long lastIndex, long term) {
    if (isMajority(dissenters(own))) {
      return Optional.of(
          Damage.of(
              Kind.ROLLBACK,
              "the cluster continued without lock changes that this node had committed, up to log"
                  + " entry "
                  + own.commits().last().index()
                  + "; another machine's disk was rolled back, and locks and fencing tokens may"
                  + " have been granted twice"));
    }
    return reports.values().stream()
        .map(LogReport::confirmed)
        .filter(confirmed -> confirmed.term() >= term && confirmed.index() > lastIndex)
        .findFirst()
        .map(confirmed ->
            Damage.of(
                Kind.RAFT_LOG,
                "the Raft log is outdated: it ends at entry %d, but this node has confirmed entry %d"
                    .formatted(lastIndex, confirmed.index())));
  }

  private List<NodeId> matching(Predicate<LogReport> test) {
    return reports.keySet().stream().filter(node -> test.test(reports.get(node))).toList();
  }

  private boolean isMajority(List<NodeId> nodes) {
    return 2 * nodes.size() > members.size();
  }
}
