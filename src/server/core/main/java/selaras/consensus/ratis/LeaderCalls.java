package selaras.consensus.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import selaras.consensus.ConsensusException;
import selaras.consensus.LeaderAnswer;
import selaras.consensus.MembershipOutcome;
import selaras.consensus.ratis.workaround.Reconnects;

/**
 * The requests of this node to the leader. If this node leads, they are direct calls, otherwise
 * they use gRPC. Each request is sent only once.
 *
 * <p>Thread-safe. A future fails with {@link ConsensusException.NoQuorum} if no leader is known,
 * and with the exception of Ratis if the leader does not reply.
 */
final class LeaderCalls implements AutoCloseable {
  private static final long INFO_MILLIS = 1_000;

  private final ClientId clientId = ClientId.randomId();
  private final RaftServer.Division division;
  private final RaftClientRpc forwarding;
  private final Reconnects reconnects = new Reconnects();
  private final LeaderWatch watch;
  private final Executor background;
  private volatile RaftConfiguration knownMembers;

  /**
   * @param forwarding creates a gRPC client, which is closed together with this object
   * @param watch knows whether the process of the leader has ended; requests to it then fail at
   *     once, since each of them would only open a new connection while an election is awaited
   * @param background runs tasks that may block
   */
  LeaderCalls(
      LocalServer local,
      Function<ClientId, RaftClientRpc> forwarding,
      Collection<RaftPeer> nodes,
      LeaderWatch watch,
      Executor background) {
    this.division = local.division;
    this.forwarding = forwarding.apply(clientId);
    this.watch = watch;
    this.background = background;
    this.forwarding.addRaftPeers(Addresses.toAsk(nodes));
  }

  /** Appends an entry to the log and returns the reply of the state machine. */
  CompletableFuture<ByteBuffer> propose(byte[] entry) {
    Message message = Message.valueOf(UnsafeByteOperations.unsafeWrap(entry));
    var type = RaftClientRequest.writeRequestType();
    return withLeader(
            leader -> {
              RaftClientRequest request = request(clientId, leader, message, type);
              return isMe(leader) ? submitLocally(request) : forward(leader, request);
            })
        .thenApply(LeaderCalls::content);
  }

  /**
   * Sends a query, which adds no log entry.
   *
   * @param here computes the result if this node leads
   * @param question the query for the state machine of another node
   * @param answer decodes the reply of that node
   */
  <T> CompletableFuture<T> ask(
      Supplier<CompletableFuture<T>> here, Message question, Function<ByteBuffer, T> answer) {
    // a "stale" read in the terms of Ratis, which does not confirm the leadership itself; the state
    // machine of the leader does
    var type = RaftClientRequest.staleReadRequestType(0);
    return withLeader(leader ->
        isMe(leader)
            ? here.get()
            : forward(leader, request(clientId, leader, question, type))
                .thenApply(reply -> answer.apply(content(reply))));
  }

  /** Sends a text to all other members, since any of them may lead next. It may be lost. */
  void tellOthers(String text) {
    var type = RaftClientRequest.staleReadRequestType(0);
    division.getRaftConf().getAllPeers().stream()
        .map(RaftPeer::getId)
        .filter(id -> !isMe(id))
        .map(id -> request(clientId, id, Message.valueOf(text), type))
        .forEach(request -> background.execute(() -> forward(request.getServerId(), request)));
  }

  /**
   * Changes the members. Blocks a thread until the change has ended.
   *
   * @param here makes the change if this node leads
   * @param toBegin how long to wait for a leader to begin the change
   * @param toEnd how long to wait for the end of the change after it has begun
   */
  CompletableFuture<MembershipOutcome> change(
      MemberChange change, MembershipChanger here, Duration toBegin, Duration toEnd) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return ChangeRequest.of(change)
                .untilItEnds(request -> ask(request, here), toBegin, toEnd);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException.NodeStops("this node stops", true);
          }
        },
        background);
  }

  private CompletableFuture<LeaderAnswer> ask(ChangeRequest change, MembershipChanger here) {
    return ask(() -> here.ask(change), Message.valueOf(change.text()), LeaderCalls::answer);
  }

  /**
   * Returns whether the leader sends its log to a node that is not a member yet, which only the
   * leader knows. The result is false if no leader replies within a second.
   */
  CompletableFuture<Boolean> isAddingNode() {
    return withLeader(
            leader -> CompletableFuture.supplyAsync(() -> isAddingNode(leader), background))
        .completeOnTimeout(false, INFO_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(noLeader -> false);
  }

  private boolean isAddingNode(RaftPeerId leader) {
    if (isMe(leader)) {
      return hasNewFollower(division.getInfo().getRoleInfoProto(), division.getGroup());
    }
    addNewMembers();
    var request =
        new GroupInfoRequest(clientId, leader, RatisConsensus.GROUP, CallId.getAndIncrement());
    try {
      GroupInfoReply info = (GroupInfoReply) forwarding.sendRequest(request);
      return hasNewFollower(info.getRoleInfoProto(), info.getGroup());
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean hasNewFollower(RoleInfoProto role, RaftGroup members) {
    return role.getLeaderInfo().getFollowerInfoList().stream()
        .anyMatch(
            follower -> members.getPeer(RaftPeerId.valueOf(follower.getId().getId())) == null);
  }

  private <T> CompletableFuture<T> withLeader(Function<RaftPeerId, CompletableFuture<T>> ask) {
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.isLeader() ? division.getId() : info.getLeaderId();
    return leader == null || (!isMe(leader) && watch.isLeaderGone())
        ? CompletableFuture.failedFuture(new ConsensusException.NoQuorum("no leader is known"))
        : ask.apply(leader);
  }

  private boolean isMe(RaftPeerId leader) {
    return leader.equals(division.getId());
  }

  static LeaderAnswer answer(ByteBuffer text) {
    return LeaderAnswer.parse(UTF_8.decode(text).toString());
  }

  static RaftClientRequest request(
      ClientId from, RaftPeerId to, Message message, RaftClientRequest.Type type) {
    return RaftClientRequest.newBuilder()
        .setClientId(from)
        .setServerId(to)
        .setGroupId(RatisConsensus.GROUP)
        .setCallId(CallId.getAndIncrement())
        .setMessage(message)
        .setType(type)
        .build();
  }

  /**
   * Calls the division directly. The server would let another thread call it, and block until it
   * returns.
   */
  private CompletableFuture<RaftClientReply> submitLocally(RaftClientRequest request) {
    try {
      return ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<RaftClientReply> forward(RaftPeerId leader, RaftClientRequest request) {
    addNewMembers();
    BooleanSupplier mayReconnect = reconnects.claimFor(leader);
    CompletableFuture<RaftClientReply> sent = forwarding.sendRequestAsyncUnordered(request);
    // After an error the stream is unusable, and the next request opens a new one. Closing the old
    // stream can take a while, and the caller of this attempt need not wait for it.
    sent.whenComplete((reply, failure) -> {
      if (failure != null) {
        background.execute(() -> {
          if (mayReconnect.getAsBoolean()) {
            forwarding.handleException(leader, failure, true);
          }
        });
      }
    });
    return sent;
  }

  /**
   * Registers new members with the gRPC client. The members rarely change, so this usually does
   * nothing.
   */
  private void addNewMembers() {
    RaftConfiguration members = division.getRaftConf();
    if (members != knownMembers) {
      forwarding.addRaftPeers(Addresses.toAsk(members.getAllPeers()));
      knownMembers = members;
    }
  }

  static ByteBuffer content(RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new CompletionException(reply.getException());
    }
    return reply.getMessage().getContent().asReadOnlyByteBuffer();
  }

  @Override
  public void close() throws IOException {
    forwarding.close();
  }
}
