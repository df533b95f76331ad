package selaras.consensus.ratis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.consensus.ConsensusView;
import selaras.consensus.ratis.repair.GuardedServer;
import selaras.consensus.trust.Fingerprint;
import selaras.consensus.trust.LogReport;

/** A {@link RaftNode} as its storage guard uses it. */
record GuardedNode(RaftNode node, NodeId self, Optional<RatisTls> tls) implements GuardedServer {
  @Override
  public RaftServer.Division division() {
    return node.local.division;
  }

  @Override
  public boolean isMember() {
    return node.local.isMember();
  }

  @Override
  public Map<NodeId, LogReport> ask(Set<NodeId> members, Fingerprint committed) {
    List<Peer> asked =
        peers()
            .map(ConsensusView.PeerView::peer)
            .filter(peer -> members.contains(peer.id()))
            .toList();
    return DiskService.askForLogs(asked, tls, self, committed);
  }

  /** Reads twice, since one reading can mix up the followers while the members change. */
  @Override
  public long confirmedBy(NodeId follower) {
    long first = matchIndex(follower);
    return Math.min(first, matchIndex(follower));
  }

  private long matchIndex(NodeId follower) {
    return peers()
        .filter(peer -> peer.node().equals(follower))
        .mapToLong(ConsensusView.PeerView::matchIndex)
        .findFirst()
        .orElse(-1);
  }

  private Stream<ConsensusView.PeerView> peers() {
    return node.view(Optional.empty()).peers().stream();
  }

  @Override
  public void stop() {
    node.handOver();
    node.stopServer();
  }
}
