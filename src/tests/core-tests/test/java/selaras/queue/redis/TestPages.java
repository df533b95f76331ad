package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;
import selaras.queue.Partition;
import selaras.queue.paging.PageCatalog;
import selaras.queue.paging.PageCatalog.Entry;
import selaras.queue.paging.PageReader;
import selaras.queue.paging.PageWriter;
import selaras.queue.paging.PagedTexts;
import selaras.queue.paging.PagingRules;
import selaras.queue.paging.TextBudget;
import selaras.queue.paging.ThinPages;
import selaras.queue.paging.redis.RedisPageCatalog;
import selaras.store.redis.RedisStore;

/**
 * The paging of a node in a test, without threads of its own. All such nodes share their files, and
 * each keeps only the latest page that it has read.
 */
public final class TestPages implements PageStore {
  public static final Map<PageName, PageFile> FILES = new ConcurrentHashMap<>();

  /** Runs when a page is stored, and has not entered the catalog yet. */
  Runnable afterWrite = () -> {};

  Optional<String> writeFailure = Optional.empty();

  /** Whether pages may have an index of 0.6, at which a batch of deliveries ends. */
  public boolean hasOldIndexes;

  final PageCatalog catalog;
  final PageReader reader;
  private final RedisStore store;

  public TestPages(RedisStore store) {
    this.store = store;
    catalog = new RedisPageCatalog(store);
    var limits = new PageReader.Limits(Runnable::run, Duration.ofMinutes(1), 0);
    reader = new PageReader(catalog, this, limits);
  }

  public PagedTexts texts() {
    return reader;
  }

  PagingRules rules(long budgetBytes, int pageMessages) {
    return new PagingRules(
        any -> budgetBytes, any -> Long.MAX_VALUE, any -> Long.MAX_VALUE, 1 << 20, pageMessages);
  }

  TextBudget budget(PagingRules rules, LongSupplier nanos) {
    var writer = new PageWriter(catalog, this, reader, rules, Runnable::run);
    return new TextBudget(catalog, writer, rules, nanos);
  }

  /** Does what a pager does until it has nothing left to do. */
  public void keepWithin(long budgetBytes, int pageMessages, Partition... partitions) {
    keepWithin(rules(budgetBytes, pageMessages), partitions);
  }

  public void keepWithin(PagingRules rules, Partition... partitions) {
    TextBudget budget = budget(rules, () -> 0);
    Stream.of(partitions).forEach(budget::look);
    for (int steps = 0; budget.makeRoom(); steps++) {
      assertThat(steps).as("steps of the pager").isLessThan(1_000);
    }
  }

  /** Moves out all texts that may leave. */
  public void pageOutAll(Partition partition, int pageMessages) {
    keepWithin(0, pageMessages, partition);
  }

  public void dissolveThinPages(Partition partition) {
    var thin = new ThinPages(catalog, reader);
    thin.dissolveIdle(partition, 0);
    thin.dissolveIdle(partition, Long.MAX_VALUE);
  }

  List<PageName> of(Partition partition) {
    return catalog.pagesAfter(partition, 0, 100_000).stream().map(Entry::page).toList();
  }

  public void bringInAll(Partition partition) {
    for (PageName name : of(partition)) {
      try {
        catalog.bringIn(partition, name, FILES.get(name).texts());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Cuts off the end of each index that release 0.6 has not written. */
  public void cutIndexesAsOfLastRelease(Partition partition) {
    String script =
        """
        local all = redis.call('HGETALL', KEYS[1])
        for i = 1, #all, 2 do
          local count, gap, size, time, note, _, at =
            string.match(all[i + 1], '^(%d+) %d+ %d+ %d+ %d+ %d+ (%d)(%d)(%d)(%d)(%d)()')
          local rows_end, notes = at - 1 + count * (gap + size + time + note), 0
          for byte = rows_end - note + 1, rows_end do
            notes = notes * 256 + string.byte(all[i + 1], byte)
          end
          redis.call('HSET', KEYS[1], all[i], string.sub(all[i + 1], 1, rows_end + notes))
          redis.call('HINCRBY', KEYS[2], 'index_bytes', rows_end + notes - #all[i + 1])
        end\
        """;
    String indexes = PartitionKeys.part(partition, "pages:index");
    store.call(redis -> redis.eval(script, 2, indexes, PartitionKeys.part(partition, "counts")));
  }

  public long paged(Partition partition) {
    return catalog.depth(partition).paged();
  }

  @Override
  public void write(PageFile page) throws IOException {
    if (writeFailure.isPresent()) {
      throw new IOException(writeFailure.get());
    }
    FILES.put(page.name(), page);
    afterWrite.run();
  }

  @Override
  public Optional<PageFile> read(PageName name) {
    return Optional.ofNullable(FILES.get(name));
  }
}
