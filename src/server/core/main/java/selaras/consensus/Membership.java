package selaras.consensus;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;

/**
 * The members of the cluster, of which a majority decides. They can be changed, one node at a time,
 * while the cluster serves requests.
 *
 * <p>A change must be accepted by a majority of the old members and by a majority of the new ones.
 * It is refused if too few of the new members respond. Repeating a completed change has no effect.
 *
 * <p>Thread-safe. Every future completes within the configured timeouts, and fails with a {@link
 * ConsensusException} if the outcome of the change did not become known.
 */
public interface Membership {
  /** Returns the members that this node knows of, sorted by name; never blocks. */
  List<Peer> members();

  /**
   * Returns whether a membership change has begun and is not complete. If no leader replies within
   * a second, the result is what this node knows. The future never fails.
   */
  CompletableFuture<Boolean> isChanging();

  /**
   * Adds a node, which must be running and waiting to be added. It becomes a member as soon as it
   * has caught up with the others, and is refused if it receives nothing for the staging timeout.
   */
  CompletableFuture<MembershipOutcome> add(Peer node);

  /** Removes a member, whether it is running or not, or cancels the addition of that node. */
  CompletableFuture<MembershipOutcome> remove(NodeId node);

  /**
   * Transfers the leadership if this node leads. The future completes within seconds, when the
   * attempt has ended; {@link Consensus#view} then tells whether this node still leads.
   *
   * @param successor empty: the fittest follower
   * @return false, without an attempt, if this node does not lead or no such follower responds
   */
  CompletableFuture<Boolean> transferLeadership(Optional<NodeId> successor);
}
