package selaras.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.consensus.ConsensusView;
import selaras.consensus.LeaderChanges;
import selaras.consensus.LeaderLoss;
import selaras.consensus.roles.RedisView;
import selaras.testing.Eventually;
import selaras.testing.Listening;
import selaras.testing.Pause;
import selaras.testing.cluster.Links;

/** Three servers with an election timeout of many seconds. */
@Tag("faults")
final class LeaderWatchIT {
  private static final Duration SILENCE = Duration.ofSeconds(20);
  private static final String NO_LEADER_NEWS =
      "no leader is known: lock calls wait until a majority of the nodes has elected one";

  @TempDir private Path dir;
  private RaftServers servers;
  private Links links;

  @BeforeEach
  void start() throws Exception {
    servers = new RaftServers(dir, 3);
    servers.silence = SILENCE;
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  @Test
  void aLeaderWhoseProcessIsGone_isReplacedWithoutWaitingForItsSilence() throws Exception {
    servers.start(1, 2, 3);
    servers.submit(1);
    servers.awaitSums(1);
    int leader = servers.leader();
    servers.cutOff(leader);
    int other = leader % 3 + 1;
    long from = System.nanoTime();
    assertThat(servers.submit(other)).isEqualTo(2);
    assertThat(Duration.ofNanos(System.nanoTime() - from)).isLessThan(SILENCE.dividedBy(2));
    assertThat(losses(other)).containsEntry(LeaderLoss.DEAD, 1L);
  }

  @Test
  void aLeaderWithAWrongClock_leavesTheRoleToTheOnlyRightClock() throws Exception {
    servers.start(1, 2, 3);
    servers.submit(1);
    servers.awaitSums(1);
    int leader = servers.leader();
    int wrong = leader % 3 + 1;
    int right = wrong % 3 + 1;
    var view = new RedisView(3, 0, true, Set.of());
    servers.consensus(wrong).redisProbed(() -> view);
    Eventually.holds(
        "both others know",
        RaftServers.BOUND,
        () -> Stream.of(leader, right).noneMatch(n -> servers.consensus(n).own.reports.isEmpty()));
    servers.consensus(leader).redisProbed(() -> view);
    Eventually.holds(
        "the right clock leads",
        RaftServers.BOUND,
        () -> servers.view(right).role() == ConsensusView.Role.LEADER);
  }

  @Test
  void aLeaderWhoseConnectionsBreak_staysLeader() throws Exception {
    links = servers.putLinks();
    servers.start(1, 2, 3);
    servers.submit(1);
    servers.awaitSums(1);
    int leader = servers.leader();
    ConsensusView before = servers.view(leader);
    for (int other : servers.numbers()) {
      if (other != leader) {
        links.drop(leader, other);
      }
    }
    Pause.millis(2_000);
    assertThat(servers.submit(leader)).isEqualTo(2);
    assertThat(servers.view(leader).term()).isEqualTo(before.term());
  }

  @Test
  void aLeaderThatHearsNobody_stepsDownThoughItWritesToItsLog() throws Exception {
    servers.silence = Duration.ofSeconds(1);
    links = servers.putLinks();
    servers.start(1, 2, 3);
    servers.submit(1);
    servers.awaitSums(1);
    int leader = servers.leader();
    List<Integer> others = servers.numbers().stream().filter(n -> n != leader).toList();
    others.forEach(other -> links.cut(other, leader));
    Eventually.holds(
        "another one leads",
        RaftServers.BOUND,
        () -> {
          servers.consensus(leader).commands.submit(new byte[] {1});
          Pause.millis(300);
          return others.stream().anyMatch(n -> servers.view(n).role() == ConsensusView.Role.LEADER);
        });
    links.heal();
  }

  @Test
  void aMajorityThatStops_isToldOnce_andSoIsTheNextLeader() throws Exception {
    servers.silence = Duration.ofSeconds(1);
    servers.start(1, 2, 3);
    servers.submit(1);
    List<String> news = new CopyOnWriteArrayList<>();
    Listening log = new Listening(LeaderChanges.class, news::add);
    try {
      servers.stop(2);
      servers.stop(3);
      Eventually.holds("it is told", Duration.ofSeconds(20), () -> news.contains(NO_LEADER_NEWS));
      servers.restart(2, 1, 2, 3);
      servers.submit(1);
      Eventually.holds("a new leader is told", () -> news.getLast().contains(" leads in term "));
    } finally {
      log.close();
    }
    assertThat(news).containsOnlyOnce(NO_LEADER_NEWS);
  }

  private Map<LeaderLoss, Long> losses(int n) {
    return servers.consensus(n).metrics().leaderLosses();
  }
}
