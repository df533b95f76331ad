package selaras.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.consensus.ratis.RaftServers.BOUND;
import static selaras.consensus.ratis.RaftServers.SNAPSHOT_ENTRIES;
import static selaras.consensus.ratis.workaround.Fakes.fake;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.consensus.ratis.workaround.RetryingLogAppender;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** Three servers with a state of 20 MB, one of which falls behind the purged log. */
@Tag("faults")
final class SnapshotInstallationIT {
  private static final String ARRIVAL = "RaftServerImpl.installSnapshot";
  private static final int STATE_BYTES = 20_000_000;

  /** So slow that the state takes longer than a leader may be without a majority. */
  private static final int LINK_BYTES_PER_SECOND = 6_000_000;

  @TempDir private Path dir;
  private RaftServers servers;

  @AfterEach
  void stop() {
    CodeInjectionForTesting.remove(ARRIVAL);
    servers.close();
  }

  private void startWithOneBehind() throws Exception {
    servers = new RaftServers(dir, 3);
    servers.stateBytes = STATE_BYTES;
    servers.start(1, 2, 3);
    servers.submit(1);
    servers.awaitSums(1);
    servers.stop(2);
    for (int i = 0; i < 3 * SNAPSHOT_ENTRIES; i++) {
      servers.submit(1);
    }
    Eventually.holds("the start of the log is purged", BOUND, () -> servers.firstLogIndex(1) > 2);
  }

  /**
   * The returning server is needed for a majority, and cannot confirm entries before it has the
   * whole snapshot.
   */
  @Test
  void aLeaderThatSendsASnapshotOverASlowLink_staysLeader() throws Exception {
    startWithOneBehind();
    AtomicInteger begun = new AtomicInteger();
    CodeInjectionForTesting.put(
        ARRIVAL,
        (self, leader, request) -> {
          var chunk = ((InstallSnapshotRequestProto) request[0]).getSnapshotChunk();
          begun.addAndGet(chunk.getRequestIndex() == 0 ? 1 : 0);
          Pause.millis(1_000L * chunk.getFileChunks(0).getData().size() / LINK_BYTES_PER_SECOND);
          return true;
        });
    servers.stop(3);
    long from = System.nanoTime();
    servers.restart(2, 1, 2, 3);
    assertThat(servers.submit(1)).isEqualTo(3 * SNAPSHOT_ENTRIES + 2);
    assertThat(Duration.ofNanos(System.nanoTime() - from)).isLessThan(BOUND);
    assertThat(begun).hasValueLessThanOrEqualTo(2);
  }

  @Test
  void aFollowerThatIsDown_doesNotMakeTheLeaderReadItsSnapshot() throws Exception {
    startWithOneBehind();
    Pause.millis(1_000);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getTotalThreadAllocatedBytes();
    Pause.millis(3_000);
    assertThat(threads.getTotalThreadAllocatedBytes() - before).isLessThan(STATE_BYTES);
  }

  /**
   * Ratis looks for the need of a snapshot before it asks for a request. The first reply of a new
   * node can arrive in between.
   */
  @Test
  void aFollowerThatHasJustAskedForPurgedEntries_getsAHeartbeat() throws Exception {
    startWithOneBehind();
    int leading = servers.leader();
    Eventually.holds("its log is purged", BOUND, () -> servers.firstLogIndex(leading) > 2);
    LeaderState leader =
        fake(
            LeaderState.class,
            (self, method, arguments) -> {
              if (method.getName().equals("isFollowerBootstrapping")) {
                return true;
              }
              assertThat((List<?>) arguments[1]).as("the entries of the request").isEmpty();
              return AppendEntriesRequestProto.getDefaultInstance();
            });
    var appender =
        new RetryingLogAppender(
            servers.consensus(leading).local.division,
            leader,
            emptyFollowerThatReplies(),
            new AtomicLong(),
            () -> {});

    for (int call = 0; call < 10; call++) { // one of them may be a regular heartbeat
      assertThat(appender.newAppendEntriesRequest(call, false)).isNotNull();
    }
  }

  private static FollowerInfo emptyFollowerThatReplies() {
    return fake(
        FollowerInfo.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "getName" -> "node-4";
              case "getId" -> RaftPeerId.valueOf("node-4");
              case "getNextIndex", "getSnapshotIndex" -> 0L;
              case "getMatchIndex", "getCommitIndex" -> -1L;
              case "hasAttemptedToInstallSnapshot" -> false;
              case "getLastRpcResponseTime", "getLastHeartbeatSendTime" -> Timestamp.currentTime();
              default -> throw new UnsupportedOperationException(method.getName());
            });
  }
}
