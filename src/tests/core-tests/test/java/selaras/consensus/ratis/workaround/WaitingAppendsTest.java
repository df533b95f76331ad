package selaras.consensus.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.consensus.ratis.workaround.Fakes.fake;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

final class WaitingAppendsTest {
  private final CountDownLatch electionEnds = new CountDownLatch(1);
  private final List<Long> accepted = new CopyOnWriteArrayList<>();
  private final Map<Long, Thread> threads = new ConcurrentHashMap<>();
  private volatile RaftPeerRole role = RaftPeerRole.CANDIDATE;

  private final WaitingAppends appends =
      new WaitingAppends(
          fake(
              RaftServer.class,
              (self, method, arguments) ->
                  method.getName().equals("getDivision")
                      ? division()
                      : accept((AppendEntriesRequestProto) arguments[0])),
          RaftGroupId.randomId());

  private RaftServer.Division division() {
    DivisionInfo info =
        fake(
            DivisionInfo.class,
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "isFollower" -> role == RaftPeerRole.FOLLOWER;
                  case "getCurrentTerm" -> 2L;
                  default -> throw new AssertionError(method);
                });
    return fake(RaftServer.Division.class, (self, method, arguments) -> info);
  }

  private CompletableFuture<AppendEntriesReplyProto> accept(AppendEntriesRequestProto request)
      throws InterruptedException {
    if (role != RaftPeerRole.FOLLOWER) {
      assertThat(electionEnds.await(1, TimeUnit.MINUTES)).isTrue();
    }
    accepted.add(request.getLeaderCommit());
    threads.put(request.getLeaderCommit(), Thread.currentThread());
    return CompletableFuture.completedFuture(AppendEntriesReplyProto.getDefaultInstance());
  }

  private CompletableFuture<AppendEntriesReplyProto> append(long term, long commit)
      throws Exception {
    return appends.append(
        AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).setLeaderCommit(commit).build());
  }

  @Test
  void append_duringAnElection_waitsInAnotherThreadAndInOrder() throws Exception {
    CompletableFuture<AppendEntriesReplyProto> first = append(2, 1);
    CompletableFuture<AppendEntriesReplyProto> second = append(2, 2);
    assertThat(first).isNotDone();
    assertThat(second).isNotDone();
    electionEnds.countDown();
    first.get(1, TimeUnit.MINUTES);
    second.get(1, TimeUnit.MINUTES);
    assertThat(accepted).containsExactly(1L, 2L);
  }

  @Test
  void append_ofTheKnownLeader_isSentAtOnce() throws Exception {
    role = RaftPeerRole.FOLLOWER;
    append(2, 1).get(1, TimeUnit.MINUTES);
    append(3, 2).get(1, TimeUnit.MINUTES);
    assertThat(threads.get(1L)).isEqualTo(Thread.currentThread());
    assertThat(threads.get(2L)).isNotEqualTo(Thread.currentThread());
  }
}
