package selaras.failover.rules;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import selaras.failover.rules.SimulatedServer.Ailment;
import selaras.failover.rules.SimulatedServer.Data;

/** The faults of a simulation. Each run has a random part of them, so that rare mixes occur. */
final class SimulatedFaults {
  private final FailoverSimulation world;
  private final List<Runnable> kinds;
  private final double rate;
  private final double leaderFaultRate;

  SimulatedFaults(FailoverSimulation world) {
    this.world = world;
    List<Runnable> all =
        new ArrayList<>(
            List.of(
                () -> crash(anyServer()),
                () -> crash(master()),
                () -> world.stall(anyServer(), duration()),
                () -> world.stall(master(), duration()),
                () -> world.stall(anyNode(), duration()),
                () -> world.stall(List.of("log", anyNode()), 2 * duration()),
                () -> world.stall(List.of("probes", anyNode()), duration()),
                () -> world.stall(List.of("disk", anyServer()), 2 * duration()),
                () -> world.stall(List.of(world.leader, master()), duration()),
                () -> world.stall(List.of(anyNode(), anyServer()), 2 * duration()),
                () -> world.stall(List.of(anyServer(), master()), 2 * duration()),
                () -> anyServer().unlink(),
                () -> world.afflict(anyServer(), any(List.of(Ailment.values())), 2 * duration()),
                () -> world.afflict(master(), any(List.of(Ailment.values())), 4 * duration()),
                () -> upgrade(anyServer()),
                this::partition,
                this::cutPower,
                this::cutPowerAndLoseDisk,
                this::cutPowerAndTearWrites,
                this::cutPowerAndDamageFiles,
                () -> loseDisk(anyServer()),
                this::changeLeader,
                this::handOver,
                this::changeMembers));
    Collections.shuffle(all, world.random);
    this.kinds = all.subList(0, 4 + world.random.nextInt(all.size() - 4));
    this.rate = 0.02 + 0.1 * world.random.nextDouble();
    this.leaderFaultRate = 0.1 * world.random.nextInt(3) * world.random.nextDouble();
  }

  void strike() {
    world.servers.stream()
        .filter(any -> world.chance(0.02))
        .forEach(server -> server.earlierDisks.add(server.disk));
    if (world.chance(rate)) {
      any(kinds).run();
    }
  }

  /** Pauses a leader between a decision and its step, while another node takes over. */
  void strikeBefore(Step step, SimulatedNode node) {
    boolean isDangerous = step instanceof Step.Follow || step instanceof Step.Promote;
    if (node == world.leader && world.chance(isDangerous ? leaderFaultRate : leaderFaultRate / 5)) {
      int pause = 2 * duration();
      world.stall(List.of("steering", node), pause);
      depose(pause + duration());
    }
  }

  private void changeLeader() {
    depose(duration());
  }

  /** The former leader takes itself for the leader for some time, and hears nothing of the log. */
  private void depose(int ticks) {
    SimulatedNode former = world.leader;
    world.leader = anyNode();
    if (world.leader != former) {
      world.stall(List.of("leads", former), ticks);
      world.stall(List.of("log", former), ticks);
      world.stall(List.of("log", world.leader), 0);
      world.stall(List.of("steering", world.leader), 0);
    }
  }

  private void handOver() {
    if (world.committed().isServing()) {
      world.write(world.committed().electing("a node stops"));
    }
  }

  /** Cuts a node and some servers off from all others. */
  private void partition() {
    SimulatedNode apart = anyNode();
    List<SimulatedServer> side = world.servers.stream().filter(any -> world.chance(0.4)).toList();
    int ticks = 2 * duration();
    world.stall(List.of("log", apart), ticks);
    for (SimulatedServer server : world.servers) {
      boolean isApart = side.contains(server);
      world.nodes.stream()
          .filter(node -> (node == apart) != isApart)
          .forEach(node -> world.stall(List.of(node, server), ticks));
      world.servers.stream()
          .filter(other -> side.contains(other) != isApart)
          .forEach(other -> world.stall(List.of(server, other), ticks));
    }
  }

  private void crash(SimulatedServer server) {
    server.crash();
    world.stall(server, world.chance(0.3) ? 0 : duration());
  }

  private void upgrade(SimulatedServer server) {
    List<ServerVersion> all = SimulatedServer.VERSIONS;
    if (world.chance(0.3)) {
      server.upgrade(any(all.subList(all.indexOf(server.version), all.size())));
    }
  }

  private void cutPower() {
    world.servers.forEach(this::crash);
  }

  private void cutPowerAndLoseDisk() {
    loseDisk(world.chance(0.5) ? master() : anyServer());
    cutPower();
  }

  private void cutPowerAndTearWrites() {
    cutPower();
    world.servers.stream()
        .filter(server -> server.verdict == Trust.VERIFIED)
        .forEach(server ->
            server.verdict = any(List.of(Trust.VERIFIED, Trust.UNCHECKED, Trust.UNCERTAIN)));
  }

  /** One machine loses confirmed writes that look like a torn end, or all but its position. */
  private void cutPowerAndDamageFiles() {
    SimulatedServer victim = world.chance(0.5) ? master() : anyServer();
    boolean areAllIntact =
        world.committed().voters().keySet().stream()
            .map(world::server)
            .noneMatch(it -> world.hasForgotten(it, it.disk));
    cutPowerAndTearWrites();
    if (world.committed().isServing()
        && world.committed().voters().size() > 2
        && areAllIntact
        && isNoneSick()
        && !victim.tail.isEmpty()) {
      Data disk = victim.disk;
      boolean isTruncated = world.chance(0.7);
      victim.isSick = true;
      victim.verdict = isTruncated ? Trust.UNCERTAIN : Trust.DAMAGED;
      victim.disk =
          isTruncated
              ? victim.tail.element()
              : new Data(disk.position(), new BitSet(), disk.recovered(), disk.history());
    }
  }

  private boolean isNoneSick() {
    return world.servers.stream().noneMatch(server -> server.isSick);
  }

  /** The disk becomes empty, or older than its floor. A majority of the disks always survives. */
  private void loseDisk(SimulatedServer server) {
    MasterRecord record = world.committed();
    long kept =
        record.voters().keySet().stream()
            .map(world::server)
            .filter(it -> it != server && !world.hasForgotten(it, it.disk))
            .count();
    if (kept >= record.majority() && record.isServing() && isNoneSick()) {
      crash(server);
      server.tail.clear();
      server.disk =
          server.earlierDisks.reversed().stream()
              .filter(disk -> world.hasForgotten(server, disk) && world.chance(0.3))
              .findFirst()
              .orElse(SimulatedServer.Data.EMPTY);
    }
  }

  private void changeMembers() {
    List<Integer> numbers = new ArrayList<>(IntStream.range(0, 5).boxed().toList());
    Collections.shuffle(numbers, world.random);
    world.setMembers(numbers.subList(0, 3 + world.random.nextInt(3)));
  }

  private int duration() {
    return 1 + world.random.nextInt(world.chance(0.5) ? 20 : 120);
  }

  private SimulatedServer master() {
    String master = world.committed().master();
    return master.isEmpty() ? anyServer() : world.server(master);
  }

  private SimulatedServer anyServer() {
    return world.servers.get(Integer.parseInt(any(world.members).value().substring(5)));
  }

  private SimulatedNode anyNode() {
    return any(world.nodes);
  }

  private <T> T any(List<T> all) {
    return all.get(world.random.nextInt(all.size()));
  }
}
