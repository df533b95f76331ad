package selaras.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.consensus.ratis.RaftServers.BOUND;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.CodeInjectionForTesting.Code;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.cluster.Peer;
import selaras.consensus.MembershipOutcome.Changed;
import selaras.testing.Eventually;
import selaras.testing.cluster.Links;

/** Raft servers whose requests to each other fail or get no reply. */
@Tag("faults")
final class LostRequestsIT {
  @TempDir private Path dir;
  private RaftServers servers;

  @AfterEach
  void stop() {
    CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    servers.close();
  }

  /**
   * The first entry of the new leader is on a majority, but the reply is lost. The leader accepts
   * no other entry before it has that reply.
   */
  @Test
  void newLeader_whoseFirstAnswerWasLost_servesAllTheSame() throws Exception {
    servers = new RaftServers(dir, 3);
    Links links = servers.putLinks();
    servers.start(1, 2, 3);
    servers.submit(1);
    int old = servers.leader();
    AtomicInteger lost = new AtomicInteger();
    beforeEachRequest((from, none, request) -> {
      if (request[0] instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0) {
        int leader = number(from.toString());
        int follower = receiver(append);
        if (leader != old && follower != old && lost.compareAndSet(0, leader)) {
          links.cut(follower, leader);
          CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
              .execute(() -> links.drop(leader, follower));
        }
      }
      return true;
    });
    links.isolate(old);
    Eventually.holds("another leads", BOUND, () -> lost.get() > 0);
    assertThat(servers.submit(lost.get())).isEqualTo(2);
  }

  @Test
  void newMember_whomEverySecondRequestFailsToReach_countsAllTheSame() throws Exception {
    servers = new RaftServers(dir, 4);
    servers.start(1, 2, 3);
    servers.submit(1);
    servers.join(4);
    List<Peer> all = IntStream.rangeClosed(1, 4).mapToObj(servers::peer).toList();
    AtomicInteger sent = new AtomicInteger();
    beforeEachRequest((from, none, request) -> {
      if (request[0] instanceof AppendEntriesRequestProto append
          && receiver(append) == 4
          && sent.incrementAndGet() <= 10
          && sent.get() % 2 == 1) {
        throw new IllegalStateException("this one fails");
      }
      return true;
    });
    assertThat(
            servers
                .consensus(1)
                .change(new MemberChange.Add(servers.peer(4)))
                .get(60, TimeUnit.SECONDS))
        .isInstanceOfSatisfying(Changed.class, now -> assertThat(now.members()).isEqualTo(all));
    CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    assertThat(sent).hasPositiveValue();
    assertThat(servers.submit(4)).isEqualTo(2);
    servers.awaitSums(2);

    // the three remaining nodes of four need the vote of the new node for a majority
    servers.stop(servers.leader());
    Eventually.holds("the others elect with the new one", BOUND, () -> servers.serves(4));
  }

  private static void beforeEachRequest(Code code) {
    CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, code);
  }

  private static int receiver(AppendEntriesRequestProto append) {
    return number(append.getServerRequest().getReplyId().toStringUtf8());
  }

  private static int number(String id) {
    return Integer.parseInt(id.substring("node-".length()));
  }
}
