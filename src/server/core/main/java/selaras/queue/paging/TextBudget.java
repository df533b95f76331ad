package selaras.queue.paging;

import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import selaras.queue.Partition;
import selaras.queue.paging.PageCatalog.Depth;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;

/**
 * Keeps the message bodies and the job history of all partitions of each master within one budget.
 * The coldest go first: history, and the bodies that their consumers would take longest to reach.
 * What it remembers only saves work.
 *
 * <p>Any thread may {@link #look}, and one at a time may {@link #makeRoom}.
 */
public final class TextBudget {
  private static final System.Logger LOG = System.getLogger(TextBudget.class.getName());

  /** The entry of a page takes about 300 bytes of Redis, so a smaller one is hardly a gain. */
  private static final int MIN_PAGE_BYTES = 4 << 10;

  /** After so many pages of one partition, the choice is made again with new figures. */
  private static final int PAGES_PER_TURN = 32;

  private static final Duration RETRY_STUCK_AFTER = Duration.ofSeconds(10);

  /** Results usually wait only for their notices to be carried. */
  private static final Duration RETRY_HISTORY_AFTER = Duration.ofMillis(200);

  private static final Duration RATE_WINDOW = Duration.ofSeconds(1);

  /**
   * @param deliveredBefore the deliveries when the rate was last measured
   * @param perSecond that rate
   */
  private record Seen(Depth depth, long deliveredBefore, long measuredAt, double perSecond) {
    /** Returns for how many seconds its texts would stay. An idle one counts by its size. */
    double coldness() {
      return depth.residentBytes() / (1 + perSecond * depth.meanBytes());
    }
  }

  /** Texts that could not leave when that was last tried. */
  private record Stuck(long bytes, long until) {}

  private record Candidate(
      Partition partition, long bytes, long historyBytes, long linkBytes, double coldness) {}

  private final PageCatalog catalog;
  private final PageWriter writer;
  private final PagingRules rules;
  private final LongSupplier nanos;
  private final Map<Partition, Seen> seen = new ConcurrentHashMap<>();
  private final Map<Partition, Stuck> stuck = new HashMap<>();

  /** The masters that have passed the budget, and are not down to half of it yet. */
  private final Set<String> emptying = ConcurrentHashMap.newKeySet();

  public TextBudget(PageCatalog catalog, PageWriter writer, PagingRules rules, LongSupplier nanos) {
    this.catalog = catalog;
    this.writer = writer;
    this.rules = rules;
    this.nanos = nanos;
  }

  /** Reads the counts of a partition, which counts towards the budget from now on. */
  public Depth look(Partition partition) {
    return note(partition, catalog.depth(partition));
  }

  /**
   * Looks at many partitions in few round trips. Forgets the unavailable ones, and all others.
   *
   * @return those that have pages
   */
  public Set<Partition> lookAtOnly(List<Partition> partitions) {
    Map<Partition, Depth> depths = new HashMap<>();
    Set<Partition> unseen = new HashSet<>(seen.keySet());
    Gaps.allowed()
        .readAll(
            partitions,
            Partition::queue,
            it -> catalog.readDepth(it).thenApply(depth -> Map.entry(it, note(it, depth))))
        .forEach(it -> depths.put(it.getKey(), it.getValue()));
    unseen.removeAll(depths.keySet());
    seen.keySet().removeAll(unseen);
    depths.values().removeIf(it -> it.paged() == 0);
    return depths.keySet();
  }

  /** Returns whether any partition had bodies or job history when it was last looked at. */
  boolean hasSeenMessages() {
    return seen.values().stream()
        .map(Seen::depth)
        .anyMatch(it -> it.residentBytes() + it.paged() + it.historyBytes() + it.linkBytes() > 0);
  }

  private Depth note(Partition partition, Depth depth) {
    long now = nanos.getAsLong();
    seen.merge(
        partition, new Seen(depth, depth.delivered(), now, 0), (old, any) -> next(old, depth, now));
    return depth;
  }

  /** Looks at a partition, or forgets it if its master or hash slot is unavailable. */
  Optional<Depth> lookIfAvailable(Partition partition) {
    Optional<Depth> depth = Gaps.allowed().read(partition.queue(), () -> look(partition));
    if (depth.isEmpty()) {
      seen.remove(partition);
    }
    return depth;
  }

  private static Seen next(Seen old, Depth depth, long now) {
    long elapsed = now - old.measuredAt;
    if (elapsed < RATE_WINDOW.toNanos()) {
      return new Seen(depth, old.deliveredBefore, old.measuredAt, old.perSecond);
    }
    double perSecond = Math.max(0, depth.delivered() - old.deliveredBefore) * 1e9 / elapsed;
    return new Seen(depth, depth.delivered(), now, perSecond);
  }

  /** Returns a master's budget, or 0 if no texts may be brought in, since no more could leave. */
  long budgetForReturns(String master) {
    return !emptying.contains(master) && writer.recentFailure().isEmpty()
        ? rules.budget().applyAsLong(master)
        : 0;
  }

  String masterOf(Partition partition) {
    return catalog.masterOf(partition);
  }

  /** Moves texts out if the latest looks ask for it, and returns whether it has. Blocks. */
  public boolean makeRoom() {
    long now = nanos.getAsLong();
    stuck.values().removeIf(it -> now - it.until >= 0);
    Map<String, List<Candidate>> byMaster =
        seen.entrySet().stream()
            .map(it -> candidate(it.getKey(), it.getValue()))
            .filter(it -> it.bytes > 0)
            .sorted(Comparator.comparingDouble(Candidate::coldness).reversed())
            .collect(Collectors.groupingBy(it -> catalog.masterOf(it.partition)));
    emptying.retainAll(byMaster.keySet());
    List<Partition> moved = new ArrayList<>();
    try {
      byMaster.forEach((master, its) -> makeRoom(master, its, moved));
    } finally {
      writer.finish();
    }
    moved.forEach(this::lookIfAvailable);
    return !moved.isEmpty();
  }

  private Candidate candidate(Partition partition, Seen it) {
    long stuckBytes = stuck.containsKey(partition) ? stuck.get(partition).bytes : 0;
    long history = it.depth.historyBytes();
    return new Candidate(
        partition,
        movableBytes(it.depth) - stuckBytes,
        history,
        it.depth.linkBytes(),
        it.coldness() + history);
  }

  private static long movableBytes(Depth depth) {
    return depth.residentBytes() + depth.historyBytes();
  }

  private void makeRoom(String master, List<Candidate> coldestFirst, List<Partition> moved) {
    long budget = rules.budget().applyAsLong(master);
    long minPageBytes = Math.min(MIN_PAGE_BYTES, budget / 4);
    long all = coldestFirst.stream().mapToLong(Candidate::bytes).sum();
    if (all > budget) {
      emptying.add(master);
    } else if (all <= budget / 2) {
      emptying.remove(master);
    }
    long excess = emptying.contains(master) ? all - budget / 2 : 0;
    long maxTurn = (long) PAGES_PER_TURN * rules.pageBytes();
    for (Candidate it : coldestFirst) {
      boolean isOverShare = it.bytes >= rules.maxTexts().applyAsLong(it.partition);
      long wanted =
          isOverShare ? it.bytes : Math.min(it.bytes, Math.max(excess, historyToFreeLinks(it)));
      if (wanted > 0 && it.bytes >= minPageBytes) {
        long begun =
            Gaps.allowed()
                .read(master, () -> begin(it, Math.min(wanted, maxTurn), minPageBytes))
                .orElse(0L);
        excess -= begun > 0 ? wanted : it.bytes;
        if (begun > 0) {
          moved.add(it.partition);
        } else {
          lookIfAvailable(it.partition).ifPresent(depth -> noteStuck(it.partition, depth));
        }
      }
    }
  }

  /**
   * The newer half stays, since its dead letters may still be on their way to a dead-letter queue.
   * Links that are far larger than the history belong to other jobs, and are no reason for tiny
   * pages.
   */
  private long historyToFreeLinks(Candidate it) {
    long links = Math.min(it.linkBytes, 2 * it.historyBytes);
    return links > 0 && links >= rules.maxLinks().applyAsLong(it.partition)
        ? it.historyBytes / 2
        : 0;
  }

  private void noteStuck(Partition partition, Depth depth) {
    Duration pause =
        depth.historyBytes() > depth.residentBytes() ? RETRY_HISTORY_AFTER : RETRY_STUCK_AFTER;
    stuck.put(partition, new Stuck(movableBytes(depth), nanos.getAsLong() + pause.toNanos()));
  }

  /** A partition with damaged data must not keep the others from being paged. */
  private long begin(Candidate candidate, long bytes, long minPageBytes) {
    Partition partition = candidate.partition;
    long history = candidate.historyBytes;
    try {
      long begun =
          history > 0 && history >= minPageBytes
              ? writer.beginHistory(partition, Math.min(bytes, history), minPageBytes)
              : 0;
      return begun < bytes && (begun == 0 || candidate.bytes - history >= minPageBytes)
          ? begun + writer.begin(partition, bytes - begun)
          : begun;
    } catch (StoreUnavailableException | UncheckedIOException e) {
      throw e;
    } catch (RuntimeException e) {
      LOG.log(
          Level.WARNING,
          "the message bodies of {0} cannot be paged: {1}",
          partition,
          e.getMessage());
      return 0;
    }
  }
}
