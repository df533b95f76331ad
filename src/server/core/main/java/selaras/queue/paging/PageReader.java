package selaras.queue.paging;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PageStore;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.store.StoreUnavailableException;

/** Reads the texts of pages into the heap, ahead of the consumers if it can. Thread-safe. */
public final class PageReader implements PagedTexts {
  /** One page more than the next lets a store with a long delay keep up. */
  private static final int PAGES_AHEAD = 2;

  /**
   * @param threads read the pages for which calls wait
   * @param maxWait how long a call waits for its texts
   * @param maxKeptBytes how much of the heap the texts may take that were read last
   */
  public record Limits(Executor threads, Duration maxWait, long maxKeptBytes) {}

  private final PageCatalog catalog;
  private final PageStore store;
  private final Limits limits;
  private final RecentPages recent;
  private final Map<PageName, CompletableFuture<PageTexts>> reading = new ConcurrentHashMap<>();
  private final RecentFailure failure = new RecentFailure(Duration.ofSeconds(30));
  private final LongAdder pagesRead = new LongAdder();

  public PageReader(PageCatalog catalog, PageStore store, Limits limits) {
    this.catalog = catalog;
    this.store = store;
    this.limits = limits;
    this.recent = new RecentPages(limits.maxKeptBytes(), System::nanoTime);
  }

  @Override
  public CompletableFuture<PageTexts> read(PageSlice slice) {
    return recent
        .find(slice.page(), slice.sequences())
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> readOnce(slice).thenApply(whole -> checked(whole, slice)));
  }

  @Override
  public CompletableFuture<PageTexts> read(PageSlice slice, Duration maxWait) {
    CompletableFuture<PageTexts> texts = read(slice);
    return texts.isDone() ? texts : within(maxWait, slice.page(), texts);
  }

  /** Calls that need a page at the same time share the work. */
  private CompletableFuture<PageTexts> readOnce(PageSlice slice) {
    var done = new CompletableFuture<PageTexts>();
    CompletableFuture<PageTexts> running = reading.putIfAbsent(slice.page(), done);
    if (running != null) {
      return running;
    }
    inTime(slice.page(), () -> loadAndKeep(slice))
        .whenComplete((texts, thrown) -> {
          reading.remove(slice.page());
          Futures.end(done, texts, thrown);
        });
    return done;
  }

  /** Runs a task on another thread, unless none gets to it in time. */
  private <T> CompletableFuture<T> inTime(PageName page, Supplier<T> task) {
    return Futures.begun(() ->
        within(limits.maxWait(), page, CompletableFuture.supplyAsync(task, limits.threads())));
  }

  private <T> CompletableFuture<T> within(Duration time, PageName page, CompletableFuture<T> work) {
    return work.orTimeout(time.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(thrown ->
            CompletableFuture.failedFuture(
                Futures.causeOf(thrown) instanceof TimeoutException
                    ? unreadable(page, new IOException("it takes too long"))
                    : thrown));
  }

  /** A failure to read ahead is left to the call that will need the page. */
  @Override
  public void noteDelivered(Partition partition, PageSlice slice) {
    if (recent.noteDelivered(partition, slice.page(), slice.sequences().size())) {
      long last = slice.sequences().getLast();
      inTime(slice.page(), () -> catalog.pagesAfter(partition, last, PAGES_AHEAD))
          .thenAccept(next -> next.forEach(it -> read(new PageSlice(it.page(), List.of()))));
    }
  }

  @Override
  public Optional<PageTexts> lastDelivered(Partition partition) {
    return recent.lastDelivered(partition);
  }

  @Override
  public PagedText readAndWait(PageName page, long sequence) {
    var slice = new PageSlice(page, List.of(sequence));
    return textsOf(slice).find(sequence).orElseThrow();
  }

  private PageTexts textsOf(PageSlice slice) {
    return recent
        .find(slice.page(), slice.sequences())
        .orElseGet(() -> checked(loadAndKeep(slice), slice));
  }

  private long bringInAndWait(Partition partition, PageSlice slice) {
    return catalog.bringIn(partition, slice.page(), textsOf(slice).only(slice.sequences()).all());
  }

  /** Brings in all that is out of a page, which so leaves the catalog. Returns the size. Blocks. */
  long dissolve(Partition partition, PageName page) {
    List<Long> out = catalog.messagesOnlyIn(partition, page);
    return out.isEmpty() ? 0 : bringInAndWait(partition, new PageSlice(page, out));
  }

  @Override
  public CompletableFuture<Void> completeIndex(Partition partition, PageName page) {
    return readOnce(new PageSlice(page, List.of()))
        .thenCompose(
            whole -> inTime(page, () -> catalog.completeIndex(partition, page, whole.all())))
        .thenCompose(isComplete ->
            isComplete
                ? completedFuture(null)
                : CompletableFuture.failedFuture(
                    unreadable(page, new IOException("it has other messages than its index"))));
  }

  private PageTexts checked(PageTexts whole, PageSlice slice) {
    if (!whole.hasAll(slice.sequences())) {
      throw unreadable(slice.page(), new IOException("it lacks a message of its index"));
    }
    return whole;
  }

  private PageTexts loadAndKeep(PageSlice slice) {
    PageName page = slice.page();
    try {
      var file = store.read(page).orElseThrow(() -> new IOException("there is no copy"));
      var whole = new PageTexts(page, file.texts());
      pagesRead.increment();
      recent.keep(whole, slice.sequences());
      return whole;
    } catch (IOException e) {
      throw unreadable(page, e);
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
