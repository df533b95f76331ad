package selaras.store.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;
import selaras.failover.redis.RedisServerAccess;
import selaras.store.SyncOverlap;
import selaras.testing.Eventually;
import selaras.testing.cluster.Hardware;
import selaras.testing.neighbour.RealRedis;

/**
 * A master and two replicas whose syncs a test controls. Nothing probes them, so a window stays
 * open until the test has it closed.
 */
final class WindowServers implements AutoCloseable {
  static final String KEY = "calls";

  /** Only functions of the library run in windows. This one raises a counter in a hash. */
  static final ScriptCall COUNT =
      LuaScript.load("store/advance").call().key("POSITION", KEY).data("epoch", 1);

  static final int MASTER = 0;

  final List<RealRedis> servers = new ArrayList<>();
  final List<Hardware> disks = new ArrayList<>();
  private final List<Runnable> cleanUps = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  WindowServers(List<String> program, Path home) throws IOException {
    for (int n = 0; n < 3; n++) {
      var disk = new Hardware(Files.createDirectory(home.resolve("disk-" + n)));
      // a file size limit then acts like a full disk
      List<String> command = new ArrayList<>(List.of("sh", "-c", "trap '' XFSZ; exec \"$@\"", "-"));
      command.addAll(disk.launcher());
      command.addAll(program);
      disks.add(disk);
      servers.add(RealRedis.sealed(command));
    }
  }

  RealRedis master() {
    return servers.get(MASTER);
  }

  /** Makes the first server the master, and waits until the others store its writes. */
  void replicate() {
    Jedis master = connect(MASTER);
    master.replicaofNoOne();
    master.hset(KEY, "epoch", "1");
    List<Jedis> replicas = List.of(connect(1), connect(2));
    replicas.forEach(it -> it.replicaof("127.0.0.1", master().port()));
    Eventually.holds(
        "the replicas are filled",
        () -> {
          master.incr("linked");
          return master.waitReplicas(2, 100) == 2
              && replicas.stream().allMatch(WindowServers::hasNoRewrite);
        });
  }

  static boolean hasNoRewrite(Jedis server) {
    ServerInfo info = ServerInfo.parse(server.info("persistence"));
    return info.is("aof_rewrite_in_progress", "0") && info.is("aof_rewrite_scheduled", "0");
  }

  Jedis connect(int server) {
    var connection = new Jedis(servers.get(server).uri(), 30_000);
    cleanUps.add(() -> BoundedWrites.close(connection.getConnection()));
    return connection;
  }

  String address(int server) {
    return "127.0.0.1:" + servers.get(server).port();
  }

  /** Starts the node beside a server. It has made one call, which has loaded its scripts. */
  RedisStore node(int server, int majority) {
    var elected = new SteadyMaster(master(), majority);
    var node =
        new RedisStore(
            elected.settingsOfNodeBeside(address(server)), threads, Optional.of(elected));
    cleanUps.add(node::close);
    node.scripts().runAndWait(COUNT);
    return node;
  }

  RedisStore node(int server) {
    return node(server, 2);
  }

  /**
   * Starts the master's own node, and leaves the counter at 1 on all three servers. A replica that
   * lags could show an earlier value, or lose the rest of the stream when the master exits.
   */
  RedisStore opener() {
    RedisStore node = node(MASTER);
    node.overlapSyncsOnce(() -> true);
    awaitState(node, SyncOverlap.ON);
    Eventually.holds(
        "a call has used a window",
        () -> {
          long windows = windows();
          node.scripts().runAndWait(COUNT);
          return windows() > windows;
        });
    Jedis master = connect(MASTER);
    master.hset(KEY, "counter", "1");
    Eventually.holds("both replicas have caught up", () -> master.waitReplicas(2, 100) == 2);
    return node;
  }

  /** Counts the command that each opening contains, and that prepares the first. */
  long windows() {
    return master().calls("hdel");
  }

  static void awaitState(RedisStore node, SyncOverlap state) {
    Eventually.holds("the overlap is " + state, () -> node.setup().syncOverlap() == state);
  }

  RedisServerAccess access() {
    Duration silence = Duration.ofSeconds(30);
    return new RedisServerAccess(new RedisSettings(master().uri(), silence, 3), silence);
  }

  CompletableFuture<Object> call(RedisStore node) {
    return start(() -> node.scripts().runAndWait(COUNT));
  }

  <T> CompletableFuture<T> start(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, threads);
  }

  @Override
  public void close() {
    servers.forEach(RealRedis::close);
    cleanUps.forEach(Runnable::run);
    threads.shutdownNow();
  }
}
