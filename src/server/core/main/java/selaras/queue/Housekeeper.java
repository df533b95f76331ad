package selaras.queue;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.async.Background;
import selaras.async.Lull;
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

  /** The first heartbeat usually tells the owners by then. */
  private static final Duration FIRST_SWEEP = Duration.ofMillis(100);

  private final QueueMaintenance maintenance;
  private final PartitionOwners owners;
  private final LiveNodes liveNodes;
  private final Background background = Background.parallel();
  private volatile List<Partition> all = List.of();
  private volatile List<Partition> owned = List.of();

  /** When each owned partition was last active, or taken over. */
  private volatile Map<Partition, Long> activeAt = Map.of();

  private int round;
  private long sweptAt = System.nanoTime();

  public Housekeeper(QueueMaintenance maintenance, PartitionOwners owners, LiveNodes liveNodes) {
    this.maintenance = maintenance;
    this.owners = owners;
    this.liveNodes = liveNodes;
  }

  public void start(Duration interval, Lull lull) {
    background.repeat(Task.NODE_HEARTBEAT, Duration.ZERO, interval, () -> announce(lull));
    lull.repeat(
        background, Task.QUEUE_SWEEP, FIRST_SWEEP, interval, () -> sweep(roundsDue(interval)));
  }

  /** A master that has lost its majority still answers the lull's probe, but no heartbeat. */
  private void announce(Lull lull) {
    try {
      liveNodes.announce();
    } catch (RuntimeException e) {
      lull.end();
      throw e;
    }
  }

  /** Counts the rounds that a sleep has skipped, too. */
  private int roundsDue(Duration interval) {
    long before = sweptAt;
    sweptAt = System.nanoTime();
    return Math.clamp((sweptAt - before) / interval.toNanos(), 1, ROUNDS_AT_REST);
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
   * Returns all partitions of the queues that may have been active within this time, and whose
   * first partition this node owns. That includes every queue with several partitions, since other
   * nodes watch some of them.
   */
  public List<Partition> activeWithin(Duration time) {
    long since = System.nanoTime() - time.toNanos();
    List<Partition> known = all;
    Map<Partition, Long> times = activeAt;
    Set<String> partitioned = new HashSet<>();
    known.stream().filter(it -> it.index() > 0).forEach(it -> partitioned.add(it.queue()));
    return known.stream()
        .filter(it -> {
          Long at = times.get(new Partition(it.queue(), 0));
          return at != null && (at - since >= 0 || partitioned.contains(it.queue()));
        })
        .toList();
  }

  /**
   * Processes each active partition that this node owns once. It stops early only if the whole
   * store is unavailable.
   *
   * @param rounds for how many rounds the resting partitions take their turns
   * @return whether a partition is active or being deleted, and so may have a deadline
   */
  boolean sweep(int rounds) {
    all = Gaps.allowed().read("catalog", () -> Polling.get(maintenance::partitions)).orElse(all);
    List<Partition> mine = all.stream().filter(owners::isOwnedHere).toList();
    owned = mine;
    Set<Partition> active = activeAmong(mine);
    List<Partition> due =
        mine.stream().filter(it -> active.contains(it) || hasTurn(it, rounds)).toList();
    round = (round + rounds) % ROUNDS_AT_REST;
    Set<String> busy = new HashSet<>();
    var isDeleting = new AtomicBoolean();
    Sweep.steps(
        () ->
            Sweep.each(
                Polling.get(() -> maintenance.skim(due)), partition -> sweep(partition, busy)),
        () -> isDeleting.set(maintenance.finishDeletions(owners::isOwnedHere)));
    return !active.isEmpty() || isDeleting.get();
  }

  private boolean hasTurn(Partition resting, int rounds) {
    return Math.floorMod(resting.hashCode() - (long) round, ROUNDS_AT_REST) < rounds;
  }

  private Set<Partition> activeAmong(List<Partition> mine) {
    Set<Partition> active = new HashSet<>(Polling.get(() -> maintenance.active(mine)));
    long now = System.nanoTime();
    Map<Partition, Long> times = new HashMap<>();
    mine.forEach(it -> times.put(it, active.contains(it) ? now : activeAt.getOrDefault(it, now)));
    activeAt = times;
    return active;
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
