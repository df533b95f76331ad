package selaras.store.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClusterInfoCache;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import selaras.store.redis.outage.OutageTracker;
import selaras.store.redis.sockets.RedisSockets;

/**
 * The masters of a Redis Cluster, taken from the slot map of one of its nodes. Only a node that
 * reports the cluster as up is asked, since a node that is cut off has an outdated map. Slots that
 * have moved since the last refresh are learned from redirections.
 */
final class ClusterServers extends ChangingServers {
  private static final System.Logger LOG = System.getLogger(ClusterServers.class.getName());

  private final Set<HostAndPort> configured;
  private final JedisClusterInfoCache slots;
  private final Map<HostAndPort, RedisServer> servers = new ConcurrentHashMap<>();

  ClusterServers(RedisMode.Cluster form, ConnectionFactory connections, Duration refresh) {
    super(connections, refresh);
    this.configured = form.nodes();
    this.slots =
        new JedisClusterInfoCache(connections.config, connections.poolConfig(), form.nodes());
  }

  @Override
  void refresh() {
    for (HostAndPort node : knownNodes()) {
      try (Connection connection =
          new Connection(new RedisSockets(node, connections.config), connections.config)) {
        if (isUp(connection)) {
          Set<String> before = Set.copyOf(slots.getPrimaryNodes().keySet());
          slots.renewClusterSlots(connection);
          logChange(before, slots.getPrimaryNodes().keySet());
          closeOthers(slots.getNodes().keySet());
          return;
        }
      } catch (JedisException e) {
        failed("Redis at " + node, "redis.password", e);
      }
    }
  }

  private static void logChange(Set<String> before, Set<String> now) {
    if (!before.isEmpty() && !before.equals(now)) {
      LOG.log(
          Level.INFO,
          "the masters of Redis Cluster are now " + String.join(", ", new TreeSet<>(now)));
    }
  }

  /** Closes the connections to nodes that have left the cluster. */
  private void closeOthers(Set<String> nodes) {
    servers.forEach((address, server) -> {
      if (!nodes.contains(address.toString()) && servers.remove(address, server)) {
        server.close();
      }
    });
  }

  /**
   * Returns the known nodes in random order, so that a node that hangs does not delay every
   * refresh.
   */
  private List<HostAndPort> knownNodes() {
    Set<HostAndPort> known = new LinkedHashSet<>(configured);
    slots.getNodes().keySet().forEach(node -> known.add(HostAndPort.from(node)));
    List<HostAndPort> shuffled = new ArrayList<>(known);
    Collections.shuffle(shuffled);
    return shuffled;
  }

  @Override
  public RedisServer serverFor(List<?> keys) {
    HostAndPort master = masterOf(keys);
    if (master == null) {
      awaitFirst();
      master = masterOf(keys);
    }
    if (master == null) {
      throw noMaster("no node of Redis Cluster reports that the cluster is up");
    }
    return server(master);
  }

  @Override
  public String shardOf(String key) {
    return Objects.toString(masterOf(List.of(key)), "");
  }

  /** Returns null if no master is known. */
  private HostAndPort masterOf(List<?> keys) {
    if (!keys.isEmpty()) {
      return slots.getSlotNode(OutageTracker.slotOf(keys));
    }
    List<String> masters = List.copyOf(slots.getPrimaryNodes().keySet());
    return masters.isEmpty()
        ? null
        : HostAndPort.from(masters.get(ThreadLocalRandom.current().nextInt(masters.size())));
  }

  private RedisServer server(HostAndPort address) {
    return servers.computeIfAbsent(address, connections::server);
  }

  @Override
  public RedisServer redirected(JedisRedirectionException redirection) {
    if (redirection instanceof JedisMovedDataException) {
      slots.assignSlotToNode(redirection.getSlot(), redirection.getTargetNode());
      suspect();
    }
    return server(redirection.getTargetNode());
  }

  @Override
  public List<RedisServer> masters() {
    if (slots.getPrimaryNodes().isEmpty()) {
      awaitFirst();
    }
    return slots.getPrimaryNodes().keySet().stream()
        .map(HostAndPort::from)
        .map(this::server)
        .toList();
  }

  @Override
  public boolean isUp(Connection connection) {
    var info = new CommandArguments(Protocol.Command.CLUSTER).add("INFO");
    byte[] reply = (byte[]) connection.executeCommand(info);
    return new String(reply, UTF_8).contains("cluster_state:ok");
  }

  @Override
  public void close() {
    super.close();
    slots.close();
    closeOthers(Set.of());
  }
}
