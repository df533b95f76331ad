package selaras.boot;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import selaras.async.Background;
import selaras.async.Lull;
import selaras.async.Task;
import selaras.consensus.ratis.MemberDisks;
import selaras.memory.MemoryPolicy;
import selaras.page.DiskPages;
import selaras.page.MajorityPages;
import selaras.page.MemberCopies;
import selaras.page.PageComparisons;
import selaras.page.PageFolder;
import selaras.page.PageKeeper;
import selaras.page.PageStore;
import selaras.page.s3.BucketPages;
import selaras.queue.Partition;
import selaras.queue.paging.LostPages;
import selaras.queue.paging.PageReader;
import selaras.queue.paging.PageRoom;
import selaras.queue.paging.PageWriter;
import selaras.queue.paging.Pager;
import selaras.queue.paging.PagingHealth;
import selaras.queue.paging.PagingRules;
import selaras.queue.paging.TextBudget;
import selaras.queue.paging.ThinPages;
import selaras.queue.paging.redis.RedisNeededPages;
import selaras.queue.paging.redis.RedisPageCatalog;
import selaras.store.Polling;
import selaras.store.Store;
import selaras.temporary.TemporaryName;
import selaras.web.cluster.PageSetup;

/** The parts of this node that store pages and move texts. */
final class PageParts implements AutoCloseable {
  /** The divisor of the heap size that gives the size of the pages that were read last. */
  private static final int SHARE_OF_READ_PAGES = 16;

  /** Bounds the pages that waiting calls unpack at once. */
  private static final int FETCHING_THREADS = 8;

  /** It is enough to pass two members that do not answer. */
  private static final Duration MAX_FETCH_TIME = Duration.ofSeconds(10);

  private static final Duration SEARCH_FOR_LOST_PAGES = Duration.ofSeconds(5);
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(10);

  /** A round lists all pages, so the pause grows with their number, up to a minute. */
  private static final int PAGES_PER_PAUSE = 100_000;

  /** One round notices that a page is unneeded, and another deletes it. */
  private static final Duration TWO_SLOW_ROUNDS = Duration.ofMinutes(2);

  /** A disk is then checked at about 5 GB in an hour. A bucket checks itself. */
  private static final int CHECKS_PER_ROUND = 24;

  /** Redis needs space for its append-only files, and for a new copy of its data. */
  private static final int COPIES_ON_DISK = 3;

  final PageStore store;
  final PageReader reader;
  final RedisNeededPages needed;
  final PagingHealth health;
  final PageComparisons comparisons;
  final PageSetup setup;
  final LostPages lost;
  final MemberCopies copies;
  final RedisPageCatalog catalog;
  final Pager pager;

  private final ExecutorService writers = Executors.newCachedThreadPool(threads("page-writer-"));
  private final ExecutorService fetchers =
      Executors.newFixedThreadPool(FETCHING_THREADS, threads("page-reader-"));
  private final Background background = Background.serial();
  private final MemberDisks disks;
  private final PageKeeper keeper;
  private final PageRoom room;
  private final MemoryPolicy memory;
  private final Duration deletionDelay;
  private long nextRoundAt = System.nanoTime();

  /**
   * @param parts those below this one are used only after the start
   */
  PageParts(Parts parts) {
    PageSettings settings = parts.settings.pages;
    var self = parts.topology.self();
    memory = parts.memory;
    deletionDelay = settings.keepUnneeded.plus(TWO_SLOW_ROUNDS);
    var disk =
        new DiskPages(
            settings.directory,
            () ->
                settings.reserveBytes + (parts.ownRedis.isPresent() ? diskOfRedis(parts.store) : 0),
            parts.damages);
    parts.consensus.servePages(disk);
    disks = new MemberDisks(self, disk, parts.consensus::members, parts.raftSettings.tls());
    boolean isBucket = settings.bucket.isPresent();
    PageFolder folder = isBucket ? new BucketPages(settings.bucket.get()) : disk;
    store = isBucket ? folder : new MajorityPages(self, disks, writers);
    if (settings.isOn) {
      setup = isBucket ? PageSetup.BUCKET : PageSetup.ofDisk(settings.directory, disk::roomBytes);
    } else {
      setup = PageSetup.NONE;
    }
    needed = new RedisNeededPages(parts.store, () -> partitionsWithPages(parts));
    var keeping = new PageKeeper.Rules(settings.keepUnneeded, isBucket ? 0 : CHECKS_PER_ROUND);
    keeper = new PageKeeper(needed, folder, store, keeping, System::nanoTime);
    comparisons = new PageComparisons(() -> compare(keeper), background);

    catalog = new RedisPageCatalog(parts.store);
    var rules =
        PagingRules.of(
            memory, settings.budgetBytes, it -> parts.queueCatalog.shareOf(it), catalog::masterOf);
    long keptBytes = Runtime.getRuntime().maxMemory() / SHARE_OF_READ_PAGES;
    reader =
        new PageReader(catalog, store, new PageReader.Limits(fetchers, MAX_FETCH_TIME, keptBytes));
    var writer = new PageWriter(catalog, store, reader, rules, writers);
    pager =
        new Pager(
            new TextBudget(catalog, writer, rules, System::nanoTime),
            new ThinPages(catalog, reader),
            () -> settings.isOn ? activeAndPagedHere(parts) : List.of(),
            it -> settings.isOn && isPagedHere(it, parts));
    room = new PageRoom(store, () -> settings.isOn);
    lost =
        new LostPages(
            catalog,
            store,
            () -> keeper.status().map(PageKeeper.Status::lacking).orElse(Set.of()),
            queue -> parts.queueCatalog.partitionsOf(queue),
            writers,
            SEARCH_FOR_LOST_PAGES);
    health = new PagingHealth(self.value(), settings.isOn, keeper, reader, writer);
    copies = new MemberCopies(disks, () -> isBucket || !hasPages() ? Set.of() : needed.names());
  }

  /**
   * Does not ask Redis, so that a cluster without pages can change its members while that is down.
   */
  private boolean hasPages() {
    return health.pages() > 0;
  }

  private List<Partition> activeAndPagedHere(Parts parts) {
    return parts.workQueue.active(
        parts.housekeeper.all().stream().filter(it -> isPagedHere(it, parts)).toList());
  }

  /** One node pages all partitions of a master. */
  private boolean isPagedHere(Partition partition, Parts parts) {
    var ofMaster = new Partition("pager " + catalog.masterOf(partition), 0);
    return !TemporaryName.QUEUE.matches(partition.queue())
        && parts.partitionOwners.isOwnedHere(ofMaster);
  }

  /** Returns how much of a disk the Redis on it may need. */
  private static long diskOfRedis(Store redis) {
    return redis.usage().stream()
        .mapToLong(it -> COPIES_ON_DISK * it.maxBytes().orElse(it.usedBytes().orElse(0)))
        .max()
        .orElse(0);
  }

  OptionalLong roomForTexts() {
    return room.get();
  }

  /** Only a round that may delete pages needs a catalog that a majority has just confirmed. */
  private static void compare(PageKeeper keeper) {
    if (keeper.hasUnneededPages()) {
      keeper.round();
    } else {
      Polling.run(keeper::round);
    }
  }

  /** Deleted queues are listed last, so that none is missed that is deleted meanwhile. */
  private static List<Partition> partitionsWithPages(Parts parts) {
    List<Partition> all = new ArrayList<>(parts.workQueue.partitions());
    all.addAll(parts.jobParts.former.partitions());
    return all;
  }

  private static ThreadFactory threads(String name) {
    return Thread.ofPlatform().daemon().name(name, 1).factory();
  }

  void start(Duration interval, Lull lull) {
    memory.notePageDeletionDelay(deletionDelay);
    pager.start(interval, lull);
    background.repeat(Task.PAGE_UPKEEP, Duration.ZERO, interval, this::keepIfDue);
  }

  /** A round that has failed or left copies missing is repeated soon. */
  private void keepIfDue() {
    boolean isDue = System.nanoTime() - nextRoundAt >= 0;
    if (isDue || hasPages() || room.get().isEmpty()) {
      room.measure();
    }
    if (isDue) {
      comparisons.run();
      Duration pause =
          BETWEEN_ROUNDS.multipliedBy(Math.clamp(health.pages() / PAGES_PER_PAUSE, 1, 6));
      nextRoundAt = System.nanoTime() + (health.isCatchingUp() ? 0 : pause.toNanos());
      boolean areDisksFull = room.get().orElse(1) <= 0;
      memory.notePageDeletionDelay(
          areDisksFull ? deletionDelay.plus(needed.ageOfOldestBackup()) : deletionDelay);
    }
  }

  @Override
  public void close() {
    pager.close();
    background.close();
    fetchers.shutdown();
    writers.shutdown();
    disks.close();
  }
}
