package selaras.failover.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import selaras.cluster.NodeId;
import selaras.failover.Position;
import selaras.failover.rules.ServerState.Persistence;
import selaras.failover.rules.ServerVersion.Product;

/** Makes situations of three nodes {@code a}, {@code b} and {@code c} with servers of that name. */
final class Situations {
  static final ServerVersion OLD = new ServerVersion(Product.REDIS, 7, 0, 15);
  static final ServerVersion NEW = new ServerVersion(Product.VALKEY, 9, 1, 0);
  static final List<NodeId> MEMBERS = Stream.of("a", "b", "c").map(NodeId::new).toList();

  /** All nodes have named their servers, and none has been the master. */
  static final MasterRecord REGISTERED =
      MasterRecord.EMPTY
          .withServer(MEMBERS.get(0), "a")
          .withServer(MEMBERS.get(1), "b")
          .withServer(MEMBERS.get(2), "c");

  private static final Position FLOOR = new Position(7, 100);

  /** The server {@code a} is the master of the epoch 7, and all have reached the counter 100. */
  static final MasterRecord SERVING =
      REGISTERED
          .chosen(new MasterRecord.Reign(7, "a", "run", "ours"), new TreeMap<>())
          .serving(new TreeMap<>(Map.of("a", FLOOR, "b", FLOOR, "c", FLOOR)));

  private Situations() {}

  /** Returns a situation in which the servers without a state refuse connections. */
  static Situation of(MasterRecord record, Map<String, ServerState> states, long now) {
    Map<String, Sighting> sightings = new HashMap<>();
    for (String server : record.servers().values()) {
      sightings.put(
          server,
          states.containsKey(server)
              ? new Sighting.Answered(states.get(server), record.floorOf(server), now, now, 0)
              : new Sighting.Failed("it refuses connections", Sighting.Absence.LOST));
    }
    return new Situation(
        record,
        List.copyOf(record.servers().size() > 3 ? record.servers().keySet() : MEMBERS),
        sightings,
        now);
  }

  static ServerState master(long counter, long links, String... replicas) {
    return state(7, counter, new ServerState.Master(links, List.of(replicas), List.of()));
  }

  static ServerState replica(long epoch, long counter) {
    return state(epoch, counter, new ServerState.Replica("a", ServerState.Link.UP));
  }

  static ServerState replicaOf(String master, long counter) {
    return state(7, counter, new ServerState.Replica(master, ServerState.Link.UP));
  }

  static ServerState awaitingCopy(long counter, ServerState.Link link) {
    return state(7, counter, new ServerState.Replica("a", link));
  }

  static ServerState sealed(long epoch, long counter) {
    return state(epoch, counter, new ServerState.Sealed());
  }

  static ServerState withoutPosition(long keys) {
    return state("", Position.NONE, keys, new ServerState.Sealed());
  }

  static ServerState foreign(long counter) {
    return state("theirs", new Position(7, counter), 1, new ServerState.Sealed());
  }

  static ServerState inMemory(ServerState state) {
    return changed(state, state.version(), Persistence.BEHIND, Optional.empty());
  }

  static ServerState afterFailedCopy(ServerState state) {
    return changed(state, state.version(), Persistence.STOPPED, Optional.empty());
  }

  static ServerState upgraded(ServerState state) {
    return changed(state, NEW, state.disk().persistence(), Optional.empty());
  }

  static ServerState misconfigured(ServerState state) {
    return changed(state, state.version(), Persistence.BEHIND, Optional.of("its setting is wrong"));
  }

  static ServerState afterFailedRewrite(ServerState state) {
    return new ServerState(
        state.run(),
        state.version(),
        state.lineage(),
        state.position(),
        state.keys(),
        new ServerState.Disk(state.disk().persistence(), 0, true),
        state.wrongSetting(),
        state.replication(),
        state.recovery(),
        state.origin());
  }

  static ServerState guarded(ServerState state, long recovery) {
    return new ServerState(
        state.run(),
        state.version(),
        state.lineage(),
        state.position(),
        state.keys(),
        state.disk(),
        state.wrongSetting(),
        state.replication(),
        new ServerState.Recovery(0, recovery),
        state.origin());
  }

  static ServerState loaded(ServerState state, Trust trust, EpochHistory history) {
    return new ServerState(
        "restarted",
        state.version(),
        state.lineage(),
        state.position(),
        state.keys(),
        state.disk(),
        state.wrongSetting(),
        state.replication(),
        state.recovery(),
        new ServerState.Origin(trust, true, history));
  }

  private static ServerState changed(
      ServerState state, ServerVersion version, Persistence persistence, Optional<String> setting) {
    return new ServerState(
        state.run(),
        version,
        state.lineage(),
        state.position(),
        state.keys(),
        new ServerState.Disk(persistence, 0, false),
        setting,
        state.replication(),
        state.recovery(),
        state.origin());
  }

  private static ServerState state(long epoch, long counter, ServerState.Replication role) {
    return state(epoch == 0 ? "" : "ours", new Position(epoch, counter), 1, role);
  }

  private static ServerState state(
      String lineage, Position position, long keys, ServerState.Replication role) {
    var disk = new ServerState.Disk(Persistence.CURRENT, 0, false);
    var recovery = new ServerState.Recovery(0, 0);
    return new ServerState(
        "run",
        OLD,
        lineage,
        position,
        keys,
        disk,
        Optional.empty(),
        role,
        recovery,
        new ServerState.Origin(Trust.IN_MEMORY, true, EpochHistory.UNKNOWN));
  }
}
