package selaras.failover.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import selaras.cluster.NodeId;
import selaras.consensus.roles.RedisView;
import selaras.store.ClusterClock;

/**
 * Condenses a node's probes into its {@link RedisView}. A follower that could elect a master, and
 * sees work left undone, offers to lead.
 *
 * <p>Thread-safe.
 */
public final class RedisOutlook {

  /** A leader that reaches the servers has begun to mend them after this time. */
  private final long patience;

  private final Progress progress;

  /** When this node has last reached so many servers. */
  private final Map<Integer, Long> reachedAt = new HashMap<>();

  private final String own;
  private Set<NodeId> doubtfulClocks = Set.of();
  private boolean isOwnClockWrong;
  private int reach;
  private int offered;
  private long quietUntil;

  /**
   * @param own the address of this node's server
   * @param silence how long a master may be silent
   */
  public RedisOutlook(String own, Duration silence) {
    this.own = own;
    this.patience = silence.toNanos() / 2;
    this.progress = new Progress(patience);
    this.quietUntil = patience;
  }

  /**
   * Takes each situation of this node, whether it leads or not.
   *
   * @param aheadMillis how far this node's wall clock is ahead of the cluster's time
   */
  public synchronized void update(Situation now, long aheadMillis) {
    // if only the node is off, the servers run elsewhere, and all nodes may differ from them alike
    isOwnClockWrong =
        Math.abs(aheadMillis) > ClusterClock.REFUSED_MILLIS && !now.hasRightClock(own);
    doubtfulClocks =
        now.members().stream()
            .filter(node -> !now.hasRightClock(now.record().servers().getOrDefault(node, "")))
            .collect(Collectors.toSet());
    progress.update(now);
    int before = reach;
    reach = now.states().size();
    reachedAt.put(reach, now.now());
    if (reach > before || !wantsSteering(now) || now.likelyWinner().isEmpty()) {
      quietUntil = now.now() + patience;
    }
    offered = now.now() < quietUntil ? 0 : reach;
  }

  /** One round of late probes does not lower the reach, and at the start it is unknown. */
  public synchronized RedisView view(long now) {
    reachedAt.values().removeIf(time -> now - time >= patience);
    int reached =
        now < patience ? Integer.MAX_VALUE : reachedAt.keySet().stream().reduce(reach, Math::max);
    return new RedisView(reached, offered, isOwnClockWrong, doubtfulClocks);
  }

  /** Returns whether all servers work, so that even a leader would have nothing to mend. */
  public synchronized boolean isAllInOrder(Situation now) {
    return !wantsSteering(now)
        && now.servers().stream()
            .allMatch(it -> it.equals(now.record().master()) || now.isWorkingReplica(it));
  }

  private boolean wantsSteering(Situation now) {
    String master = now.record().master();
    return !now.record().isServing()
        || !now.memberServers().equals(now.record().voters().keySet())
        || !now.hasRightClock(master)
        || now.masterFault().isPresent()
        || now.states().entrySet().stream()
            .filter(server -> !server.getKey().equals(master))
            .anyMatch(server ->
                !server.getValue().follows(master)
                    || progress.isCutOff(server.getKey(), patience / 2));
  }
}
