package selaras.failover.rules;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import selaras.cluster.NodeId;
import selaras.consensus.roles.Handicap;
import selaras.disk.DiskVerdict;
import selaras.failover.Position;
import selaras.store.ClusterClock;

/**
 * All that a node knows at one moment.
 *
 * @param members the members of Raft
 * @param sightings by the address of the server; one that was not probed yet is missing
 * @param now nanoseconds of this node's clock, which begins at 0
 */
public record Situation(
    MasterRecord record,
    List<NodeId> members,
    Map<String, Sighting> sightings,
    long now,
    DiskVerdict disks) {
  /** Creates a situation in which no disk is known to be slow. */
  Situation(MasterRecord record, List<NodeId> members, Map<String, Sighting> sightings, long now) {
    this(record, members, sightings, now, DiskVerdict.NONE);
  }

  boolean hasSlowDisk(String server) {
    return disks.slow().stream().map(record.servers()::get).anyMatch(server::equals);
  }

  boolean hasWrongClock(String server) {
    return answerOf(server)
        .filter(it -> Math.abs(it.clockAheadMillis()) > ClusterClock.OUTVOTED_MILLIS)
        .isPresent();
  }

  boolean hasRightClock(String server) {
    return answerOf(server).isPresent() && !hasWrongClock(server);
  }

  Set<Handicap> handicapsOf(String server) {
    return Handicap.those(
        Map.of(
            Handicap.WRONG_CLOCK,
            hasWrongClock(server),
            Handicap.DOUBTFUL_CLOCK,
            answerOf(server).isEmpty(),
            Handicap.SLOW_DISK,
            hasSlowDisk(server)));
  }

  /**
   * Returns whether all servers are healthy, and at the position that the log has for the master.
   */
  public boolean isAtRest() {
    Position noted = record.floorOf(record.master());
    return servers().stream()
        .allMatch(
            it -> handicapsOf(it).isEmpty() && stateOf(it).orElseThrow().position().equals(noted));
  }

  /** Returns the servers of the members, as far as they have named them. */
  SortedSet<String> memberServers() {
    return members.stream()
        .map(record.servers()::get)
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the members that have not named a server. */
  List<NodeId> membersWithoutServer() {
    return members.stream().filter(node -> !record.servers().containsKey(node)).toList();
  }

  /** Returns the servers that are to have the data: the voters, and those of the members. */
  SortedSet<String> servers() {
    SortedSet<String> all = memberServers();
    all.addAll(record.voters().keySet());
    return all;
  }

  Optional<Sighting.Answered> answerOf(String server) {
    return sightings.get(server) instanceof Sighting.Answered answer
        ? Optional.of(answer)
        : Optional.empty();
  }

  Optional<ServerState> stateOf(String server) {
    return answerOf(server).map(Sighting.Answered::state);
  }

  /** Returns the states of the {@link #servers} that answer. */
  SortedMap<String, ServerState> states() {
    var states = new TreeMap<String, ServerState>();
    servers().forEach(server -> stateOf(server).ifPresent(state -> states.put(server, state)));
    return states;
  }

  /** Returns whether the disk of a server has data of the epoch of the record. */
  public boolean isFilled(String server) {
    return stateOf(server).filter(state -> state.hasStored(record.reign())).isPresent();
  }

  /** Returns whether a majority of these servers is {@linkplain #isFilled filled}. */
  boolean isMajorityFilled(Collection<String> servers) {
    return servers.stream().filter(this::isFilled).count() > servers.size() / 2;
  }

  /** Returns whether a server is filled, and gets the changes of the master. */
  boolean isWorkingReplica(String server) {
    return isFilled(server)
        && stateOf(server)
            .filter(state -> state.follows(record.master()) && state.hasLink(ServerState.Link.UP))
            .isPresent();
  }

  /** Returns whether the master and its working replicas are a majority of the voters. */
  boolean hasWorkingMajority() {
    long replicas = record.voters().keySet().stream().filter(this::isWorkingReplica).count();
    return replicas + 1 >= record.majority();
  }

  boolean hasMasterWrittenEpoch() {
    return stateOf(record.master())
        .filter(state -> state.position().epoch() == record.epoch())
        .isPresent();
  }

  /** Returns how often a replica has connected to the master, if that answers as one. */
  Optional<Long> linksOfMaster() {
    return stateOf(record.master()).map(ServerState::replication).orElse(null)
            instanceof ServerState.Master master
        ? Optional.of(master.links())
        : Optional.empty();
  }

  /**
   * Returns the epoch that the latest recovery has begun, or 0. Not for an election. The master's
   * data have it too, since a node of release 0.5 may have erased it from the record.
   */
  long recoveredEpoch() {
    long inData = stateOf(record.master()).map(state -> state.recovery().inData()).orElse(0L);
    return Math.max(record.recovery().epoch(), inData);
  }

  /** Returns whether a server has data that a recovery has given up. */
  boolean isFromBeforeRecovery(ServerState state) {
    return state.keys() > 0 && state.position().epoch() < recoveredEpoch();
  }

  /** Returns why a server's data are to be saved before the master overwrites them. */
  Optional<Step.Save.Cause> causeToSave(String server, ServerState state) {
    if (isFromBeforeRecovery(state)) {
      return Optional.of(Step.Save.Cause.RECOVERY);
    }
    EpochHistory ofMaster =
        stateOf(record.master()).map(ServerState::history).orElse(EpochHistory.UNKNOWN);
    if (ofMaster.lacks(state.history(), state.history().confirmed())) {
      return Optional.of(Step.Save.Cause.ROLLBACK);
    }
    if (state.keys() > 0 && state.hasLostData(floorAtProbe(server))) {
      return Optional.of(Step.Save.Cause.DAMAGE);
    }
    boolean wasPassedOver =
        state.position().epoch() < GuardIds.epochOf(wantedGuard())
            && ofMaster.lacks(state.history(), state.position());
    return Optional.of(Step.Save.Cause.SURPLUS)
        .filter(any -> wasPassedOver && hasWorkingMajority());
  }

  /**
   * Returns the ID of the guard that all servers need, or 0. It is that of the latest recovery or
   * {@linkplain Rollbacks possible rollback}. A guard lasts until a restart, so it may have
   * outlived both the log and the data, and then the others need it too.
   */
  long wantedGuard() {
    long ofMaster =
        stateOf(record.master())
            .map(state -> state.recovery().guarded())
            .filter(id -> GuardIds.epochOf(id) <= record.epoch())
            .orElse(0L);
    long latest = GuardIds.epochOf(ofMaster) > recoveredEpoch() ? ofMaster : recoveredEpoch();
    return latest > 0
        ? latest
        : states().values().stream()
            .map(it -> it.recovery().guarded())
            .max(Comparator.comparingLong(GuardIds::epochOf))
            .orElse(0L);
  }

  boolean lacksGuard(ServerState state) {
    long wanted = wantedGuard();
    return wanted > 0 && state.recovery().guarded() != wanted;
  }

  /** Returns the servers that are sure to read a full copy of this one, which is one of them. */
  List<String> readersOf(String server) {
    return stateOf(server).stream()
        .flatMap(source ->
            states().entrySet().stream()
                .filter(other -> other.getValue().version().reads(source.version())))
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean canFillMajority(String server) {
    return readersOf(server).stream().filter(record.voters()::containsKey).count()
        >= record.majority();
  }

  /** Returns whether a copy has failed at a server whose version may not read the master's. */
  boolean cannotCopyMaster(String server) {
    return stateOf(server)
        .filter(state -> state.disk().hasStopped() && !state.hasLink(ServerState.Link.UP))
        .flatMap(own -> stateOf(record.master()).filter(it -> !own.version().reads(it.version())))
        .isPresent();
  }

  /** Returns the floors of these servers, raised to what they are seen to have on disk. */
  SortedMap<String, Position> floorsOf(Collection<String> servers) {
    var floors = new TreeMap<String, Position>();
    for (String server : servers) {
      Position floor = record.floorOf(server);
      Position seen = isFilled(server) ? stateOf(server).orElseThrow().position() : floor;
      floors.put(server, floor.isBefore(seen) ? seen : floor);
    }
    return floors;
  }

  /** Returns why the master of the record is none any more, as a phrase, if that is known. */
  Optional<String> masterFault() {
    return switch (sightings.get(record.master())) {
      case null -> Optional.empty();
      case Sighting.Failed failed ->
          Optional.of(failed.problem()).filter(any -> failed.absence() != Sighting.Absence.BRIEF);
      case Sighting.Answered answer -> masterFault(answer.state());
    };
  }

  private Optional<String> masterFault(ServerState state) {
    boolean hasEpoch = state.position().epoch() == record.epoch();
    if (!state.run().equals(record.reign().run())) {
      return Optional.of("it has restarted");
    }
    if ((hasEpoch || record.isServing()) && !(state.replication() instanceof ServerState.Master)) {
      return Optional.of("it was made a replica");
    }
    if (record.isServing() && !hasEpoch) {
      return Optional.of("its data were replaced");
    }
    if (state.position().isBefore(floorAtProbe(record.master()))) {
      return Optional.of("it has lost changes that it had confirmed");
    }
    return state.wrongSetting();
  }

  /** A probe may be older than a floor, so it is compared with the floor of its own time. */
  private Position floorAtProbe(String server) {
    Position floor = record.floorOf(server);
    return answerOf(server)
        .map(Sighting.Answered::floor)
        .filter(it -> it.isBefore(floor))
        .orElse(floor);
  }

  /** Returns why a server that answers would have no vote, as a phrase. */
  Optional<String> whyNoVote(String server) {
    return stateOf(server)
        .flatMap(state -> Election.whyNoVote(record, floorAtProbe(server), state));
  }

  /** Returns the server that would win if all that answer were sealed now. */
  Optional<String> likelyWinner() {
    return Election.winner(this, states(), this::floorAtProbe, Preference.NEUTRAL);
  }

  /** Returns the server that would win if all but the master were sealed now. */
  Optional<String> successor() {
    SortedMap<String, ServerState> others = states();
    others.remove(record.master());
    return Election.winner(this, others, this::floorAtProbe, Preference.NEUTRAL);
  }

  /** Returns whether the other servers could elect a master and serve without the present one. */
  public boolean hasSuccessor() {
    SortedMap<String, ServerState> others = states();
    others.keySet().removeIf(server -> server.equals(record.master()) || !isFilled(server));
    return Election.winner(this, others, this::floorAtProbe, Preference.NEUTRAL).isPresent();
  }

  /**
   * Returns whether enough voters respond to serve without this server, but are not ready to do so
   * yet, for example because one of them is receiving a full copy.
   */
  public boolean awaitsReplacementOf(String server) {
    List<String> others =
        record.voters().keySet().stream()
            .filter(it -> !it.equals(server) && stateOf(it).isPresent())
            .toList();
    long working =
        others.stream().filter(it -> it.equals(record.master()) || isWorkingReplica(it)).count();
    return others.size() >= record.majority()
        && (!record.isServing() || working < record.majority());
  }

  /** Returns the position from which a recovery would go on, if a server is fit for it. */
  public Optional<Position> furthestPosition() {
    SortedMap<String, ServerState> states = states();
    return Election.furthest(this, states).map(server -> states.get(server).position());
  }
}
