package selaras.failover.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import selaras.cluster.NodeId;
import selaras.consensus.roles.Handicap;
import selaras.consensus.roles.MachineSnapshot;
import selaras.consensus.roles.RoleRule;

/**
 * A {@link FailoverSimulation} in which the rule also moves the leader. Faults first come and go,
 * while reports get lost and transfers fail. Then they stay, and both roles must settle on fit
 * machines.
 */
final class RoleSimulation {
  private static final int ROUNDS_PER_SECOND = 5;
  private static final int SETTLING_SECONDS = 120;

  /** Longer than any fixed pause of the rule. */
  private static final int STAY_SECONDS = 21;

  private final FailoverSimulation world;
  private final List<SimulatedMachine> machines = new ArrayList<>();

  /**
   * A node with a wrong clock may be unable to connect, or belong to a release that does not report
   * it.
   */
  private final boolean areWrongClocksMute;

  private SimulatedMachine leader;
  private boolean isTurbulent;
  private int roundsSinceFaults;
  private int handovers;

  RoleSimulation(long seed) {
    world = new FailoverSimulation(seed, Flaw.NONE);
    while (world.nodes.size() < world.size) {
      world.nodes.add(new SimulatedNode(world));
    }
    IntStream.range(0, world.size).forEach(n -> machines.add(new SimulatedMachine(world, n)));
    leader = machines.getFirst();
    areWrongClocksMute = world.chance(0.5);
    world.isHealing = true;
    world.awaitHealth();
  }

  /**
   * Gives the first machines one fault each, and returns the number of the one that ends up
   * leading.
   */
  int leaderAmong(Handicap... faults) {
    for (int n = 0; n < faults.length; n++) {
      machines.get(n).suffer(Set.of(faults[n]));
    }
    settle();
    return machines.indexOf(leader);
  }

  void run() {
    int changes = world.random.nextInt(3);
    isTurbulent = true;
    for (int left = changes; left > 0; left--) {
      dealFaults();
      pass(1 + world.random.nextInt(3));
    }
    isTurbulent = false;
    dealFaults();
    long before = moves();
    pass(3);
    world.withoutCalls(this::settle);
    require(moves() - before <= 12, "the roles have moved only a few times");
    if (changes == 0) { // otherwise the slowness may seem to follow the role, which then stays
      requireFastDisks();
    }
    world.awaitService();
  }

  private void dealFaults() {
    Map<SimulatedMachine, Set<Handicap>> dealt = new HashMap<>();
    machines.forEach(it -> dealt.put(it, EnumSet.noneOf(Handicap.class)));
    List<Handicap> deck =
        new ArrayList<>(List.of(Handicap.HANGING_DISK, Handicap.DAMAGED_LOG, Handicap.FEW_SERVERS));
    deck.removeIf(any -> world.chance(0.7));
    deck.addAll(Collections.nCopies(world.size / 2, Handicap.WRONG_CLOCK));
    deck.addAll(Collections.nCopies(world.random.nextInt(world.size + 1), Handicap.SLOW_DISK));
    SimulatedMachine spared = anyMachine();
    for (Handicap fault : deck) {
      SimulatedMachine victim = world.chance(0.25) ? leader : anyMachine();
      if (victim != spared || fault == Handicap.SLOW_DISK) {
        dealt.get(victim).add(fault);
      }
    }
    dealt.forEach(SimulatedMachine::suffer);
    if (world.chance(0.3)) {
      world.master().crash();
    }
    roundsSinceFaults = 0;
  }

  private void settle() {
    int quiet = 0;
    for (int second = 0; quiet < STAY_SECONDS; second++) {
      require(second < SETTLING_SECONDS, "both roles settle on fit machines");
      long before = moves();
      pass(1);
      boolean areFit =
          Set.of(Handicap.SLOW_DISK, Handicap.FEW_SERVERS).containsAll(leader.faults)
              && world.master().clockAheadMillis == 0;
      quiet = areFit && moves() == before ? quiet + 1 : 0;
    }
  }

  private void requireFastDisks() {
    List<SimulatedMachine> slow =
        machines.stream().filter(it -> it.has(Handicap.SLOW_DISK)).toList();
    if (slow.size() <= world.size / 2
        && machines.stream().anyMatch(it -> it.faults.isEmpty())
        && !leader.has(Handicap.FEW_SERVERS)) {
      require(
          slow.stream().noneMatch(it -> it == leader || it.server == world.master()),
          "both roles have left the slow disks");
    }
  }

  private void pass(int seconds) {
    for (int round = 0; round < seconds * ROUNDS_PER_SECOND; round++) {
      for (int tick = FailoverSimulation.ticks(1) / ROUNDS_PER_SECOND; tick > 0; tick--) {
        world.step();
      }
      roundsSinceFaults++;
      machines.forEach(this::review);
    }
  }

  private void review(SimulatedMachine machine) {
    MachineSnapshot now = machine.snapshot(machines, leader);
    if (now.report().isDueAfter(machine.sent)
        && !(areWrongClocksMute && machine.faults.equals(Set.of(Handicap.WRONG_CLOCK)))) {
      machine.sent = now.report();
      machines.stream()
          .filter(any -> !fails())
          .forEach(it -> it.reports.put(machine.id, machine.sent));
    }
    machine.rule.decide(now.ownHandicaps(), now.contenders(), now.now()).ifPresent(this::transfer);
  }

  private void transfer(RoleRule.Move move) {
    SimulatedMachine next =
        machines.get(world.members.indexOf(new NodeId(move.successor().orElseThrow())));
    boolean areClocksProbed = roundsSinceFaults > 2;
    require(
        !(areClocksProbed && move.cause() == Handicap.SLOW_DISK && next.has(Handicap.WRONG_CLOCK)),
        "a slow disk hands over to no wrong clock");
    if (!next.has(Handicap.HANGING_DISK) && !fails()) {
      leader = next;
      world.leader = next.node;
      handovers++;
    }
  }

  private boolean fails() {
    return isTurbulent && world.chance(0.15);
  }

  private long moves() {
    return handovers + world.committed().epoch();
  }

  private SimulatedMachine anyMachine() {
    return machines.get(world.random.nextInt(world.size));
  }

  private void require(boolean holds, String expected) {
    world.require(
        holds,
        "%s (%s leads, with the faults %s)"
            .formatted(expected, leader.id, machines.stream().map(it -> it.faults).toList()));
  }
}
