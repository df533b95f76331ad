package selaras.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.consensus.ratis.RaftServers.BOUND;
import static selaras.consensus.ratis.RaftServers.SNAPSHOT_ENTRIES;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.cluster.Peer;
import selaras.consensus.ConsensusException;
import selaras.consensus.ConsensusView.PeerView;
import selaras.consensus.MembershipOutcome;
import selaras.consensus.MembershipOutcome.Changed;
import selaras.consensus.MembershipOutcome.Refused;
import selaras.consensus.MembershipOutcome.Why;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/**
 * Raft servers in one process that are added and removed: three members at first, and up to five.
 */
@Tag("faults")
final class MembershipIT {
  @TempDir private Path dir;
  private RaftServers servers;
  private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();

  @BeforeEach
  void start() {
    servers = new RaftServers(dir, 5);
    servers.start(1, 2, 3);
  }

  @AfterEach
  void stop() {
    load.shutdownNow();
    servers.close();
  }

  @Test
  void add_aNodeThatWaits_decidesWithTheOthers() throws Exception {
    int commands = 3 * SNAPSHOT_ENTRIES;
    for (int i = 0; i < commands; i++) {
      servers.submit(1);
    }
    servers.join(4);
    int follower = follower();
    assertThat(add(follower, 4)).isEqualTo(members(1, 2, 3, 4));
    assertThat(add(follower, 4)).as("again").isEqualTo(members(1, 2, 3, 4));
    assertThat(servers.submit(4)).isEqualTo(commands + 1);
    servers.awaitSums(commands + 1);

    // three of four members are a majority, and two are not, so the new node has a vote
    int first = follower();
    servers.stop(first);
    assertThat(servers.submit(4)).isEqualTo(commands + 2);
    assertBarrierOn(4);
    int second = follower();
    servers.stop(second);
    int left = servers.numbers().get(0);
    assertNoQuorum(left);
    servers.restart(first, 1, 2, 3);
    Eventually.holds("three of four serve again", BOUND, () -> servers.serves(left));
    assertBarrierOn(left);
    assertThat(servers.consensus(first).members()).hasSize(4);
  }

  @Test
  void remove_theLeader_handsOverFirst() throws Exception {
    servers.submit(1);
    int leader = servers.leader();
    int other = follower();
    assertThat(remove(other, leader)).isEqualTo(membersWithout(leader));
    assertThat(remove(other, leader)).as("again").isEqualTo(membersWithout(leader));
    assertThat(servers.submit(other)).isEqualTo(2);
    servers.stop(leader);
    assertThat(servers.submit(other)).isEqualTo(3);
    assertBarrierOn(other);
    servers.awaitSums(3);
    assertThat(servers.view(other).peers()).hasSize(1);
  }

  @Test
  void replace_aNodeThatIsLost_byAWipedOneOfItsName() throws Exception {
    servers.submit(1);
    int lost = follower();
    servers.stop(lost);
    int other = follower();
    for (int i = 0; i < 2 * SNAPSHOT_ENTRIES; i++) {
      servers.submit(other);
    }
    Files.move(servers.dir(lost), dir.resolve("lost"));
    assertThat(remove(other, lost)).isEqualTo(membersWithout(lost));
    servers.join(lost);
    assertThat(add(other, lost)).isEqualTo(members(1, 2, 3));
    assertThat(servers.submit(lost)).isEqualTo(2 * SNAPSHOT_ENTRIES + 2);
    servers.awaitSums(2 * SNAPSHOT_ENTRIES + 2);

    // the new node has its state on the disk, so it can start again with the setting to join
    servers.stop(lost);
    servers.join(lost);
    assertThat(servers.submit(lost)).isEqualTo(2 * SNAPSHOT_ENTRIES + 3);
    servers.stop(other);
    Eventually.holds("the new one and the last of the old", BOUND, () -> servers.serves(lost));
  }

  @Test
  void change_thatWouldLeaveTooFew_isRefusedAndChangesNothing() throws Exception {
    servers.submit(1);
    int down = follower();
    servers.stop(down);
    int other = follower();
    int leader = servers.leader();
    long lost = 2 * servers.silence.toMillis() + 400;
    Eventually.holds("its silence is noticed", BOUND, () -> silentFor(down) > lost);
    assertThat(refusal(other, other)).isEqualTo(Why.NO_MAJORITY_LEFT);
    assertThat(refusal(leader, leader)).isEqualTo(Why.NO_MAJORITY_LEFT);
    assertThat(servers.submit(other)).isEqualTo(2);
    assertThat(remove(other, down)).isEqualTo(membersWithout(down));
    assertThat(servers.submit(other)).isEqualTo(3);
    assertBarrierOn(other);
  }

  @Test
  void add_aNodeThatIsSilentOrElsewhere_isRefusedAndChangesNothing() throws Exception {
    servers.submit(1);
    assertThat(outcome(1, servers.peer(4)))
        .isInstanceOfSatisfying(
            Refused.class, no -> assertThat(no.why()).isEqualTo(Why.NODE_SILENT));
    Peer second = servers.peer(2);
    Peer elsewhere =
        new Peer(second.id(), second.host(), second.httpPort(), servers.peer(5).raftPort());
    MembershipOutcome moved = outcome(1, elsewhere);
    assertThat(moved)
        .isInstanceOfSatisfying(
            Refused.class, no -> assertThat(no.why()).isEqualTo(Why.ANOTHER_ADDRESS));
    assertThat(servers.consensus(1).members()).isEqualTo(members(1, 2, 3));
    assertThat(servers.submit(1)).isEqualTo(2);
  }

  @Test
  void add_atAWrongAddressUnderLoad_isRefusedAndCanBeCorrected() throws Exception {
    keepBusy();
    Peer right = servers.peer(4);
    Peer wrong = new Peer(right.id(), right.host(), right.httpPort(), servers.peer(5).raftPort());
    assertThat(outcome(follower(), wrong)).isEqualTo(RunningChange.silent(right.id()));
    awaitChanging(false);
    servers.join(4);
    assertThat(add(follower(), 4)).isEqualTo(members(1, 2, 3, 4));
  }

  @Test
  void add_aNodeOfAnotherCluster_isRefused() throws Exception {
    servers.submit(1);
    servers.silence = Duration.ofMillis(100);
    servers.start(4);
    long term = servers.view(1).term() + 10;
    while (servers.view(4).term() < term) {
      Eventually.holds("it leads", BOUND, () -> servers.view(4).hasLeader());
      servers.consensus(4).local.handOver(null);
    }
    assertThat(outcome(1, servers.peer(4))).isEqualTo(RunningChange.silent(servers.peer(4).id()));
  }

  @Test
  void remove_aNodeThatIsBeingAdded_cancelsTheAddition() throws Exception {
    CompletableFuture<MembershipOutcome> addition = beginPatientAddition();
    assertThat(remove(follower(), 4)).isEqualTo(members(1, 2, 3));
    assertThat(addition.get(60, TimeUnit.SECONDS))
        .isEqualTo(
            new Refused(Why.CHANGE_UNDER_WAY, "a removal of node-4 has cancelled its addition"));
    awaitChanging(false);
  }

  @Test
  void add_aNodeThatIsStillStarting_succeeds() throws Exception {
    CompletableFuture<MembershipOutcome> addition = beginPatientAddition();
    try (ReplacementRequests requests = servers.requestsOf(4)) {
      assertThat(requests.remove()).isEqualTo(new Changed(members(1, 2, 3)));
    }
    servers.join(4);
    assertThat(addition.get(60, TimeUnit.SECONDS)).isEqualTo(new Changed(members(1, 2, 3, 4)));
  }

  @Test
  void handOver_duringAnAddition_leavesItToTheNextLeader() throws Exception {
    CompletableFuture<MembershipOutcome> addition = beginPatientAddition();
    int leader = servers.leader();
    Eventually.holds(
        "another node leads",
        BOUND,
        () -> {
          servers.consensus(leader).handOver();
          return servers.leader() != leader;
        });
    servers.join(4);
    assertThat(addition.get(60, TimeUnit.SECONDS)).isEqualTo(new Changed(members(1, 2, 3, 4)));
  }

  @Test
  void handOver_waitsForASilentMember_butNotForOneThatIsDown() throws Exception {
    int leader = servers.leader();
    int away = follower();
    Peer address = servers.peer(away);
    servers.stop(away);
    Pause.millis(500);
    var stopping =
        new FutureTask<>(() -> {
          servers.consensus(leader).succession.handOver(Duration.ofMinutes(10));
          return servers.leader();
        });

    // like the port of a frozen process
    try (var silent = new ServerSocket()) {
      silent.setReuseAddress(true);
      silent.bind(new InetSocketAddress(address.host(), address.raftPort()), 1_000);
      Thread.ofPlatform().daemon().start(stopping);
      Pause.millis(1_000);
      servers.submit(leader);
      assertThat(stopping).isNotDone();
    }

    assertThat(stopping).succeedsWithin(BOUND).isNotEqualTo(leader);
  }

  /** Begins to add node 4, which does not run, to a busy cluster that waits long for it. */
  private CompletableFuture<MembershipOutcome> beginPatientAddition() {
    servers.close();
    servers = new RaftServers(dir.resolve("patient"), 5);
    servers.staging = Duration.ofMinutes(5);
    servers.silence = Duration.ofSeconds(3); // a new leader would not know of the addition
    servers.start(1, 2, 3);
    keepBusy();
    var addition = servers.consensus(follower()).change(new MemberChange.Add(servers.peer(4)));
    awaitChanging(true);
    return addition;
  }

  /** Writes to the log all the time, as a cluster does while it has locks. */
  private void keepBusy() {
    load.scheduleWithFixedDelay(() -> servers.serves(1), 0, 50, TimeUnit.MILLISECONDS);
  }

  private void awaitChanging(boolean expected) {
    for (int n : servers.numbers()) {
      Eventually.holds(
          "changing is " + expected + " on node " + n,
          BOUND,
          () -> servers.consensus(n).isChanging().join() == expected);
    }
  }

  @Test
  void join_withoutBeingAdded_neitherLeadsNorStopsTheOthers() throws Exception {
    servers.close();
    servers = new RaftServers(dir.resolve("patient"), 5);
    servers.silence = Duration.ofSeconds(10); // else a busy machine changes the leader too
    servers.start(1, 2, 3);
    servers.submit(1);
    long term = servers.view(1).term();
    servers.silence = Duration.ofMillis(300);
    servers.join(4);
    Pause.millis(3_000);
    assertThat(servers.view(4).alive()).isTrue();
    assertThat(servers.view(4).hasLeader()).isFalse();
    assertThat(servers.view(1).term()).isEqualTo(term);
    assertThat(servers.submit(1)).isEqualTo(2);
  }

  private long silentFor(int n) {
    return servers.view(servers.leader()).peers().stream()
        .filter(peer -> peer.node().equals(servers.peer(n).id()))
        .mapToLong(PeerView::lastContactMillis)
        .findFirst()
        .orElseThrow();
  }

  private int follower() {
    int leader = servers.leader();
    return servers.numbers().stream().filter(n -> n != leader).findFirst().orElseThrow();
  }

  private List<Peer> add(int at, int n) throws Exception {
    return ((Changed) outcome(at, servers.peer(n))).members();
  }

  private MembershipOutcome outcome(int at, Peer peer) throws Exception {
    return servers.consensus(at).change(new MemberChange.Add(peer)).get(60, TimeUnit.SECONDS);
  }

  private List<Peer> remove(int at, int n) throws Exception {
    return ((Changed) removal(at, n)).members();
  }

  private Why refusal(int at, int n) throws Exception {
    return removal(at, n) instanceof Refused refused ? refused.why() : null;
  }

  private MembershipOutcome removal(int at, int n) throws Exception {
    return servers
        .consensus(at)
        .change(new MemberChange.Remove(servers.peer(n).id()))
        .get(60, TimeUnit.SECONDS);
  }

  private List<Peer> members(int... numbers) {
    return IntStream.of(numbers).mapToObj(servers::peer).toList();
  }

  private List<Peer> membersWithout(int n) {
    return IntStream.rangeClosed(1, 3).filter(i -> i != n).mapToObj(servers::peer).toList();
  }

  private void assertBarrierOn(int n) throws Exception {
    servers.consensus(n).barrier.await().get(20, TimeUnit.SECONDS);
  }

  private void assertNoQuorum(int n) {
    assertThat(servers.consensus(n).barrier.await())
        .failsWithin(20, TimeUnit.SECONDS)
        .withThrowableThat()
        .withRootCauseInstanceOf(ConsensusException.class);
  }
}
