package selaras.failover.rules;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.consensus.ConsensusView.PeerView;
import selaras.consensus.roles.Handicap;
import selaras.consensus.roles.MachineSnapshot;
import selaras.consensus.roles.RoleRule;
import selaras.consensus.roles.SelfReport;
import selaras.disk.DiskVote;

/** A simulated node and its server, with the node's part in the choice of the leader. */
final class SimulatedMachine {
  private static final int FOR_EVER = 1_000_000;

  final NodeId id;
  final SimulatedNode node;
  final SimulatedServer server;
  final RoleRule rule = new RoleRule();
  final Map<NodeId, SelfReport> reports = new HashMap<>();

  /** What is really wrong with it. */
  Set<Handicap> faults = Set.of();

  SelfReport sent;

  private final FailoverSimulation world;
  private final RedisOutlook outlook;
  private final DiskVote disks = new DiskVote();

  SimulatedMachine(FailoverSimulation world, int number) {
    this.world = world;
    id = FailoverSimulation.nodeOf(number);
    node = world.nodes.get(number);
    server = world.servers.get(number);
    outlook = new RedisOutlook(server.address, SimulatedNode.SILENCE);
    sent = new SelfReport(id, 0, Set.of(), 0);
  }

  boolean has(Handicap fault) {
    return faults.contains(fault);
  }

  void suffer(Set<Handicap> next) {
    faults = next;
    server.clockAheadMillis = has(Handicap.WRONG_CLOCK) ? 3_600_000 : 0;
    world.afflict(
        server, SimulatedServer.Ailment.SLOW_DISK, has(Handicap.SLOW_DISK) ? FOR_EVER : 0);
    world.servers.forEach(
        it -> world.stall(List.of(node, it), has(Handicap.FEW_SERVERS) ? FOR_EVER : 0));
  }

  MachineSnapshot snapshot(List<SimulatedMachine> all, SimulatedMachine leader) {
    outlook.update(node.situation(node.record()), server.clockAheadMillis);
    long now = world.now();
    all.forEach(it ->
        disks.heard(
            it.id, SimulatedNode.syncTimes(it.has(Handicap.SLOW_DISK)), Optional.empty(), now));
    Set<Handicap> found = EnumSet.of(Handicap.HANGING_DISK, Handicap.DAMAGED_LOG);
    found.retainAll(faults);
    List<PeerView> followers =
        all.stream()
            .filter(it -> this == leader && it != this)
            .map(it -> new PeerView(new Peer(it.id, "host", 1, 2), 1, 0, 0))
            .toList();
    return new MachineSnapshot(
        id,
        found,
        followers,
        disks.decide(world.members, Optional.of(leader.id), now),
        outlook.view(now),
        reports,
        now);
  }
}
