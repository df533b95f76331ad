package selaras.queue.paging;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import selaras.async.Background;
import selaras.async.Lull;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.queue.Partition;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;

/**
 * Runs the {@link TextBudget} and the {@link ThinPages} for the partitions that this node pages. It
 * looks at all of them at an interval, and at one that grows at once.
 */
public final class Pager implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Pager.class.getName());

  private static final int LOOKS_PER_DISSOLVING = 5;

  /** What is brought in at a time is so small a part of the budget. */
  private static final int BUDGET_PER_DISSOLVING = 4;

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

  private final TextBudget budget;
  private final ThinPages thinPages;
  private final Supplier<List<Partition>> partitions;
  private final Predicate<Partition> isPagedHere;
  private final Background background = Background.parallel();
  private final Set<Partition> grown = ConcurrentHashMap.newKeySet();
  private final Rounds steps = new Rounds(Task.PAGING, this::pause, this::step, background);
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

  public void start(Duration interval, Lull lull) {
    lull.repeat(background, Task.DEEP_QUEUES, interval, () -> Polling.get(this::lookAtAll));
    background.repeat(
        Task.THIN_PAGES, interval.multipliedBy(LOOKS_PER_DISSOLVING), this::dissolveThinPages);
  }

  /** Returns whether there are messages, whose place also depends on how fast they are consumed. */
  private boolean lookAtAll() {
    withPages = budget.lookAtOnly(partitions.get().stream().filter(isPagedHere).toList());
    steps.wakeAfter(Duration.ZERO);
    return budget.hasSeenMessages();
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
    steps.wakeAfter(Duration.ZERO);
  }

  private Duration pause() {
    return isFailing ? AFTER_FAILURE : Task.PAGING.pause();
  }

  /** Returns whether texts have moved. */
  private boolean step() {
    isFailing = true; // stays so if this throws
    for (Partition partition : List.copyOf(grown)) {
      grown.remove(partition);
      if (isPagedHere.test(partition)) {
        budget.lookIfAvailable(partition);
      }
    }
    boolean hasMoved = budget.makeRoom();
    isFailing = false;
    return hasMoved;
  }

  @Override
  public void close() {
    background.close();
  }
}
