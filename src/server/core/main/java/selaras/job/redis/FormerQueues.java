package selaras.job.redis;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import selaras.async.Background;
import selaras.async.Task;
import selaras.queue.Partition;
import selaras.queue.QueueMaintenance;
import selaras.queue.redis.PartitionKeys;
import selaras.queue.redis.RedisQueueCatalog;
import selaras.store.Polling;
import selaras.store.outage.Sweep;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * The deleted queues whose jobs still have records. Those outlast their queue by five minutes, so
 * that callers and joins learn of the outcomes. Thread-safe.
 */
public final class FormerQueues {
  private static final LuaScript FORMER = LuaScript.load("queue/former").alsoWhenFull();

  /** Longer than the records stay, which may be in the partitions of a new queue of this name. */
  private static final Duration KEPT = Duration.ofMinutes(6);

  private static final int SWEEPS_MAX = 20;

  private final RedisStore store;
  private final RedisQueueCatalog catalog;
  private final QueueMaintenance queues;

  /** An entry as {@code queue/delete.lua} writes it. */
  private record Entry(long deletedMillis, int partitions, int mostPartitions) {
    static Entry parse(String text) {
      String[] words = text.split(" ");
      return new Entry(
          Long.parseLong(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2]));
    }
  }

  public FormerQueues(RedisStore store, RedisQueueCatalog catalog, QueueMaintenance queues) {
    this.store = store;
    this.catalog = catalog;
    this.queues = queues;
  }

  /**
   * Returns the numbers of partitions that a queue has, even while it is being deleted, and that it
   * had before a deletion.
   */
  CompletableFuture<List<Integer>> partitionCounts(String queue) {
    return store
        .scripts()
        .runWithRetries(call(queue))
        .thenApply(reply -> {
          String present = (String) ((List<?>) reply).get(0);
          String former = (String) ((List<?>) reply).get(1);
          return IntStream.of(
                  present.isEmpty() ? 0 : catalog.partitionsIn(present),
                  former.isEmpty() ? 0 : Entry.parse(former).partitions())
              .filter(count -> count > 0)
              .distinct()
              .boxed()
              .toList();
        });
  }

  private static ScriptCall call(String queue) {
    return RedisQueueCatalog.call(FORMER, queue).key("FORMER", RedisQueueCatalog.FORMER);
  }

  /**
   * @param mine whether this node owns a partition; it sweeps the queues whose first one it owns
   */
  public void start(Duration interval, Predicate<Partition> mine, Background background) {
    store.lull().repeat(background, Task.DELETED_QUEUES, interval, () -> sweep(mine));
  }

  /** Returns the partitions that may hold job history of deleted queues. Blocks. */
  public List<Partition> partitions() {
    return entries().entrySet().stream()
        .flatMap(it ->
            IntStream.range(0, Entry.parse(it.getValue()).mostPartitions())
                .mapToObj(index -> new Partition(it.getKey(), index)))
        .toList();
  }

  private Map<String, String> entries() {
    return Polling.get(() -> store.call(redis -> redis.hgetAll(RedisQueueCatalog.FORMER)));
  }

  /**
   * Sweeps the partitions that no housekeeper knows of, and forgets the queues that are done.
   * Returns whether there were any.
   */
  public boolean sweep(Predicate<Partition> mine) {
    Map<String, String> all = entries();
    Sweep.each(
        all.entrySet(),
        entry -> {
          String queue = entry.getKey();
          String text = entry.getValue();
          if (mine.test(new Partition(queue, 0)) && sweep(queue, Entry.parse(text))) {
            store.scripts().retryAndWait(call(queue).with("outdated", text));
          }
        });
    return !all.isEmpty();
  }

  /** Returns whether nothing is left. */
  private boolean sweep(String queue, Entry entry) {
    boolean isOver = store.clock().millis() - entry.deletedMillis() > KEPT.toMillis();
    int present = Polling.get(() -> catalog.partitionsOf(queue).size());
    for (int index = present; index < entry.mostPartitions(); index++) {
      var partition = new Partition(queue, index);
      int sweeps = 1;
      while (Polling.get(() -> queues.sweep(partition)) > 0 && sweeps < SWEEPS_MAX) {
        sweeps++;
      }
      isOver = isOver && !hasRecords(partition);
    }
    return isOver;
  }

  private boolean hasRecords(Partition partition) {
    return store.call(redis -> redis.hexists(PartitionKeys.part(partition, "counts"), "job_bytes"));
  }
}
