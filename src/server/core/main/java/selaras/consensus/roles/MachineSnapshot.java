package selaras.consensus.roles;

import static selaras.consensus.roles.Handicap.DAMAGED_LOG;
import static selaras.consensus.roles.Handicap.DOUBTFUL_CLOCK;
import static selaras.consensus.roles.Handicap.FEW_SERVERS;
import static selaras.consensus.roles.Handicap.HANGING_DISK;
import static selaras.consensus.roles.Handicap.LAGGING;
import static selaras.consensus.roles.Handicap.SLOW_DISK;
import static selaras.consensus.roles.Handicap.WRONG_CLOCK;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import selaras.cluster.NodeId;
import selaras.consensus.CandidateOrder;
import selaras.consensus.ConsensusView.PeerView;
import selaras.disk.DiskVerdict;

/**
 * What one node knows about all machines at one moment, as input for the {@link RoleRule} of the
 * leader.
 *
 * @param found the handicaps that this node's Raft server has found in itself
 * @param followers those that respond, with the longest log first; empty unless this node leads
 */
public record MachineSnapshot(
    NodeId self,
    Set<Handicap> found,
    List<PeerView> followers,
    DiskVerdict disks,
    RedisView redis,
    Map<NodeId, SelfReport> reports,
    long now) {

  public SelfReport report() {
    Set<Handicap> own = ownHandicaps();
    own.retainAll(EnumSet.of(HANGING_DISK, DAMAGED_LOG, WRONG_CLOCK));
    return new SelfReport(self, followers.isEmpty() ? redis.offered() : 0, own, now);
  }

  public Set<Handicap> ownHandicaps() {
    Set<Handicap> own =
        Handicap.those(
            Map.of(
                FEW_SERVERS,
                followers.stream().map(PeerView::node).anyMatch(this::reachesMore),
                WRONG_CLOCK,
                redis.isOwnClockWrong(),
                SLOW_DISK,
                disks.slow().contains(self)));
    own.addAll(found);
    return own;
  }

  public List<RoleRule.Contender> contenders() {
    return followers.stream().map(this::contender).toList();
  }

  private RoleRule.Contender contender(PeerView follower) {
    NodeId node = follower.node();
    Set<Handicap> handicaps =
        Handicap.those(
            Map.of(
                LAGGING,
                CandidateOrder.isLate(follower.lag(), 0),
                DOUBTFUL_CLOCK,
                redis.doubtfulClocks().contains(node),
                SLOW_DISK,
                disks.slow().contains(node)));
    reportOf(node).ifPresent(it -> handicaps.addAll(it.handicaps()));
    boolean isFaster =
        disks
            .handover()
            .filter(it -> it.from().equals(self) && it.faster().contains(node))
            .isPresent();
    var unready = Handicap.those(Map.of(FEW_SERVERS, !reachesMore(node), SLOW_DISK, !isFaster));
    return new RoleRule.Contender(node.value(), handicaps, EnumSet.complementOf(unready));
  }

  /** While servers are really down, all nodes reach the same ones, and the leader stays. */
  private boolean reachesMore(NodeId node) {
    return reportOf(node).filter(it -> it.offered() > redis.reached()).isPresent();
  }

  private Optional<SelfReport> reportOf(NodeId node) {
    return Optional.ofNullable(reports.get(node)).filter(it -> it.holdsAt(now));
  }
}
