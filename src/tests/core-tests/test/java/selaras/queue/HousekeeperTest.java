package selaras.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.async.Lull;
import selaras.cluster.NodeId;

class HousekeeperTest {
  private static final NodeId ONE = new NodeId("node-1");
  private static final NodeId TWO = new NodeId("node-2");

  /** A queue with a backlog of due messages, of which each call moves ten. */
  private static class Backlog implements QueueMaintenance {
    final List<Partition> calls = new ArrayList<>();
    List<Partition> finished = List.of();
    int due;

    @Override
    public List<Partition> partitions() {
      return IntStream.range(0, 50).mapToObj(i -> new Partition("queue", i)).toList();
    }

    @Override
    public int sweep(Partition partition) {
      calls.add(partition);
      int moved = Math.min(10, due);
      due -= moved;
      return moved;
    }

    @Override
    public boolean finishDeletions(Predicate<Partition> mine) {
      finished = partitions().stream().filter(mine).toList();
      return false;
    }
  }

  @Test
  void sweep_twoNodes_eachPartitionSweptByExactlyOne() {
    Backlog leases = new Backlog();

    sweep(leases, ONE);
    int first = leases.calls.size();
    sweep(leases, TWO);

    assertThat(first).isBetween(5, 45);
    assertThat(leases.calls).doesNotHaveDuplicates().hasSize(50);
    assertThat(leases.finished).isEqualTo(leases.calls.subList(first, 50));
  }

  @Test
  void sweep_backlog_drainedInRounds() {
    Backlog leases = new Backlog();
    leases.due = 95;

    sweep(leases, ONE);

    assertThat(leases.due).isZero();
  }

  @Test
  void sweep_endlessBacklog_bounded() {
    Backlog leases = new Backlog();
    leases.due = Integer.MAX_VALUE;

    sweep(leases, ONE);

    assertThat(leases.calls).hasSizeLessThan(50 * 25);
  }

  @Test
  void sweep_oneQueueBusy_triesItOnceAndSweepsTheOthers() {
    Backlog leases =
        new Backlog() {
          @Override
          public List<Partition> partitions() {
            return IntStream.range(0, 100)
                .mapToObj(i -> new Partition(i % 2 == 0 ? "hot" : "cold", i / 2))
                .toList();
          }

          @Override
          public int sweep(Partition partition) {
            int moved = super.sweep(partition);
            if (partition.queue().equals("hot")) {
              throw new QueueBusyException("hot");
            }
            return moved;
          }
        };

    sweep(leases, ONE);
    sweep(leases, TWO);

    assertThat(leases.calls).filteredOn(call -> call.queue().equals("hot")).hasSize(2);
    assertThat(leases.calls).filteredOn(call -> call.queue().equals("cold")).hasSize(50);
  }

  @Test
  void sweep_onePartitionDamaged_sweepsTheOthersAndReportsIt() {
    Backlog leases =
        new Backlog() {
          @Override
          public int sweep(Partition partition) {
            super.sweep(partition);
            if (calls.size() == 1) {
              throw new IllegalStateException("a key is missing");
            }
            return 0;
          }
        };

    assertThatThrownBy(() -> sweep(leases, ONE)).hasMessage(leases.calls.get(0) + " is damaged");

    assertThat(leases.finished).hasSizeGreaterThan(1).isEqualTo(leases.calls);
  }

  @Test
  void sweep_restingPartitions_eachTakesOneTurnInSixtyRounds_evenIfASleepSkipsSome() {
    Backlog resting =
        new Backlog() {
          @Override
          public List<Partition> active(List<Partition> partitions) {
            return List.of();
          }
        };
    LiveNodes nodes = new BothAlive();
    try (var housekeeper = new Housekeeper(resting, new PartitionOwners(ONE, nodes), nodes)) {
      for (int rounds : List.of(1, 30, 1, 28)) {
        assertThat(housekeeper.sweep(rounds)).as("has a deadline").isFalse();
      }

      assertThat(resting.calls)
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(housekeeper.owned());
    }
  }

  @Test
  void sweep_whileARestingQueueIsBeingDeleted_hasADeadline() {
    Backlog deleted =
        new Backlog() {
          @Override
          public List<Partition> active(List<Partition> partitions) {
            return List.of();
          }

          @Override
          public boolean finishDeletions(Predicate<Partition> mine) {
            return true;
          }
        };
    LiveNodes nodes = new BothAlive();
    try (var housekeeper = new Housekeeper(deleted, new PartitionOwners(ONE, nodes), nodes)) {
      assertThat(housekeeper.sweep(1)).isTrue();
    }
  }

  private static void sweep(QueueMaintenance leases, NodeId self) {
    PartitionOwners owners = new PartitionOwners(self, new BothAlive());
    try (Housekeeper housekeeper = new Housekeeper(leases, owners, new BothAlive())) {
      housekeeper.sweep(1);
    }
  }

  @Test
  void sweeps_continueWhileTheHeartbeatHangs() throws InterruptedException {
    CountDownLatch sweeps = new CountDownLatch(3);
    CompletableFuture<Void> response = new CompletableFuture<>();
    LiveNodes silent =
        new BothAlive() {
          @Override
          public void announce() {
            response.join();
          }
        };
    Backlog leases =
        new Backlog() {
          @Override
          public boolean finishDeletions(Predicate<Partition> mine) {
            sweeps.countDown();
            return false;
          }
        };

    try (var housekeeper = new Housekeeper(leases, new PartitionOwners(ONE, silent), silent)) {
      housekeeper.start(Duration.ofMillis(1), Lull.never());
      assertThat(sweeps.await(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      response.complete(null);
    }
  }

  @Test
  void queueWithSeveralPartitions_alwaysCountsAsActive_atOneNode() {
    LiveNodes nodes = new BothAlive();
    List<Partition> active = new ArrayList<>();
    for (NodeId self : List.of(ONE, TWO)) {
      try (var keeper = new Housekeeper(new Backlog(), new PartitionOwners(self, nodes), nodes)) {
        keeper.sweep(1);
        active.addAll(keeper.activeWithin(Duration.ZERO));
      }
    }

    assertThat(active).isEqualTo(new Backlog().partitions());
  }

  @Test
  void close_leavesOnce() throws InterruptedException {
    List<String> said = new CopyOnWriteArrayList<>();
    CountDownLatch left = new CountDownLatch(1);
    LiveNodes liveNodes =
        new BothAlive() {
          @Override
          public void leave() {
            said.add("gone");
            left.countDown();
          }
        };
    PartitionOwners owners = new PartitionOwners(ONE, liveNodes);
    Housekeeper housekeeper = new Housekeeper(new Backlog(), owners, liveNodes);
    housekeeper.start(Duration.ofMillis(1), Lull.never());
    housekeeper.close();
    housekeeper.close();
    assertThat(left.await(10, TimeUnit.SECONDS)).isTrue();
    assertThat(said).containsExactly("gone");
  }

  private static class BothAlive implements LiveNodes {
    @Override
    public void announce() {}

    @Override
    public void leave() {}

    @Override
    public Set<NodeId> get() {
      return Set.of(ONE, TWO);
    }
  }
}
