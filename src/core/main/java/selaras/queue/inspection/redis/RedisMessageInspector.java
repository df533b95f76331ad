package selaras.queue.inspection.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import selaras.queue.Delivery;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.PeekedMessage;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.queue.inspection.InspectedMessage;
import selaras.queue.inspection.MessageInspector;
import selaras.queue.inspection.MessageState;
import selaras.queue.pace.CancelOutcome;
import selaras.queue.pace.QueueControls;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.LuaScript;

/** Inspects the queues on Redis. Each script works on one partition. Thread-safe. */
public final class RedisMessageInspector implements MessageInspector {
  private static final LuaScript SCAN =
      LuaScript.load("inspection/scan").alsoWhenFull().expendable();
  private static final LuaScript DESCRIBE =
      LuaScript.load("inspection/describe").alsoWhenFull().expendable();
  private static final LuaScript INTERVENE = LuaScript.load("inspection/intervene").alsoWhenFull();
  private static final String FIRST_AND_LAST_CURSOR = "0";

  private final QueueCatalog catalog;
  private final PartitionCalls calls;
  private final QueueControls controls;
  private final QueueAdmin admin;
  private final int pageBytes;

  /**
   * @param pageBytes the size after which a page ends
   */
  public RedisMessageInspector(
      QueueCatalog catalog,
      PartitionCalls calls,
      QueueControls controls,
      QueueAdmin admin,
      int pageBytes) {
    this.catalog = catalog;
    this.calls = calls;
    this.controls = controls;
    this.admin = admin;
    this.pageBytes = pageBytes;
  }

  /** A page has messages of only one partition, so that it needs only one scan that finds any. */
  @Override
  public Page list(String queue, MessageState state, Optional<MessageId> after, int max) {
    List<Partition> partitions = partitionsOf(queue);
    long passed = after.map(id -> Long.parseLong(id.sequence())).orElse(0L);
    for (int at = after.map(MessageId::partition).orElse(0); at < partitions.size(); at++) {
      List<Long> next = List.copyOf(oldest(partitions.get(at), state, passed, max));
      if (!next.isEmpty()) {
        List<InspectedMessage> read = describe(partitions.get(at), next);
        String last = read.isEmpty() ? next.getLast().toString() : idOf(read.getLast()).sequence();
        boolean isWhole = next.size() < max && last.equals(next.getLast().toString());
        return new Page(
            read.stream().filter(message -> message.state().countsAs(state)).toList(),
            isWhole && at == partitions.size() - 1
                ? Optional.empty()
                : Optional.of(new MessageId(at, last, "0")));
      }
      passed = 0;
    }
    return new Page(List.of(), Optional.empty());
  }

  /** Returns the lowest sequences above one. */
  private NavigableSet<Long> oldest(Partition partition, MessageState state, long after, int max) {
    NavigableSet<Long> lowest = new TreeSet<>();
    scan(
        partition,
        state,
        (sequence, holder) -> {
          if (sequence > after && lowest.add(sequence) && lowest.size() > max) {
            lowest.pollLast();
          }
        });
    return lowest;
  }

  /** Passes on the sequence and the holder of each message in a state. */
  private void scan(Partition partition, MessageState state, BiConsumer<Long, String> action) {
    String cursor = FIRST_AND_LAST_CURSOR;
    do {
      List<?> reply = (List<?>) calls.run(SCAN, partition, state.word(), cursor);
      List<?> found = (List<?>) reply.get(1);
      for (int i = 0; i < found.size(); i += 2) {
        action.accept(Long.valueOf((String) found.get(i)), (String) found.get(i + 1));
      }
      cursor = (String) reply.get(0);
    } while (!cursor.equals(FIRST_AND_LAST_CURSOR));
  }

  private List<InspectedMessage> describe(Partition partition, List<?> sequences) {
    List<Object> args = new ArrayList<>(List.of(pageBytes));
    args.addAll(sequences);
    List<?> rows = (List<?>) calls.run(DESCRIBE, partition, args.toArray());
    return rows.stream().map(row -> parse(partition, (List<?>) row)).toList();
  }

  private static InspectedMessage parse(Partition partition, List<?> row) {
    Delivery shown = PartitionCalls.parseShown(partition, (String) row.get(0));
    return new InspectedMessage(
        new PeekedMessage(shown.message(), shown.deliveries(), time(row.get(3)).orElseThrow()),
        MessageState.of((String) row.get(1)),
        (String) row.get(2),
        time(row.get(4)),
        time(row.get(5)),
        (String) row.get(6));
  }

  private static Optional<Duration> time(Object millis) {
    return Optional.of(Duration.ofMillis((Long) millis)).filter(it -> !it.isNegative());
  }

  private static MessageId idOf(InspectedMessage message) {
    return MessageId.parse(message.content().message().id()).orElseThrow();
  }

  @Override
  public Optional<InspectedMessage> find(String queue, MessageId id) {
    return partitionOf(queue, id).stream()
        .flatMap(partition -> describe(partition, List.of(id.sequence())).stream())
        .filter(message -> idOf(message).equals(id))
        .findFirst();
  }

  @Override
  public Map<String, Long> countByHolder(String queue) {
    Map<String, Long> counts = new HashMap<>();
    for (Partition partition : partitionsOf(queue)) {
      scan(partition, MessageState.IN_FLIGHT, (any, holder) -> counts.merge(holder, 1L, Long::sum));
    }
    return counts;
  }

  @Override
  public Outcome giveBack(String queue, MessageId id, Optional<String> requestId) {
    return intervene(queue, id, false, requestId).orElseGet(() -> whyNot(queue, id));
  }

  @Override
  public Outcome delete(String queue, MessageId id, Optional<String> requestId) {
    return intervene(queue, id, true, requestId)
        .orElseGet(() -> deleteUnheld(queue, id, requestId) ? Outcome.DONE : whyNot(queue, id));
  }

  private boolean deleteUnheld(String queue, MessageId id, Optional<String> requestId) {
    return controls.cancel(queue, id, requestId) == CancelOutcome.CANCELLED
        || admin.deleteDeadLetter(queue, id.toString(), requestId);
  }

  private Outcome whyNot(String queue, MessageId id) {
    return find(queue, id).isPresent() ? Outcome.WRONG_STATE : Outcome.NOT_FOUND;
  }

  /** Returns empty if nothing holds the message. */
  private Optional<Outcome> intervene(
      String queue, MessageId id, boolean deletes, Optional<String> requestId) {
    List<?> args = List.of(deletes, id.sequence(), id.random());
    return partitionOf(queue, id)
        .map(partition -> calls.runOnce(INTERVENE, partition, requestId, args))
        .filter(reply -> !reply.equals("not held"))
        .map(reply -> reply.equals("done") ? Outcome.DONE : Outcome.IN_TRANSACTION);
  }

  private List<Partition> partitionsOf(String queue) {
    return catalog.definition(queue).map(it -> it.partitionsOf(queue)).orElse(List.of());
  }

  private Optional<Partition> partitionOf(String queue, MessageId id) {
    return partitionsOf(queue).stream().skip(id.partition()).findFirst();
  }
}
