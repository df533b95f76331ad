package selaras.consensus.ratis.workaround;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.consensus.CandidateOrder;

/**
 * The connections over which nodes ask each other for votes. They are kept open by requests for
 * pre-votes that no node grants. When a leader dies, a new connection and code that runs for the
 * first time would take longer than the votes. The requests also contain the last log index that
 * the sender has applied.
 *
 * <p>If a node does not reply, the next request uses a new connection. The death of a connection is
 * otherwise noticed only when TCP gives up, after about 15 minutes in a network partition, and then
 * gRPC waits up to two minutes between its attempts to connect. The vote of a node that has come
 * back would be missing.
 *
 * <p>Thread-safe.
 */
public final class VoteConnections {

  /** A node that has much of its log still to apply reports its progress at this interval. */
  private static final Duration PAUSE_WHILE_LATE = Duration.ofMillis(200);

  /** The term before the first one, in which no node is a candidate. */
  private static final long NO_TERM = 0;

  private final RaftServer server;
  private final RaftServer.Division division;
  private final Executor executor;
  private final Set<RaftPeerId> asked = ConcurrentHashMap.newKeySet();

  /**
   * @param executor sends the requests and blocks until the replies arrive
   */
  public VoteConnections(RaftServer server, RaftServer.Division division, Executor executor) {
    this.server = server;
    this.division = division;
    this.executor = executor;
  }

  public void start(Background timer) {
    Rounds whileLate = timer.standby(Task.VOTE_CONNECTIONS, PAUSE_WHILE_LATE, this::askAll);
    timer.repeat(
        Task.VOTE_CONNECTIONS,
        () -> {
          if (askAll()) {
            whileLate.wake();
          }
        });
  }

  /** Returns whether a request for a vote only keeps the connection open. */
  public static boolean isKeepAlive(RequestVoteRequestProto request) {
    return request.getPreVote() && request.getCandidateTerm() == NO_TERM;
  }

  /**
   * Sends requests to all other nodes, except from and to a leader, whose connections are always in
   * use. Returns whether this node has much of its log still to apply.
   */
  private boolean askAll() {
    DivisionInfo info = division.getInfo();
    if (!info.isAlive()) {
      return false;
    }
    boolean isLate =
        CandidateOrder.isLate(division.getRaftLog().getNextIndex() - 1, info.getLastAppliedIndex());
    RaftPeerId leader = info.getLeaderId();
    if (!info.isLeader() && info.getCurrentTerm() > NO_TERM) {
      division.getRaftConf().getAllPeers().stream()
          .map(RaftPeer::getId)
          .filter(peer -> !peer.equals(leader) && !peer.equals(server.getId()))
          .filter(asked::add)
          .forEach(peer -> executor.execute(() -> ask(peer)));
    }
    return isLate;
  }

  private void ask(RaftPeerId peer) {
    try {
      server.getServerRpc().requestVote(keepAliveRequest(peer));
    } catch (IOException | RuntimeException e) { // RuntimeException: the node does not respond
      server.getServerRpc().handleException(peer, e, true);
    } finally {
      asked.remove(peer);
    }
  }

  private RequestVoteRequestProto keepAliveRequest(RaftPeerId peer) {
    long applied = division.getInfo().getLastAppliedIndex();
    ByteString group = division.getGroup().getGroupId().toByteString();
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(server.getId().toByteString())
                .setReplyId(peer.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group)))
        .setPreVote(true)
        .setCandidateTerm(NO_TERM)
        .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(NO_TERM).setIndex(applied))
        .build();
  }
}
