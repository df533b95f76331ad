package selaras.consensus.roles;

import java.util.Set;
import selaras.cluster.NodeId;

/**
 * What a node's probes of the Redis servers say about who should lead.
 *
 * @param reached the most servers that this node has recently reached at once
 * @param offered the servers that it reaches now if the leader leaves work undone, and otherwise 0
 * @param doubtfulClocks the members whose server is outvoted or does not respond
 */
public record RedisView(
    int reached, int offered, boolean isOwnClockWrong, Set<NodeId> doubtfulClocks) {
  /** The view of a node with an external Redis, which no leader steers. */
  public static final RedisView NONE = new RedisView(Integer.MAX_VALUE, 0, false, Set.of());
}
