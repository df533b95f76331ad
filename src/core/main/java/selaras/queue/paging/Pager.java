package selaras.queue.paging;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import selaras.async.RepeatedTask;
import selaras.queue.Partition;

/**
 * Runs a {@link PartitionPager} for each deep partition that this node owns. It looks at all of its
 * partitions at an interval, and at one that grows at once. It follows a deep one closely for as
 * long as that one changes.
 */
public final class Pager implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Pager.class.getName());

  /** One thread looks for deep partitions while the others wait for disks. */
  private static final int THREADS = 4;

  private static final Duration BETWEEN_STEPS = Duration.ofMillis(20);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

  /** After so many steps without a change, a partition waits for the next look at all of them. */
  private static final int MAX_IDLE_STEPS = 10;

  private final PartitionPager.Parts parts;
  private final Supplier<List<Partition>> owned;
  private final Predicate<Partition> isOwned;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          THREADS, Thread.ofPlatform().daemon().name("selaras-pager-", 1).factory());
  private final Map<Partition, Worker> workers = new ConcurrentHashMap<>();
  private final Set<Partition> grown = ConcurrentHashMap.newKeySet();

  /**
   * @param owned returns the partitions of this node, perhaps without the newest ones
   */
  public Pager(
      PartitionPager.Parts parts, Supplier<List<Partition>> owned, Predicate<Partition> isOwned) {
    this.parts = parts;
    this.owned = owned;
    this.isOwned = isOwned;
  }

  public void start(Duration interval) {
    RepeatedTask.every(interval, "the search for deep queues", this::findDeep, threads);
  }

  private void findDeep() {
    workers.keySet().removeIf(isOwned.negate());
    Set<Partition> all = new HashSet<>(owned.get());
    all.addAll(workers.keySet());
    all.forEach(partition -> lookAt(partition, true));
  }

  /** Takes the news that a partition of any node has grown. Does not block. */
  public void noteGrowth(Partition partition) {
    if (isOwned.test(partition) && !threads.isShutdown() && grown.add(partition)) {
      threads.execute(
          () -> {
            grown.remove(partition);
            lookAt(partition, false); // if this fails, the next look at all of them reports it
          });
    }
  }

  private void lookAt(Partition partition, boolean isThorough) {
    if (PartitionPager.isDeep(partition, parts.catalog().depth(partition), parts.rules())) {
      workers.computeIfAbsent(partition, Worker::new).wake(isThorough);
    } else {
      workers.remove(partition);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  /** The steps of one partition, of which at most one is scheduled or running. */
  private final class Worker implements Runnable {
    private final Partition partition;
    private final PartitionPager pager;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final AtomicBoolean isThoroughDue = new AtomicBoolean();
    private int idleSteps;
    private boolean isFailing;

    Worker(Partition partition) {
      this.partition = partition;
      this.pager = new PartitionPager(partition, parts);
    }

    void wake(boolean isThorough) {
      isThoroughDue.compareAndSet(false, isThorough);
      if (isScheduled.compareAndSet(false, true)) {
        runAfter(Duration.ZERO);
      }
    }

    @Override
    public void run() {
      if (workers.get(partition) != this) {
        return;
      }
      try {
        idleSteps = pager.step(isThoroughDue.getAndSet(false)) ? 0 : idleSteps + 1;
        isFailing = false;
      } catch (RuntimeException | Error e) {
        LOG.log(
            isFailing || threads.isShutdown() ? Level.DEBUG : Level.WARNING,
            "the paging of {0} failed, and will be retried: {1}",
            partition,
            e.getMessage());
        isFailing = true;
      }
      if (isFailing || idleSteps < MAX_IDLE_STEPS) {
        runAfter(isFailing ? AFTER_FAILURE : BETWEEN_STEPS);
      } else {
        isScheduled.set(false);
      }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a step reports its own failure
    private void runAfter(Duration pause) {
      if (!threads.isShutdown()) {
        threads.schedule(this, pause.toMillis(), TimeUnit.MILLISECONDS);
      }
    }
  }
}
