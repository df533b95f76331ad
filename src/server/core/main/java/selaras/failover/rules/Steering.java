package selaras.failover.rules;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import selaras.cluster.NodeId;
import selaras.failover.Position;

/**
 * The leader's part of the protocol, as a state machine that names one step at a time. Several
 * nodes may run it at once, and each may stop for any time at any point.
 *
 * <p>Not thread-safe. The outcome of a step is reported before the next one is asked for.
 */
public final class Steering {
  /** A master that still works has ended its calls when its position stands still for so long. */
  private static final long QUIET = Duration.ofMillis(40).toNanos();

  private static final long DRAIN_MAX = Duration.ofMillis(500).toNanos();

  /** For so long, an election also waits for the replicas that no majority needs. */
  private static final long DRAIN_ALL_MAX = Duration.ofMillis(250).toNanos();

  private static final long FLOOR_INTERVAL = Duration.ofSeconds(1).toNanos();

  private final long silence;
  private final Holds holds = new Holds();
  private final VoterChanges voterChanges = new VoterChanges();
  private final Rollbacks rollbacks = new Rollbacks(holds);
  private final Progress progress;
  private final Replicas replicas;
  private final MasterReview review;

  /** How often each server was chosen in vain since a master has last served. */
  private final Map<String, Integer> failedMasters = new HashMap<>();

  /** The run in which each server was told to restart, until it is seen to have data. */
  private final Map<String, String> restartedRuns = new HashMap<>();

  private MasterRecord seen;
  private long phaseSince;
  private long floorsAt;

  /** Until this time, the silence of the master may only be that of this node's own network. */
  private long isolatedUntil;

  /**
   * @param silence how long the replicas may get nothing from the master
   */
  public Steering(Duration silence) {
    this.silence = silence.toNanos();
    this.progress = new Progress(this.silence / 2);
    this.replicas = new Replicas(holds, progress, this.silence);
    this.review = new MasterReview(progress, this.silence);
  }

  public Step next(Situation all) {
    note(all);
    Situation now = answeredAfter(all, phaseSince);
    if (now.record().isElecting()) {
      progress.update(now);
      return elect(all, now).or(() -> reloadDisk(now)).orElseGet(Step.Wait::new);
    }
    progress.update(all);
    review.update(now);
    return depose(now)
        .or(() -> reloadDisk(now))
        .or(() -> guardMaster(all, now))
        .or(() -> promote(now))
        .or(() -> noteFloors(now))
        .or(() -> replicas.gather(now))
        .or(() -> now.record().isServing() ? planChange(now) : beginServing(now))
        .orElseGet(Step.Wait::new);
  }

  /** Reports that a {@link Step.ReadLog} has succeeded. */
  public void logWasRead() {
    holds.logWasRead();
  }

  /**
   * Reports the end of a step on a server.
   *
   * @param outcome the state of the server after the step; empty if the step has failed
   */
  public void done(Step.OnServer step, Optional<ServerState> outcome, long now) {
    holds.done(step, outcome, now);
    outcome.ifPresent(any -> replicas.done(step, now));
    outcome.ifPresent(state -> rollbacks.done(step, state));
  }

  /** Reports whether the file of a server's data is complete. If not, the step comes again. */
  public void done(Step.Save step, boolean isSaved, long now) {
    replicas.done(step, isSaved, now);
  }

  private void note(Situation now) {
    if (seen == null || !seen.isInStepWith(now.record())) {
      beginPhase(now);
    }
    seen = now.record();
    if (now.servers().stream().allMatch(server -> hasFailed(now, server))) {
      isolatedUntil = now.now() + silence / 2;
    }
    restartedRuns
        .keySet()
        .removeIf(it -> now.stateOf(it).filter(own -> own.position().epoch() > 0).isPresent());
    holds.forgetOutdatedSeals(now);
    voterChanges.note(now);
  }

  private void beginPhase(Situation now) {
    MasterRecord record = now.record();
    phaseSince = now.now();
    holds.discardVotes();
    progress.reset();
    review.beginPhase(phaseSince);
    if (record.hasEpochServed()) {
      failedMasters.clear();
    } else if (record.isElecting()) {
      failedMasters.merge(record.master(), 1, Integer::sum);
    }
  }

  private static boolean hasFailed(Situation now, String server) {
    return now.sightings().get(server) instanceof Sighting.Failed;
  }

  /** An answer to a probe from before a phase or a step may show the state before it. */
  private Situation answeredAfter(Situation all, long time) {
    var sightings = new HashMap<>(all.sightings());
    sightings
        .entrySet()
        .removeIf(entry ->
            entry.getValue() instanceof Sighting.Answered answer
                && answer.askedAt() <= Math.max(time, holds.steeredAt(entry.getKey())));
    return new Situation(all.record(), all.members(), sightings, all.now(), all.disks());
  }

  /** Seals every server that answers, the former master first, and then counts the votes. */
  private Optional<Step> elect(Situation all, Situation now) {
    MasterRecord record = now.record();
    boolean mustWaitForMembers = record.isFounding() && !now.membersWithoutServer().isEmpty();
    if (isDraining(all) || (mustWaitForMembers && record.phase() == MasterRecord.Phase.ELECTING)) {
      return Optional.empty();
    }
    SortedMap<String, ServerState> answering = answeredAfter(all, -1).states();
    SortedMap<String, ServerState> votes = holds.votes(answering);
    var preference = new Preference(failedMasters, voterChanges.planned());
    return answering.keySet().stream()
        .filter(server -> !votes.containsKey(server) && !holds.isResting(server, now.now()))
        .max(Comparator.comparing(record.master()::equals))
        .map(server -> holds.guarded(new Step.Seal(server), answering.get(server).run()))
        .or(() -> Election.decide(all, votes, preference).map(Step.Write::new));
  }

  /** The nodes send no new calls during an election. Those that are under way may end first. */
  private boolean isDraining(Situation all) {
    String master = all.record().master();
    return all.now() - phaseSince < DRAIN_MAX
        && all.stateOf(master)
            .filter(Steering::isMaster)
            .filter(state ->
                !progress.hasStoodStill(master, QUIET)
                    || !MajorityProof.isStored(all, state.position())
                    || awaitsReplica(all, state.position()))
            .isPresent();
  }

  /** A replica that is behind could not win, although it may be the best master. */
  private boolean awaitsReplica(Situation all, Position position) {
    return all.now() - phaseSince < DRAIN_ALL_MAX
        && all.servers().stream()
            .filter(server -> all.isWorkingReplica(server) && !all.hasSlowDisk(server))
            .anyMatch(server -> all.stateOf(server).orElseThrow().position().isBefore(position));
  }

  private static boolean isMaster(ServerState state) {
    return state.replication() instanceof ServerState.Master;
  }

  /**
   * Ends an epoch whose master has failed. One that serves is ended only if an election can
   * succeed, since this node may be the only one that does not reach the servers. When it reaches
   * them again, the replicas may answer before the master does.
   */
  private Optional<Step> depose(Situation now) {
    MasterRecord record = now.record();
    if (now.now() < isolatedUntil && hasFailed(now, record.master())) {
      return Optional.empty();
    }
    return now.masterFault()
        .or(() -> review.fault(now))
        .filter(any -> !record.isServing() || now.likelyWinner().isPresent())
        .map(record::failureOfMaster)
        .map(reason -> new Step.Write(record.electing(reason)));
  }

  /** Restarts a server whose data are only on its disk, if no master is going to fill it. */
  private Optional<Step> reloadDisk(Situation now) {
    return now.states().entrySet().stream()
        .filter(server -> server.getValue().hasUnloadedDisk())
        .filter(server -> !holds.isResting(server.getKey(), now.now()))
        .filter(server -> staysEmpty(now, server.getKey(), server.getValue().run()))
        .findFirst()
        .map(server -> restart(server.getKey(), server.getValue().run()));
  }

  private Step restart(String server, String run) {
    restartedRuns.put(server, run);
    return holds.guarded(new Step.Restart(server), run);
  }

  /** If a restart has shown an empty disk, another one would only lead to the next failed copy. */
  private boolean staysEmpty(Situation now, String server, String run) {
    boolean lacksMaster = now.record().isElecting() || now.masterFault().isPresent();
    return lacksMaster
        ? now.likelyWinner().isEmpty()
        : restartedRuns.getOrDefault(server, run).equals(run)
            && (now.cannotCopyMaster(server) || review.fillsNobody(now));
  }

  /** This comes before the promotion. */
  private Optional<Step> guardMaster(Situation all, Situation now) {
    MasterRecord.Reign reign = now.record().reign();
    boolean needsNewGuard = rollbacks.isPossible(all) && reign.epoch() != now.recoveredEpoch();
    long guard = needsNewGuard ? GuardIds.of(reign) : now.wantedGuard();
    return now.stateOf(reign.master())
        .filter(state -> now.masterFault().isEmpty() && state.recovery().guarded() != guard)
        .filter(any -> !holds.isResting(reign.master(), now.now()))
        .map(any -> new Step.Guard(reign.master(), guard))
        .map(step -> holds.guarded(step, reign.run()));
  }

  private Optional<Step> promote(Situation now) {
    MasterRecord.Reign reign = now.record().reign();
    var step = new Step.Promote(reign, now.recoveredEpoch());
    return now.stateOf(reign.master())
        .filter(state -> !now.record().isServing() && state.position().epoch() < reign.epoch())
        .filter(state -> !now.lacksGuard(state) && !holds.isResting(reign.master(), now.now()))
        .map(any -> holds.guarded(step, reign.run()));
  }

  private Optional<Step> noteFloors(Situation now) {
    MasterRecord record = now.record();
    if (!record.isServing() || now.now() - floorsAt < FLOOR_INTERVAL) {
      return Optional.empty();
    }
    SortedMap<String, Position> floors = now.floorsOf(record.voters().keySet());
    if (floors.equals(record.voters())) {
      return Optional.empty();
    }
    floorsAt = now.now();
    return Optional.of(new Step.Write(record.serving(floors)));
  }

  private Optional<Step> beginServing(Situation now) {
    return voterChanges
        .toServeWith(now, phaseSince)
        .filter(any -> now.isFilled(now.record().master()))
        .map(voters -> new Step.Write(now.record().serving(now.floorsOf(voters))));
  }

  /** Ends an epoch that serves if the next one will be better, and tidies up otherwise. */
  private Optional<Step> planChange(Situation now) {
    return review
        .reasonToHandOver(now)
        .or(() -> voterChanges.reasonToElect(now, phaseSince))
        .or(() -> Rollbacks.reasonToElect(now))
        .<Step>map(reason -> new Step.Write(now.record().electing(reason)))
        .or(() -> rollbacks.relaxGuard(now))
        .or(() -> forgetFormerMember(now));
  }

  private Optional<Step> forgetFormerMember(Situation now) {
    return now.record().servers().keySet().stream()
        .filter(node -> !now.members().contains(node) && voterChanges.areSettled(now, phaseSince))
        .findFirst()
        .map(node -> forget(now, node));
  }

  /** Its server is sealed first, so that it gets no more data. A new member may have taken it. */
  private Step forget(Situation now, NodeId node) {
    String server = now.record().servers().get(node);
    return now.stateOf(server)
        .filter(state -> !now.servers().contains(server))
        .filter(state -> holds.sealed(server, state.run()).isEmpty())
        .map(state -> holds.guarded(new Step.Seal(server), state.run()))
        .orElseGet(() -> new Step.Write(now.record().withoutServer(node)));
  }
}
