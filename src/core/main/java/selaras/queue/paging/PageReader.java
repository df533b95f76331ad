package selaras.queue.paging;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PageStore;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.paging.PageCatalog.Depth;
import selaras.store.StoreUnavailableException;

/**
 * Reads the texts of pages, and keeps those of the latest pages: a browser or a consumer asks for
 * one page many times in a row. Thread-safe.
 */
public final class PageReader implements PagedTexts {
  /** About what the objects of a text take besides its bytes. */
  private static final int OVERHEAD_BYTES = 130;

  private static final String NO_ROOM =
      "the dead letters and the unacknowledged messages of this queue take too much of Redis, so no"
          + " more come from its pages. Acknowledge messages; redrive, move or purge the dead"
          + " letters; or raise maxmemory";

  private record Texts(Map<Long, PagedText> bySequence, long bytes) {}

  private record Fetch(Partition partition, List<PageSlice> slices, boolean isForConsumer) {}

  private final PageCatalog catalog;
  private final PageStore store;
  private final Executor threads;
  private final long maxKeptBytes;
  private final LongSupplier maxDeliveredBytes;
  private final Duration maxWait;
  private final Map<PageName, Texts> kept = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Fetch, CompletableFuture<Void>> fetches = new ConcurrentHashMap<>();
  private final RecentFailure failure = new RecentFailure(Duration.ofSeconds(30));
  private final RecentFailure refusal = new RecentFailure(Duration.ofMinutes(1));
  private final LongAdder pagesRead = new LongAdder();
  private long keptBytes;

  /**
   * @param threads bring in the texts for which calls wait
   * @param maxDeliveredBytes see {@link PageBudget#deliveredBytes}
   * @param maxWait how long a call waits for its texts
   */
  public PageReader(
      PageCatalog catalog,
      PageStore store,
      Executor threads,
      long maxKeptBytes,
      LongSupplier maxDeliveredBytes,
      Duration maxWait) {
    this.maxWait = maxWait;
    this.catalog = catalog;
    this.store = store;
    this.threads = threads;
    this.maxKeptBytes = maxKeptBytes;
    this.maxDeliveredBytes = maxDeliveredBytes;
  }

  /** Calls that have met the same messages share the work. */
  @Override
  public CompletableFuture<Void> bringIn(
      Partition partition, List<PageSlice> slices, boolean isForConsumer) {
    var fetch = new Fetch(partition, slices, isForConsumer);
    var done = new CompletableFuture<Void>();
    CompletableFuture<Void> running = fetches.putIfAbsent(fetch, done);
    if (running == null) {
      running = done.orTimeout(maxWait.toMillis(), TimeUnit.MILLISECONDS);
      running = running.completeAsync(() -> run(fetch), threads); // is skipped after the time-out
    }
    CompletableFuture<Void> shared = running;
    return shared
        .whenComplete((any, thrown) -> fetches.remove(fetch, shared))
        .exceptionallyCompose(thrown -> CompletableFuture.failedFuture(explained(fetch, thrown)));
  }

  private Void run(Fetch fetch) {
    Partition partition = fetch.partition();
    if (fetch.isForConsumer() && !hasRoomForDeliveries(partition, catalog.depth(partition))) {
      refusal.note("consumers of " + partition + " are refused: " + NO_ROOM);
      throw new StoreUnavailableException(NO_ROOM, false, null);
    }
    bringInAndWait(partition, fetch.slices());
    return null;
  }

  private Throwable explained(Fetch fetch, Throwable thrown) {
    return Futures.causeOf(thrown) instanceof TimeoutException
        ? unreadable(fetch.slices().getFirst().page(), new IOException("it takes too long"))
        : thrown;
  }

  /** Consumers that reject or put off all they get would else move the whole backlog into Redis. */
  boolean hasRoomForDeliveries(Partition partition, Depth depth) {
    long room = maxDeliveredBytes.getAsLong() - depth.deadBytes();
    return depth.residentBytes() <= room
        || catalog.unsettled(partition) * depth.meanBytes() <= room;
  }

  /** Only the first slice has to be readable, since the messages before a lost page can go on. */
  void bringInAndWait(Partition partition, List<PageSlice> slices) {
    for (PageSlice slice : slices) {
      List<PagedText> texts;
      try {
        Texts all = textsOf(slice.page());
        texts = slice.sequences().stream().map(it -> textIn(all, slice.page(), it)).toList();
      } catch (StoreUnavailableException e) {
        if (slice.equals(slices.getFirst())) {
          throw e;
        }
        return;
      }
      catalog.bringIn(partition, slice.page(), texts);
    }
  }

  @Override
  public PagedText read(PageName page, long sequence) {
    return textIn(textsOf(page), page, sequence);
  }

  private PagedText textIn(Texts texts, PageName page, long sequence) {
    return Optional.ofNullable(texts.bySequence().get(sequence))
        .orElseThrow(() -> unreadable(page, new IOException("it lacks message " + sequence)));
  }

  private Texts textsOf(PageName page) {
    synchronized (kept) {
      Texts known = kept.get(page);
      if (known != null) {
        return known;
      }
    }
    Texts texts = load(page);
    keep(page, texts);
    return texts;
  }

  private Texts load(PageName page) {
    try {
      Map<Long, PagedText> bySequence = new HashMap<>();
      long bytes = 0;
      for (PagedText text :
          store.read(page).orElseThrow(() -> new IOException("there is no copy")).texts()) {
        bySequence.put(text.sequence(), text);
        bytes += text.bytes() + OVERHEAD_BYTES;
      }
      pagesRead.increment();
      return new Texts(bySequence, bytes);
    } catch (IOException e) {
      throw unreadable(page, e);
    }
  }

  private void keep(PageName page, Texts texts) {
    synchronized (kept) {
      keptBytes += kept.put(page, texts) == null ? texts.bytes() : 0;
      for (Iterator<Texts> eldest = kept.values().iterator();
          keptBytes > maxKeptBytes && kept.size() > 1; ) {
        keptBytes -= eldest.next().bytes();
        eldest.remove();
      }
    }
  }

  /** The cause names hosts and paths, so only the operator gets it. */
  private StoreUnavailableException unreadable(PageName page, IOException cause) {
    failure.note("page " + page + " cannot be read: " + cause.getMessage());
    return new StoreUnavailableException(
        "a message is in page " + page + ", which cannot be read now", false, cause);
  }

  /** Returns why a page could not be read, if that has happened lately. */
  public Optional<String> recentFailure() {
    return failure.get();
  }

  public long pagesRead() {
    return pagesRead.sum();
  }
}
