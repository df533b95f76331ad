package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.async.Task;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.definition.redis.CatalogEntry;
import selaras.queue.unused.ImplicitNames;
import selaras.store.Polling;
import selaras.store.outage.Sweep;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * The queues that were created by their first message.
 *
 * <p>The catalog and the messages are in different hash slots, and a node may store a message by a
 * definition that it has read a moment ago. So the removal of a queue deletes no message. It only
 * <i>retires</i> the queue, which frees its place in the catalog. If a message or a subscription
 * turns up in the next ten minutes, the queue is put back. After that its counters are removed.
 *
 * <p>Thread-safe.
 */
public final class RedisUnusedQueues implements ImplicitNames {
  /** How long a retired queue is looked at in every round. No call to Redis takes longer. */
  private static final Duration WATCHED = Duration.ofSeconds(30);

  private static final Duration RETIRED_FOR = Duration.ofMinutes(10);
  private static final ScriptCall UNUSED = QueueScripts.UNUSED.call();

  private final RedisStore store;
  private final RedisQueueCatalog catalog;
  private final PartitionScripts partitions;
  private final Supplier<Set<String>> needed;

  /**
   * @param needed reads the names of the queues that subscriptions and transactions depend on
   */
  public RedisUnusedQueues(
      RedisStore store,
      RedisQueueCatalog catalog,
      PartitionScripts partitions,
      Supplier<Set<String>> needed) {
    this.store = store;
    this.catalog = catalog;
    this.partitions = partitions;
    this.needed = needed;
  }

  @Override
  public Map<String, Duration> unused(Optional<String> principal) {
    Map<String, String> entries = store.call(redis -> redis.hgetAll(RedisQueueCatalog.DEFINITIONS));
    Map<String, String> creators = store.call(redis -> redis.hgetAll(RedisQueueCatalog.CREATORS));
    List<String> implicit =
        entries.keySet().stream()
            .filter(queue -> principal.isEmpty() || principal.get().equals(creators.get(queue)))
            .filter(queue -> CatalogEntry.isImplicit(entries.get(queue)))
            .toList();
    Map<String, Duration> unused =
        ImplicitNames.timesOf(implicit, queue -> unusedMillis(queue, UNUSED));
    if (!unused.isEmpty()) {
      unused.keySet().removeAll(needed.get());
    }
    return unused;
  }

  /** Runs {@code unused.lua}. Such a queue has one partition, and is in use if it is busy. */
  private CompletableFuture<Long> unusedMillis(String queue, ScriptCall call) {
    return partitions
        .run(new Partition(queue, 0), call)
        .thenApply(Long.class::cast)
        .exceptionallyCompose(failure ->
            Futures.causeOf(failure) instanceof QueueBusyException
                ? CompletableFuture.completedFuture(-1L)
                : CompletableFuture.failedFuture(failure));
  }

  @Override
  public boolean remove(String queue) {
    return catalog.retire(queue, false);
  }

  /**
   * @param isOwnTask whether this node is the one that looks after the retired queues
   */
  public void start(Duration interval, BooleanSupplier isOwnTask, Background background) {
    BooleanSupplier round = () -> isOwnTask.getAsBoolean() && checkRetired();
    store.lull().repeat(background, Task.RETIRED_QUEUES, interval, round);
  }

  /**
   * Puts the retired queues back that are in use, and forgets those whose time is over. Returns
   * whether there were any.
   */
  boolean checkRetired() {
    var call = QueueScripts.READ_HASH.call().key("HASH", RedisQueueCatalog.RETIRED);
    List<?> reply = (List<?>) Polling.get(() -> store.scripts().runAndWait(call));
    List<?> all = (List<?>) reply.get(1);
    Duration kept = Collections.max(List.of(RETIRED_FOR, catalog.defaults().dedupWindow()));
    List<String> over = new ArrayList<>();
    List<String> watched = new ArrayList<>();
    for (int i = 0; i < all.size(); i += 2) {
      String queue = (String) all.get(i);
      long millis = (Long) reply.get(0) - Long.parseLong(((String) all.get(i + 1)).split(" ")[0]);
      if (millis >= kept.toMillis()) {
        over.add(queue);
      } else if (millis < WATCHED.toMillis()) {
        watched.add(queue);
      }
    }
    Set<String> unused = ImplicitNames.timesOf(watched, it -> unusedMillis(it, UNUSED)).keySet();
    watched.removeAll(unused);
    Sweep.steps(
        () -> Sweep.each(watched, it -> catalog.retire(it, true)), () -> endAll(over, kept));
    return !all.isEmpty();
  }

  private void endAll(List<String> queues, Duration kept) {
    if (!queues.isEmpty()) {
      Set<String> inUse = needed.get();
      Sweep.each(queues, queue -> end(queue, kept, inUse));
    }
  }

  private void end(String queue, Duration kept, Set<String> inUse) {
    if (inUse.contains(queue)
        || catalog.latest(queue).isPresent()
        || Futures.await(unusedMillis(queue, UNUSED.with("remove_after_ms", kept)))
            < kept.toMillis()) {
      catalog.retire(queue, true);
    } else {
      store.call(redis -> redis.hdel(RedisQueueCatalog.RETIRED, queue));
    }
  }
}
