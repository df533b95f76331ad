package selaras.consensus.ratis;

import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import selaras.cluster.NodeId;
import selaras.consensus.ratis.workaround.VoteConnections;

/**
 * An interceptor that derives facts about the leader from the calls of other nodes, beyond those
 * that Ratis uses.
 */
final class LeaderSignals implements ServerInterceptor {
  private final Supplier<LeaderWatch> watch;

  /**
   * @param watch returns the receiver of these facts, which must exist when the first call arrives
   */
  LeaderSignals(Supplier<LeaderWatch> watch) {
    this.watch = watch;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return switch (call.getMethodDescriptor().getBareMethodName()) {
      case "appendEntries" -> new Appends<>(next.startCall(call, headers));
      case "startLeaderElection" -> {
        watch.get().changes.offered();
        watch.get().checkSoon();
        yield next.startCall(call, headers);
      }
      case "requestVote" -> {
        Vote<Q, A> vote = new Vote<>(call);
        yield vote.listen(next.startCall(vote, headers));
      }
      default -> next.startCall(call, headers);
    };
  }

  private final class Appends<Q> extends SimpleForwardingServerCallListener<Q> {
    private ByteString sender = ByteString.EMPTY;
    private long term;

    Appends(ServerCall.Listener<Q> next) {
      super(next);
    }

    @Override
    public void onMessage(Q message) {
      if (sender.isEmpty() && message instanceof AppendEntriesRequestProto request) {
        sender = request.getServerRequest().getRequestorId();
        term = request.getLeaderTerm();
      }
      super.onMessage(message);
    }

    @Override
    public void onCancel() {
      super.onCancel();
      ended(true);
    }

    /**
     * Called when the leader ends its call regularly, as it does when it steps down or its server
     * closes.
     */
    @Override
    public void onHalfClose() {
      super.onHalfClose();
      ended(false);
    }

    private void ended(boolean broken) {
      if (!sender.isEmpty()) {
        watch.get().sendingEnded(RaftPeerId.valueOf(sender), term, broken);
      }
    }
  }

  private final class Vote<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private volatile RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();

    Vote(ServerCall<Q, A> call) {
      super(call);
    }

    ServerCall.Listener<Q> listen(ServerCall.Listener<Q> next) {
      return new SimpleForwardingServerCallListener<>(next) {
        @Override
        public void onMessage(Q message) {
          if (message instanceof RequestVoteRequestProto vote) {
            request = vote;
            NodeId from = new NodeId(vote.getServerRequest().getRequestorId().toStringUtf8());
            // a follower reports what it has applied, and a candidate all of its log, since it
            // considers itself able to lead
            watch.get().order.heard(from, vote.getCandidateLastEntry().getIndex());
            if (vote.getPreVote() && !VoteConnections.isKeepAlive(vote)) {
              watch.get().changes.preVoted();
            }
          }
          super.onMessage(message);
        }
      };
    }

    @Override
    public void sendMessage(A message) {
      super.sendMessage(message);
      if (!VoteConnections.isKeepAlive(request)) {
        watch.get().checkSoon();
      }
      if (message instanceof RequestVoteReplyProto reply
          && !reply.getServerReply().getSuccess()
          && !request.getPreVote()) {
        watch.get().voteRefused(TermIndex.valueOf(request.getCandidateLastEntry()));
      }
    }
  }
}
