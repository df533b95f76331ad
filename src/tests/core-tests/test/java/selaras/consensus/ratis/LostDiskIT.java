package selaras.consensus.ratis;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.async.ElasticExecutor;
import selaras.async.Task;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.Backup;
import selaras.consensus.GroupCommit;
import selaras.consensus.MembershipOutcome;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Ports;
import selaras.testing.cluster.Links;

/** Nodes in one process that start with empty disks, as new nodes and after a loss. */
@Tag("faults")
final class LostDiskIT {
  private static final int MOST = 5;
  private static final Duration BOUND = Duration.ofSeconds(60);

  @TempDir private Path dir;
  private final int base = Ports.free(2 * MOST);
  private final ConcurrentSkipListMap<Integer, RatisConsensus> running =
      new ConcurrentSkipListMap<>();
  private final CompletableFuture<Integer> restartDue = new CompletableFuture<>();
  private int size = 3;
  private boolean join;
  private Optional<Path> restoreFile = Optional.empty();
  private Optional<Links> links = Optional.empty();

  @AfterEach
  void stop() {
    running.keySet().forEach(this::stop);
  }

  /** The third node was away when a command was acknowledged, and the first has forgotten it. */
  @Test
  void start_withALostDiskBesideANodeThatWasAway_forgetsNothing() throws Exception {
    start(1, 2, 3);
    awaitAll(3);
    stop(3);
    assertThat(submit(1)).isEqualTo(1);
    stop(1);
    stop(2);
    loseDisk(1);
    start(1, 3);
    for (int i = 0; i < 50; i++) {
      Pause.millis(100);
      assertThat(running.values()).noneMatch(node -> node.view().hasLeader());
    }
    assertThat(running.get(1).view().alive()).isTrue();
    Eventually.holds("it waits for a majority", BOUND, () -> waitsFor(1).contains("majority"));

    start(2);
    awaitAll(3);
    assertThat(submit(1)).isEqualTo(2);
    assertThat(running.get(3).members()).hasSize(3);
    stop(2);
    assertThat(submit(3)).as("the returned node has a vote").isEqualTo(3);
  }

  @Test
  void start_ofNewNodesOneAfterTheOther_waitsForAllAndThenServes() throws Exception {
    start(1, 2);
    Pause.millis(1_500);
    Eventually.holds("it waits for the third", BOUND, () -> waitsFor(1).contains("node-3"));
    stop(2);
    loseDisk(2);
    start(3);
    Pause.millis(300);
    start(2);
    awaitAll(3);
    assertThat(submit(2)).isEqualTo(1);
  }

  @Test
  void start_ofFiveNodesOfWhichTwoLostTheirDisks_bringsAllBack() throws Exception {
    size = 5;
    start(1, 2, 3, 4, 5);
    awaitAll(5);
    assertThat(submit(1)).isEqualTo(1);
    for (int n : new int[] {2, 4}) {
      stop(n);
      loseDisk(n);
    }
    start(2, 4);
    Pause.millis(700);
    stop(4); // somewhere between its removal and its addition
    start(4);
    awaitAll(5);
    assertThat(submit(4)).isEqualTo(2);
    assertThat(running.get(1).members()).hasSize(5);
  }

  @Test
  void start_ofALostDiskWhereEachNodeHasOtherAddresses_bringsItBack() throws Exception {
    links = Optional.of(new Links(base, base + MOST));
    start(1, 2, 3);
    awaitAll(3);
    assertThat(submit(1)).isEqualTo(1);
    stop(2);
    loseDisk(2);
    start(2);
    awaitAll(3);
    assertThat(submit(2)).isEqualTo(2);
    assertThat(running.get(1).members()).hasSize(3);
  }

  /** The setting stays in the environment of a node that an operator has added. */
  @Test
  void start_settingToJoin_waitsForAnOperatorOnlyTheFirstTime() throws Exception {
    start(1, 2, 3);
    awaitAll(3);
    assertThat(submit(1)).isEqualTo(1);
    add(startFourth());

    stop(4);
    loseDisk(4);
    start(4);
    awaitAll(4);
    assertThat(submit(4)).isEqualTo(2);
    assertThat(running.get(1).members()).hasSize(4);
  }

  @Test
  void add_afterALeaderFailedBeforeSendingTheNewMembers_succeeds() throws Exception {
    start(1, 2, 3);
    awaitAll(3);
    Peer fourth = startFourth();

    new FailingLeader(running.get(1).view()).declareCaughtUp(fourth);
    Pause.millis(4_000); // more than two election timeouts

    assertThat(running.get(4).view().alive()).isTrue();
    add(fourth);
    assertThat(restartDue).isNotDone();
  }

  /** The leader takes the new node for one that was removed, and tells it to stop. */
  @Test
  void add_afterALeaderSentTheNewMembersToNobodyElse_succeedsAfterARestart() throws Exception {
    start(1, 2, 3);
    awaitAll(3);
    long firstTerm = running.get(1).view().term();
    Eventually.holds(
        "there is a later term",
        BOUND,
        () -> {
          running.values().forEach(node -> node.transferLeadership(Optional.empty()).join());
          return running.get(1).view().term() > firstTerm && running.get(1).view().hasLeader();
        });
    Peer fourth = startFourth();

    new FailingLeader(running.get(1).view()).sendAddition(running.get(1).members(), fourth);

    assertThat(restartDue).succeedsWithin(BOUND).isEqualTo(4);
    stop(4);
    Eventually.holds("it starts again", BOUND, () -> startsUnlessLocked(4));
    add(fourth);
    assertThat(submit(4)).isEqualTo(1);
  }

  @Test
  void remove_ofANodeThatWasAdded_stopsItWithoutARestart() throws Exception {
    start(1, 2, 3);
    awaitAll(3);
    Peer fourth = startFourth();
    add(fourth);

    running.get(1).remove(fourth.id()).get(60, TimeUnit.SECONDS);

    Eventually.holds("it has stopped", BOUND, () -> !running.get(4).view().alive());
    Pause.of(Task.LOG_WATCH.pause().multipliedBy(2));
    assertThat(restartDue).isNotDone();
  }

  @Test
  void start_withABackup_beginsAsFoundersWithItsState() throws Exception {
    start(1, 2, 3);
    awaitAll(3);
    assertThat(submit(1)).isEqualTo(1);
    Backup backup = running.get(2).backup().get(20, TimeUnit.SECONDS);
    for (int n = 1; n <= 3; n++) {
      stop(n);
      loseDisk(n);
    }
    Path restore = dir.resolve("restore");
    Files.writeString(restore, "selaras-restore " + Instant.now().getEpochSecond() + "\n");
    restoreFile = Optional.of(Files.write(restore, backup.bytes(), APPEND));
    start(1, 2, 3);
    awaitAll(3);
    assertThat(submit(3)).isEqualTo(2);

    // a node that loses its disk again gets the present state, not the backup
    stop(3);
    loseDisk(3);
    start(3);
    awaitAll(3);
    assertThat(submit(3)).isEqualTo(3);
  }

  @Test
  void start_ofASingleNode_needsNobody() throws Exception {
    size = 1;
    start(1);
    assertThat(submit(1)).isEqualTo(1);
  }

  private Peer startFourth() {
    size = 4;
    join = true;
    start(4);
    Eventually.holds("it waits", BOUND, () -> waitsFor(4).contains("PUT /cluster/members/node-4"));
    return Topology.parse("node-4", nodes()).me();
  }

  /** A server that has closed itself releases its files on another thread. */
  private boolean startsUnlessLocked(int n) {
    try {
      start(n);
      return true;
    } catch (OverlappingFileLockException locked) {
      return false;
    }
  }

  private void add(Peer fourth) throws Exception {
    assertThat(running.get(1).add(fourth).get(60, TimeUnit.SECONDS))
        .isInstanceOf(MembershipOutcome.Changed.class);
    awaitAll(4);
  }

  private void start(int... numbers) {
    for (int n : numbers) {
      RatisConsensus node =
          new RatisConsensus(
              Topology.parse("node-" + n, links.map(all -> all.nodesSeenBy(n)).orElse(nodes())),
              new RatisSettings(
                  dir.resolve("node-" + n),
                  "",
                  Duration.ofMillis(1_000),
                  Duration.ofMillis(1_500),
                  1_000,
                  1 << 20,
                  Duration.ofSeconds(2),
                  Optional.empty(),
                  restoreFile,
                  join,
                  Duration.ofSeconds(5),
                  new GroupCommit.Limits(
                      Duration.ofSeconds(15), Duration.ofSeconds(1), 10, 1_000, 100, 100_000)),
              new RaftServers.Sum(0),
              new ElasticExecutor("answers"));
      node.whenRestartIsDue(() -> restartDue.complete(n));
      node.start();
      running.put(n, node);
    }
  }

  private String nodes() {
    return IntStream.range(0, size)
        .mapToObj(i -> "node-%d=127.0.0.1:%d:%d".formatted(i + 1, base + i, base + MOST + i))
        .collect(Collectors.joining(","));
  }

  private void awaitAll(int count) {
    assertThat(running).hasSize(count);
    Eventually.holds(
        "all nodes are members and follow the leader",
        BOUND,
        () ->
            running.values().stream()
                .map(RatisConsensus::view)
                .allMatch(view -> view.hasLeader() && view.appliedIndex() >= 0));
  }

  private String waitsFor(int n) {
    return running.get(n).view().waitsFor().orElse("");
  }

  private int submit(int n) throws Exception {
    return ByteBuffer.wrap(running.get(n).submit(new byte[] {1}).get(20, TimeUnit.SECONDS))
        .getInt();
  }

  private void stop(int n) {
    running.remove(n).close();
  }

  private void loseDisk(int n) throws IOException {
    Files.move(dir.resolve("node-" + n), Files.createTempDirectory(dir, "lost-").resolve("node"));
  }
}
