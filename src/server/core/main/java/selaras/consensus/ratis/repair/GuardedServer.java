package selaras.consensus.ratis.repair;

import java.util.Map;
import java.util.Set;
import org.apache.ratis.server.RaftServer;
import selaras.cluster.NodeId;
import selaras.consensus.trust.Fingerprint;
import selaras.consensus.trust.LogReport;

/** What the guard needs from a Raft server and its node. */
public interface GuardedServer {
  RaftServer.Division division();

  /** Returns whether the leader counts this node as a member, at least in an ongoing change. */
  boolean isMember();

  /** Shows other members a committed entry, and waits briefly for their reports. */
  Map<NodeId, LogReport> ask(Set<NodeId> members, Fingerprint committed);

  /** Returns the last index that a follower has confirmed, or -1 if this node does not lead. */
  long confirmedBy(NodeId follower);

  /** Stops the server for good. */
  void stop();
}
