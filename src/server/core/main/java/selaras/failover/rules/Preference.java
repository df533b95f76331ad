package selaras.failover.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ranks the servers that may safely become the master. It has no part in safety, only in how soon
 * and how well the master serves.
 *
 * @param failures how often each server was chosen in vain since a master has last served
 * @param planned the voters for which the epoch has ended. If there are none, it has ended because
 *     of its master, which may be cut off, slow or about to stop until it has restarted.
 */
record Preference(Map<String, Integer> failures, Set<String> planned) {
  static final Preference NEUTRAL = new Preference(Map.of(), Set.of());

  /** After so many failures, a server that all can copy gives way to one that they may not. */
  private static final int FAILURES_MAX = 3;

  /**
   * Returns an order in which the best server is the greatest. One with a wrong clock comes last.
   * Servers that have failed take turns. One with its data on disk can serve at once. One that has
   * restarted, or is behind another, would have to send full copies. Data that never left memory
   * are the least likely to be damaged. A slow disk wins only for one of these reasons, and hands
   * over once the others have its data.
   *
   * @param proven the servers that are complete even if an unchecked file has lost its end
   */
  Comparator<String> among(Situation now, Map<String, ServerState> states, List<String> proven) {
    MasterRecord.Reign former = now.record().reign();
    return Comparator.<String, Boolean>comparing(
            server -> !now.hasWrongClock(server) && failuresOf(server) < FAILURES_MAX)
        .thenComparing(server -> planned.contains(server) && failuresOf(server) == 0)
        .thenComparing(server -> now.canFillMajority(server) && failuresOf(server) < FAILURES_MAX)
        .thenComparingInt(server -> -failuresOf(server))
        .thenComparing(now.memberServers()::contains)
        .thenComparing(server -> now.stateOf(server).filter(ServerState::isOnDisk).isPresent())
        .thenComparing(
            server -> !(planned.isEmpty() && isSameRun(former, server, states.get(server))))
        .thenComparingInt(server -> now.readersOf(server).size())
        .thenComparing(server -> states.get(server).trust() != Trust.UNCERTAIN)
        .thenComparing(proven::contains)
        .thenComparing(server -> states.get(server).trust())
        .thenComparing(server -> !now.hasSlowDisk(server))
        .thenComparing(server -> !server.equals(former.master()))
        .thenComparing(server -> states.get(server).position());
  }

  private int failuresOf(String server) {
    return failures.getOrDefault(server, 0);
  }

  private static boolean isSameRun(MasterRecord.Reign reign, String server, ServerState state) {
    return server.equals(reign.master()) && state.run().equals(reign.run());
  }
}
