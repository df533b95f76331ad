package selaras.testing;

import java.nio.file.Path;
import java.util.Map;

/**
 * Three nodes of {@code REDIS_FAILOVER=yes payara/cluster.sh}, each with a Redis of its own. The
 * next instance deletes their data.
 */
public final class OwnRedisCluster implements AutoCloseable {
  private final int httpPort = Ports.free(3);
  private final int raftPort = Ports.free(3);
  private final int redisPort = Ports.free(3);
  private final Path home = Directories.own("own-redis-cluster");
  private final ClusterScript script = new ClusterScript(home, this::configure);

  /** Starts a new cluster, and waits until its nodes are ready. */
  public void up() {
    close();
    Directories.delete(home);
    SharedServer.linkInto(home);
    script.run("up");
  }

  /** Stops the cluster, deletes all its disks, and starts a new one from a backup. */
  public void restoreOnEmptyDisks(Path backup) {
    close();
    Directories.delete(home);
    SharedServer.linkInto(home);
    script.run("restore", backup.toString());
  }

  public Api api() {
    return new Api(httpPort);
  }

  public int httpPort(int node) {
    return httpPort + node - 1;
  }

  /** Kills a node, and leaves its Redis running. */
  public void kill(int node) {
    script.run("kill", "" + node);
  }

  public void start(int node) {
    script.run("start", "" + node);
  }

  public void killRedis(int node) {
    script.run("redis", "kill", "" + node);
  }

  /** Starts the servers that are down. */
  public void startRedis() {
    script.run("redis", "start");
  }

  @Override
  public void close() {
    script.attempt("down");
  }

  private void configure(Map<String, String> environment) {
    environment.put("REDIS_FAILOVER", "yes");
    environment.put("HTTP_PORT", "" + httpPort);
    environment.put("RAFT_PORT", "" + raftPort);
    environment.put("REDIS_PORT", "" + redisPort);
  }
}
