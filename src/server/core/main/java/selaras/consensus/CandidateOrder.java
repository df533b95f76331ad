package selaras.consensus;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import selaras.cluster.NodeId;

/**
 * The order in which followers become candidates when their leader is gone. They take turns by
 * name, since two candidates at once would split the votes. A follower that still has much of its
 * log to apply could not serve requests at once, so it comes after the others. Apart from that, one
 * with a slow disk comes last.
 */
public final class CandidateOrder {
  /** The number of log entries that a node applies without a noticeable delay. */
  private static final long QUICKLY_APPLIED = 2_000;

  private final NodeId self;
  private final Map<NodeId, Long> applied = new ConcurrentHashMap<>();
  private volatile Set<NodeId> slowDisks = Set.of();

  public CandidateOrder(NodeId self) {
    this.self = self;
  }

  /**
   * Returns whether a node still has so many log entries to apply that it could not serve requests
   * at once.
   */
  public static boolean isLate(long lastEntry, long applied) {
    return applied < lastEntry - QUICKLY_APPLIED;
  }

  public void setSlowDisks(Set<NodeId> nodes) {
    slowDisks = nodes;
  }

  private boolean hasSlowDisk(NodeId node) {
    return slowDisks.contains(node);
  }

  /** Records the last log index that another follower has applied. */
  public void heard(NodeId follower, long index) {
    applied.put(follower, index);
  }

  /**
   * Returns the number of followers that should become candidates before this node.
   *
   * @param candidates the members that may become candidates, including this node
   * @param lastEntry the index of the last entry in this node's log
   * @param ownApplied the last log index that this node has applied
   */
  public int turn(Collection<NodeId> candidates, long lastEntry, long ownApplied) {
    boolean isLate = isLate(lastEntry, ownApplied);
    return (int)
        candidates.stream()
            .filter(other -> !other.equals(self))
            .filter(other -> isBefore(other, isLate, lastEntry))
            .count();
  }

  /**
   * Returns whether another node's turn is before that of this node. A node that has not reported
   * its applied index is assumed to have applied the whole log.
   */
  private boolean isBefore(NodeId other, boolean isLate, long lastEntry) {
    boolean isOtherLate = isLate(lastEntry, applied.getOrDefault(other, lastEntry));
    if (isOtherLate != isLate) {
      return isLate;
    }
    boolean isSlow = hasSlowDisk(self);
    return hasSlowDisk(other) == isSlow ? other.compareTo(self) < 0 : isSlow;
  }
}
