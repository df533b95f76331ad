package selaras.store.redis;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The master of a Redis that is watched by sentinels. It is the server that most of the responding
 * sentinels name, provided that the server itself reports that it is a master ("Guidelines for
 * Redis clients with support for Redis Sentinel", step 3). A single sentinel may have outdated
 * information, or be cut off together with the old master. Asking several sentinels, and again at
 * an interval, works without relying on notifications from them.
 */
final class SentinelServers extends ChangingServers {
  private static final System.Logger LOG = System.getLogger(SentinelServers.class.getName());

  private final RedisMode.Sentinel form;
  private volatile RedisServer master;

  SentinelServers(RedisMode.Sentinel form, ConnectionFactory connections, Duration refresh) {
    super(connections, refresh);
    this.form = form;
  }

  @Override
  void refresh() {
    Map<HostAndPort, Integer> votes = votes();
    int most = votes.values().stream().max(Comparator.naturalOrder()).orElse(0);
    // a server that fewer sentinels name is never used: it may be a master that has been replaced
    votes.entrySet().stream()
        .filter(vote -> vote.getValue() == most)
        .map(Map.Entry::getKey)
        .filter(this::isMaster)
        .findFirst()
        .ifPresent(this::use);
  }

  /** Returns how many sentinels name each server. Stops asking as soon as a majority agrees. */
  private Map<HostAndPort, Integer> votes() {
    Map<HostAndPort, Integer> votes = new LinkedHashMap<>();
    for (HostAndPort sentinel : form.sentinels()) {
      try (Jedis asked = connections.openSentinel(sentinel, form.login())) {
        List<String> named = asked.sentinelGetMasterAddrByName(form.master());
        if (named == null) {
          refused(
              "sentinel %s knows no master %s; check redis.sentinel.master"
                  .formatted(sentinel, form.master()));
        } else {
          var server = new HostAndPort(named.get(0), Integer.parseInt(named.get(1)));
          if (votes.merge(server, 1, Integer::sum) > form.sentinels().size() / 2) {
            break;
          }
        }
      } catch (JedisException e) {
        failed("sentinel " + sentinel, "redis.sentinel.password", e);
      }
    }
    return votes;
  }

  private boolean isMaster(HostAndPort server) {
    try (Jedis asked = connections.open(server)) {
      return "master".equals(asked.role().get(0));
    } catch (JedisException e) {
      failed("Redis at " + server, "redis.password", e);
      return false;
    }
  }

  private void use(HostAndPort server) {
    RedisServer before = master;
    if (before != null && before.address().equals(server)) {
      return;
    }
    master = connections.server(server);
    if (before != null) {
      LOG.log(
          Level.INFO,
          "Redis's master %s is %s now, no longer %s"
              .formatted(form.master(), server, before.address()));
      before.close();
    }
  }

  @Override
  public RedisServer serverFor(List<?> keys) {
    List<RedisServer> known = masters();
    if (known.isEmpty()) {
      throw noMaster("no sentinel names a master " + form.master() + " that answers");
    }
    return known.get(0);
  }

  @Override
  public List<RedisServer> masters() {
    if (master == null) {
      awaitFirst();
    }
    RedisServer now = master;
    return now == null ? List.of() : List.of(now);
  }

  @Override
  public void close() {
    super.close();
    RedisServer last = master;
    if (last != null) {
      last.close();
    }
  }
}
