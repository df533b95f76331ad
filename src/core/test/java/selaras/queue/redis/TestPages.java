package selaras.queue.redis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;
import selaras.queue.Partition;
import selaras.queue.paging.PageCatalog;
import selaras.queue.paging.PageReader;
import selaras.queue.paging.PageWriter;
import selaras.queue.paging.PagingRules;
import selaras.queue.paging.PartitionPager;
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

  volatile long maxDeliveredBytes = Long.MAX_VALUE;

  final PageCatalog catalog;
  final PageReader reader;

  TestPages(RedisStore store) {
    catalog = new RedisPageCatalog(store);
    reader =
        new PageReader(
            catalog, this, Runnable::run, 0, () -> maxDeliveredBytes, Duration.ofMinutes(1));
  }

  public PartitionPager pager(Partition partition, long budgetBytes, int pageMessages) {
    return pager(
        partition,
        new PagingRules(() -> true, (any, hasPages) -> budgetBytes, 1 << 20, pageMessages));
  }

  PartitionPager pager(Partition partition, PagingRules rules) {
    return new PartitionPager(partition, parts(rules));
  }

  PartitionPager.Parts parts(PagingRules rules) {
    var writer = new PageWriter(catalog, this, rules, Runnable::run);
    return new PartitionPager.Parts(catalog, reader, writer, rules);
  }

  /** Moves out all texts that may leave, also those of the front. */
  public void pageOutAll(Partition partition, int pageMessages) {
    long done = 0;
    for (long sequence : catalog.residents(partition)) {
      if (sequence > done) {
        done = pageOutFrom(partition, sequence, pageMessages);
      }
    }
  }

  private long pageOutFrom(Partition partition, long first, int count) {
    List<Long> run =
        Arrays.stream(catalog.residents(partition))
            .filter(it -> it >= first)
            .limit(count)
            .boxed()
            .toList();
    PageCatalog.Choice choice = catalog.dropOrChoose(partition, run, List.of(), 1 << 20);
    if (!choice.chosen().isEmpty()) {
      var texts = catalog.texts(partition, choice.chosen());
      PageFile page = PageFile.of(catalog.newName(), texts);
      FILES.put(page.name(), page);
      catalog.enter(partition, page.name(), texts, List.of(), choice.storeMillis() + 60_000);
    }
    return choice.last();
  }

  public void bringInAll(Partition partition) {
    for (PageName name : catalog.pages(partition)) {
      try {
        catalog.bringIn(partition, name, FILES.get(name).texts());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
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
