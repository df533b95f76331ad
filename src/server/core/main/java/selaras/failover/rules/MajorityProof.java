package selaras.failover.rules;

import java.util.OptionalLong;
import java.util.Set;
import selaras.failover.Position;

/**
 * Decides whether a majority of the voters has a position on disk.
 *
 * <p>The direct proof is that the replicas say so ({@link #isStored}). The master's own count of
 * its replicas, by {@code WAIT}, is cheaper but proves less: it includes replicas that are no
 * voters, and replicas that confirm from memory after a full copy. {@code WAITAOF} would leave out
 * the latter, but Redis 7.0 does not have it. So the count is trusted only after each connected
 * replica has been seen to be a voter with its data on disk, and only until another link to the
 * master is made, since each full copy needs a new link.
 *
 * <p>Thread-safe.
 */
public final class MajorityProof {
  private long epoch;
  private long links;

  /** When the master was first seen with this number of links. */
  private long linksSince;

  private volatile Trust trust;

  private record Trust(long epoch, long links) {}

  /**
   * Returns the number of the master's links up to which its count is a proof, or empty if it is
   * none. Must be asked before a round trip begins, since a replica that is not trusted may confirm
   * the round trip and then leave.
   */
  public OptionalLong trustedLinks(long ofEpoch) {
    Trust now = trust;
    return now != null && now.epoch() == ofEpoch
        ? OptionalLong.of(now.links())
        : OptionalLong.empty();
  }

  /** Takes note of the latest sightings. */
  public synchronized void update(Situation now) {
    MasterRecord record = now.record();
    if (now.states().values().stream().anyMatch(state -> state.wrongSetting().isPresent())) {
      trust = null;
    }
    Sighting.Answered answer = now.answerOf(record.master()).orElse(null);
    if (record.isServing()
        && now.isFilled(record.master())
        && answer.state().replication() instanceof ServerState.Master master) {
      if (epoch != record.epoch() || links != master.links()) {
        epoch = record.epoch();
        links = master.links();
        linksSince = answer.answeredAt();
        trust = null;
      }
      if (Set.copyOf(master.replicas()).size() == master.replicas().size()
          && master.replicas().stream().allMatch(replica -> confirmsFromDisk(now, replica))) {
        trust = new Trust(epoch, links);
      }
    }
  }

  private boolean confirmsFromDisk(Situation now, String replica) {
    return now.record().voters().containsKey(replica)
        && now.isFilled(replica)
        && now.answerOf(replica)
            .filter(answer -> answer.askedAt() > linksSince)
            .map(Sighting.Answered::state)
            .filter(state -> state.follows(now.record().master()))
            .filter(state -> state.hasLink(ServerState.Link.UP))
            .isPresent();
  }

  /**
   * Returns whether the voters of the record are seen to have a position that its master has
   * answered with. A round trip or a probe has made the master sync it by then.
   */
  static boolean isStored(Situation now, Position position) {
    MasterRecord record = now.record();
    long replicas =
        record.voters().keySet().stream()
            .filter(server -> !server.equals(record.master()))
            .flatMap(server -> now.stateOf(server).stream())
            .filter(state -> state.hasStored(record.reign()))
            .filter(state -> !state.position().isBefore(position))
            .count();
    return replicas + 1 >= record.majority();
  }

  /** Returns whether enough voters are linked to the master to confirm a write. */
  public static boolean isFollowed(Situation now) {
    MasterRecord record = now.record();
    long replicas =
        record.voters().keySet().stream()
            .flatMap(server -> now.stateOf(server).stream())
            .filter(state -> state.hasStored(record.reign()))
            .filter(state -> state.follows(record.master()) && state.hasLink(ServerState.Link.UP))
            .count();
    return replicas + 1 >= record.majority();
  }

  /**
   * Returns whether a majority has a write on disk, in its own epoch or in a later one.
   *
   * @param written the latest sightings, with the record under which the write was made
   * @param now the latest sightings, with the current record
   */
  public static boolean isConfirmed(Situation written, Situation now, Position position) {
    return isStored(written, position)
        || isInherited(now, written.record().reign(), position.counter());
  }

  /**
   * Returns whether the serving epoch has taken over a position of an earlier one. A majority then
   * has it on disk, although no replica reports the earlier epoch any more.
   */
  private static boolean isInherited(Situation now, MasterRecord.Reign earlier, long counter) {
    return now.record().isServing()
        && now.states().values().stream()
            .filter(state -> state.hasStored(now.record().reign()))
            .anyMatch(state -> state.history().continues(earlier, counter));
  }
}
