package selaras.failover.rules;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import selaras.failover.rules.SimulatedServer.Ailment;

/**
 * What an operator or a machine does to a healthy cluster. Afterwards the cluster must be healthy
 * again, and the master must not have changed more often than the act explains.
 */
enum OrdinaryAct {
  CUT_POWER_WITH_ONE_NEWER(1) {
    @Override
    void perform(FailoverSimulation world) {
      upgrade(world, world.anyReplica());
      world.withoutCalls(() -> world.pass(1));
      world.servers.forEach(SimulatedServer::crash);
    }
  },

  /** Only the newer server may win until the former master returns. */
  CUT_POWER_AND_START_THE_NEWER_FIRST(3) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer newer = world.anyReplica();
      upgrade(world, newer);
      List<SimulatedServer> behind =
          world.replicas().stream().filter(it -> it != newer).limit(world.size / 2).toList();
      behind.forEach(server -> world.stall(server, FailoverSimulation.ticks(1)));
      world.pass(1);
      world.servers.forEach(SimulatedServer::crash);
      world.servers.stream()
          .filter(server -> server != newer && !behind.contains(server))
          .forEach(server -> world.stall(server, FailoverSimulation.ticks(10)));
      world.pass(10);
      world.require(world.restarts == 0, "no server has dropped its data");
    }
  },

  /** A leader of an earlier release has let the replicas try to read a newer master. */
  LOSE_MASTER_AFTER_FAILED_COPIES(1) {
    @Override
    void perform(FailoverSimulation world) {
      world.replicas().forEach(SimulatedServer::failCopy);
      world.master().crash();
      world.master().disk = SimulatedServer.Data.EMPTY;
    }
  },

  UPGRADE_ONE_AFTER_THE_OTHER(5) {
    @Override
    void perform(FailoverSimulation world) {
      for (SimulatedServer server : world.servers.subList(0, world.size)) {
        if (server == world.master()) {
          world.write(world.committed().electing("a node stops"));
          world.awaitService();
        }
        upgrade(world, server);
      }
    }
  },

  EMPTY_DISK_OF_THE_LAST_OLD_SERVER(1) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer old = world.master();
      world.replicas().forEach(server -> upgrade(world, server));
      old.crash();
      old.disk = SimulatedServer.Data.EMPTY;
      world.pass(20);
      world.require(world.restarts <= 1, "an empty disk is loaded once at most");
    }
  },

  ADD_SLUGGISH_MEMBER(1) {
    @Override
    void perform(FailoverSimulation world) {
      world.afflict(world.servers.get(world.size), Ailment.SLUGGISH, FOR_EVER);
      world.setMembers(IntStream.rangeClosed(0, world.size).boxed().toList());
    }
  },

  REMOVE_MEMBER_OF_MASTER(1) {
    @Override
    void perform(FailoverSimulation world) {
      int leaving = world.servers.indexOf(world.master());
      world.setMembers(IntStream.range(0, world.size).filter(it -> it != leaving).boxed().toList());
    }
  },

  CORRECT_SETTING_DURING_ELECTION(1) {
    @Override
    void perform(FailoverSimulation world) {
      int ticks = FailoverSimulation.ticks(4);
      world.servers.forEach(server -> world.afflict(server, Ailment.WRONG_SETTING, ticks));
      world.write(world.committed().electing("a setting is wrong"));
      world.pass(4);
    }
  },

  SLOW_DOWN_DISK_OF_MASTER(1) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer slow = world.master();
      world.afflict(slow, Ailment.SLOW_DISK, FOR_EVER);
      world.pass(12);
      world.require(world.master() != slow, "the slow master has handed over");
    }
  },

  SLOW_DOWN_ALL_DISKS(0) {
    @Override
    void perform(FailoverSimulation world) {
      world.servers.forEach(server -> world.afflict(server, Ailment.SLOW_DISK, FOR_EVER));
    }
  },

  OVERLOAD_DISK_OF_EACH_MASTER(2) {
    @Override
    void perform(FailoverSimulation world) {
      for (int second = 0; second < 45; second++) {
        SimulatedServer loaded = world.master();
        world.pass(1);
        world.afflict(loaded, Ailment.SLOW_DISK, FailoverSimulation.ticks(2));
      }
    }
  },

  RESTART_REPLICAS_OF_MASTER_THAT_CANNOT_COPY(1) {
    @Override
    void perform(FailoverSimulation world) {
      world.afflict(world.master(), Ailment.CANNOT_SEND_COPIES, FOR_EVER);
      world.replicas().forEach(SimulatedServer::crash);
    }
  },

  CUT_POWER_WITH_HALF_FULL_DISKS(3) {
    @Override
    void perform(FailoverSimulation world) {
      world.servers.forEach(server -> server.isHalfFull = true);
      world.servers.forEach(SimulatedServer::crash);
    }
  },

  /** The servers that return first are only just a majority, so each of their disks is needed. */
  CUT_POWER_WITH_HALF_FULL_DISKS_AND_RETURN_LATE(8) {
    @Override
    void perform(FailoverSimulation world) {
      List<SimulatedServer> all = world.servers.subList(0, world.size);
      all.forEach(server -> server.isHalfFull = true);
      all.forEach(SimulatedServer::crash);
      all.stream()
          .skip(world.size / 2 + 1)
          .forEach(server -> world.stall(server, FailoverSimulation.ticks(10)));
      world.pass(9);
      world.require(world.emptyings == 0, "no server has given up its files");
    }
  },

  /** The replicas still follow the master, which has lost its disk. */
  RECOVER_FROM_THE_FORMER_MASTER(3) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer master = world.master();
      world.replicas().forEach(server -> world.hideFromNodes(server, 12));
      master.crash();
      master.disk = SimulatedServer.Data.EMPTY;
      world.recoverFrom(master);
      world.pass(10);
    }
  },

  /** A replica still follows the former master, which by then is a replica of the new one. */
  RECOVER_FROM_A_REPLICA_THAT_IS_BEHIND(4) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer behind = world.replicas().getFirst();
      SimulatedServer hidden = world.replicas().getLast();
      world.stall(List.of(behind, world.master()), FailoverSimulation.ticks(10));
      world.pass(1);
      world.hideFromNodes(hidden, 15);
      world.recoverFrom(behind);
      world.pass(12);
    }
  },

  RECOVER_AND_STOP_A_NODE_OF_THE_FORMER_RELEASE(4) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer master = world.master();
      master.crash();
      master.disk = SimulatedServer.Data.EMPTY;
      world.recoverFrom(master);
      world.handOverAsFormerRelease();
      master.crash();
      world.pass(10);
    }
  },

  /**
   * Each server that returns may take a change of the voters, and none waits for an earlier one.
   */
  RECOVER_TWICE_AND_RETURN_ONE_BY_ONE(8) {
    @Override
    void perform(FailoverSimulation world) {
      for (int recovery = 0; recovery < 2; recovery++) {
        List<SimulatedServer> others = world.replicas();
        SimulatedServer master = world.master();
        master.crash();
        master.disk = SimulatedServer.Data.EMPTY;
        world.recoverFrom(master);
        others.forEach(server -> world.stall(server, FOR_EVER));
        for (SimulatedServer server : others) {
          world.pass(4);
          world.stall(server, 0);
        }
        world.await(6, world::isHealthy, "all servers vote");
      }
    }
  },

  /** The servers of a recovered cluster were emptied for a new one, but not restarted. */
  RESTART_REPLICAS_WITH_GUARDS_OF_AN_EARLIER_LOG(0) {
    @Override
    void perform(FailoverSimulation world) {
      world.servers.forEach(server -> server.guard = 9);
      world.replicas().forEach(SimulatedServer::crash);
    }
  },

  CUT_POWER_AGAIN_WHILE_HALF_FULL_DISKS_ARE_FILLED(6) {
    @Override
    void perform(FailoverSimulation world) {
      CUT_POWER_WITH_HALF_FULL_DISKS.perform(world);
      world.await(15, () -> world.emptyings > 0, "a server is emptied");
      world.servers.forEach(SimulatedServer::crash);
    }
  },

  CUT_POWER_WITH_TORN_ENDS(1) {
    @Override
    void perform(FailoverSimulation world) {
      world.servers.forEach(SimulatedServer::crash);
      world.servers.forEach(server -> server.verdict = Trust.UNCERTAIN);
    }
  },

  CUT_POWER_WITH_TORN_ENDS_AND_LOSE_A_DISK(1) {
    @Override
    void perform(FailoverSimulation world) {
      CUT_POWER_WITH_TORN_ENDS.perform(world);
      world.master().disk = SimulatedServer.Data.EMPTY;
    }
  },

  ROLL_BACK_A_MACHINE(1) {
    @Override
    void perform(FailoverSimulation world) {
      rollBack(world, 0);
    }
  },

  /** The cluster reuses the number of the returning servers' epoch. */
  ROLL_BACK_A_MACHINE_BY_ONE_EPOCH(2) {
    @Override
    void perform(FailoverSimulation world) {
      rollBack(world, 1);
    }
  },

  ROLL_BACK_A_MACHINE_BY_THREE_EPOCHS(4) {
    @Override
    void perform(FailoverSimulation world) {
      rollBack(world, 3);
    }
  },

  /** It arrives between two probes, while the majority needs that server. */
  DELAY_AN_OPENING_UNTIL_THE_MASTER_IS_A_REPLICA(1) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer former = world.master();
      int connection = former.window.take();
      world.stall(former, FailoverSimulation.ticks(5));
      world.pass(5);
      world.awaitHealth();
      int second = FailoverSimulation.ticks(1);
      world.nodes.forEach(node -> world.stall(List.of("probes", node), second));
      world.replicas().stream()
          .filter(server -> server != former)
          .limit(world.size / 2)
          .forEach(server -> world.stall(server, second));
      former.window.open(connection, world.flaw);
    }
  },

  CUT_POWER_WITH_ONE_THAT_CANNOT_BE_STEERED(2) {
    @Override
    void perform(FailoverSimulation world) {
      SimulatedServer stubborn = world.anyReplica();
      world.afflict(stubborn, Ailment.REFUSES_ROLES, FOR_EVER);
      world.servers.forEach(SimulatedServer::crash);
      world.awaitService();
      world.afflict(stubborn, Ailment.REFUSES_ROLES, 0);
    }
  };

  private static final int FOR_EVER = 1_000_000;

  final int changesMax;

  OrdinaryAct(int changesMax) {
    this.changesMax = changesMax;
  }

  abstract void perform(FailoverSimulation world);

  private static void upgrade(FailoverSimulation world, SimulatedServer server) {
    server.upgrade(Situations.NEW);
    world.awaitHealth();
  }

  /** The master's disk and log go back while a minority lags and the current copies are paused. */
  private static void rollBack(FailoverSimulation world, int lostEpochs) {
    SimulatedServer victim = world.master();
    List<SimulatedServer> lagging = world.replicas().subList(0, world.size / 2);
    List<SimulatedServer> current = world.replicas().subList(world.size / 2, world.size - 1);
    lagging.forEach(SimulatedServer::crash);
    lagging.forEach(server -> world.stall(server, FOR_EVER));
    SimulatedServer.Data image = victim.disk;
    MasterRecord logged = world.committed();
    for (int epoch = 0; epoch < lostEpochs; epoch++) {
      world.write(world.committed().electing("a node stops"));
      world.awaitService();
    }
    world.pass(2);
    BitSet lost = (BitSet) world.acknowledged.clone();
    current.forEach(server -> world.stall(server, FailoverSimulation.ticks(8)));
    victim.crash();
    victim.disk = image;
    world.rollBackLog(logged);
    lagging.forEach(server -> world.stall(server, 0));
    current.forEach(server -> world.hideFromNodes(server, 10));
    world.pass(14);
    world.require(world.hasRollbackAlarm, "the alarm is raised");
    world.require(
        current.stream()
            .flatMap(server -> server.saved.stream())
            .anyMatch(data -> data.includes(lost)),
        "the lost writes are saved");
    world.await(5, () -> world.master().isGuardRelaxed, "the guard is relaxed");
  }
}
