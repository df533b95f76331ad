package selaras.queue.redis;

import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.function.Supplier;
import selaras.cluster.NodeId;
import selaras.queue.LiveNodes;
import selaras.store.UpgradeGate;
import selaras.store.redis.RedisStore;

/**
 * Decides by the heartbeats of the nodes whether all of them are upgraded. The gate opens when all
 * members send heartbeats of this release at the same time: a member that is down could come back
 * with the old one. It then stays open while members are down, also for nodes that start meanwhile,
 * which read that from Redis. It closes when a node of an earlier release appears.
 *
 * <p>Thread-safe. It wraps the heartbeats, so that each of them updates the decision.
 */
public final class RedisUpgradeGate implements UpgradeGate, LiveNodes {
  private static final String OPENED = "selaras:q:upgraded:0.4";

  /** The minimum time between two heartbeats that callers of a closed gate cause. */
  private static final long RECHECK_NANOS = Duration.ofMillis(50).toNanos();

  private final RedisLiveNodes nodes;
  private final RedisStore store;
  private final Supplier<Collection<NodeId>> members;
  private volatile boolean isOpen;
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
  public boolean isOpen() {
    if (!isOpen && System.nanoTime() - checkedAt >= RECHECK_NANOS) {
      announce();
    }
    return isOpen;
  }

  /** Returns what the latest heartbeat has decided. Never blocks. */
  public boolean wasOpen() {
    return isOpen;
  }

  @Override
  public void announce() {
    nodes.announce();
    RedisLiveNodes.Heartbeats latest = nodes.latest();
    if (latest.hasOlderRelease()) {
      isOpen = false;
      store.call(redis -> redis.del(OPENED));
    } else if (isOpen || latest.alive().containsAll(members.get())) {
      isOpen = true;
      recordOpening();
    } else {
      isOpen = store.call(redis -> redis.exists(OPENED));
    }
    checkedAt = System.nanoTime();
  }

  /** Writes only if the key is missing, since a Redis that is out of memory refuses writes. */
  private void recordOpening() {
    if (!store.call(redis -> redis.exists(OPENED))) {
      store.call(redis -> redis.set(OPENED, ""));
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
