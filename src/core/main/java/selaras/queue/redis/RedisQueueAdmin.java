package selaras.queue.redis;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import selaras.queue.DeadLetter;
import selaras.queue.MessageId;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.PeekedPage;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.QueueStats;
import selaras.selector.Selector;
import selaras.store.redis.ScriptCall;

/**
 * The operations for administrators of the queues on Redis. Each script works on one partition.
 * Thread-safe.
 */
public final class RedisQueueAdmin implements QueueAdmin {
  /** The maximum number of dead letters that one script redrives. */
  private static final int REDRIVE_AT_ONCE = 100;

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
    return catalog.partitionsOf(queue).stream()
        .map(this::stats)
        .reduce(QueueStats.NONE, QueueStats::plus);
  }

  @Override
  public QueueStats stats(Partition partition) {
    Object reply = partitions.runAndWait(partition, QueueScripts.STATS.call());
    return GSON.fromJson((String) reply, QueueStats.class);
  }

  @Override
  public PeekedPage peek(
      String queue, int max, Optional<Selector> selector, PeekedPage.Cursor from) {
    return catalog
        .definition(queue)
        .map(
            it ->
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
        Described more = deadLetters(partition, from, max - letters.size(), room);
        more.rows().forEach(row -> letters.add(row.deadLetter()));
        room -= more.bytes();
      }
    }
    return letters;
  }

  Described deadLetters(Partition partition, String after, int max, int room) {
    var call = Described.call(max, room).with("letters_after", after);
    return Described.read(partitions, partition, call);
  }

  @Override
  public List<String> redrive(
      String queue, Optional<String> messageId, Optional<String> requestId) {
    RequestId request = RequestId.of(requestId, limits);
    Optional<QueueDefinition> definition = catalog.definition(queue);
    Optional<MessageId> only = messageId.flatMap(MessageId::parse);
    if (definition.isEmpty() || only.isPresent() != messageId.isPresent()) {
      return List.of();
    } else if (only.isPresent()) {
      MessageId id = only.get();
      var which =
          QueueScripts.REDRIVE.call().with("seq", id.sequence()).with("random", id.random());
      var partition = new Partition(queue, id.partition());
      return redrive(partition, which.with("max", 1), definition.get(), request.id()).messageIds();
    }
    List<String> sent = new ArrayList<>();
    PartitionCalls.inTurn(
        definition.get().partitionsOf(queue),
        () -> !sent.isEmpty(),
        partition -> redriveAll(partition, definition.get(), request, sent));
    return sent;
  }

  /**
   * Redrives dead letters in several runs, until none is left that existed at the start, or the
   * limit is reached.
   */
  private void redriveAll(
      Partition partition, QueueDefinition definition, RequestId request, List<String> sent) {
    String last = "";
    int found = 1;
    for (int run = 0; found > 0 && sent.size() < limits.redriveMax(); run++) {
      int most = Math.min(REDRIVE_AT_ONCE, limits.redriveMax() - sent.size());
      var which = QueueScripts.REDRIVE.call().with("last", last).with("max", most);
      var done = redrive(partition, which, definition, request.part(run));
      last = done.last();
      found = done.messageIds().size();
      sent.addAll(done.messageIds());
    }
  }

  /**
   * Redrives some dead letters of a partition.
   *
   * @param which the arguments that choose the dead letters
   */
  private Redriven redrive(
      Partition partition, ScriptCall which, QueueDefinition definition, String answerId) {
    ScriptCall call =
        which
            .with("bytes_max", limits.batchBytes())
            .with("by_key", definition.ordering() == Ordering.KEY)
            .rememberedIn(
                PartitionKeys.answer(partition, "redrive", answerId), limits.rememberFor());
    List<?> words = (List<?>) partitions.runAndWait(partition, call);
    List<String> ids = words.stream().skip(1).map(word -> partition.index() + "-" + word).toList();
    return new Redriven((String) words.get(0), ids);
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

  /**
   * The result of one run of the script that redrives dead letters.
   *
   * @param last the greatest sequence number when the first run began
   * @param messageIds the new ids of the messages
   */
  private record Redriven(String last, List<String> messageIds) {}
}
