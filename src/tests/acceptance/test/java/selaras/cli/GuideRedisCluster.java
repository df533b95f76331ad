package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.neighbour.RealRedis;

/**
 * A Redis Cluster that is set up and changed with the {@code redis-cli} commands of the guide on
 * scaling out.
 */
final class GuideRedisCluster implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String SETTINGS =
      "--cluster-enabled yes --cluster-require-full-coverage no --cluster-node-timeout 5000"
          + " --cluster-allow-replica-migration no --appendonly yes --appendfsync always --maxmemory 64mb --repl-diskless-sync-delay 0";

  private final List<RealRedis> servers = new ArrayList<>();

  /** Starts three masters with two replicas each, and returns the addresses of all. */
  String create() {
    List<String> addresses =
        Stream.generate(this::start).limit(9).map(GuideRedisCluster::address).toList();
    run("create " + String.join(" ", addresses) + " --cluster-replicas 2");
    servers.subList(0, 3).forEach(this::awaitReplicas);
    return String.join(",", addresses);
  }

  /**
   * Adds a master with two replicas. To save time, it gets only the lowest 80 or so slots of each
   * other master.
   */
  RealRedis addMaster() {
    RealRedis master = start();
    String id = at(master, Jedis::clusterMyId);
    add(master, "");
    for (int i = 0; i < 2; i++) {
      add(start(), " --cluster-slave --cluster-master-id " + id);
    }
    awaitReplicas(master);
    run("rebalance %s --cluster-use-empty-masters --cluster-weight %s=0.05".formatted(first(), id));
    return master;
  }

  private void add(RealRedis server, String options) {
    run("add-node " + address(server) + " " + first() + options);
    String id = at(server, Jedis::clusterMyId);
    Eventually.holds(
        "all know each other",
        PATIENCE,
        () ->
            servers.stream()
                .map(it -> at(it, Jedis::clusterNodes))
                .allMatch(it ->
                    it.contains(id)
                        && it.lines().count() == servers.size()
                        && !it.contains("handshake")));
  }

  private void awaitReplicas(RealRedis master) {
    Eventually.holds(
        "two replicas",
        PATIENCE,
        () ->
            at(master, it -> it.info("replication"))
                    .lines()
                    .filter(it -> it.contains("state=online"))
                    .count()
                == 2);
  }

  /** Leaves a slot of the first master migrating to the second. */
  void interruptResharding(int slot) {
    at(
        servers.get(1),
        it -> it.clusterSetSlotImporting(slot, at(servers.get(0), Jedis::clusterMyId)));
    at(
        servers.get(0),
        it -> it.clusterSetSlotMigrating(slot, at(servers.get(1), Jedis::clusterMyId)));
  }

  void fix() {
    run("fix " + first());
  }

  private RealRedis start() {
    servers.add(RealRedis.with((SETTINGS + " --cluster-port " + Ports.free(1)).split(" ")));
    return servers.getLast();
  }

  private String first() {
    return address(servers.getFirst());
  }

  static String address(RealRedis server) {
    return "127.0.0.1:" + server.port();
  }

  static <T> T at(RealRedis server, Function<Jedis, T> command) {
    try (var redis = new Jedis(server.uri(), 20_000)) {
      return command.apply(redis);
    }
  }

  private static void run(String command) {
    Path output = Directories.fresh("redis-cli").resolve("output");
    try {
      Process process =
          new ProcessBuilder(("redis-cli --cluster " + command + " --cluster-yes").split(" "))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      process.onExit().completeOnTimeout(process, PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
      int status = process.destroyForcibly().onExit().join().exitValue();
      assertThat(status).as("%s: %s", command, Files.readString(output)).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    servers.forEach(RealRedis::close);
  }
}
