package selaras.consensus.ratis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.consensus.ConsensusView;
import selaras.consensus.ConsensusView.PeerView;
import selaras.consensus.ConsensusView.Role;

/** The state of a Ratis server, read as a {@link ConsensusView}. */
final class RatisView {
  private static final long UNKNOWN = -1;

  /**
   * The time without contact after which a follower counts as unreachable. It is longer than the
   * interval between two regular heartbeats.
   */
  private static final long SILENCE_MILLIS = 350;

  private RatisView() {}

  static ConsensusView of(
      Addresses addresses, RaftServer.Division division, Optional<String> waitsFor) {
    DivisionInfo info = division.getInfo();
    return new ConsensusView(
        info.isAlive(),
        role(info),
        info.getCurrentTerm(),
        Optional.ofNullable(info.getLeaderId()).map(id -> new NodeId(id.toString())),
        division.getRaftLog().getLastCommittedIndex(),
        info.getLastAppliedIndex(),
        peers(addresses, division),
        waitsFor);
  }

  /** Returns the followers that respond, with the longest log first, if this node leads. */
  static List<PeerView> respondingFollowers(Addresses addresses, RaftServer.Division division) {
    if (!division.getInfo().isLeader()) {
      return List.of();
    }
    return peers(addresses, division).stream()
        .filter(peer -> peer.matchIndex() >= 0 && peer.lastContactMillis() <= SILENCE_MILLIS)
        .sorted(
            Comparator.comparingLong(PeerView::lag).thenComparingLong(PeerView::lastContactMillis))
        .toList();
  }

  private static Role role(DivisionInfo info) {
    if (info.isLeader()) {
      return Role.LEADER;
    }
    return info.isCandidate() ? Role.CANDIDATE : Role.FOLLOWER;
  }

  /** Returns the current members and those that are being removed, without this node. */
  static List<PeerView> peers(Addresses addresses, RaftServer.Division division) {
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    long[] matches = division.getInfo().getFollowerMatchIndices();
    // the log of a node that does not lead may be closed, since its disk has failed
    long lastIndex = role.hasLeaderInfo() ? division.getRaftLog().getNextIndex() - 1 : UNKNOWN;
    return division.getRaftConf().getAllPeers().stream()
        .map(addresses::of)
        .filter(peer -> !peer.id().equals(addresses.topology().self()))
        .sorted(Comparator.comparing(Peer::id))
        .map(peer -> view(peer, role, matches, lastIndex))
        .toList();
  }

  /**
   * @param matches the match indexes of the followers, in their order in the role; null or
   *     incomplete if this node does not lead or has just stepped down
   */
  private static PeerView view(Peer peer, RoleInfoProto role, long[] matches, long lastIndex) {
    List<ServerRpcProto> others =
        role.hasLeaderInfo()
            ? role.getLeaderInfo().getFollowerInfoList()
            : List.of(role.getFollowerInfo().getLeaderInfo());
    for (int i = 0; i < others.size(); i++) {
      if (others.get(i).getId().getId().toStringUtf8().equals(peer.id().value())) {
        boolean isKnown = role.hasLeaderInfo() && matches != null && i < matches.length;
        long match = isKnown ? matches[i] : UNKNOWN;
        long lag = match < 0 ? UNKNOWN : Math.max(0, lastIndex - match);
        return new PeerView(peer, match, lag, others.get(i).getLastRpcElapsedTimeMs());
      }
    }
    return new PeerView(peer, UNKNOWN, UNKNOWN, UNKNOWN);
  }
}
