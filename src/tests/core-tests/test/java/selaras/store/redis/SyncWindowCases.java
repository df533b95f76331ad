package selaras.store.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static selaras.store.redis.WindowServers.COUNT;
import static selaras.store.redis.WindowServers.KEY;
import static selaras.store.redis.WindowServers.MASTER;
import static selaras.store.redis.WindowServers.awaitState;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.ServerState;
import selaras.failover.rules.Step;
import selaras.store.StoreUnavailableException;
import selaras.store.SyncOverlap;
import selaras.store.redis.window.ControlChannel;
import selaras.store.redis.window.FsyncWindow;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Processes;
import selaras.testing.cluster.Hardware.Syncs;

/** Checks the argument in {@link FsyncWindow} against one server program. */
abstract class SyncWindowCases {
  /** An operator's own value. */
  private static final long REWRITE_SIZE = 123_456_789;

  /** Several periods of Redis's timer, and many round trips. */
  private static final Duration A_WHILE = Duration.ofMillis(350);

  private final String program;
  private WindowServers world;
  private Jedis master;

  SyncWindowCases(String program) {
    this.program = program;
  }

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    for (String needed : List.of(program, "gcc", "prlimit")) {
      assumeTrue(
          Path.of(needed).isAbsolute() || Processes.onPath(needed).isPresent(),
          needed + " is not installed");
    }
    world = new WindowServers(List.of(program), home);
    world.replicate();
    master = world.connect(MASTER);
    master.configSet(FsyncWindow.REWRITE_SIZE, "" + REWRITE_SIZE);
  }

  @AfterEach
  void stop() {
    if (world != null) {
      world.close();
    }
  }

  @Test
  void write_reachesTheReplicasDuringTheMastersSync_andIsConfirmedOnlyAfterIt() {
    RedisStore node = world.opener();
    Jedis replica = world.connect(1);

    setSyncs(Syncs.HANGING, MASTER);
    var call = world.call(node);

    Eventually.holds("a replica has stored it", () -> "2".equals(replica.hget(KEY, "counter")));
    assertWaitsForDisks(call);
    assertAtRest();
  }

  @Test
  void write_whileAnyTwoDisksHang_isNotConfirmedAtAnyNode() {
    List<RedisStore> nodes = List.of(world.opener(), world.node(1));
    for (int[] pair : new int[][] {{0, 1}, {0, 2}, {1, 2}}) {
      for (RedisStore node : nodes) {
        setSyncs(Syncs.HANGING, pair);
        assertWaitsForDisks(world.call(node));
      }
    }
  }

  @Test
  void write_whileOneReplicaHangs_isConfirmed() {
    RedisStore node = world.opener();
    setSyncs(Syncs.HANGING, 2);

    assertThat(world.call(node).join()).isEqualTo(2L);
  }

  @Test
  void failedSync_endsTheMasterWithoutAConfirmation() {
    RedisStore node = world.opener();
    setSyncs(Syncs.FAILING, MASTER);

    assertMasterExitsDuringCall(node);
  }

  @Test
  void fullDisk_endsTheMasterWithoutAConfirmation() {
    RedisStore node = world.opener();
    String pid = "" + info("server").number("process_id");
    Processes.run(new ProcessBuilder("prlimit", "--pid", pid, "--fsize=1"));

    assertMasterExitsDuringCall(node);
  }

  @Test
  void windowOfADeadNode_isClosedByAnotherNodesCall() {
    RedisStore other = world.node(1);
    dieInWindow();
    setSyncs(Syncs.HANGING, MASTER);
    master.incr("other");
    assertThat(master.waitReplicas(1, 0)).as("without a closing, nothing syncs").isPositive();

    assertWaitsForDisks(world.call(other));
  }

  @Test
  void windowOfADeadNode_isClosedByAProbe_beforeItReportsThePosition() {
    world.node(1);
    try (var probe = world.access().probe(world.address(MASTER))) {
      dieInWindow();
      setSyncs(Syncs.HANGING, MASTER);

      ServerState state = assertWaitsForDisks(world.start(probe::read)).state();

      assertThat(state.wrongSetting()).isEmpty();
      assertThat(state.isOnDisk()).isTrue();
      assertAtRest();
    }
  }

  @Test
  void secondOpening_inThePassOfAClosing_skipsItsSync() {
    dieInWindow();
    setSyncs(Syncs.HANGING, MASTER);

    assertThat(channel(master).send(List.of(FsyncWindow.CLOSE, FsyncWindow.open(REWRITE_SIZE))))
        .containsExactly("OK", "OK");
  }

  @Test
  void lateOpening_ofAnEarlierOpener_neverRuns() {
    ControlChannel earlier = takeAndQueueOpening();
    RedisStore node = world.opener();
    setSyncs(Syncs.HANGING, MASTER);

    world.master().pause();
    var call = world.call(node);
    var late = world.start(() -> earlier.ask("EXEC"));
    Pause.of(A_WHILE);
    world.master().resume();

    assertWaitsForDisks(call);
    assertThatThrownBy(late::join).hasCauseInstanceOf(JedisConnectionException.class);
  }

  @Test
  void opener_thatIsDisplaced_opensAgainOnlyAfterClosingItsRival() {
    RedisStore node = world.opener();
    ControlChannel rival = takeAndQueueOpening();

    world.call(node).exceptionally(unknown -> 0).join();
    awaitState(node, SyncOverlap.ON);

    assertThatThrownBy(() -> rival.ask("EXEC")).isInstanceOf(JedisConnectionException.class);
  }

  @Test
  void seal_inAWindow_syncsBeforeTheVote_andNoWindowFollows() {
    RedisStore node = world.opener();
    String server = world.address(MASTER);
    try (var hold = world.access().hold(server)) {
      channel(master).send(List.of(FsyncWindow.open(REWRITE_SIZE), bigWrite()));
      setSyncs(Syncs.HANGING, MASTER);

      ServerState vote = assertWaitsForDisks(world.start(() -> hold.take(new Step.Seal(server))));

      assertThat(vote.isOnDisk()).isTrue();
    }
    long openings = world.windows();
    assertThatThrownBy(() -> node.scripts().runAndWait(COUNT))
        .isInstanceOf(StoreUnavailableException.class);
    assertThatThrownBy(() -> FsyncWindow.take(channel(world.connect(MASTER))))
        .hasMessageContaining("READONLY");
    assertThat(world.windows()).isEqualTo(openings);
    assertAtRest();
    assertThat(master.bgrewriteaof()).contains("started");
  }

  @Test
  void promotion_closesTheOpenerOfTheEarlierEpoch_whichCannotReturn() {
    RedisStore node = world.opener();
    String server = world.address(MASTER);
    try (var hold = world.access().hold(server)) {
      hold.take(new Step.Seal(server));
      hold.take(new Step.Promote(new MasterRecord.Reign(2, server, "run", "lineage"), 0));
    }
    assertThat(master.clientList()).doesNotContain("selaras-window");

    assertThat(world.call(node)).failsWithin(Duration.ofMinutes(1));
    long attempts = world.master().calls("acl|users");
    Eventually.holds(
        "it has tried twice",
        () -> {
          assertThat(node.setup().syncOverlap()).isEqualTo(SyncOverlap.PENDING);
          return world.master().calls("acl|users") >= attempts + 2;
        });
  }

  @Test
  void automaticRewrite_waitsForTheEndOfAWindow() {
    long before = rewrites();
    channel(master)
        .send(List.of(List.of("MULTI"), FsyncWindow.open(1), bigWrite(), List.of("EXEC")));
    Pause.of(A_WHILE);
    assertThat(rewrites()).isEqualTo(before);

    channel(master).send(List.of(FsyncWindow.closeAndResume(1)));

    Eventually.holds("it rewrites", () -> rewrites() > before);
  }

  @Test
  void automaticRewrites_happenBetweenWindows_andWindowsStillSyncAfterThem() {
    master.configSet(Map.of(FsyncWindow.REWRITE_SIZE, "1", "auto-aof-rewrite-percentage", "1"));
    RedisStore node = world.opener();
    long before = rewrites();
    var isDone = new AtomicBoolean();
    var load =
        world.start(() -> {
          while (!isDone.get()) {
            node.scripts().runAndWait(COUNT);
          }
          return true;
        });
    Eventually.holds("it rewrites", () -> rewrites() >= before + 2 || load.isDone());
    isDone.set(true);
    load.join();
    master.configSet(FsyncWindow.REWRITE_SIZE, "" + REWRITE_SIZE);
    Eventually.holds("the rewrite has ended", () -> WindowServers.hasNoRewrite(master));

    setSyncs(Syncs.HANGING, MASTER);
    assertWaitsForDisks(world.call(node));
    assertAtRest();
  }

  @Test
  void explicitRewrite_isDeniedToAllUsers_unlessItDisplacesTheOpener() {
    master.aclSetUser("operator", "on", "nopass", "+@all");
    Jedis operator = world.connect(MASTER);
    operator.auth("operator", "any");
    RedisStore node = world.opener();
    long before = rewrites();
    assertThatThrownBy(master::bgrewriteaof).hasMessageStartingWith("NOPERM");
    assertThatThrownBy(operator::bgrewriteaof).hasMessageStartingWith("NOPERM");

    FsyncWindow.rewrite(channel(master));

    assertThat(rewrites()).isEqualTo(before + 1);
    world.call(node).exceptionally(unknown -> 0).join();
    awaitState(node, SyncOverlap.ON);
    assertThatThrownBy(master::bgrewriteaof).hasMessageStartingWith("NOPERM");
  }

  @Test
  void scheduledRewrite_beginsBeforeTheFirstWindow() {
    RedisStore node = world.node(MASTER);
    Eventually.holds(
        "the snapshot for the replicas has ended",
        () -> master.info("persistence").contains("rdb_bgsave_in_progress:0"));
    long before = rewrites();
    master.configSet("rdb-key-save-delay", "300000");
    channel(master).send(List.of(List.of("BGSAVE"), List.of("BGREWRITEAOF")));

    node.overlapSyncsOnce(() -> true);
    awaitState(node, SyncOverlap.ON);

    assertThat(rewrites()).isEqualTo(before + 1);
  }

  @Test
  void fullRedis_refusesTheWindow_butStillRunsWhatItAllows() {
    RedisStore node = world.opener();
    ScriptCall replace =
        LuaScript.load("store/replace").alsoWhenFull().call().data("expected", "").data("new", "x");
    world.master().fill();

    node.scripts().runAndWait(replace.key("KEY", "free"));

    assertThat(master.get("free")).isEqualTo("x");
    assertAtRest();
  }

  @Test
  void repliesThatHaveBackedUp_showInTheClientsEvents() throws IOException {
    master.setrange("large", 32 << 20, "x");
    try (var reader = new Socket("127.0.0.1", world.master().port())) {
      reader.getOutputStream().write("GET large\r\n".getBytes(US_ASCII));

      Eventually.holds("it shows", () -> master.clientList().contains(" events=rw "));
    }
  }

  @Test
  void withoutPermission_orWithoutReplicas_theMasterSyncsFirst() {
    RedisStore off = world.node(MASTER);
    RedisStore upgrading = world.node(MASTER);
    upgrading.overlapSyncsOnce(() -> false);
    RedisStore single = world.node(MASTER, 1);
    single.overlapSyncsOnce(() -> true);
    RedisStore remote = world.node(1);
    remote.overlapSyncsOnce(() -> true);
    List<RedisStore> nodes = List.of(off, upgrading, single, remote);

    assertThat(nodes.stream().map(it -> it.setup().syncOverlap()))
        .containsExactly(
            SyncOverlap.OFF,
            SyncOverlap.UPGRADING,
            SyncOverlap.SINGLE_SERVER,
            SyncOverlap.OTHER_MASTER);
    Pause.of(A_WHILE);
    nodes.forEach(it -> it.scripts().runAndWait(COUNT));
    assertThat(world.windows()).isZero();
    assertThat(master.bgrewriteaof()).contains("started");
  }

  @Test
  void serverWithIoThreads_getsNoWindows() {
    world.master().kill();
    world.master().startWith("--io-threads", "2");
    world.replicate();
    RedisStore node = world.node(MASTER);

    node.overlapSyncsOnce(() -> true);

    awaitState(node, SyncOverlap.UNTESTED_SERVER);
  }

  private <T> T assertWaitsForDisks(CompletableFuture<T> task) {
    Pause.of(A_WHILE);
    assertThat(task).isNotDone();
    setSyncs(Syncs.WORKING, 0, 1, 2);
    return task.join();
  }

  private void assertMasterExitsDuringCall(RedisStore node) {
    Jedis replica = world.connect(1);
    assertThatThrownBy(() -> node.scripts().runAndWait(COUNT))
        .isInstanceOf(StoreUnavailableException.class);
    Eventually.holds("the master has exited", () -> !world.master().isAlive());
    Eventually.holds("the write was in a window", () -> "2".equals(replica.hget(KEY, "counter")));
  }

  private void assertAtRest() {
    assertThat(master.configGet("appendfsync", FsyncWindow.REWRITE_SIZE))
        .containsEntry("appendfsync", "always")
        .containsEntry(FsyncWindow.REWRITE_SIZE, "" + REWRITE_SIZE);
  }

  private void dieInWindow() {
    try (Jedis opener = world.connect(MASTER)) {
      FsyncWindow.take(channel(opener));
      channel(opener).send(List.of(FsyncWindow.open(REWRITE_SIZE), bigWrite()));
    }
  }

  private ControlChannel takeAndQueueOpening() {
    ControlChannel opener = channel(world.connect(MASTER));
    FsyncWindow.take(opener);
    opener.send(List.of(List.of("MULTI"), FsyncWindow.open(REWRITE_SIZE), bigWrite()));
    return opener;
  }

  private void setSyncs(Syncs syncs, int... servers) {
    for (int server : servers) {
      world.disks.get(server).setSyncs(syncs);
    }
  }

  private long rewrites() {
    return info("persistence").number("aof_rewrites");
  }

  private ServerInfo info(String section) {
    return ServerInfo.parse(master.info(section));
  }

  private static List<String> bigWrite() {
    return List.of("SET", "filler", "x".repeat(4_000));
  }

  private static ControlChannel channel(Jedis connection) {
    return ControlChannel.on(connection.getConnection());
  }
}
