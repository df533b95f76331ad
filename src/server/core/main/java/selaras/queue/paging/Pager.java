package selaras.queue.paging;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import selaras.async.RepeatedTask;
import selaras.async.ReportedFailure;
import selaras.queue.Partition;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;

/**
 * Runs the {@link TextBudget} and the {@link ThinPages} for the partitions that this node pages. It
 * looks at all of them at an interval, and at one that grows at once.
 */
public final class Pager implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Pager.class.getName());

  /** One looks at all partitions, one dissolves thin pages, and one waits for the disks. */
  private static final int THREADS = 3;

  private static final int LOOKS_PER_DISSOLVING = 5;

  /** What is brought in at a time is so small a part of the budget. */
  private static final int BUDGET_PER_DISSOLVING = 4;

  private static final Duration BETWEEN_STEPS = Duration.ofMillis(5);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

  private final TextBudget budget;
  private final ThinPages thinPages;
  private final Supplier<List<Partition>> partitions;
  private final Predicate<Partition> isPagedHere;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          THREADS, Thread.ofPlatform().daemon().name("selaras-pager-", 1).factory());
  private final Set<Partition> grown = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isStepDue = new AtomicBoolean();
  private volatile Set<Partition> withPages = Set.of();
  private boolean isFailing;

  /**
   * @param partitions returns those of all queues, perhaps without the newest ones
   * @param isPagedHere may block
   */
  public Pager(
      TextBudget budget,
      ThinPages thinPages,
      Supplier<List<Partition>> partitions,
      Predicate<Partition> isPagedHere) {
    this.budget = budget;
    this.thinPages = thinPages;
    this.partitions = partitions;
    this.isPagedHere = isPagedHere;
  }

  public void start(Duration interval) {
    RepeatedTask.every(
        interval, "the search for deep queues", () -> Polling.run(this::lookAtAll), threads);
    RepeatedTask.every(
        interval.multipliedBy(LOOKS_PER_DISSOLVING),
        "the merging of thin pages",
        this::dissolveThinPages,
        threads);
  }

  private void lookAtAll() {
    withPages = budget.lookAtOnly(partitions.get().stream().filter(isPagedHere).toList());
    stepAfter(Duration.ZERO);
  }

  private void dissolveThinPages() {
    Set<Partition> all = withPages;
    thinPages.retain(all);
    Map<String, Long> usedByMaster = new HashMap<>();
    for (Partition partition : all) {
      String master = budget.masterOf(partition);
      long left =
          Math.ceilDiv(budget.budgetForReturns(master), BUDGET_PER_DISSOLVING)
              - usedByMaster.getOrDefault(master, 0L);
      try {
        usedByMaster.merge(master, thinPages.dissolveIdle(partition, left), Long::sum);
      } catch (StoreUnavailableException e) { // a lost page stops only its own partition
        LOG.log(Level.DEBUG, "the thin pages of " + partition + " stay", e);
      }
    }
  }

  /** Takes the news that a partition of any node has grown. Does not block. */
  public void noteGrowth(Partition partition) {
    grown.add(partition);
    stepAfter(Duration.ZERO);
  }

  /** At most one step is scheduled or running. */
  private void stepAfter(Duration pause) {
    try {
      if (isStepDue.compareAndSet(false, true)) {
        threads.schedule(this::step, pause.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (RejectedExecutionException e) {
      LOG.log(Level.DEBUG, "the pager has been closed", e);
    }
  }

  private void step() {
    boolean hasMoved = false;
    try {
      for (Partition partition : List.copyOf(grown)) {
        grown.remove(partition);
        if (isPagedHere.test(partition)) {
          budget.lookIfAvailable(partition);
        }
      }
      hasMoved = budget.makeRoom();
      isFailing = false;
    } catch (RuntimeException | Error e) {
      LOG.log(
          isFailing || threads.isShutdown() || !ReportedFailure.needsWarning(e)
              ? Level.DEBUG
              : Level.WARNING,
          "paging failed, and will be retried: {0}",
          e.getMessage());
      isFailing = true;
    }
    Duration pause = isFailing ? AFTER_FAILURE : BETWEEN_STEPS;
    if (isFailing || hasMoved) {
      threads.schedule(this::step, pause.toMillis(), TimeUnit.MILLISECONDS);
      return;
    }
    isStepDue.set(false);
    if (!grown.isEmpty()) {
      stepAfter(pause);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
