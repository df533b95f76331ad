package selaras.acceptance.sick;

import java.util.List;
import selaras.testing.cluster.Hardware;

/** Disturbs the syncs of one machine. The others must serve. */
final class SyncFaults {
  private SyncFaults() {}

  /** A machine whose syncs hang or fail must become unready. */
  static Injury strike(Episode episode, Hardware.Syncs syncs) {
    Host victim = episode.anyHost();
    Chart.note(episode.name(victim));
    victim.hardware().setSyncs(syncs);
    episode.depositAt(episode.anyExcept(victim));
    Health health = episode.health();
    health.await(
        victim + " is not ready", () -> !health.isNodeListening(victim) || !health.isReady(victim));
    victim.hardware().restoreSyncs();
    return Injury.of(victim);
  }

  /** A machine with slow syncs must be recognized, and lose its roles. */
  static Injury slowDown(Episode episode, Hardware.Syncs syncs) {
    Health health = episode.health();
    Host victim = episode.any(List.of(episode.roles().leader(), episode.roles().master()));
    Host witness = episode.anyExcept(victim);
    // a slowdown right after a handover would be blamed on the load
    health.await("no disk counts as slow", () -> health.slowDisks(witness).isEmpty());
    Chart.note(episode.name(victim));
    victim.hardware().setSyncs(syncs);
    health.await(
        victim + " counts as slow and has no role",
        () -> {
          Health.Roles roles = health.rolesSeenBy(witness);
          return roles.leader() != victim
              && roles.master() != victim
              && health
                  .slowDisks(witness)
                  .containsAll(List.of(victim + " raft", victim + " redis"));
        });
    Chart.note("its roles have moved");
    episode.depositAt(witness);
    victim.hardware().restoreSyncs();
    return Injury.of(victim);
  }
}
