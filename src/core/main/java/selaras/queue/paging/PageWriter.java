package selaras.queue.paging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import selaras.async.Futures;
import selaras.page.PageFile;
import selaras.page.PageStore;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.paging.PageCatalog.Choice;

/** Moves texts out of Redis. Thread-safe. */
public final class PageWriter {
  /** How long after the choice of its messages a page may still enter the catalog. */
  public static final Duration MAX_MOVE_TIME = Duration.ofMinutes(1);

  /** While one page waits for the disks, the next ones are read and compressed. */
  private static final int PAGES_AT_ONCE = 3;

  /** A call ends after so many steps, so that its caller can read ahead in between. */
  private static final int MAX_STEPS = 64;

  private final PageCatalog catalog;
  private final PageStore store;
  private final PagingRules rules;
  private final Executor threads;
  private final RecentFailure failure = new RecentFailure(Duration.ofSeconds(15));
  private final LongAdder pagesWritten = new LongAdder();

  public PageWriter(PageCatalog catalog, PageStore store, PagingRules rules, Executor threads) {
    this.catalog = catalog;
    this.store = store;
    this.rules = rules;
    this.threads = threads;
  }

  /**
   * Moves out the texts of a partition, but for those of its front, and for the newest ones if they
   * are too few for a page.
   *
   * @param after the sequence after which it begins
   * @return the sequence after which the next call has to go on, or 0 if all is done
   */
  long pageOut(Partition partition, int frontCount, long budgetBytes, long after) {
    long[] residents = catalog.residents(partition);
    Set<Long> front = catalog.front(partition, frontCount);
    Deque<CompletableFuture<Void>> moves = new ArrayDeque<>();
    long done = after;
    int at = firstColdAfter(done, residents, front);
    for (int steps = 0; at < residents.length && steps < MAX_STEPS; steps++) {
      int end = Math.min(at + rules.pageMessages(), residents.length);
      List<Long> run = Arrays.stream(residents, at, end).boxed().toList();
      List<Long> hot = run.stream().filter(front::contains).toList();
      Choice choice = catalog.dropOrChoose(partition, run, hot, rules.pageBytes());
      boolean mayGrow = !choice.isComplete() && run.size() < rules.pageMessages();
      if (!choice.chosen().isEmpty() && !(mayGrow && isTooSmall(choice, budgetBytes))) {
        moves.add(CompletableFuture.runAsync(() -> move(partition, choice, hot), threads));
      }
      if (moves.size() == PAGES_AT_ONCE) {
        Futures.await(moves.remove());
      }
      done = choice.last();
      at = firstColdAfter(done, residents, front);
    }
    moves.forEach(Futures::await);
    return at < residents.length ? done : 0;
  }

  private boolean isTooSmall(Choice choice, long budgetBytes) {
    return choice.bytes() < Math.min(rules.pageBytes(), budgetBytes) / 4;
  }

  private static int firstColdAfter(long sequence, long[] residents, Set<Long> front) {
    int found = Arrays.binarySearch(residents, sequence);
    int at = found < 0 ? -found - 1 : found + 1;
    while (at < residents.length && front.contains(residents[at])) {
      at++;
    }
    return at;
  }

  private void move(Partition partition, Choice choice, List<Long> hot) {
    List<PagedText> texts = catalog.texts(partition, choice.chosen());
    if (texts.isEmpty()) {
      return;
    }
    PageFile page = PageFile.of(catalog.newName(), texts);
    try {
      store.write(page);
    } catch (IOException e) {
      failure.note("no page can be written: " + e.getMessage());
      throw new UncheckedIOException(e.getMessage(), e);
    }
    pagesWritten.increment();
    long deadline = choice.storeMillis() + MAX_MOVE_TIME.toMillis();
    catalog.enter(partition, page.name(), texts, hot, deadline);
  }

  /** Returns why a page could not be written, if that has happened lately. */
  public Optional<String> recentFailure() {
    return failure.get();
  }

  public long pagesWritten() {
    return pagesWritten.sum();
  }
}
