package selaras.failover.rules;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import selaras.failover.Position;

/**
 * Decides which servers are sure to have every confirmed write, given that at most one machine has
 * a faulty disk.
 *
 * <p>A confirmed write reached a majority, so any other majority includes a server that had it. If
 * that server is in doubt, it may have lost the write since. One more vote then makes two such
 * servers, and only one of them can be faulty.
 */
final class Ballot {
  private final MasterRecord record;
  private final SortedMap<String, ServerState> votes = new TreeMap<>();

  /** If one voter is known to be faulty, the doubts about the others are unfounded. */
  private boolean isFaultyVoterKnown;

  Ballot(MasterRecord record, Map<String, ServerState> states, Function<String, Position> floors) {
    this.record = record;
    for (String server : record.voters().keySet()) {
      ServerState state = states.get(server);
      if (state == null) {
        continue;
      }
      if (Election.whyNoVote(record, floors.apply(server), state).isEmpty()
          || isAheadOfLog(state)) {
        votes.put(server, state);
      } else if (!state.hasUnloadedDisk() && !state.hasUnknownEpoch(record.reign())) {
        isFaultyVoterKnown = true;
      }
    }
  }

  /** Such a server has returned in time, before a rolled-back log has begun an epoch of its own. */
  private boolean isAheadOfLog(ServerState state) {
    return state.trust() != Trust.DAMAGED
        && state.position().epoch() > record.epoch()
        && state.history().includes(record.reign());
  }

  /** Returns the complete servers, if every copy with less than this trust is in doubt. */
  List<String> complete(Trust needed) {
    return votes.keySet().stream()
        .filter(server -> isComplete(votes.get(server).position(), needed))
        .toList();
  }

  private boolean isComplete(Position position, Trust needed) {
    List<String> covered =
        votes.keySet().stream().filter(it -> !position.isBefore(votes.get(it).position())).toList();
    List<String> trusted =
        covered.stream().filter(it -> votes.get(it).trust().isAtLeast(needed)).toList();
    boolean isLossRuledOut =
        trusted.size() == covered.size()
            || covered.size() > record.majority()
            || covered.size() == record.voters().size()
            || isFaultyVoterKnown
            || trusted.stream().anyMatch(this::wasLatestMaster);
    return covered.size() >= record.majority()
        && isLossRuledOut
        && votes.values().stream().noneMatch(vote -> isKnownToLack(position, vote));
  }

  /** The note of a copy in doubt may itself be damaged, so it counts only up to its position. */
  private static boolean isKnownToLack(Position position, ServerState vote) {
    return position.isBefore(vote.history().confirmed()) && position.isBefore(vote.position());
  }

  /** A master has stored each write that was confirmed in its epoch. */
  private boolean wasLatestMaster(String server) {
    return server.equals(record.master()) && votes.get(server).position().epoch() == record.epoch();
  }
}
