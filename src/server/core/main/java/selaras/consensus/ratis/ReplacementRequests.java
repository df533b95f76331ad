package selaras.consensus.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import selaras.cluster.Topology;
import selaras.consensus.ConsensusException;
import selaras.consensus.LeaderAnswer;
import selaras.consensus.MembershipOutcome;
import selaras.consensus.MembershipOutcome.Refused;
import selaras.consensus.MembershipOutcome.Why;

/**
 * The requests of a node that lost its disk: to be removed, and to be added again. The node takes
 * no part in Raft while it sends them, so it first asks the other nodes for their leader.
 *
 * <p>Not thread-safe. Each call blocks until the change has ended.
 */
final class ReplacementRequests implements AutoCloseable {
  /** The time to find a leader that begins the change. The caller tries again after that. */
  private static final Duration TO_BEGIN = Duration.ofSeconds(5);

  private final ClientId clientId = ClientId.randomId();
  private final Topology topology;
  private final Duration toEnd;
  private final RaftClientRpc rpc;

  ReplacementRequests(Topology topology, RatisSettings settings) {
    this.topology = topology;
    this.toEnd = TO_BEGIN.plus(settings.stagingTimeout());
    this.rpc =
        RatisTransport.client(settings.tls(), RatisProperties.of(settings, topology.me()))
            .apply(clientId);
    rpc.addRaftPeers(Addresses.toAsk(new Addresses(topology).configured()));
  }

  /**
   * Returns whether the leader counts this node as a member.
   *
   * @throws ConsensusException if no leader responds
   */
  boolean isMember() {
    return leader()
        .flatMap(this::info)
        .map(info -> info.getGroup().getPeer(Addresses.toRaftId(topology.self())) != null)
        .orElseThrow(ReplacementRequests::noLeader);
  }

  /**
   * Removes this node. It has no effect if the node is not a member.
   *
   * @throws ConsensusException if the outcome did not become known in time
   */
  MembershipOutcome remove() throws InterruptedException {
    return change(new MemberChange.Remove(topology.self()));
  }

  /**
   * Adds this node, which must run as one that joins. It has no effect if the node is a member.
   *
   * @throws ConsensusException if the outcome did not become known in time
   */
  MembershipOutcome add() throws InterruptedException {
    MembershipOutcome outcome = change(new MemberChange.Add(topology.me()));
    boolean isKnownElsewhere =
        outcome instanceof Refused refused && refused.why() == Why.ANOTHER_ADDRESS;
    // not the first request, since a leader that has never reached this node needs its own address
    return isKnownElsewhere ? change(new MemberChange.Add(topology.me(), true)) : outcome;
  }

  private MembershipOutcome change(MemberChange change) throws InterruptedException {
    return ChangeRequest.own(change).untilItEnds(this::askLeader, TO_BEGIN, toEnd);
  }

  private CompletableFuture<LeaderAnswer> askLeader(ChangeRequest change) {
    return leader()
        .map(leader -> ask(leader, change))
        .orElseGet(() -> CompletableFuture.failedFuture(noLeader()));
  }

  private static ConsensusException noLeader() {
    return new ConsensusException.NoQuorum("no member knows a leader");
  }

  private Optional<RaftPeerId> leader() {
    RaftPeerId self = Addresses.toRaftId(topology.self());
    return topology.peers().stream()
        .map(peer -> Addresses.toRaftId(peer.id()))
        .filter(node -> !node.equals(self))
        .flatMap(node -> info(node).flatMap(info -> leader(node, info.getRoleInfoProto())).stream())
        .filter(leader -> !leader.equals(self))
        .findFirst();
  }

  /** Asks a node for the members and the leader that it knows. */
  private Optional<GroupInfoReply> info(RaftPeerId node) {
    try {
      RaftClientReply reply =
          rpc.sendRequest(
              new GroupInfoRequest(clientId, node, RatisConsensus.GROUP, CallId.getAndIncrement()));
      GroupInfoReply info = (GroupInfoReply) reply;
      // also members that the configuration of this node does not contain
      rpc.addRaftPeers(Addresses.toAsk(info.getGroup().getPeers()));
      return Optional.of(info);
    } catch (IOException | RuntimeException e) {
      rpc.handleException(node, e, true);
      return Optional.empty();
    }
  }

  private static Optional<RaftPeerId> leader(RaftPeerId node, RoleInfoProto role) {
    if (role.getRole() == RaftPeerRole.LEADER) {
      return Optional.of(node);
    }
    return Optional.of(role.getFollowerInfo().getLeaderInfo().getId().getId())
        .filter(id -> !id.isEmpty())
        .map(RaftPeerId::valueOf);
  }

  private CompletableFuture<LeaderAnswer> ask(RaftPeerId leader, ChangeRequest change) {
    Message text = Message.valueOf(change.text());
    return rpc.sendRequestAsyncUnordered(
            LeaderCalls.request(clientId, leader, text, RaftClientRequest.staleReadRequestType(0)))
        .whenComplete((reply, failure) -> {
          if (failure != null) {
            rpc.handleException(leader, failure, true);
          }
        })
        .thenApply(reply -> LeaderCalls.answer(LeaderCalls.content(reply)));
  }

  @Override
  public void close() {
    try {
      rpc.close();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
