package selaras.failover.rules;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import selaras.cluster.NodeId;
import selaras.failover.FailoverStatus;
import selaras.failover.FailoverStatus.Role;
import selaras.failover.FailoverStatus.State;
import selaras.failover.Position;

/** Says in words what state the servers are in, and what queues wait for. */
public final class Diagnosis {
  private static final String RECOVER =
      " To continue with what is left, run: selaras redis recover";

  private static final String AFTERWARDS =
      "Until the other servers are filled, changes are on fewer disks. Before the data of a server"
          + " are overwritten, the leader saves them to a file in its raft.dir.";

  private static final String UNCERTAIN =
      "the end of its files cannot be verified, so confirmed writes may be missing";

  private final Situation now;
  private final MasterRecord record;
  private final SortedMap<String, ServerState> states;

  /**
   * @param canRecover whether an operator can end the wait
   */
  private record Waiting(String detail, Collection<String> awaited, boolean canRecover) {}

  private Diagnosis(Situation now) {
    this.now = now;
    this.record = now.record();
    this.states = now.states();
  }

  /**
   * @param hasLeader whether Raft has a leader
   * @param isRecent whether the servers have served a moment ago
   */
  public static FailoverStatus of(Situation now, boolean hasLeader, boolean isRecent) {
    return new Diagnosis(now).status(hasLeader, isRecent);
  }

  private FailoverStatus status(boolean hasLeader, boolean isRecent) {
    boolean hasMaster = !record.isElecting() && now.masterFault().isEmpty();
    boolean serves = hasMaster && record.isServing() && lackingReplicas().isEmpty();
    Optional<Waiting> waiting = serves ? Optional.empty() : waiting(hasMaster, hasLeader, isRecent);
    Collection<String> awaited = waiting.map(Waiting::awaited).orElse(List.of());
    Optional<String> loss =
        waiting
            .filter(it -> it.canRecover() && it.awaited().stream().noneMatch(this::mayAnswerSoon))
            .flatMap(any -> possibleLoss());
    return new FailoverStatus(
        serves ? State.SERVING : waiting.isPresent() ? State.WAITING : State.CHANGING,
        record.epoch(),
        hasMaster ? Optional.of(record.master()) : Optional.empty(),
        reason(),
        now.servers().stream()
            .map(server -> server(server, hasMaster, awaited.contains(server)))
            .sorted(Comparator.comparing(FailoverStatus.Server::node))
            .toList(),
        waiting.map(it -> it.detail() + (loss.isPresent() ? RECOVER : "")),
        loss);
  }

  /** Until the leader has ended the epoch of a failed master, the record has an earlier reason. */
  private String reason() {
    return now.masterFault()
        .filter(any -> !record.isElecting())
        .map(record::failureOfMaster)
        .orElse(record.reason());
  }

  private boolean mayAnswerSoon(String server) {
    return !states.containsKey(server)
        && !(now.sightings().get(server) instanceof Sighting.Failed failed
            && failed.absence() == Sighting.Absence.LOST);
  }

  private Optional<Waiting> waiting(boolean hasMaster, boolean hasLeader, boolean isRecent) {
    if (hasMaster && hasLeader && !isRecent && isNotPromoted()) {
      String detail = "The new master, %s, has not taken over yet. The leader's log says why.";
      return Optional.of(waitingForMaster(detail));
    }
    if (hasMaster && (record.isServing() || !isRecent) && lackingReplicas().isPresent()) {
      return lackingReplicas();
    }
    if (!hasLeader) {
      String detail = "A Redis master can be chosen only when a majority of the nodes runs.";
      return Optional.of(new Waiting(detail, List.of(), false));
    }
    if (hasMaster
        && !isRecent
        && states.containsKey(record.master())
        && !states.get(record.master()).isOnDisk()) {
      String detail =
          "The new master, %s, has not written its append-only file yet. Its log says why.";
      return Optional.of(waitingForMaster(detail));
    }
    if (hasMaster || now.likelyWinner().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(record.isFounding() ? lackingFounders() : lackingVotes());
  }

  private Waiting waitingForMaster(String detail) {
    String master = record.master();
    return new Waiting(detail.formatted(record.nameOf(master)), List.of(master), false);
  }

  private boolean isNotPromoted() {
    return !record.isServing()
        && states.containsKey(record.master())
        && !now.hasMasterWrittenEpoch();
  }

  /** A master that is only late with its answer counts as there. */
  private Optional<Waiting> lackingReplicas() {
    Collection<String> voters = record.isFounding() ? now.servers() : record.voters().keySet();
    List<String> lacking =
        voters.stream()
            .filter(it -> !it.equals(record.master()) && !now.isWorkingReplica(it))
            .toList();
    int majority = voters.size() / 2 + 1;
    if (voters.size() - lacking.size() >= majority) {
      return Optional.empty();
    }
    String detail =
        "A change must be stored on %d servers. The master waits for %s."
            .formatted(majority, described(lacking, " or "));
    long answering = voters.stream().filter(states::containsKey).count();
    return Optional.of(new Waiting(detail, lacking, answering < majority));
  }

  private Waiting lackingFounders() {
    List<NodeId> nodes = now.membersWithoutServer();
    if (!nodes.isEmpty()) {
      String detail =
          "The first Redis master is chosen when each member has its own"
              + " redis.own.address. It waits for %s.";
      String names = nodes.stream().map(NodeId::value).collect(joining(" and "));
      return new Waiting(detail.formatted(names), List.of(), false);
    }
    List<String> awaited =
        now.servers().stream()
            .filter(it ->
                !states.containsKey(it)
                    || states.get(it).wrongSetting().isPresent()
                    || states.get(it).hasUnloadedDisk())
            .toList();
    String detail =
        awaited.isEmpty()
            ? "Several Redis servers have data, but none has a position, so it is unknown"
                + " which data are the newest."
            : "The first Redis master is chosen when all servers work. It waits for %s."
                .formatted(described(awaited, " and "));
    return new Waiting(detail, awaited, true);
  }

  private Waiting lackingVotes() {
    List<String> down =
        record.voters().keySet().stream().filter(it -> !states.containsKey(it)).toList();
    List<String> unfit =
        record.voters().keySet().stream()
            .filter(it -> states.containsKey(it) && problem(it).isPresent())
            .toList();
    String detail =
        "A new Redis master needs %d servers that have kept their data."
                .formatted(record.majority())
            + (unfit.isEmpty() ? "" : " It cannot count on %s.".formatted(described(unfit, " or ")))
            + (down.isEmpty() ? "" : " It waits for %s.".formatted(described(down, " or ")));
    return new Waiting(detail, down, true);
  }

  private String described(List<String> servers, String between) {
    return servers.stream()
        .map(it -> record.nameOf(it) + problem(it).map(why -> " (" + why + ")").orElse(""))
        .collect(joining(between));
  }

  /** A server with a wrong setting may have the latest data, perhaps only on its disk. */
  private Optional<String> possibleLoss() {
    return Election.furthest(now, states)
        .filter(any -> states.values().stream().allMatch(it -> it.wrongSetting().isEmpty()))
        .map(best ->
            "The cluster would continue with the data of %s, at the position %s. %s %s"
                .formatted(
                    record.nameOf(best), states.get(best).position(), lossAfter(best), AFTERWARDS));
  }

  private String lossAfter(String best) {
    if (record.isServing() && best.equals(record.master()) && now.masterFault().isEmpty()) {
      return "That loses nothing now.";
    }
    Position kept = states.get(best).position();
    Position known = record.voters().values().stream().max(Position::compareTo).orElse(kept);
    String effects =
        "Lost messages are never delivered, acknowledged ones can be redelivered, and"
            + " fences and cached values revert to older values.";
    if (!kept.isBefore(known)) {
      return "Later changes that only the other servers have would be lost. " + effects;
    }
    long trips = known.counter() - (known.epoch() == kept.epoch() ? kept.counter() : 0);
    return "The servers had reached %s, so the calls of at least %d round trips would be lost. %s"
        .formatted(known, trips, effects);
  }

  private FailoverStatus.Server server(String server, boolean hasMaster, boolean isAwaited) {
    Optional<ServerState> state = now.stateOf(server);
    return new FailoverStatus.Server(
        record.nodeOf(server).orElse(new NodeId("former-member")),
        server,
        state.map(it -> role(server, it, hasMaster)).orElse(Role.DOWN),
        state.map(it -> it.version().toString()),
        state.map(ServerState::position),
        record.voters().containsKey(server) && now.whyNoVote(server).isEmpty(),
        isAwaited,
        problem(server));
  }

  private Role role(String server, ServerState state, boolean hasMaster) {
    return switch (state.replication()) {
      case ServerState.Master master -> Role.MASTER;
      case ServerState.Sealed sealed -> Role.SEALED;
      case ServerState.Replica replica ->
          !hasMaster ? Role.SEALED : now.isWorkingReplica(server) ? Role.REPLICA : Role.FILLING;
    };
  }

  private Optional<String> problem(String server) {
    ServerState state = states.get(server);
    if (state == null) {
      return Optional.of(
          now.sightings().get(server) instanceof Sighting.Failed failed
              ? failed.problem()
              : "it has not answered yet");
    }
    return state
        .wrongSetting()
        .or(() -> whyNotFilled(server, state))
        .or(() -> record.epoch() == 0 ? Optional.empty() : now.whyNoVote(server))
        .or(() -> replicaProblem(server, state))
        .or(() ->
            Optional.of(UNCERTAIN)
                .filter(any -> state.trust() == Trust.UNCERTAIN && !record.isFounding()));
  }

  private Optional<String> whyNotFilled(String server, ServerState state) {
    if (record.isElecting() || now.masterFault().isPresent() || server.equals(record.master())) {
      return Optional.empty();
    }
    if (now.cannotCopyMaster(server)) {
      return Optional.of(
          "it runs %s, and must be upgraded to read the copy of the master, which runs %s"
              .formatted(state.version(), states.get(record.master()).version()));
    }
    if (state.disk().hasFailedRewrite() && !now.isWorkingReplica(server)) {
      return Optional.of("it cannot write a copy of its data; its disk may be full");
    }
    return now.causeToSave(server, state)
        .filter(any -> state.isSealed() && !state.isForeignTo(record.reign()))
        .flatMap(Diagnosis::whySaved);
  }

  private static Optional<String> whySaved(Step.Save.Cause cause) {
    return switch (cause) {
      case RECOVERY ->
          Optional.of("the leader first saves its data from before the recovery; see its log");
      case ROLLBACK ->
          Optional.of("the leader first saves its data from before the rollback; see its log");
      case DAMAGE, SURPLUS -> Optional.empty();
    };
  }

  private Optional<String> replicaProblem(String server, ServerState state) {
    if (record.isElecting() || now.masterFault().isPresent() || server.equals(record.master())) {
      return Optional.empty();
    }
    if (!state.follows(record.master()) || state.hasLink(ServerState.Link.DOWN)) {
      return Optional.of("it has no link to the master");
    }
    if (!now.isWorkingReplica(server)) {
      return Optional.of("it is being filled");
    }
    return record.voters().containsKey(server) || record.isFounding()
        ? Optional.empty()
        : Optional.of("it has no vote yet");
  }
}
