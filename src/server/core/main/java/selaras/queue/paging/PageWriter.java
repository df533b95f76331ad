package selaras.queue.paging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import selaras.async.Futures;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.paging.ArchiveCatalog.Draft;
import selaras.queue.paging.PageCatalog.Choice;
import selaras.store.StoreUnavailableException;

/** Moves texts out of Redis. One thread at a time may use it; the figures are for any. */
public final class PageWriter {
  /** How long after the choice of its messages a page may still enter the catalog. */
  public static final Duration MAX_MOVE_TIME = Duration.ofMinutes(1);

  /** While one page waits for the disks, the next ones are read and compressed. */
  private static final int PAGES_AT_ONCE = 4;

  private final PageCatalog catalog;
  private final PageStore store;
  private final PageReader reader;
  private final PagingRules rules;
  private final Executor threads;
  private final Deque<CompletableFuture<Void>> moves = new ArrayDeque<>();
  private final RecentFailure failure = new RecentFailure(Duration.ofSeconds(15));
  private final LongAdder pagesWritten = new LongAdder();

  public PageWriter(
      PageCatalog catalog,
      PageStore store,
      PageReader reader,
      PagingRules rules,
      Executor threads) {
    this.catalog = catalog;
    this.store = store;
    this.reader = reader;
    this.rules = rules;
    this.threads = threads;
  }

  /**
   * Begins to move out the oldest texts of a partition, until they have a size. The caller has to
   * {@link #finish} afterwards, also after a failure.
   *
   * @return the size of the texts whose move it has begun or made possible
   */
  long begin(Partition partition, long wantedBytes) {
    long[] residents = catalog.residents(partition);
    long bytes = 0;
    for (int at = 0; at < residents.length && bytes < wantedBytes; ) {
      int end = Math.min(at + rules.pageMessages(), residents.length);
      Choice choice =
          catalog.choose(partition, Arrays.stream(residents, at, end).boxed().toList(), rules);
      long dissolved = choice.obstacle().map(it -> dissolve(partition, it)).orElse(0L);
      if (dissolved > 0) {
        return bytes + dissolved; // the list of residents lacks what has come in
      } else if (!choice.chosen().isEmpty()) {
        awaitAllBut(PAGES_AT_ONCE - 1);
        moves.add(CompletableFuture.runAsync(() -> move(partition, choice), threads));
        bytes += choice.bytes();
      }
      int found = Arrays.binarySearch(residents, choice.last());
      at = Math.max(at + 1, found < 0 ? -found - 1 : found + 1);
    }
    return bytes;
  }

  /**
   * Does the same for the job history of a partition. Its pages are written one at a time, because
   * each starts where the previous one ended.
   *
   * @param minBytes less history than this is not worth a page
   */
  long beginHistory(Partition partition, long wantedBytes, long minBytes) {
    awaitAllBut(PAGES_AT_ONCE - 1);
    Optional<Draft> first =
        catalog
            .archive()
            .draft(partition, rules)
            .filter(it -> it.mayHaveMore() || it.bytes() >= minBytes);
    first.ifPresent(it ->
        moves.add(CompletableFuture.runAsync(() -> archive(partition, it, wantedBytes), threads)));
    return first.map(it -> it.mayHaveMore() ? wantedBytes : it.bytes()).orElse(0L);
  }

  private void archive(Partition partition, Draft first, long wantedBytes) {
    long left = wantedBytes;
    for (Optional<Draft> next = Optional.of(first); next.isPresent(); ) {
      Draft draft = next.get();
      draft.enter(write(draft.content()));
      left -= draft.bytes();
      // a remainder that would not fill a page is left to the next turn, which has fresh counts
      next =
          left >= rules.pageBytes() && draft.mayHaveMore()
              ? catalog.archive().draft(partition, rules)
              : Optional.empty();
    }
  }

  /** Returns 0 if the page stays. The texts in its range then do so too. */
  private long dissolve(Partition partition, PageName page) {
    try {
      return failure.get().isEmpty() ? reader.dissolve(partition, page) : 0;
    } catch (StoreUnavailableException e) { // the reader has warned of it
      return 0;
    }
  }

  /** Waits for all moves, and throws the failure of one. */
  void finish() {
    var all = List.copyOf(moves);
    moves.clear();
    Futures.await(Futures.all(all));
  }

  private void awaitAllBut(int count) {
    while (moves.size() > count) {
      Futures.await(moves.remove());
    }
  }

  private void move(Partition partition, Choice choice) {
    List<PagedText> texts = catalog.texts(partition, choice.chosen());
    if (texts.isEmpty()) {
      return;
    }
    long deadline = choice.storeMillis() + MAX_MOVE_TIME.toMillis();
    catalog.enter(partition, write(texts), texts, deadline);
  }

  private PageName write(List<PagedText> texts) {
    PageFile page = PageFile.of(catalog.newName(), texts);
    try {
      store.write(page);
    } catch (IOException e) {
      failure.note("no page can be written: " + e.getMessage());
      throw new UncheckedIOException(e.getMessage(), e);
    }
    pagesWritten.increment();
    return page.name();
  }

  /** Returns why a page could not be written, if that has happened lately. */
  public Optional<String> recentFailure() {
    return failure.get();
  }

  public long pagesWritten() {
    return pagesWritten.sum();
  }
}
