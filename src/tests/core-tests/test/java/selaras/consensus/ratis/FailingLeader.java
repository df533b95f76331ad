package selaras.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import selaras.cluster.Peer;
import selaras.consensus.ConsensusView;

/**
 * Sends a new node the last request of a leader that fails in the middle of adding it.
 *
 * @param view names the leader and its term
 */
record FailingLeader(ConsensusView view) {

  /** Sends the heartbeat that ends the copying of the log. */
  void declareCaughtUp(Peer node) {
    send(node, AppendEntriesRequestProto.newBuilder());
  }

  /** Also sends the entry that adds the node, as the first of its log. */
  void sendAddition(List<Peer> members, Peer node) {
    List<RaftPeerProto> before = members.stream().map(FailingLeader::proto).toList();
    var change =
        RaftConfigurationProto.newBuilder()
            .addAllOldPeers(before)
            .addAllPeers(before)
            .addPeers(proto(node));
    var entry = LogEntryProto.newBuilder().setTerm(view.term()).setConfigurationEntry(change);
    send(node, AppendEntriesRequestProto.newBuilder().addEntries(entry));
  }

  private static RaftPeerProto proto(Peer node) {
    return Addresses.toRaft(node).getRaftPeerProto();
  }

  private void send(Peer node, AppendEntriesRequestProto.Builder request) {
    request
        .setLeaderTerm(view.term())
        .setLeaderCommit(-1)
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(Addresses.toRaftId(view.leader().orElseThrow()).toByteString())
                .setReplyId(Addresses.toRaftId(node.id()).toByteString())
                .setRaftGroupId(
                    RaftGroupIdProto.newBuilder().setId(RatisConsensus.GROUP.toByteString())));
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(node.host(), node.raftPort()).usePlaintext().build();
    try {
      var call =
          channel.newCall(
              RaftServerProtocolServiceGrpc.getAppendEntriesMethod(),
              CallOptions.DEFAULT.withWaitForReady());
      var reply = new CompletableFuture<AppendEntriesReplyProto>();
      // the stream stays open, since its end would overtake the reply
      ClientCalls.asyncBidiStreamingCall(call, completing(reply)).onNext(request.build());
      assertThat(reply)
          .succeedsWithin(Duration.ofMinutes(1))
          .returns(AppendResult.SUCCESS, AppendEntriesReplyProto::getResult);
    } finally {
      channel.shutdownNow();
    }
  }

  private static <T> StreamObserver<T> completing(CompletableFuture<T> reply) {
    return new StreamObserver<>() {
      @Override
      public void onNext(T value) {
        reply.complete(value);
      }

      @Override
      public void onError(Throwable failure) {
        reply.completeExceptionally(failure);
      }

      @Override
      public void onCompleted() {
        reply.cancel(false);
      }
    };
  }
}
