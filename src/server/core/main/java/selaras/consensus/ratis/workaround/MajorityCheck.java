package selaras.consensus.ratis.workaround;

import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * A check whether a leader has heard from no majority for the maximum election timeout, so that it
 * has to step down.
 *
 * <p>Ratis 3.3.0 makes this check only if nothing was written to the log for as long. While there
 * are locks, the time is written to the log once a second, so a leader that receives no replies
 * would lead forever. If its heartbeats still reached the followers, no other node would replace
 * it.
 */
public final class MajorityCheck {
  private MajorityCheck() {}

  /** Must be called on the leader. Takes no lock. */
  public static boolean isLost(RaftServer.Division division) {
    return isSilentFor(division.properties().maxRpcTimeoutMs(), division);
  }

  /** Returns whether the leader has heard from no majority for so many milliseconds. */
  public static boolean isSilentFor(long longest, RaftServer.Division division) {
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    RaftConfiguration members = division.getRaftConf();
    long heard =
        role.getLeaderInfo().getFollowerInfoList().stream()
            // a node that is being added has no vote yet
            .filter(it -> members.getPeer(RaftPeerId.valueOf(it.getId().getId())) != null)
            .mapToLong(ServerRpcProto::getLastRpcElapsedTimeMs)
            .filter(elapsed -> elapsed <= longest)
            .count();
    // a new leader has not sent anything yet, but a majority has just voted for it
    return role.getRoleElapsedTimeMs() > longest
        && (heard + 1) * 2 <= members.getCurrentPeers().size();
  }
}
