package selaras.acceptance.sick;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import selaras.testing.cluster.Hardware;

/** The kinds of faults. Those that restart a node have a low weight, because they are slow. */
enum Sickness {
  RAFT_FILE(7),
  RAFT_FILE_WHILE_PEER_LAGS(3),
  REDIS_FILE(17),
  REDIS_FILE_FAVOURED(4),
  REDIS_FILE_WHILE_PEER_LAGS(4),
  PAGE_FILE(13),
  OTHER_FILE(1),
  ROLLED_BACK_FILES(1),
  POWER_CUT_OF_ONE(1),
  POWER_CUT_OF_ALL(1),
  TORN_POWER_CUT_OF_ONE(2),
  TORN_POWER_CUT_OF_ALL(2),
  POWER_CUT_IN_WINDOW(2),
  CLOCK_AHEAD(2),
  CLOCK_BEHIND(2),
  CLOCK_OF_NEW_LEADER(2),
  CLOCK_OF_CANDIDATE(2),
  CLOCK_AT_RESTART(2),
  HANGING_SYNCS(2),
  FAILING_SYNCS(2),
  SLOW_SYNCS(2),
  STALLING_SYNCS(2);

  private final int weight;

  Sickness(int weight) {
    this.weight = weight;
  }

  int weight() {
    return weight;
  }

  /** Returns the kinds that damage the files of one machine. */
  static Set<Sickness> damages() {
    return EnumSet.range(RAFT_FILE, ROLLED_BACK_FILES);
  }

  /** Returns once every machine is switched on and has working hardware again. */
  Injury strike(Episode episode) throws IOException {
    return switch (this) {
      case RAFT_FILE -> FileFaults.restarting(episode, Area.RAFT, "node");
      case RAFT_FILE_WHILE_PEER_LAGS -> FileFaults.raftWhilePeerLags(episode);
      case REDIS_FILE -> FileFaults.restarting(episode, Area.REDIS, "redis");
      case REDIS_FILE_FAVOURED -> FileFaults.redisFavoured(episode);
      case REDIS_FILE_WHILE_PEER_LAGS -> FileFaults.redisWhilePeerLags(episode);
      case PAGE_FILE -> FileFaults.page(episode);
      case OTHER_FILE -> FileFaults.other(episode);
      case ROLLED_BACK_FILES -> FileFaults.rollBack(episode);
      case POWER_CUT_OF_ONE -> PowerFaults.cut(episode, List.of(episode.anyHost()), false);
      case POWER_CUT_OF_ALL -> PowerFaults.cut(episode, episode.site().hosts(), false);
      case TORN_POWER_CUT_OF_ONE -> PowerFaults.cut(episode, List.of(episode.anyHost()), true);
      case TORN_POWER_CUT_OF_ALL -> PowerFaults.cut(episode, episode.site().hosts(), true);
      case POWER_CUT_IN_WINDOW -> PowerFaults.cutInWindow(episode);
      case CLOCK_AHEAD -> ClockFaults.atMaster(episode, 1);
      case CLOCK_BEHIND -> ClockFaults.atMaster(episode, -1);
      case CLOCK_OF_NEW_LEADER -> ClockFaults.atNewLeader(episode);
      case CLOCK_OF_CANDIDATE -> ClockFaults.atCandidate(episode);
      case CLOCK_AT_RESTART -> ClockFaults.atRestart(episode);
      case HANGING_SYNCS -> SyncFaults.strike(episode, Hardware.Syncs.HANGING);
      case FAILING_SYNCS -> SyncFaults.strike(episode, Hardware.Syncs.FAILING);
      case SLOW_SYNCS -> SyncFaults.slowDown(episode, Hardware.Syncs.SLOW);
      case STALLING_SYNCS -> SyncFaults.slowDown(episode, Hardware.Syncs.STALLING);
    };
  }
}
