package selaras.queue.members.redis;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import selaras.cluster.NodeId;
import selaras.queue.LiveNodes;
import selaras.store.Polling;
import selaras.store.UpgradeLevel;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * The live nodes, according to the heartbeats that they write to Redis. All nodes read the same
 * list, and its times are from the clock of Redis. A change of the list wakes the sleeping tasks,
 * since partitions then have other owners.
 *
 * <p>Thread-safe. Before its first heartbeat a node knows only itself; after it has left, it keeps
 * its latest list.
 */
public final class RedisLiveNodes implements LiveNodes {
  private static final System.Logger LOG = System.getLogger(RedisLiveNodes.class.getName());
  private static final LuaScript ANNOUNCE =
      LuaScript.load("queue/announce").alsoWhenFull().expendable();
  private static final String KEY = "selaras:q:members";

  /** The fraction in the heartbeats of {@link UpgradeLevel#EARLIEST_NEIGHBOUR}. */
  private static final double EARLIEST_FRACTION = 0.9921875;

  private final NodeId self;
  private final RedisStore store;
  private final ScriptCall heartbeat;
  private final Duration silence;
  private final BooleanSupplier isInMemory;
  private volatile Heartbeats latest;
  private volatile Heartbeats previous = Heartbeats.of(List.of());
  private volatile long previousEnds = System.nanoTime();
  private volatile boolean announced;
  private volatile boolean gone;

  public RedisLiveNodes(NodeId self, RedisStore store, Duration silence) {
    this(self, store, silence, () -> false);
  }

  /**
   * @param silence the time without a heartbeat after which a node counts as dead
   * @param isInMemory whether heartbeats stay in the memory of the master, where they cost no sync
   */
  public RedisLiveNodes(
      NodeId self, RedisStore store, Duration silence, BooleanSupplier isInMemory) {
    this.silence = silence;
    this.isInMemory = isInMemory;
    this.self = self;
    this.store = store;
    this.heartbeat =
        ANNOUNCE.call().key("MEMBERS", KEY).with("node", self.value()).with("silence_ms", silence);
    this.latest = new Heartbeats(Set.of(self), Double.POSITIVE_INFINITY);
  }

  @Override
  public void announce() {
    if (gone) {
      return;
    }
    announced = true;
    ScriptCall call = heartbeat.with("in_memory", isInMemory.getAsBoolean());
    List<?> reply = (List<?>) Polling.get(() -> store.scripts().runAndWait(call));
    if (gone) {
      // this node has left meanwhile, and its entry may have been removed before this heartbeat
      remove();
      return;
    }
    Heartbeats found = Heartbeats.of(reply.subList(1, reply.size()));
    // a new master knows no node until its next heartbeat, so the previous list counts once more
    boolean isForgotten = reply.getFirst().equals(0L) && System.nanoTime() - previousEnds < 0;
    Heartbeats next = isForgotten ? found.plus(previous) : found;
    previous = found;
    previousEnds = System.nanoTime() + silence.toNanos();
    boolean hasChanged = !next.alive().equals(latest.alive());
    latest = next;
    if (hasChanged) {
      LOG.log(
          Level.INFO, "the nodes that share the queues are now {0}", new TreeSet<>(next.alive()));
      store.lull().end();
    }
  }

  @Override
  public void leave() {
    gone = true;
    if (announced) {
      remove();
    }
  }

  private void remove() {
    store.call(redis -> redis.zrem(KEY, self.value()));
  }

  @Override
  public Set<NodeId> get() {
    return latest.alive();
  }

  /**
   * What this node read at a heartbeat.
   *
   * @param lowestFraction tells the earliest release among the live nodes; see {@code announce.lua}
   */
  record Heartbeats(Set<NodeId> alive, double lowestFraction) {
    /** Reads the id and the fraction of each node. */
    static Heartbeats of(List<?> pairs) {
      Set<NodeId> alive = new HashSet<>();
      double lowest = Double.POSITIVE_INFINITY;
      for (int i = 0; i < pairs.size(); i += 2) {
        alive.add(new NodeId((String) pairs.get(i)));
        lowest = Math.min(lowest, Double.parseDouble((String) pairs.get(i + 1)));
      }
      return new Heartbeats(Set.copyOf(alive), lowest);
    }

    Heartbeats plus(Heartbeats other) {
      Set<NodeId> all = new HashSet<>(alive);
      all.addAll(other.alive);
      return new Heartbeats(Set.copyOf(all), Math.min(lowestFraction, other.lowestFraction));
    }

    boolean hasReleaseBefore(UpgradeLevel level) {
      return switch (level) {
        case RELEASE_0_11 -> lowestFraction < 0.99609375;
      };
    }
  }

  /** Returns whether a live node runs a release that cannot read what this one writes. */
  public boolean hasUnsupportedNeighbour() {
    return latest.lowestFraction() < EARLIEST_FRACTION;
  }

  Heartbeats latest() {
    return latest;
  }
}
