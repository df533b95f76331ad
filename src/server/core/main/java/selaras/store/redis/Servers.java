package selaras.store.redis;

import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.util.SafeEncoder;
import selaras.store.ElectedMaster;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreWarning;

/**
 * The masters of a Redis deployment, and the assignment of keys to them.
 *
 * <p>Thread-safe. No method except {@link #isUp} sends a command to Redis on the calling thread. A
 * caller blocks only while the first search for the masters is in progress, at most for the
 * configured timeout, and while the nodes change the master, for {@link ElectedMaster#CHANGE_MAX}.
 */
interface Servers extends AutoCloseable {
  static Servers of(
      RedisSettings settings,
      ConnectionFactory connections,
      Optional<? extends ElectedMaster<?>> elected) {
    return switch (settings.form()) {
      case RedisMode.Standalone one -> connections.server(one.server());
      case RedisMode.Sentinel watched ->
          new SentinelServers(watched, connections, settings.refresh());
      case RedisMode.Cluster cluster ->
          new ClusterServers(cluster, connections, settings.refresh());
      case RedisMode.Raft own ->
          new ElectedServers<>(elected.orElseThrow(), own.own(), connections);
    };
  }

  /**
   * Returns the master that has the first of these keys, or any master if there are none.
   *
   * @param keys texts or bytes
   * @throws StoreUnavailableException while no such master is known
   */
  RedisServer serverFor(List<?> keys);

  /** See {@link RedisStore#masterOf}. */
  default String shardOf(String key) {
    return "";
  }

  /** Returns the server that a redirection names. Only the nodes of a Redis Cluster redirect. */
  default RedisServer redirected(JedisRedirectionException redirection) {
    throw new StoreUnavailableException(
        masters().get(0).address()
            + " is a node of a Redis Cluster; that needs redis.cluster.nodes",
        false,
        redirection);
  }

  /**
   * Returns whether a server has ceased to be a master, so that {@link #serverFor} no longer names
   * it.
   */
  default boolean isReplaced(RedisServer server) {
    return !masters().contains(server);
  }

  /** Does the same, but first waits briefly if an elected successor can be expected. */
  default boolean awaitReplacement(RedisServer server) {
    return isReplaced(server);
  }

  /** Returns whether the nodes elect the master, so that a lost one is replaced quickly. */
  default boolean isElected() {
    return false;
  }

  /** Returns whether {@link #serverFor} may block because of an election. */
  default boolean isElecting() {
    return false;
  }

  /** Returns the known masters. Each has a part of the keys. */
  List<RedisServer> masters();

  /**
   * Returns whether the server of this connection works and is a master; only a master accepts
   * writes.
   */
  default boolean isUp(Connection connection) {
    if (!connection.ping()) {
      return false;
    }
    try {
      Object role = connection.executeCommand(Protocol.Command.ROLE);
      return "master".equals(SafeEncoder.encode((byte[]) ((List<?>) role).getFirst()));
    } catch (JedisDataException e) {
      return true; // this user may not call ROLE, or the server does not support it
    }
  }

  /** Returns the warnings that no master can tell about itself. */
  default List<StoreWarning> warnings() {
    return List.of();
  }

  /**
   * Starts a search for new masters without blocking. To be called after a failure that suggests a
   * new master.
   */
  void suspect();

  @Override
  void close();
}
