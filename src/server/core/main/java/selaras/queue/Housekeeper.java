package selaras.queue;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.store.outage.Sweep;

/**
 * A periodic task that makes messages ready again when their lease or delay has ended, in the
 * partitions that this node owns. Each consume call does the same first. So this task only keeps
 * statistics and dead letters up to date in queues without consumers, and correctness never depends
 * on it. It also finishes deletions of queues that another node began and did not finish.
 *
 * <p>At the same interval, and however long a sweep takes, it sends a heartbeat of this node, so
 * that other nodes take over the partitions of a node that has stopped.
 */
public final class Housekeeper implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Housekeeper.class.getName());

  /**
   * The maximum number of repeated calls for one partition in one sweep, so that a huge backlog
   * does not starve the other partitions.
   */
  private static final int ROUNDS_PER_SWEEP = 20;

  /** A resting partition is still swept once in this many rounds, to find damage. */
  private static final int ROUNDS_AT_REST = 60;

  private static final long JUST_NANOS = Duration.ofMillis(100).toNanos();

  private final QueueMaintenance maintenance;
  private final PartitionOwners owners;
  private final LiveNodes liveNodes;
  private final Background background = Background.parallel();
  private volatile List<Partition> all = List.of();
  private volatile List<Partition> owned = List.of();

  /** When each owned partition was last active, or taken over. */
  private volatile Map<Partition, Long> activeAt = Map.of();

  private volatile long confirmedAt = System.nanoTime() - JUST_NANOS;
  private volatile boolean isAnnouncing;
  private int round;

  public Housekeeper(QueueMaintenance maintenance, PartitionOwners owners, LiveNodes liveNodes) {
    this.maintenance = maintenance;
    this.owners = owners;
    this.liveNodes = liveNodes;
  }

  public void start(Duration interval) {
    Rounds sweeps =
        background.standby(
            Task.QUEUE_SWEEP,
            interval,
            () -> {
              sweep();
              return isAnnouncing;
            });
    background.repeat(Task.NODE_HEARTBEAT, Duration.ZERO, interval, () -> announce(sweeps));
  }

  /**
   * A sweep follows each heartbeat. Sweeps continue without a slow one, since the other masters of
   * a Redis Cluster may be healthy.
   */
  private void announce(Rounds sweeps) {
    long start = System.nanoTime();
    Runnable wake = () -> sweeps.wakeAfter(Duration.ZERO);
    isAnnouncing = true;
    Future<?> ifSlow = background.after(Duration.ofNanos(JUST_NANOS), wake);
    try {
      liveNodes.announce();
      confirmedAt = start;
    } finally {
      isAnnouncing = false;
      ifSlow.cancel(false);
      wake.run();
    }
  }

  /** A heartbeat that has just been confirmed saves this reading a confirmation of its own. */
  private List<Partition> readCatalog() {
    long at = confirmedAt;
    return System.nanoTime() - at < JUST_NANOS
        ? maintenance.partitionsAsOf(at)
        : maintenance.partitions();
  }

  /** Returns the partitions of all queues in the latest sweep. */
  public List<Partition> all() {
    return all;
  }

  /** Returns the partitions that this node owned in the latest sweep. */
  public List<Partition> owned() {
    return owned;
  }

  /**
   * Returns the owned partitions whose queues may have been active within this time. That includes
   * every queue with several partitions, since other nodes watch some of them.
   */
  public List<Partition> activeWithin(Duration time) {
    long since = System.nanoTime() - time.toNanos();
    Set<String> partitioned = new HashSet<>();
    all.stream().filter(it -> it.index() > 0).forEach(it -> partitioned.add(it.queue()));
    return activeAt.entrySet().stream()
        .filter(it -> it.getValue() - since >= 0 || partitioned.contains(it.getKey().queue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Processes each active partition that this node owns once. It stops early only if the whole
   * store is unavailable.
   */
  void sweep() {
    all = Gaps.allowed().read("catalog", this::readCatalog).orElse(all);
    List<Partition> mine = all.stream().filter(owners::isOwnedHere).toList();
    owned = mine;
    List<Partition> due = dueAmong(mine);
    Set<String> busy = new HashSet<>();
    Sweep.steps(
        () ->
            Sweep.each(
                Polling.get(() -> maintenance.skim(due)), partition -> sweep(partition, busy)),
        () -> maintenance.finishDeletions(owners::isOwnedHere));
  }

  private List<Partition> dueAmong(List<Partition> mine) {
    Set<Partition> active = new HashSet<>(Polling.get(() -> maintenance.active(mine)));
    long now = System.nanoTime();
    Map<Partition, Long> times = new HashMap<>();
    mine.forEach(it -> times.put(it, active.contains(it) ? now : activeAt.getOrDefault(it, now)));
    activeAt = times;
    round = (round + 1) % ROUNDS_AT_REST;
    return mine.stream()
        .filter(it -> active.contains(it) || Math.floorMod(it.hashCode(), ROUNDS_AT_REST) == round)
        .toList();
  }

  private void sweep(Partition partition, Set<String> busy) {
    try {
      if (!busy.contains(partition.queue()) && !drain(partition)) {
        busy.add(partition.queue());
      }
    } catch (StoreUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new IllegalStateException(partition + " is damaged", e);
    }
  }

  /**
   * Makes the due messages of a partition ready again. Returns false if the queue is busy, which
   * then applies to all its partitions.
   */
  private boolean drain(Partition partition) {
    try {
      int rounds = 0;
      while (Polling.get(() -> maintenance.sweep(partition)) > 0 && rounds < ROUNDS_PER_SWEEP) {
        rounds++;
      }
      return true;
    } catch (QueueBusyException e) {
      // consume calls on this queue make due messages ready themselves, and the other queues must
      // not wait
      LOG.log(Level.DEBUG, "{0} is busy", partition);
      return false;
    }
  }

  /**
   * Stops the sweeps, and announces without blocking that this node leaves, so that other nodes
   * take over its partitions.
   */
  @Override
  public void close() {
    background.closeWith(this::leave);
  }

  private void leave() {
    try {
      liveNodes.leave();
    } catch (RuntimeException e) {
      LOG.log(
          Level.DEBUG,
          "this node could not announce that it leaves; the others will notice its silence",
          e);
    }
  }
}
