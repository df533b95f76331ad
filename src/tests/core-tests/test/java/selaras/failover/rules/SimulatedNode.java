package selaras.failover.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import selaras.cluster.NodeId;
import selaras.disk.DiskVerdict;
import selaras.disk.DiskVote;
import selaras.disk.SyncTimes;
import selaras.failover.Position;
import selaras.failover.rules.Sighting.Absence;

/**
 * A node in a simulation. It probes, steers and makes round trips in small steps, between any two
 * of which the rest of the world goes on.
 */
final class SimulatedNode {
  static final Duration SILENCE = Duration.ofSeconds(2);

  private final FailoverSimulation world;
  private final Map<String, Sighting> sightings = new HashMap<>();
  private final Map<String, Sighting> answersUnderWay = new HashMap<>();
  private final Map<String, Integer> holds = new HashMap<>();
  private final MajorityProof proof = new MajorityProof();
  private Steering steering = new Steering(SILENCE);
  private final Map<String, ServerState> sealedWithWrongSetting = new HashMap<>();
  private MasterRecord steered = MasterRecord.EMPTY;
  private Step decided;
  private DiskVote disks = new DiskVote();
  private RoundTrip trip;
  private Position lastConfirmed = Position.NONE;

  /** The connection on which this node opens windows, and its epoch; 0 if it has none. */
  private int opener;

  private long openerEpoch;

  /** The revision of the record that this node has applied. */
  int applied;

  SimulatedNode(FailoverSimulation world) {
    this.world = world;
  }

  MasterRecord record() {
    return world.log.get(applied);
  }

  Situation situation(MasterRecord record) {
    return new Situation(record, world.members, sightings, world.now());
  }

  /** Delivers the answer to a probe, or begins the next one. */
  void probe(SimulatedServer server) {
    Sighting answer = answersUnderWay.remove(server.address);
    if (answer instanceof Sighting.Answered it && !closesWindow(server, it.state())) {
      sightings.put(server.address, new Sighting.Failed("it is away", Absence.BRIEF));
    } else if (answer instanceof Sighting.Answered it) {
      sightings.put(
          server.address,
          new Sighting.Answered(
              it.state(), it.floor(), it.askedAt(), world.now(), server.clockAheadMillis));
    } else if (answer != null) {
      sightings.put(server.address, answer);
    } else if (world.reaches(this, server)) {
      answersUnderWay.put(
          server.address,
          new Sighting.Answered(
              world.stateOf(server), record().floorOf(server.address), world.now(), 0, 0));
    } else {
      answersUnderWay.put(
          server.address,
          new Sighting.Failed("it is away", world.chance(0.3) ? Absence.LOST : Absence.BRIEF));
    }
  }

  /** The second exchange of a probe. Returns false if a restart has broken its connection. */
  private boolean closesWindow(SimulatedServer server, ServerState read) {
    boolean isNeeded =
        read.replication() instanceof ServerState.Master || !server.window.allowsSync();
    if (!world.hasWindows || !isNeeded || world.flaw == Flaw.PROBES_LEAVE_WINDOWS_OPEN) {
      return true;
    }
    boolean isSameRun = server.isUp && read.run().equals(world.stateOf(server).run());
    if (isSameRun) {
      server.window.close();
    }
    return isSameRun;
  }

  void updateProof() {
    proof.update(situation(record()));
  }

  void resign() {
    steering = new Steering(SILENCE);
    decided = null;
  }

  /** Decides on a step, or takes the one that was decided. Returns the step if it is still due. */
  Optional<Step> steer() {
    if (decided == null) {
      forgetAtNewPhase();
      MasterRecord record = world.asSteeringSees(record());
      Map<String, Sighting> seen = flawed();
      long now = world.now();
      decided = steering.next(new Situation(record, world.members, seen, now, compareDisks(now)));
    } else {
      take(decided);
      decided = null;
    }
    if (decided instanceof Step.Wait) {
      decided = null;
    }
    return Optional.ofNullable(decided);
  }

  private void forgetAtNewPhase() {
    boolean forgets = world.flaw == Flaw.PLAN_FORGOTTEN || world.flaw == Flaw.CHANGES_FORGOTTEN;
    if (forgets && !record().isInStepWith(steered)) {
      resign();
      disks = new DiskVote();
    }
    steered = record();
  }

  /** The measuring has a simulation of its own, so here a slow disk shows at once. */
  private DiskVerdict compareDisks(long now) {
    if (!world.isHealing) { // random faults test safety, which must hold for any verdict
      Set<NodeId> slow = new HashSet<>(record().servers().keySet());
      slow.removeIf(node -> !hasSlowDisk(record().servers().get(node)));
      return new DiskVerdict(Map.of(), slow, Optional.empty());
    }
    Optional<NodeId> holder = Optional.empty();
    for (var server : record().servers().entrySet()) {
      boolean isMaster = server.getValue().equals(record().master());
      if (isMaster && record().isServing()) {
        holder = Optional.of(server.getKey());
      }
      boolean isHidden =
          world.flaw == Flaw.SYNCS_UNSEEN
              || (world.flaw == Flaw.SYNCS_OF_REPLICAS_UNSEEN && !isMaster);

      disks.heard(
          server.getKey(),
          syncTimes(hasSlowDisk(server.getValue()) && !isHidden),
          Optional.empty(),
          now);
    }
    return disks.decide(world.members, holder, now);
  }

  static SyncTimes syncTimes(boolean isSlow) {
    long micros = isSlow ? 40_000 : 2_000;
    return new SyncTimes(SyncTimes.Basis.PROBES, micros, micros, micros, micros, micros);
  }

  private boolean hasSlowDisk(String server) {
    return world.server(server).has.test(SimulatedServer.Ailment.SLOW_DISK);
  }

  private Map<String, Sighting> flawed() {
    Map<String, Sighting> seen = new HashMap<>(sightings);
    seen.replaceAll((server, sighting) ->
        sighting instanceof Sighting.Answered it
            ? new Sighting.Answered(
                flawed(it.state()),
                it.floor(),
                it.askedAt(),
                it.answeredAt(),
                it.clockAheadMillis())
            : sighting);
    if (world.flaw == Flaw.ABSENT_DISKS_TRUSTED && record().epoch() > 1) {
      seen.replaceAll(this::asIfPresent);
    }
    return seen;
  }

  private Sighting asIfPresent(String server, Sighting sighting) {
    if (sighting instanceof Sighting.Answered || server.equals(record().master())) {
      return sighting;
    }
    ServerState state = world.stateOf(world.server(server));
    return new Sighting.Answered(state, Position.NONE, world.now(), world.now(), 0);
  }

  private ServerState flawed(ServerState real) {
    Flaw flaw = world.flaw;

    if (flaw == Flaw.SEALS_NOT_RENEWED && real.isSealed() && real.wrongSetting().isPresent()) {
      sealedWithWrongSetting.put(real.run(), real);
    }
    long inData = real.recovery().inData();

    return new ServerState(
        real.run(),
        flaw == Flaw.VERSIONS_UNSEEN ? Situations.OLD : real.version(),
        real.lineage(),
        real.position(),
        real.keys(),
        real.disk(),
        sealedWithWrongSetting.getOrDefault(real.run(), real).wrongSetting(),
        flaw == Flaw.LINKS_UNSEEN && real.replication() instanceof ServerState.Master master
            ? new ServerState.Master(0, master.replicas(), master.copying())
            : real.replication(),
        switch (flaw) {
          case COPIES_UNGUARDED -> new ServerState.Recovery(inData, record().recovery().epoch());
          case OLD_GUARDS_UNSEEN -> new ServerState.Recovery(inData, 0);
          case RECOVERY_ONLY_IN_LOG -> new ServerState.Recovery(0, real.recovery().guarded());
          default -> real.recovery();
        },
        flawed(real.origin()));
  }

  private ServerState.Origin flawed(ServerState.Origin real) {
    Trust trust =
        switch (world.flaw) {
          case TORN_ENDS_TRUSTED -> real.trust() == Trust.UNCERTAIN ? Trust.VERIFIED : real.trust();
          case DAMAGED_COPIES_VOTE -> real.trust() == Trust.DAMAGED ? Trust.VERIFIED : real.trust();
          case RESTARTS_UNSEEN -> Trust.IN_MEMORY;
          default -> real.trust();
        };
    return new ServerState.Origin(
        trust, true, world.flaw == Flaw.HISTORY_UNSEEN ? EpochHistory.UNKNOWN : real.history());
  }

  private void take(Step step) {
    switch (step) {
      case Step.Wait wait -> throw new IllegalStateException();
      case Step.ReadLog read -> {
        if (world.flaw != Flaw.LOG_NOT_READ) {
          applied = world.log.size() - 1;
        }
        steering.logWasRead();
      }
      case Step.Write write -> world.send(() -> world.write(write.next()), () -> {});
      case Step.Save save -> save(save);
      case Step.OnServer command -> send(command);
    }
  }

  private void save(Step.Save step) {
    SimulatedServer server = world.server(step.server());
    world.hasRollbackAlarm |= step.cause() == Step.Save.Cause.ROLLBACK;
    boolean isSaved =
        world.reaches(this, server) && server.memory.position().equals(step.position());
    if (isSaved) {
      server.saved.add(server.memory);
    }
    steering.done(step, isSaved, world.now());
  }

  private void send(Step.OnServer step) {
    SimulatedServer server = world.server(step.server());
    List<ServerState> outcome = new ArrayList<>();
    if (world.reaches(this, server)) {
      if (step instanceof Step.Hold) {
        holds.put(server.address, ++server.hold);
      }
      int hold = holds.get(server.address);
      List<ServerState> reply = new ArrayList<>();
      world.send(() -> execute(step, server, hold, reply), () -> outcome.addAll(reply));
    }
    steering.done(step, outcome.stream().findFirst(), world.now());
  }

  private void execute(
      Step.OnServer step, SimulatedServer server, int hold, List<ServerState> reply) {
    boolean staysOpen = world.flaw == Flaw.HOLDS_STAY_OPEN && hold >= server.firstHold;
    if (!server.isUp || (server.hold != hold && !staysOpen)) {
      return;
    }
    boolean givesRole = !(step instanceof Step.Hold || step instanceof Step.Seal);
    if (givesRole && server.has.test(SimulatedServer.Ailment.REFUSES_ROLES)) {
      return;
    }
    switch (step) {
      case Step.Hold taken -> {}
      case Step.Seal seal -> {
        if (world.flaw != Flaw.NOT_SEALED) {
          server.follow(null);
          server.window.close();
          server.syncIfAllowed();
        }
      }
      case Step.Follow follow -> {
        server.keepsData |= !follow.isSureToRead() && world.flaw != Flaw.DATA_DROPPED;
        server.follow(world.server(follow.master()));
      }
      case Step.Guard guard -> {
        server.guard = guard.id();
        server.isGuardRelaxed = false;
      }
      case Step.RelaxGuard relax -> server.isGuardRelaxed = true;
      case Step.RewriteDisk rewrite -> server.rewrite();
      case Step.EmptyDisk empty -> {
        if (world.flaw != Flaw.DISKS_NOT_EMPTIED) {
          world.emptyings++;
          server.empty();
        }
      }
      case Step.ResumeDisk resume -> server.hasStoppedDisk = false;
      case Step.Restart restart -> {
        if (world.flaw != Flaw.DISKS_NOT_LOADED) {
          world.restarts++;
          server.window.close();
          server.syncIfAllowed();
          server.crash();
        }
        return;
      }
      case Step.Promote promote -> {
        if (world.flaw == Flaw.PROMOTED_BEFORE_EPOCH) {
          server.promote();
        }
        if (!world.isHealing && world.chance(0.1)) {
          return; // the connection breaks between the two commands
        }
        server.promote();
        if (server.memory.position().epoch() < promote.reign().epoch()) {
          server.beginEpoch(world.nextWrite(), promote);
        }
      }
    }
    reply.add(flawed(world.asVoteIsSeen(world.stateOf(server))));
  }

  /** Takes one step of a round trip, or begins the next one. */
  void call() {
    if (trip == null && record().isServing() && world.hasCallers) {
      trip = new RoundTrip(record(), proof.trustedLinks(record().epoch()));
    } else if (trip != null && !trip.goOn()) {
      trip = null;
    }
  }

  /**
   * A write, the script that raises the position, the wait for the replicas, and the proof. The
   * master's own node sends the first two in a window.
   */
  private final class RoundTrip {
    private static final int PATIENCE = 12;

    private final MasterRecord serving;
    private final OptionalLong trustedLinks;
    private final SimulatedServer master;
    private final BitSet acknowledgedBefore = (BitSet) world.acknowledged.clone();
    private int steps;
    private int demotions;
    private SimulatedServer.Data shown;
    private int advance;
    private Position position;
    private boolean hasWaited;
    private boolean isInWindow;

    RoundTrip(MasterRecord serving, OptionalLong trustedLinks) {
      this.serving = serving;
      this.trustedLinks = trustedLinks;
      this.master = world.server(serving.master());
    }

    /** Returns whether the round trip has more steps. */
    boolean goOn() {
      if (hasWaited) {
        boolean isStored =
            MajorityProof.isConfirmed(situation(serving), situation(record()), position);
        return isStored ? end() : ++steps < PATIENCE;
      }
      if (!world.reaches(SimulatedNode.this, master) || !master.isMaster) {
        if (shown == null && openerEpoch == serving.epoch()) {
          master.window.openLate(opener);
          openerEpoch = 0;
        }
        return false;
      }
      if (shown == null) {
        return mayOpen() ? writeInWindow() : write() && (isAdvanceLate() || advance());
      }
      if (isInWindow) {
        return closeOwnWindow();
      }
      return demotions == master.demotions && (position == null ? advance() : awaitReplicas());
    }

    private boolean write() {
      demotions = master.demotions;
      master.write(world.nextWrite(), master.memory.position());
      shown = master.memory;
      return true;
    }

    /** Only windows make it matter whether two commands share a pass. */
    private boolean isAdvanceLate() {
      return !world.hasWindows || world.chance(0.5);
    }

    /** The round trip that prepares a connection does not use it yet. */
    private boolean mayOpen() {
      SimulatedNode own = world.nodes.get(world.servers.indexOf(master) % world.nodes.size());
      if (!world.hasWindows || own != SimulatedNode.this || serving.majority() == 1) {
        return false;
      }
      if (openerEpoch == serving.epoch()) {
        return true;
      }
      opener = master.window.take();
      openerEpoch = master.memory.position().epoch() == serving.epoch() ? serving.epoch() : 0;
      return false;
    }

    /** The node may give up before the opening arrives, or die before it closes the window. */
    private boolean writeInWindow() {
      openerEpoch = 0;
      if (!world.isHealing && world.chance(0.1)) {
        master.window.openLate(opener);
        return false;
      }
      isInWindow = master.window.open(opener, world.flaw);
      return isInWindow && write() && advance() && (world.isHealing || world.chance(0.9));
    }

    private boolean closeOwnWindow() {
      isInWindow = false;
      if (demotions != master.demotions) {
        return false;
      }
      master.window.close();
      openerEpoch = serving.epoch();
      return true;
    }

    private boolean advance() {
      Position before = master.memory.position();
      position =
          new Position(
              before.epoch(), before.counter() + (world.flaw == Flaw.POSITION_STANDS ? 0 : 1));
      if (before.epoch() != serving.epoch()) {
        return false;
      }
      advance = world.nextWrite();
      master.advance(advance, position, lastConfirmed);
      if (world.flaw == Flaw.CLOSED_BEFORE_WAIT && !isInWindow) {
        master.window.close();
      }
      return true;
    }

    private boolean awaitReplicas() {
      long confirmed =
          master.replicas.stream().filter(it -> it.confirmed.writes().get(advance)).count();
      if (world.flaw == Flaw.NO_MAJORITY) {
        return end();
      }
      if (confirmed + 1 < serving.majority()) {
        return ++steps < PATIENCE;
      }
      hasWaited = true;
      if (world.flaw != Flaw.OTHERS_LEAVE_WINDOWS_OPEN && world.flaw != Flaw.CLOSED_BEFORE_WAIT) {
        master.window.close();
      }
      boolean isCounted = trustedLinks.equals(OptionalLong.of(master.links));
      return !(isCounted || world.flaw == Flaw.COUNT_TRUSTED) || end();
    }

    private boolean end() {
      world.acknowledge(shown, acknowledgedBefore);
      lastConfirmed = position;
      return false;
    }
  }
}
