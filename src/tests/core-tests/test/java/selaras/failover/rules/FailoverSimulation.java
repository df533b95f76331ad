package selaras.failover.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import selaras.cluster.NodeId;
import selaras.failover.Position;
import selaras.failover.rules.SimulatedServer.Ailment;

/**
 * A seeded run of nodes, Redis servers and a log under faults. It throws a {@link LossException} as
 * soon as a reply, or a majority of the disks, lacks what an earlier reply has shown, or a power
 * cut would look like damage. It throws an {@link OutageException} if, without faults, a master
 * does not serve within a bound or does not stay.
 */
final class FailoverSimulation {
  private static final long TICK = Duration.ofMillis(25).toNanos();
  private static final int TICKS = 1_200;
  private static final int SERVICE_SECONDS = 15;

  /** Planned changes that faults have foiled are repeated after a pause. */
  private static final int HEALTH_SECONDS = 120;

  /** Longer than any rule waits before it ends an epoch for the first time. */
  private static final int STAY_SECONDS = 12;

  static final class LossException extends RuntimeException {}

  static final class OutageException extends RuntimeException {
    OutageException(String expected, MasterRecord record) {
      super("it is not so that " + expected + ": " + record);
    }
  }

  final Flaw flaw;
  final List<MasterRecord> log = new ArrayList<>();
  final BitSet acknowledged = new BitSet();
  final List<SimulatedServer> servers = new ArrayList<>();
  final List<SimulatedNode> nodes = new ArrayList<>();
  final Random random;
  final int size;
  List<NodeId> members;
  SimulatedNode leader;
  boolean isHealing;

  /** Whether the master's own node opens windows. */
  final boolean hasWindows;

  boolean hasCallers = true;

  boolean hasRollbackAlarm;

  /** How often a leader has restarted a server. */
  int restarts;

  /** How often a leader has emptied a server. */
  int emptyings;

  /** The tick until which a part, or the connection between two parts, stands still. */
  private final Map<Object, Integer> stalls = new HashMap<>();

  private final List<Runnable> lateCommands = new ArrayList<>();
  private final SimulatedFaults faults;
  private int tick;
  private long now;
  private int writes;
  private int replies;

  FailoverSimulation(long seed, Flaw flaw) {
    this.flaw = flaw;
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.hasWindows = Math.floorMod(seed, 3) != 0;
    this.size = seed % 2 == 0 ? 3 : 5;
    for (int n = 0; n <= 5; n++) {
      String address = "redis-" + n;
      servers.add(new SimulatedServer(address, ailment -> !runs(List.of(ailment, address))));
    }
    log.add(MasterRecord.EMPTY);
    setMembers(IntStream.range(0, size).boxed().toList());
    IntStream.range(0, 3).forEach(n -> nodes.add(new SimulatedNode(this)));
    leader = nodes.getFirst();
    faults = new SimulatedFaults(this);
  }

  static NodeId nodeOf(int number) {
    return new NodeId("node-" + number);
  }

  static int ticks(int seconds) {
    return (int) (Duration.ofSeconds(seconds).toNanos() / TICK);
  }

  /** Runs the cluster under random faults. */
  void strike() {
    while (tick < TICKS) {
      if (!committed().isFounding() || chance(0.2)) {
        faults.strike();
      }
      step();
    }
  }

  /** Ends all faults. A master must then serve within a bound, fill all it can, and stay. */
  void heal() {
    isHealing = true;
    stalls.clear();
    while (!lateCommands.isEmpty()) {
      step();
    }
    pass(1);
    if (needsUpgrade()) {
      servers.forEach(server -> server.upgrade(Situations.NEW));
    }
    awaitHealth();
    long epoch = committed().epoch();
    pass(STAY_SECONDS);
    require(committed().epoch() == epoch && isHealthy(), "the master stays");
    require(!hasRollbackAlarm, "no false alarm is raised");
  }

  /** Runs a cluster without faults through an act. */
  void endure(OrdinaryAct act) {
    isHealing = true;
    awaitHealth();
    long epoch = committed().epoch();
    act.perform(this);
    awaitService();
    await(SERVICE_SECONDS, this::isHealthy, "all servers work");
    pass(STAY_SECONDS);
    require(
        servers.stream().allMatch(server -> server.saved.containsAll(server.givenUp)),
        "all data that a recovery has overwritten were saved");
    require(
        committed().epoch() <= epoch + act.changesMax && isHealthy(),
        "the master of the epoch %d changes %d times at most".formatted(epoch, act.changesMax));
  }

  /** Returns whether no server that is sure to have all changes can be copied by a majority. */
  private boolean needsUpgrade() {
    List<SimulatedServer> all = committed().isFounding() ? memberServers() : voters();
    int majority = all.size() / 2 + 1;
    List<Position> votes =
        all.stream()
            .filter(server -> committed().isFounding() || !hasForgotten(server, server.memory))
            .map(server -> server.memory.position())
            .sorted()
            .toList();
    Position needed =
        committed().isFounding()
                || votes.size() < majority
                || all.stream().anyMatch(server -> server.trust == Trust.UNCERTAIN)
            ? votes.stream().max(Position::compareTo).orElse(Position.NONE)
            : votes.get(majority - 1);
    return all.stream()
        .filter(server -> !server.memory.position().isBefore(needed))
        .noneMatch(source -> all.stream().filter(it -> it.canRead(source)).count() >= majority);
  }

  void awaitService() {
    pass(1);
    int before = replies;
    await(SERVICE_SECONDS, () -> replies >= before + 20, "the cluster serves");
  }

  void awaitHealth() {
    awaitService();
    await(HEALTH_SECONDS, this::isHealthy, "all servers work");
  }

  /**
   * A server that cannot read the master's copy waits for its upgrade, and may hold up a change.
   */
  boolean isHealthy() {
    if (!committed().isServing()) {
      return false;
    }
    List<SimulatedServer> fillable =
        memberServers().stream().filter(server -> server.canRead(master())).toList();
    boolean areFilled =
        fillable.stream()
            .allMatch(server ->
                server.isUp
                    && server.disk.position().epoch() == committed().epoch()
                    && (server.isMaster || (server.link != null && server.hasAppendOnlyFile)));
    Set<SimulatedServer> wanted = new HashSet<>(memberServers());
    wanted.removeIf(server -> !voters().contains(server) && !isCurrent(server));
    boolean mustChange =
        wanted.size() > members.size() / 2
            && wanted.stream().filter(this::isCurrent).count() > wanted.size() / 2;
    return areFilled && (!mustChange || wanted.equals(Set.copyOf(voters())));
  }

  /** A server that cannot read the master's copy also has a link, for as long as it tries. */
  private boolean isCurrent(SimulatedServer server) {
    return server.isMaster
        || (server.link != null && server.memory.position().epoch() == committed().epoch());
  }

  private List<SimulatedServer> memberServers() {
    return members.stream().map(committed().servers()::get).map(this::server).toList();
  }

  void await(int seconds, BooleanSupplier condition, String expected) {
    for (int left = ticks(seconds); !condition.getAsBoolean(); left--) {
      require(left > 0, expected + " within " + seconds + " s");
      step();
    }
  }

  void require(boolean holds, String expected) {
    if (!holds) {
      throw new OutageException(expected, committed());
    }
  }

  void pass(int seconds) {
    for (int left = ticks(seconds); left > 0; left--) {
      step();
    }
  }

  /** Recovers the cluster from one server, while all others are paused for ten seconds. */
  void recoverFrom(SimulatedServer left) {
    servers.stream().filter(it -> it != left).forEach(it -> stall(it, ticks(10)));
    pass(3);
    acknowledged.clear();
    write(committed().recovering(left.memory.position()));
    awaitService();
  }

  /** Restarts all nodes with a log that ends at an earlier revision. */
  void rollBackLog(MasterRecord last) {
    log.subList(log.indexOf(last) + 1, log.size()).clear();
    acknowledged.clear();
    nodes.replaceAll(any -> new SimulatedNode(this));
    nodes.forEach(node -> node.applied = log.size() - 1);
    leader = nodes.getFirst();
  }

  /** Lets a server be seen by the other servers for some seconds, but by no node. */
  void hideFromNodes(SimulatedServer server, int seconds) {
    nodes.forEach(node -> stall(List.of(node, server), ticks(seconds)));
  }

  /** Ends the epoch as a node of release 0.5 does, which knows no note of a recovery. */
  void handOverAsFormerRelease() {
    MasterRecord next = committed().electing("a node stops");
    write(
        new MasterRecord(
            next.revision(),
            next.servers(),
            next.voters(),
            next.phase(),
            next.reign(),
            Position.NONE,
            next.reason()));
  }

  void withoutCalls(Runnable time) {
    hasCallers = false;
    time.run();
    hasCallers = true;
  }

  void step() {
    tick++;
    now = tick * TICK;
    servers.forEach(this::step);
    nodes.forEach(this::step);
    if (!lateCommands.isEmpty() && chance(0.03)) {
      lateCommands.remove(random.nextInt(lateCommands.size())).run();
    }
    servers.stream().filter(server -> server.isUp).forEach(server -> server.window.endPass(this));
    checkDisks();
    checkFloors();
  }

  /** A server whose disk is below its floor would count as damaged after a power cut. */
  private void checkFloors() {
    for (SimulatedServer server : servers) {
      Position floor = committed().floorOf(server.address);
      if (server.isUnsynced
          && floor.epoch() == server.disk.position().epoch()
          && server.disk.position().isBefore(floor)) {
        throw new LossException();
      }
    }
  }

  /** After a power failure, any majority of the disks with a vote could elect the master. */
  private void checkDisks() {
    long lacking =
        committed().voters().keySet().stream()
            .map(this::server)
            .filter(server -> !hasForgotten(server, server.disk))
            .filter(server -> !server.isSick && !server.disk.includes(acknowledged))
            .count();
    if (lacking >= committed().majority()) {
      throw new LossException();
    }
  }

  boolean hasForgotten(SimulatedServer server, SimulatedServer.Data disk) {
    Position floor = committed().floorOf(server.address);
    return disk.position().equals(Position.NONE)
        || disk.position().isBefore(floor)
        || (disk == server.disk && server.verdict == Trust.DAMAGED);
  }

  private void step(SimulatedServer server) {
    if (!runs(server) || isLate(server)) {
      return;
    }
    if (!server.isUp) {
      server.start(flaw == Flaw.STARTS_AS_MASTER);
    } else if (!server.hasAppendOnlyFile
        && !server.hasStoppedDisk
        && runs(List.of("disk", server))
        && chance(0.2)) {
      server.finishRewrite();
    }
    SimulatedServer source = server.followed;
    if (source != null && runs(source) && runs(List.of(server, source))) {
      for (int left = random.nextInt(4); left > 0; left--) {
        server.replicate(!isHealing && chance(0.1));
      }
    }
  }

  private boolean isLate(SimulatedServer server) {
    return server.has.test(Ailment.SLUGGISH) && chance(0.9);
  }

  private void step(SimulatedNode node) {
    if (!runs(node)) {
      return;
    }
    if (runs(List.of("log", node)) && chance(0.7)) {
      node.applied = log.size() - 1;
    }
    if (runs(List.of("probes", node))) {
      servers.stream().filter(it -> chance(0.8) && !isLate(it)).forEach(node::probe);
      node.updateProof();
    }
    if (node == leader || !runs(List.of("leads", node))) {
      for (int left = 4; left > 0 && runs(List.of("steering", node)); left--) {
        node.steer().filter(any -> !isHealing).ifPresent(step -> faults.strikeBefore(step, node));
      }
    } else {
      node.resign();
    }
    node.call();
  }

  long now() {
    return ++now;
  }

  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /** Lets something last for a number of ticks: mostly that a part or a connection is stalled. */
  void stall(Object what, int ticks) {
    stalls.put(what, tick + ticks);
  }

  void afflict(SimulatedServer server, Ailment ailment, int ticks) {
    stall(List.of(ailment, server.address), ticks);
  }

  private boolean runs(Object what) {
    return stalls.getOrDefault(what, 0) <= tick;
  }

  boolean reaches(SimulatedNode node, SimulatedServer server) {
    return server.isUp && runs(server) && runs(List.of(node, server));
  }

  SimulatedServer server(String address) {
    return servers.stream().filter(it -> it.address.equals(address)).findFirst().orElseThrow();
  }

  SimulatedServer master() {
    return server(committed().master());
  }

  List<SimulatedServer> replicas() {
    return voters().stream().filter(server -> server != master()).toList();
  }

  SimulatedServer anyReplica() {
    return replicas().get(random.nextInt(replicas().size()));
  }

  private List<SimulatedServer> voters() {
    return committed().voters().keySet().stream().map(this::server).toList();
  }

  void setMembers(List<Integer> numbers) {
    for (int number : numbers) {
      if (!committed().servers().containsKey(nodeOf(number))) {
        log.add(committed().withServer(nodeOf(number), servers.get(number).address));
      }
    }
    members = numbers.stream().map(FailoverSimulation::nodeOf).toList();
  }

  MasterRecord committed() {
    return log.getLast();
  }

  /** Sends a command, which may be lost, late or repeated, and whose reply may be lost. */
  void send(Runnable command, Runnable reply) {
    if (isHealing || chance(0.92)) {
      command.run();
      reply.run();
      return;
    }
    if (chance(0.4)) {
      command.run();
    }
    if (chance(0.8)) {
      lateCommands.add(command);
    }
  }

  void write(MasterRecord next) {
    if (next.revision() == committed().revision() + 1) {
      log.add(next);
    } else if (flaw == Flaw.OUTDATED_WRITES) {
      log.add(
          new MasterRecord(
              committed().revision() + 1,
              next.servers(),
              next.voters(),
              next.phase(),
              next.reign(),
              Position.NONE,
              ""));
    }
    if (flaw == Flaw.VOTERS_NOT_FILLED && committed().isServing()) {
      var situation = new Situation(committed(), members, Map.of(), now);
      log.add(committed().serving(situation.floorsOf(situation.memberServers())));
    }
  }

  int nextWrite() {
    return ++writes;
  }

  ServerState stateOf(SimulatedServer server) {
    Position position = server.memory.position();
    if (flaw == Flaw.EMPTY_VOTES && position.equals(Position.NONE) && !committed().isFounding()) {
      position = committed().voters().getOrDefault(server.address, position);
    }
    return server.state(position, flaw == Flaw.CONFIRMS_FROM_MEMORY);
  }

  MasterRecord asSteeringSees(MasterRecord record) {
    if (!EnumSet.of(Flaw.NO_FLOORS, Flaw.ANY_POSITION_WINS, Flaw.NO_EPOCHS).contains(flaw)) {
      return record;
    }
    var voters = new TreeMap<>(record.voters());
    voters.replaceAll((server, floor) -> record.isElecting() ? Position.NONE : floor);
    return new MasterRecord(
        record.revision(),
        record.servers(),
        voters,
        record.phase(),
        record.reign(),
        Position.NONE,
        "");
  }

  ServerState asVoteIsSeen(ServerState state) {
    Position real = state.position();
    Position seen =
        switch (flaw) {
          case ANY_POSITION_WINS -> new Position(real.epoch(), 0);
          case NO_EPOCHS -> real.epoch() == 0 ? real : new Position(1, real.counter());
          default -> real;
        };
    return new ServerState(
        state.run(),
        state.version(),
        "",
        seen,
        state.keys(),
        state.disk(),
        state.wrongSetting(),
        state.replication(),
        state.recovery(),
        state.origin());
  }

  /** Passes a reply on to a caller, who thereby learns of all writes in these data. */
  void acknowledge(SimulatedServer.Data shown, BitSet acknowledgedBefore) {
    if (!shown.includes(acknowledgedBefore)) {
      throw new LossException();
    }
    acknowledged.or(shown.writes());
    replies++;
  }
}
