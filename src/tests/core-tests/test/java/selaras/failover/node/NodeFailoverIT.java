package selaras.failover.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.failover.node.FailoverCluster.BOUND;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import selaras.async.Futures;
import selaras.backup.StoreSnapshot;
import selaras.backup.redis.RedisSnapshots;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.disk.DiskMonitor;
import selaras.disk.DiskVerdict;
import selaras.failover.FailoverStatus;
import selaras.failover.node.FailoverCluster.Machine;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.RedisStore;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.neighbour.RealRedis;

@Tag("faults")
final class NodeFailoverIT {
  private static FailoverCluster cluster;

  private Machine master;
  private Machine second;
  private Machine third;

  @BeforeAll
  static void start(@TempDir Path dir) {
    cluster = new FailoverCluster(dir);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void findMaster() {
    master = cluster.awaitHealth();
    List<Machine> others = cluster.othersThan(master);
    second = others.get(0);
    third = others.get(1);
  }

  private void set(String key, String value) {
    third.store().call(redis -> redis.set(key, value));
  }

  private String get(String key) {
    return third.store().call(redis -> redis.get(key));
  }

  private FailoverStatus awaitWaiting() {
    Eventually.holds(
        "it offers a recovery", BOUND, () -> third.status().possibleLoss().isPresent());
    return third.status();
  }

  @Test
  void handOver_underCallsWithoutRetries_failsAndDoublesNone() {
    var isOver = new AtomicBoolean();
    var calls = new AtomicLong();
    var caller =
        CompletableFuture.runAsync(
            () -> {
              while (!isOver.get()) {
                long stored = third.store().call(redis -> redis.incr("handed"));
                assertThat(stored).isEqualTo(calls.incrementAndGet());
              }
            },
            task -> Thread.ofPlatform().start(task));
    try {
      Eventually.holds("calls are made", () -> calls.get() > 20 || caller.isDone());
      master.handOver();
      assertThat(cluster.awaitHealth()).isNotSameAs(master);
      long before = calls.get();
      Eventually.holds("calls go on", () -> calls.get() > before || caller.isDone());
    } finally {
      isOver.set(true);
    }
    caller.join();
  }

  @Test
  void calls_duringASlowHandOver_waitThreeSeconds_andTheStoppingNodeLonger() {
    cluster.machines.forEach(it -> it.access().setCanSteer(false));
    long begun = System.nanoTime();
    var stopping = CompletableFuture.runAsync(master::handOver, Thread.ofPlatform()::start);
    try {
      Eventually.holds("the epoch ends", BOUND, () -> !third.failover().record().isServing());

      assertThatThrownBy(third.failover()::awaitServing).hasMessageContaining("no master");
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofSeconds(3));
      Pause.millis(500);
      assertThat(stopping).isNotDone();
    } finally {
      cluster.machines.forEach(it -> it.access().setCanSteer(true));
      stopping.join();
    }
  }

  @Test
  void handOver_whileAReplicaIsFrozen_keepsServingUntilItHasReturned() {
    CompletableFuture<Void> stopping;
    second.redis().pause();
    try {
      Eventually.holds("it is missed", BOUND, () -> !FailoverCluster.isHealthy(master.status()));
      stopping = CompletableFuture.runAsync(master::handOver, Thread.ofPlatform()::start);
      Pause.millis(1_000);

      set("meanwhile", "served");
      assertThat(stopping).isNotDone();
    } finally {
      second.redis().resume();
    }
    stopping.join();
    assertThat(cluster.awaitHealth()).isNotSameAs(master);
  }

  @Test
  void handOver_whileAReplicaIsDown_doesNotWait() {
    second.redis().kill();
    try {
      Eventually.holds("it is missed", BOUND, () -> !FailoverCluster.isHealthy(master.status()));

      assertThat(CompletableFuture.runAsync(master::handOver, Thread.ofPlatform()::start))
          .succeedsWithin(BOUND.dividedBy(10));
      assertThat(master.failover().record().master()).isEqualTo(master.address());
    } finally {
      second.redis().start();
    }
  }

  @Test
  void awaitStored_afterAHandOver_confirmsWhatTheNextEpochHasTakenOver() {
    set("before", "1");
    var ended = third.failover().record();
    long counter =
        Long.parseLong(third.store().call(redis -> redis.hget(RedisStore.POSITION_KEY, "counter")));
    master.handOver();
    assertThat(cluster.awaitHealth()).isNotSameAs(master);

    assertThat(third.failover().awaitStored(ended, counter, BOUND)).isTrue();
    assertThat(third.failover().awaitStored(ended, counter + 1_000_000, Duration.ZERO)).isFalse();
  }

  @Test
  void calls_atAMasterThatWasSealedUnknownToTheirNode_areServedByTheNextOne() {
    set("late", "0");
    try (Jedis direct = new Jedis(master.redis().uri())) {
      direct.replicaof("127.0.0.1", 0);
    }
    Supplier<Long> count = () -> third.store().call(redis -> redis.incr("late"));
    var calls =
        Stream.generate(() -> CompletableFuture.supplyAsync(count, Thread.ofPlatform()::start))
            .limit(20)
            .toList();

    assertThat(Futures.all(calls).join()).doesNotHaveDuplicates();
    assertThat(get("late")).isEqualTo("20");
  }

  @Test
  void call_ofAChangeThatNoReplicaHas_isNotShownToAReader() {
    second.redis().pause();
    third.redis().pause();
    try {
      assertThatThrownBy(() -> set("unconfirmed", "new"))
          .isInstanceOfSatisfying(
              StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isTrue());
      assertThatThrownBy(() -> get("unconfirmed")).isInstanceOf(StoreUnavailableException.class);
    } finally {
      second.redis().resume();
      third.redis().resume();
    }
  }

  @Test
  void call_whoseReplicasMissTheFirstWait_isConfirmedOnce() {
    set("stalled", "0");
    second.redis().pause();
    third.redis().pause();
    CompletableFuture<Long> call;
    try (Jedis direct = new Jedis(master.redis().uri())) {
      Supplier<Long> counter = () -> Long.valueOf(direct.hget(RedisStore.POSITION_KEY, "counter"));
      long before = counter.get();
      call =
          CompletableFuture.supplyAsync(
              () -> third.store().call(redis -> redis.incr("stalled")), Thread.ofPlatform()::start);
      Eventually.holds("the second wait begins", () -> counter.get() > before + 1 || call.isDone());
    } finally {
      second.redis().resume();
      third.redis().resume();
    }

    assertThat(call.join()).isEqualTo(1);
    assertThat(get("stalled")).isEqualTo("1");
  }

  private boolean poll(String key) {
    return Polling.get(() -> third.store().call(redis -> redis.exists(key)));
  }

  private boolean pollWrites() {
    try (Jedis direct = new Jedis(master.redis().uri())) {
      String counter = direct.hget(RedisStore.POSITION_KEY, "counter");
      assertThat(poll("polled")).isFalse();
      return !direct.hget(RedisStore.POSITION_KEY, "counter").equals(counter);
    }
  }

  /** These nodes have no subscriptions, so nothing crosses the links, as if they were cut. */
  @Test
  void poll_whileTheLinksOfTheReplicasAreSilent_writesAgainToTestThem() {
    for (int time = 0; time < 3; time++) { // news and the last note explain only two
      Eventually.holds("a poll writes nothing", () -> !pollWrites());
      Eventually.holds("a poll writes", this::pollWrites);
    }
  }

  @Test
  void poll_withTheSameAnswer_writesNothingButNewsNeedAMajority() {
    assertThat(poll("unchanged")).isFalse();
    assertThat(poll("polled")).isFalse();
    Eventually.holds("a poll writes nothing", () -> !pollWrites());
    second.redis().pause();
    third.redis().pause();
    try {
      assertThatThrownBy(() -> set("polled", "new")).isInstanceOf(StoreUnavailableException.class);
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> poll("polled")).isInstanceOf(StoreUnavailableException.class);
      }
      assertThatThrownBy(() -> poll("unchanged")).isInstanceOf(StoreUnavailableException.class);
    } finally {
      second.redis().resume();
      third.redis().resume();
    }
  }

  @Test
  void call_confirmedOnlyFromTheMemoryOfAFilledReplica_isRefused() {
    third.redis().kill();
    second.redis().kill();
    second.redis().startWith("--rdb-key-save-delay", "20000000");
    try (Jedis filled = new Jedis(second.redis().uri());
        Jedis direct = new Jedis(master.redis().uri())) {
      Eventually.holds("Redis counts it", BOUND, () -> direct.waitReplicas(1, 50) == 1);
      assertThatThrownBy(() -> set("in-memory", "new"))
          .isInstanceOf(StoreUnavailableException.class);
      assertThat(filled.get("in-memory")).isEqualTo("new");
      filled.configSet("rdb-key-save-delay", "0");
      filled.configSet("appendonly", "no");
      filled.configSet("appendonly", "yes");
    } finally {
      third.redis().start();
    }
  }

  @Test
  void failover_ofTheOnlyCopyButOneThatWasEmptied_waitsForTheMaster() {
    third.redis().kill();
    set("two-copies", "kept");
    master.redis().kill();
    second.redis().kill();
    second.redis().emptyDisk();
    second.redis().start();
    third.redis().start();
    Eventually.holds(
        "only the master is awaited",
        BOUND,
        () -> awaited(awaitWaiting()).equals(List.of(master.address())));
    assertThatThrownBy(() -> get("two-copies")).isInstanceOf(StoreUnavailableException.class);

    master.redis().start();
    cluster.awaitHealth();
    assertThat(get("two-copies")).isEqualTo("kept");
  }

  @Test
  void failover_underALeaderThatReachesNoServer_isMadeByAnotherNode() {
    set("relieved", "kept");
    Machine leader = cluster.awaitLeader();
    Machine other = cluster.othersThan(leader).getFirst();
    long epoch = other.status().epoch();
    leader.access().setBlind(true);
    try {
      master.redis().kill();
      assertThat(other.failover().awaitSuccessor(epoch, BOUND)).isPresent();
      assertThat(cluster.awaitLeader()).isNotSameAs(leader);
    } finally {
      leader.access().setBlind(false);
      master.redis().start();
    }
    cluster.awaitHealth();
    assertThat(get("relieved")).isEqualTo("kept");
  }

  @Test
  void failover_underALeaderThatCannotOpenConnections_isMadeByAnotherNode() {
    set("unheld", "kept");
    Machine former = cluster.awaitLeader();
    Eventually.holds(
        "a node without holds leads",
        BOUND,
        () -> {
          former.raft().handOver(Duration.ZERO);
          return cluster.awaitLeader() != former;
        });
    Machine leader = cluster.awaitLeader();
    long epoch = former.status().epoch();
    leader.access().setCanConnect(false);
    try {
      master.redis().kill();
      assertThat(former.failover().awaitSuccessor(epoch, BOUND)).isPresent();
    } finally {
      leader.access().setCanConnect(true);
      master.redis().start();
    }
    cluster.awaitHealth();
    assertThat(get("unheld")).isEqualTo("kept");
  }

  @Test
  void slowDisk_ofTheLeader_movesTheLeadership() {
    assertLeavesSlowDisk(Machine::raft);
  }

  @Test
  void slowDisk_ofTheMaster_movesTheMaster() {
    set("slow", "kept");
    assertLeavesSlowDisk(Machine::failover);
    cluster.awaitHealth();
    assertThat(get("slow")).isEqualTo("kept");
  }

  private void assertLeavesSlowDisk(Function<Machine, DiskMonitor.Role> part) {
    List<DiskMonitor.Role> roles = cluster.machines.stream().map(part).toList();
    NodeId slow = Eventually.found("the role is taken", BOUND, roles.getFirst()::holder);
    Set<NodeId> faster =
        master.raft().members().stream()
            .map(Peer::id)
            .filter(it -> !it.equals(slow))
            .collect(Collectors.toSet());
    var verdict =
        new DiskVerdict(
            Map.of(), Set.of(slow), Optional.of(new DiskVerdict.Handover(slow, faster, 40)));
    try {
      Eventually.holds(
          "the role has moved",
          BOUND,
          () -> {
            roles.forEach(it -> it.disksCompared(verdict));
            return roles.stream().allMatch(it -> it.holder().filter(faster::contains).isPresent());
          });
    } finally {
      roles.forEach(it -> it.disksCompared(DiskVerdict.NONE));
    }
  }

  private static List<String> awaited(FailoverStatus status) {
    return status.servers().stream()
        .filter(FailoverStatus.Server::isAwaited)
        .map(FailoverStatus.Server::address)
        .toList();
  }

  @Test
  void recover_fromOneServer_goesOnAndTakesTheOthersBack() {
    long epoch = third.status().epoch();
    assertThat(third.failover().recover(epoch).join()).as("while all work").isFalse();
    second.redis().kill();
    set("recovered", "kept");
    master.redis().kill();
    awaitWaiting();
    assertThat(third.failover().recover(epoch - 1).join()).as("for another epoch").isFalse();
    assertThat(third.failover().recover(epoch).join()).isTrue();
    Eventually.holds(
        "it serves", BOUND, () -> third.status().state() == FailoverStatus.State.SERVING);
    assertThat(get("recovered")).isEqualTo("kept");

    set("recovered", "later");
    master.redis().start();
    second.redis().start();
    cluster.awaitHealth();
    assertThat(get("recovered")).isEqualTo("later");
  }

  @Test
  void recover_fromTheEmptiedMaster_givesNoCopyToAReplicaThatWasOnlyCutOff() throws Exception {
    set("cut-off", "saved");
    long epoch = third.status().epoch();
    try (Jedis direct = new Jedis(second.redis().uri())) {
      Eventually.holds("it has the change", () -> direct.exists("cut-off"));
      cluster.machines.forEach(machine -> machine.access().hide(second.address()));
      third.redis().kill();
      master.redis().kill();
      master.redis().emptyDisk();
      master.redis().start();
      Eventually.holds(
          "only the empty server is left",
          BOUND,
          () -> awaitWaiting().possibleLoss().orElse("").contains("at the position 0.0"));
      Eventually.holds("it recovers", BOUND, () -> third.failover().recover(epoch).join());
      assertThat(third.failover().awaitSuccessor(epoch, BOUND))
          .as(() -> "a master serves: " + third.status())
          .isPresent();
      try (Jedis recovered = new Jedis(master.redis().uri())) {
        Eventually.holds("the replica was refused", BOUND, () -> !recovered.aclLog().isEmpty());
      }
      assertThat(direct.get("cut-off")).isEqualTo("saved");
    } finally {
      cluster.machines.forEach(machine -> machine.access().hide(""));
      third.redis().start();
    }
    cluster.awaitHealth();
    assertThat(get("cut-off")).isNull();
    assertThat(cluster.filesEndingIn("before-epoch-" + (epoch + 1) + ".resp"))
        .anyMatch(file -> file.toString().contains("-" + second.redis().port() + "-at-"));

    var snapshots = new RedisSnapshots(third.store(), third.settings(), third.failover());
    assertThat(snapshots.begin()).as("a backup").hasSize(1).allSatisfy(StoreSnapshot::close);
  }

  @Test
  void recover_fromAServerThatIsBehind_savesWhatTheOthersHadBeforeItFillsThem() throws Exception {
    String large = "x".repeat(200_000) + UUID.randomUUID();
    third.redis().kill();
    third.store().call(redis -> redis.setex("given-up", 3_600, large));
    master.redis().kill();
    second.redis().kill();
    third.redis().start();
    // a recovery waits for the best server that its node has last seen
    Eventually.holds(
        "both deaths are noticed",
        BOUND,
        () ->
            third.status().servers().stream()
                .allMatch(it -> it.version().isPresent() == it.address().equals(third.address())));
    Eventually.holds(
        "it recovers", BOUND, () -> third.failover().recover(awaitWaiting().epoch()).join());
    Eventually.holds(
        "it serves", BOUND, () -> third.status().state() == FailoverStatus.State.SERVING);
    String ending = "before-epoch-" + third.status().epoch() + ".resp";
    master.redis().start();
    second.redis().start();
    cluster.awaitHealth();
    assertThat(get("given-up")).isNull();

    List<Path> files = cluster.filesEndingIn(ending);
    assertThat(files).hasSizeGreaterThanOrEqualTo(2);
    try (RealRedis spare = RealRedis.inMemory();
        var pipe = new Socket(InetAddress.getLoopbackAddress(), spare.port());
        Jedis direct = new Jedis(spare.uri())) {
      Files.copy(files.getFirst(), pipe.getOutputStream());
      Eventually.holds("the file is loaded", () -> large.equals(direct.get("given-up")));
      assertThat(direct.ttl("given-up")).isBetween(3_000L, 3_600L);
    }
  }
}
