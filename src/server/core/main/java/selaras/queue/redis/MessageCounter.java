package selaras.queue.redis;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.async.Background;
import selaras.async.Task;
import selaras.queue.MessageCountLimit;
import selaras.queue.Partition;
import selaras.store.Polling;
import selaras.store.outage.Gaps;
import selaras.store.redis.RedisStore;

/**
 * Counts the messages of all queues for {@link MessageCountLimit}, at an interval. Each node counts
 * the messages in the partitions that it owns, and writes the numbers to a hash in Redis, which
 * every node reads.
 */
public final class MessageCounter {
  /** The hash from the text of a partition to the number of its messages. */
  private static final String DEPTHS = "selaras:q:{catalog}:depths";

  private final RedisStore store;
  private final Supplier<List<Partition>> owned;
  private final Predicate<Partition> isOwnedHere;
  private final MessageCountLimit messageLimit;

  /**
   * @param owned the partitions that this node counts
   * @param isOwnedHere whether it counts the partition of a temporary queue
   */
  public MessageCounter(
      RedisStore store,
      Supplier<List<Partition>> owned,
      Predicate<Partition> isOwnedHere,
      MessageCountLimit messageLimit) {
    this.isOwnedHere = isOwnedHere;
    this.store = store;
    this.owned = owned;
    this.messageLimit = messageLimit;
  }

  /** Starts to count, unless the number of messages is not limited. */
  public void start(Duration interval, Background background) {
    if (messageLimit.isLimited()) {
      background.repeat(Task.MESSAGE_COUNT, interval, () -> Polling.run(this::count));
    }
  }

  /** An unavailable partition keeps its last count. */
  void count() {
    Gaps gaps = Gaps.allowed();
    Map<String, String> mine = new HashMap<>();
    Map<String, String> temporary = new TemporaryCatalog(store).creatorsOfQueues();
    List<Partition> partitions =
        Stream.concat(
                owned.get().stream(),
                temporary.keySet().stream()
                    .map(queue -> new Partition(queue, 0))
                    .filter(isOwnedHere))
            .toList();
    gaps.readAll(
            partitions,
            Partition::queue,
            it -> messages(it).thenApply(count -> Map.entry(it, count)))
        .forEach(it -> mine.put(it.getKey().toString(), it.getValue().toString()));
    Map<String, String> depths = new HashMap<>(store.call(redis -> redis.hgetAll(DEPTHS)));
    if (!depths.entrySet().containsAll(mine.entrySet())) {
      store.call(redis -> redis.hset(DEPTHS, mine));
      depths.putAll(mine);
    }

    Set<String> queues = new HashSet<>(temporary.keySet());
    queues.addAll(store.call(redis -> redis.hkeys(RedisQueueCatalog.DEFINITIONS)));
    Map<String, Long> messages = new HashMap<>();
    queues.forEach(queue -> messages.put(queue, 0L));
    depths.forEach((partition, depth) ->
        messages.computeIfPresent(queueOf(partition), (queue, sum) -> sum + Long.parseLong(depth)));
    messageLimit.counted(messages.values().stream().mapToLong(Long::longValue).sum());
    forgetDeleted(depths, messages);
  }

  private void forgetDeleted(Map<String, String> depths, Map<String, Long> messages) {
    String[] gone =
        depths.keySet().stream()
            .filter(partition -> !messages.containsKey(queueOf(partition)))
            .toArray(String[]::new);
    if (gone.length > 0) {
      store.call(redis -> redis.hdel(DEPTHS, gone));
    }
  }

  private static String queueOf(String partition) {
    return partition.substring(0, partition.lastIndexOf('/'));
  }

  /**
   * Returns the number of messages in a partition, counted as in {@code bytes.lua}. This runs no
   * script of the queue, since a busy queue may refuse scripts, and busy queues are the most
   * important ones to count.
   */
  private CompletableFuture<Long> messages(Partition partition) {
    var alive = store.begin(redis -> redis.hlen(PartitionKeys.part(partition, "body")));
    var paged =
        store
            .begin(redis -> redis.hmget(PartitionKeys.part(partition, "counts"), "paged"))
            .thenApply(it -> it.getFirst() == null ? 0 : Long.parseLong(it.getFirst()));
    var dead = store.begin(redis -> redis.zcard(PartitionKeys.part(partition, "dead")));
    return alive.thenCombine(paged, Long::sum).thenCombine(dead, Long::sum);
  }
}
