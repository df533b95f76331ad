package selaras.queue.redis;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import selaras.input.NumberedId;
import selaras.queue.DeadLetter;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.PeekedPage;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueLimits;
import selaras.queue.QueueStats;
import selaras.selector.Selector;
import selaras.store.outage.Gaps;

/**
 * The operations for administrators of the queues on Redis. Each script works on one partition.
 * Thread-safe.
 */
public final class RedisQueueAdmin implements QueueAdmin {
  private static final Gson GSON = new Gson();

  private final RedisQueueCatalog catalog;
  private final PartitionScripts partitions;
  private final QueueLimits limits;

  public RedisQueueAdmin(
      RedisQueueCatalog catalog, PartitionScripts partitions, QueueLimits limits) {
    this.catalog = catalog;
    this.partitions = partitions;
    this.limits = limits;
  }

  @Override
  public QueueStats stats(String queue) {
    return catalog.withQueueBlocking(
        queue,
        context ->
            context.partitions().stream()
                .map(it -> parseStats(context.run(it, QueueScripts.STATS.call())))
                .reduce(QueueStats.NONE, QueueStats::plus));
  }

  @Override
  public SortedMap<String, QueueStats> stats(List<Partition> all, Gaps gaps) {
    SortedMap<String, QueueStats> sums = new TreeMap<>();
    gaps.readAll(all, Partition::queue, this::beginStats)
        .forEach(it -> sums.merge(it.getKey(), it.getValue(), QueueStats::plus));
    sums.keySet().removeAll(gaps.reasons().keySet());
    return sums;
  }

  private CompletableFuture<Map.Entry<String, QueueStats>> beginStats(Partition partition) {
    return catalog
        .store()
        .scripts()
        .runWithRetries(PartitionKeys.add(partition, QueueScripts.STATS.call()))
        .thenApply(reply -> Map.entry(partition.queue(), parseStats(reply)));
  }

  private static QueueStats parseStats(Object reply) {
    return GSON.fromJson((String) reply, QueueStats.class);
  }

  @Override
  public long demand(String queue) {
    return catalog.withQueueBlocking(queue, RedisQueueAdmin::demand);
  }

  private static long demand(PartitionContext context) {
    long leased = 0;
    long deliverable = 0;
    long permits = 0;
    for (Partition partition : context.partitions()) {
      var call = context.forDelivery(context.quotaOf(partition), QueueScripts.DEMAND.call());
      List<?> counts = (List<?>) context.run(partition, call);
      leased += (Long) counts.get(0);
      long ready = (Long) counts.get(1);
      long allowed = (Long) counts.get(2);
      deliverable += ready;
      permits =
          context.dividesRate() ? permits + Math.min(ready, allowed) : Math.max(permits, allowed);
    }
    return leased + Math.min(deliverable, permits);
  }

  @Override
  public PeekedPage peek(
      String queue, int max, Optional<Selector> selector, PeekedPage.Cursor from) {
    return catalog
        .latest(queue)
        .map(it ->
            new PeekCall(partitions, queue, it, selector, max, limits.batchBytes())
                .run(from, PeekedPage.SEARCH_TIME))
        .orElse(new PeekedPage(List.of(), Optional.empty()));
  }

  @Override
  public List<DeadLetter> deadLetters(String queue, String after, int max) {
    Optional<MessageId> last = MessageId.parse(after);
    List<DeadLetter> letters = new ArrayList<>();
    int room = limits.batchBytes();
    for (Partition partition : catalog.partitionsOf(queue)) {
      int behind = last.map(id -> partition.index() - id.partition()).orElse(1);
      if (behind >= 0 && letters.size() < max && room > 0) {
        String from = behind == 0 ? last.orElseThrow().sequence() : "0";
        Described more = deadLetters(partitions, partition, from, max - letters.size(), room);
        more.rows().forEach(row -> letters.add(row.deadLetter()));
        room -= more.bytes();
      }
    }
    return letters;
  }

  static Described deadLetters(
      PartitionScripts partitions, Partition partition, String after, int max, int room) {
    var call = Described.call(max, room).with("letters_after", after);
    return Described.read(partitions, partition, call);
  }

  @Override
  public long beginRedrive(String queue, Optional<String> requestId) {
    // the redrive's own script remembers its response under the id itself
    Optional<String> ownId = requestId.map(it -> NumberedId.ofEntry(it, 0));
    Object now =
        catalog.withQueueBlocking(
            queue,
            it -> it.runOnce(new Partition(queue, 0), ownId, QueueScripts.BEGIN_RERUN.call()));
    return Long.parseLong((String) now);
  }

  @Override
  public List<String> redrive(
      String queue, Optional<String> messageId, long untilMillis, Optional<String> requestId) {
    Optional<MessageId> only = messageId.flatMap(MessageId::parse);
    return catalog
        .latest(queue)
        .filter(any -> only.isPresent() == messageId.isPresent())
        .map(it ->
            new RedriveCall(
                partitions, queue, it, RequestId.of(requestId, limits), limits, catalog))
        .map(call ->
            only.map(id -> call.some(List.of(id), "")).orElseGet(() -> call.all(untilMillis)))
        .orElse(List.of());
  }

  @Override
  public long purge(
      String queue, boolean messages, boolean deadLetters, Optional<String> requestId) {
    RequestId request = RequestId.of(requestId, limits);
    var call =
        QueueScripts.PURGE.call().with("of_messages", messages).with("of_letters", deadLetters);
    List<Object> removed =
        PartitionCalls.inAll(
            catalog.partitionsOf(queue), it -> partitions.commandOnce(it, "purge", request, call));
    return removed.stream().mapToLong(Long.class::cast).sum();
  }

  @Override
  public boolean deleteDeadLetter(String queue, String messageId, Optional<String> requestId) {
    Optional<MessageId> id = MessageId.parse(messageId);
    if (id.isEmpty() || id.get().partition() >= catalog.partitionsOf(queue).size()) {
      return false;
    }
    RequestId request = RequestId.of(requestId, limits);
    Partition partition = new Partition(queue, id.get().partition());
    var call = QueueScripts.deleteLetters(List.of(id.get()));
    return partitions.commandOnce(partition, "delete-letter", request, call).equals(1L);
  }
}
