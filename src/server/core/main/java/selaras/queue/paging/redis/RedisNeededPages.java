package selaras.queue.paging.redis;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.async.Futures;
import selaras.page.NeededPages;
import selaras.page.PageName;
import selaras.queue.Partition;
import selaras.queue.redis.PartitionKeys;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;

/** The pages in the catalogs of all partitions. Thread-safe. */
public final class RedisNeededPages implements NeededPages {
  /**
   * It shares its slot with the names of the queues. So a Redis Cluster that loses those loses the
   * id too, and the pages of the forgotten queues are kept.
   */
  static final String CATALOG_ID = "selaras:q:{catalog}:page-id";

  /** The key that exists while a backup runs, so that its pages are not deleted. */
  private static final String BACKUP_RUNNING = "selaras:backup";

  private static final LuaScript KEEP = LuaScript.load("pages/keep").alsoWhenFull().expendable();
  private static final LuaScript BACKUP_AGE =
      LuaScript.load("pages/backup-age").alsoWhenFull().expendable();

  private final RedisStore store;
  private final Supplier<List<Partition>> partitions;

  /**
   * @param partitions returns those of all queues, including deleted ones that still have job
   *     history
   */
  public RedisNeededPages(RedisStore store, Supplier<List<Partition>> partitions) {
    this.store = store;
    this.partitions = partitions;
  }

  @Override
  public Optional<String> catalogId() {
    return Optional.ofNullable(store.call(redis -> redis.get(CATALOG_ID)));
  }

  @Override
  public Set<PageName> names() {
    Set<PageName> names = new LinkedHashSet<>();
    List<String> keys =
        partitions.get().stream()
            .flatMap(it ->
                Stream.of(PartitionKeys.part(it, "pages"), PartitionKeys.part(it, "archive:pages")))
            .toList();
    Futures.inGroups(
            keys,
            key -> store.begin(redis -> redis.exists(key)).thenApply(it -> Map.entry(key, it)))
        .filter(Map.Entry::getValue)
        .forEach(it -> names.addAll(RedisPageCatalog.allPagesIn(store, it.getKey())));
    return names;
  }

  /** Keeps all nodes for a time from deleting the pages that a backup of this age may need. */
  public void keepForBackup(Duration age, Duration time) {
    var call = KEEP.call().key("RUNNING", BACKUP_RUNNING).with("keep_ms", time);
    Futures.await(store.scripts().runWithRetries(call.data("age_ms", age.toMillis())));
  }

  @Override
  public Duration ageOfOldestBackup() {
    var call = BACKUP_AGE.call().key("RUNNING", BACKUP_RUNNING);
    return Duration.ofMillis((Long) store.scripts().runAndWait(call));
  }
}
