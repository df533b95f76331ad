package selaras.queue.members.redis;

import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import selaras.cluster.NodeId;
import selaras.queue.LiveNodes;
import selaras.store.Polling;
import selaras.store.UpgradeGate;
import selaras.store.UpgradeLevel;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * Decides by the heartbeats of the nodes whether all of them are upgraded. The gate of a level
 * opens when all members send heartbeats of that release or a later one at the same time: a member
 * that is down could come back with the old one. It then stays open while members are down, also
 * for nodes that start meanwhile, which read that from Redis. It closes when a node of an earlier
 * release appears.
 *
 * <p>Thread-safe. It wraps the heartbeats, so that each of them updates the decision.
 */
public final class RedisUpgradeGate implements UpgradeGate, LiveNodes {
  /** A full Redis would refuse a plain {@code SET}, and so fail the heartbeat. */
  private static final ScriptCall CREATE =
      LuaScript.load("store/replace")
          .alsoWhenFull()
          .expendable()
          .call()
          .data("expected", "")
          .data("new", "");

  /** The minimum time between two heartbeats that callers of a closed gate cause. */
  private static final long RECHECK_NANOS = Duration.ofMillis(50).toNanos();

  /** A lost key would have been noticed by then. */
  private static final Duration SETTLED = Duration.ofSeconds(2);

  private final RedisLiveNodes nodes;
  private final RedisStore store;
  private final Supplier<Collection<NodeId>> members;
  private final Set<UpgradeLevel> open = ConcurrentHashMap.newKeySet();
  private volatile long checkedAt = System.nanoTime() - RECHECK_NANOS;

  /**
   * @param members returns the members of the cluster, whether they run or not
   */
  public RedisUpgradeGate(
      RedisLiveNodes nodes, RedisStore store, Supplier<Collection<NodeId>> members) {
    this.nodes = nodes;
    this.store = store;
    this.members = members;
  }

  @Override
  public boolean isOpen(UpgradeLevel level) {
    if (!wasOpen(level) && System.nanoTime() - checkedAt >= RECHECK_NANOS) {
      announce();
    }
    return wasOpen(level);
  }

  /** Returns what the latest heartbeat has decided. Never blocks. */
  @Override
  public boolean wasOpen(UpgradeLevel level) {
    return open.contains(level);
  }

  @Override
  public boolean hasUnsupportedNeighbour() {
    return nodes.hasUnsupportedNeighbour();
  }

  @Override
  public void announce() {
    nodes.announce();
    RedisLiveNodes.Heartbeats latest = nodes.latest();
    for (UpgradeLevel level : UpgradeLevel.values()) {
      Polling.run(() -> decide(level, latest));
    }
    checkedAt = System.nanoTime();
  }

  private void decide(UpgradeLevel level, RedisLiveNodes.Heartbeats latest) {
    String opened = "selaras:q:upgraded:" + level.release();
    if (latest.hasReleaseBefore(level)) {
      open.remove(level);
      store.call(redis -> redis.del(opened));
    } else if (wasOpen(level) || latest.alive().containsAll(members.get())) {
      if (open.add(level) || !store.lull().hasLasted(SETTLED)) {
        createIfMissing(opened);
      }
    } else if (store.call(redis -> redis.exists(opened))) {
      open.add(level);
    }
  }

  private void createIfMissing(String key) {
    if (!store.call(redis -> redis.exists(key))) {
      store.scripts().runAndWait(CREATE.key("KEY", key));
    }
  }

  @Override
  public void leave() {
    nodes.leave();
  }

  @Override
  public Set<NodeId> get() {
    return nodes.get();
  }
}
