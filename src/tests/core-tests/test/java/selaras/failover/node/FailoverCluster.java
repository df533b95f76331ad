package selaras.failover.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import selaras.async.ElasticExecutor;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.GroupCommit;
import selaras.consensus.ratis.RatisConsensus;
import selaras.consensus.ratis.RatisSettings;
import selaras.failover.FailoverStatus;
import selaras.failover.redis.RedisServerAccess;
import selaras.failover.rules.MasterRegister;
import selaras.lock.ReplicatedLocks;
import selaras.store.redis.RedisMode;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisStore;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.neighbour.RealRedis;

/** Three nodes in one process, with real Raft and a real Redis for each. */
final class FailoverCluster implements AutoCloseable {
  static final Duration BOUND = Duration.ofSeconds(60);

  final List<Machine> machines = new ArrayList<>();

  record Machine(
      RealRedis redis,
      RatisConsensus raft,
      BlindableAccess access,
      NodeFailover failover,
      RedisSettings settings,
      RedisStore store) {
    FailoverStatus status() {
      return failover.status().orElseThrow();
    }

    void handOver() {
      failover.handOver(BOUND, raft::isMajorityRunningElsewhere);
    }

    String address() {
      return "localhost:" + redis.port();
    }
  }

  private final Path home;

  FailoverCluster(Path dir) {
    this(dir, n -> RealRedis.sealed());
  }

  FailoverCluster(Path dir, IntFunction<RealRedis> servers) {
    home = dir;
    int port = Ports.free(6);
    String nodes =
        IntStream.range(0, 3)
            .mapToObj(n -> "node-%d=127.0.0.1:%d:%d".formatted(n, port + n, port + n + 3))
            .collect(Collectors.joining(","));
    for (int n = 0; n < 3; n++) {
      machines.add(
          start(Topology.parse("node-" + n, nodes), dir.resolve("node-" + n), servers.apply(n)));
    }
  }

  private static Machine start(Topology topology, Path dir, RealRedis redis) {
    var form = new RedisMode.Raft("localhost:" + redis.port(), Duration.ofSeconds(10));
    RedisSettings plain = new RedisSettings(redis.uri(), Duration.ofSeconds(1), 3);
    var settings =
        new RedisSettings(
            form, plain.login(), plain.tls(), plain.timeout(), 3, plain.refresh(), 0, 0);
    var failover = new AtomicReference<NodeFailover>();
    var register =
        new MasterRegister(new ReplicatedLocks(List.of()), () -> failover.get().recordChanged());
    var callbacks = new ElasticExecutor("answers");
    var raft = new RatisConsensus(topology, raftSettings(dir), register, callbacks);
    var log =
        new MasterLog(
            raft,
            raft::redisProbed,
            register,
            () -> raft.members().stream().map(Peer::id).toList());
    var access = new BlindableAccess(new RedisServerAccess(settings, form.silence()));
    failover.set(new NodeFailover(topology.self(), form.own(), form.silence(), log, access, dir));
    raft.start();
    failover.get().start();
    var store = new RedisStore(settings, callbacks, Optional.of(failover.get()));
    return new Machine(redis, raft, access, failover.get(), settings, store);
  }

  private static RatisSettings raftSettings(Path dir) {
    Duration second = Duration.ofSeconds(1);
    return new RatisSettings(
        dir,
        "",
        second,
        second.multipliedBy(2),
        10,
        1 << 20,
        second.multipliedBy(2),
        Optional.empty(),
        Optional.empty(),
        false,
        second.multipliedBy(5),
        new GroupCommit.Limits(second.multipliedBy(15), second, 10, 10_000, 100, 100_000));
  }

  /** Waits until all nodes see three voters without a problem, and returns that of the master. */
  Machine awaitHealth() {
    Eventually.holds(
        () -> "all servers work: " + machines.getFirst().status(),
        BOUND,
        () ->
            machines.stream().map(Machine::status).allMatch(FailoverCluster::isHealthy)
                && machines.stream().map(it -> it.failover().record().epoch()).distinct().count()
                    == 1);
    String master = machines.getFirst().failover().record().master();
    return machines.stream().filter(it -> it.address().equals(master)).findFirst().orElseThrow();
  }

  static boolean isHealthy(FailoverStatus status) {
    return status.state() == FailoverStatus.State.SERVING
        && status.servers().stream().filter(it -> it.hasVote() && it.problem().isEmpty()).count()
            == 3;
  }

  Machine awaitLeader() {
    return Eventually.found(
        "a node leads",
        BOUND,
        () -> machines.stream().filter(it -> it.raft().leaderMillis().isPresent()).findFirst());
  }

  List<Path> filesEndingIn(String ending) throws IOException {
    try (Stream<Path> files = Files.walk(home, 2)) {
      return files.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  List<Machine> othersThan(Machine machine) {
    return machines.stream().filter(other -> other != machine).toList();
  }

  /** The leader ends last, since it would send entries to followers that are closing. */
  @Override
  public void close() {
    machines.forEach(machine -> machine.failover().close());
    machines.stream()
        .sorted(Comparator.comparing(machine -> machine.raft().leaderMillis().isPresent()))
        .forEach(machine -> {
          machine.store().close();
          machine.raft().close();
          machine.redis().close();
        });
  }
}
