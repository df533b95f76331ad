package selaras.queue.redis;

import static selaras.async.Task.DEAD_LETTERS;
import static selaras.async.Task.MESSAGE_MOVES;

import com.google.gson.Gson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.async.Lull;
import selaras.memory.Verdict;
import selaras.memory.Write;
import selaras.queue.Consume;
import selaras.queue.DeadLetter;
import selaras.queue.Delivery;
import selaras.queue.JobIds;
import selaras.queue.LeaseCommand;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.MessageOrigin;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.QueueStats;
import selaras.queue.WorkQueue;
import selaras.queue.limit.QueueMemory;
import selaras.queue.move.DeadLetterHistory;
import selaras.queue.move.MessageMover;
import selaras.queue.move.MoveTask;
import selaras.queue.move.MoveTask.Status;
import selaras.queue.move.MoveTasks;
import selaras.queue.move.redis.JobHead;
import selaras.selector.Selector;
import selaras.store.Polling;
import selaras.store.outage.Sweep;
import selaras.store.redis.RedisStore;

/**
 * Moves the dead letters, and continues the tasks, of the partitions that this node owns, at an
 * interval. The tasks are in a hash of Redis, from the source to the task as JSON.
 *
 * <p>The partitions can be in different hash slots of Redis, so a move has three steps: the target
 * stores the message and remembers its origin; the source removes it; the target forgets the
 * origin. If a node stops between two steps, the next attempt, at any node, begins with the first.
 * So no message is lost or doubled.
 *
 * <p>Thread-safe.
 */
public final class RedisMessageMoves implements MoveTasks, MessageMover {
  private static final String TASKS = "selaras:q:{catalog}:moves";
  private static final String JOIN_ID = "selaras_join_id";
  private static final Gson GSON = new Gson();
  private static final int AT_ONCE = 100;

  /** The maximum number of moves from one partition, so that the others have their turn. */
  private static final int ROUNDS = 20;

  /** The lease of messages that a task is moving. A node that stops delays them for this long. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  /** The time after which a task lets the tasks of other queues continue. */
  private static final long TURN_NANOS = Duration.ofMillis(500).toNanos();

  private final RedisStore store;
  private final RedisQueueCatalog catalog;
  private final RedisWorkQueue queues;
  private final RedisQueueAdmin admin;
  private final PartitionScripts partitions;
  private final QueueLimits limits;

  public RedisMessageMoves(
      RedisStore store,
      RedisQueueCatalog catalog,
      RedisWorkQueue queues,
      RedisQueueAdmin admin,
      PartitionScripts partitions,
      QueueLimits limits) {
    this.store = store;
    this.catalog = catalog;
    this.queues = queues;
    this.admin = admin;
    this.partitions = partitions;
    this.limits = limits;
  }

  /**
   * @param owned returns the partitions that this node owns
   */
  public void start(Duration interval, Supplier<List<Partition>> owned, Background background) {
    queues.deadLetters().start(this::moveAllDeadLetters);
    Lull lull = store.lull();
    lull.repeat(
        background, DEAD_LETTERS, interval, () -> Polling.get(() -> moveDeadLetters(owned.get())));
    lull.repeat(
        background, MESSAGE_MOVES, interval, () -> continueTasks(it -> owned.get().contains(it)));
  }

  /** Returns whether any partition may get dead letters to move. */
  private boolean moveDeadLetters(List<Partition> owned) {
    List<Partition> active = activeWithTarget(owned);
    Sweep.each(active, this::moveAnyDeadLetters);
    return !active.isEmpty();
  }

  private List<Partition> activeWithTarget(List<Partition> all) {
    return queues.active(all.stream().filter(this::mayHaveTarget).toList());
  }

  private boolean mayHaveTarget(Partition from) {
    return catalog.lastKnown(from.queue()).map(it -> it.deadLetterQueue().isPresent()).orElse(true);
  }

  /** Looks first, since an expired definition would take a durable round trip for each queue. */
  private void moveAnyDeadLetters(Partition from) {
    if (store.call(redis -> redis.exists(PartitionKeys.part(from, "dead")))) {
      moveAllDeadLetters(from);
    }
  }

  void moveAllDeadLetters(Partition from) {
    int round = 0;
    while (round < ROUNDS && moveDeadLetters(from) > 0) {
      round++;
    }
  }

  /**
   * Moves some dead letters of a partition to the dead-letter queue, if its queue has one, and
   * returns their number.
   */
  int moveDeadLetters(Partition from) {
    return catalog.withQueueBlocking(from.queue(), source -> moveDeadLetters(source, from));
  }

  private int moveDeadLetters(PartitionContext source, Partition from) {
    Optional<String> target = source.definition().deadLetterQueue();
    if (target.isEmpty()) {
      return 0;
    }
    long began = System.nanoTime();
    List<DeadLetter> letters =
        RedisQueueAdmin.deadLetters(source.scripts(), from, "0", AT_ONCE, limits.batchBytes())
            .rows()
            .stream()
            .map(Described.Row::deadLetter)
            .toList();
    if (letters.isEmpty() || isLate(began)) {
      return 0;
    }
    return move(
        letters.stream().map(it -> DeadLetterHistory.moved(it, from)).toList(),
        target.get(),
        newIds -> {
          noteCopies(source, from, letters, newIds);
          remove(from, newIds.keySet());
        });
  }

  /** Lets failed jobs find their input in the dead-letter queue. */
  private void noteCopies(
      PartitionContext source,
      Partition from,
      List<DeadLetter> letters,
      Map<String, String> newIds) {
    List<Message> jobs =
        letters.stream()
            .map(DeadLetter::message)
            .filter(it -> it.terms().jobId().isPresent() && newIds.containsKey(it.id()))
            .toList();
    if (!jobs.isEmpty()) {
      String target = PackedMessage.storedName(source.definition().deadLetterQueue().orElseThrow());
      partitions.runAndWait(
          from,
          source
              .forStoring(from, QueueScripts.NOTE_COPIES.call())
              .data("ids", jobs, it -> PackedMessage.storedName(it.terms().jobId().orElseThrow()))
              .data("copies", jobs, it -> target + ":" + newIds.get(it.id())));
    }
  }

  /**
   * Returns whether the process was paused for so long that other nodes may have finished the move,
   * and the target may have forgotten it.
   */
  private boolean isLate(long began) {
    return System.nanoTime() - began > limits.rememberFor().dividedBy(2).toNanos();
  }

  private void remove(Partition from, Set<String> letters) {
    var ids = letters.stream().map(it -> MessageId.parse(it).orElseThrow()).toList();
    partitions.runAndWait(from, QueueScripts.deleteLetters(ids));
  }

  /**
   * Moves messages to another queue, except those that it refuses, and returns their number.
   *
   * @param removal removes the messages from their source that the target has stored, given their
   *     new ids by their former ones
   */
  private int move(List<NewMessage> all, String target, Consumer<Map<String, String>> removal) {
    List<NewMessage> messages = firstThatFit(all, target);
    if (messages.isEmpty()) {
      return 0;
    }
    Produce command = new Produce(messages, Optional.empty(), Optional.empty());
    List<ProduceOutcome> outcomes =
        Futures.await(queues.produce(target, command, RequestId.ofMoves()));
    Map<String, String> stored = new LinkedHashMap<>();
    Map<Partition, List<String>> answers = new HashMap<>();
    for (int i = 0; i < outcomes.size(); i++) {
      Optional<String> newId = storedAs(outcomes.get(i));
      if (newId.isPresent()) {
        MessageOrigin origin = messages.get(i).origin().orElseThrow();
        var partition =
            new Partition(target, MessageId.parse(newId.get()).orElseThrow().partition());
        stored.put(origin.messageId(), newId.get());
        answers
            .computeIfAbsent(partition, any -> new ArrayList<>())
            .add(PartitionKeys.answer(partition, ProduceCall.VERB, RequestId.ofMove(origin)));
      }
    }
    if (!stored.isEmpty()) {
      keepJoinsOf(
          messages.stream()
              .filter(it -> stored.containsKey(it.origin().orElseThrow().messageId()))
              .toList(),
          it ->
              DeadLetterHistory.isMovedLetter(it)
                  ? PackedMessage.storedName(target)
                      + ":"
                      + stored.get(it.origin().orElseThrow().messageId())
                  : "");
      removal.accept(stored);
    }
    for (List<String> keys : answers.values()) {
      store.scripts().retryAndWait(QueueScripts.forget(keys, limits.rememberFor()));
    }
    return stored.size();
  }

  /** A duplicate is the leftover dead letter of a job that has already been rerun. */
  private static Optional<String> storedAs(ProduceOutcome outcome) {
    return switch (outcome) {
      case ProduceOutcome.Produced it -> Optional.of(it.messageId());
      case ProduceOutcome.Duplicate it -> Optional.of(it.messageId());
      default -> Optional.empty();
    };
  }

  /** Tells the joins whose last steps are among moved messages, so that they keep their parts. */
  private void keepJoinsOf(List<NewMessage> moved, Function<NewMessage, String> copyOf) {
    moved.stream()
        .filter(it -> it.properties().containsKey(JOIN_ID))
        .collect(Collectors.groupingBy(it -> it.origin().orElseThrow().partition()))
        .forEach((from, steps) ->
            partitions.runAndWait(
                from,
                QueueScripts.NOTE_MOVED
                    .call()
                    .data(
                        "ids",
                        steps,
                        it -> PackedMessage.storedName(it.properties().get(JOIN_ID).text()))
                    .data("seqs", steps, RedisMessageMoves::formerSequence)
                    .data("copies", steps, copyOf)));
  }

  private static String formerSequence(NewMessage moved) {
    return MessageId.parse(moved.origin().orElseThrow().messageId()).orElseThrow().sequence();
  }

  /** Texts from pages are new to Redis, and so are limited like those of a send. */
  private List<NewMessage> firstThatFit(List<NewMessage> messages, String target) {
    QueueMemory memory = catalog.memoryOf(target);
    Map<String, Long> bytesByMaster = new HashMap<>();
    int count = 0;
    for (NewMessage message : messages) {
      String master = memory.masterFor(message.routingKey(""));
      long bytes = bytesByMaster.getOrDefault(master, 0L) + Chunks.chars(message);
      if (catalog.memory().on(master).verdict(Write.MOVE, bytes) != Verdict.ADMIT) {
        break;
      }
      bytesByMaster.put(master, bytes);
      count++;
    }
    bytesByMaster.forEach(catalog.memory()::noteStored);
    return messages.subList(0, count);
  }

  @Override
  public Optional<MoveTask> start(String source, Optional<String> destination, int perSecond) {
    String before = store.call(redis -> redis.hget(TASKS, source));
    if (before != null && parse(before).isRunning()) {
      return Optional.empty();
    }
    QueueStats now = admin.stats(source);
    MoveTask task =
        new MoveTask(
            UUID.randomUUID().toString(),
            source,
            destination.orElse(""),
            perSecond,
            store.clock().millis(),
            now.depth() + now.waiting(),
            0,
            Status.RUNNING,
            "");
    return replace(source, before == null ? "" : before, task)
        ? Optional.of(task)
        : Optional.empty();
  }

  @Override
  public Optional<MoveTask> latest(String source) {
    return Optional.ofNullable(store.call(redis -> redis.hget(TASKS, source)))
        .map(RedisMessageMoves::parse);
  }

  @Override
  public Optional<MoveTask> cancel(String source, String id) {
    Optional<MoveTask> now = latest(source).filter(it -> it.id().equals(id) && it.isRunning());
    if (now.isEmpty()) {
      return now;
    }
    MoveTask cancelled = now.get().ended(Status.CANCELLED, "");
    return replace(source, GSON.toJson(now.get()), cancelled)
        ? Optional.of(cancelled)
        : cancel(source, id);
  }

  /** Replaces a task, unless it has changed since it was read. */
  private boolean replace(String source, String before, MoveTask after) {
    var call = QueueScripts.REPLACE.call().key("KEY", TASKS).data("field", source);
    return store
        .scripts()
        .retryAndWait(call.data("expected", before).data("new", GSON.toJson(after)))
        .equals(1L);
  }

  private static MoveTask parse(String text) {
    return GSON.fromJson(text, MoveTask.class);
  }

  /**
   * Continues the running tasks.
   *
   * @param mine whether this node owns a partition; it continues the tasks of queues whose first
   *     partition it owns
   * @return whether there were any
   */
  boolean continueTasks(Predicate<Partition> mine) {
    List<MoveTask> tasks =
        Polling.get(() -> store.call(redis -> redis.hgetAll(TASKS))).values().stream()
            .map(RedisMessageMoves::parse)
            .filter(it -> it.isRunning() && mine.test(new Partition(it.source(), 0)))
            .toList();
    Sweep.each(tasks, this::proceed);
    return !tasks.isEmpty();
  }

  /** Moves messages until the turn of the task is over, or as many as it may in a second. */
  private void proceed(MoveTask begun) {
    long start = System.nanoTime();
    int left = begun.perSecond() == 0 ? Integer.MAX_VALUE : begun.perSecond();
    MoveTask task = begun;
    while (task.isRunning() && left > 0 && System.nanoTime() - start < TURN_NANOS) {
      MoveTask next = step(task, Math.min(left, AT_ONCE));
      left -= (int) (next.moved() - task.moved());
      if (next.equals(task) || !replace(task.source(), GSON.toJson(task), next)) {
        return; // nothing to do now, or the task was cancelled
      }
      task = next;
    }
  }

  /** Moves one batch. */
  MoveTask step(MoveTask task, int max) {
    List<Delivery> deliveries = lease(task.source(), max, Optional.empty());
    if (deliveries.isEmpty()) {
      // messages that a stopped node was moving are still leased, or just became ready again
      QueueStats left = admin.stats(task.source());
      boolean isDone = left.depth() + left.inFlight() + left.waiting() == 0;
      return isDone ? task.ended(Status.COMPLETED, "") : task;
    }
    List<String> names =
        task.target().isEmpty() ? catalog.names("", limits.queuesMax()) : List.of();
    Map<String, List<Delivery>> byTarget = new HashMap<>();
    for (Delivery delivery : deliveries) {
      Optional<String> target =
          task.destination().or(() -> MessageOrigin.queueOf(delivery.message().id(), names));
      if (target
          .filter(it -> byTarget.containsKey(it) || catalog.latest(it).isPresent())
          .isEmpty()) {
        handBack(task.source(), receiptsOf(deliveries));
        return task.ended(
            Status.FAILED,
            target.isEmpty()
                ? "CouldNotDetermineMessageSource"
                : "AWS.SimpleQueueService.NonExistentQueue");
      }
      byTarget.computeIfAbsent(target.get(), any -> new ArrayList<>()).add(delivery);
    }
    Set<String> staying = new LinkedHashSet<>(receiptsOf(deliveries));
    try {
      byTarget.forEach((target, its) -> redrive(task.source(), target, its, staying));
      return task.plus(deliveries.size() - staying.size());
    } finally {
      handBack(task.source(), staying); // at once, or later messages would pass them
    }
  }

  @Override
  public List<Delivery> lease(String source, int max, Optional<Selector> selector) {
    Consume command = new Consume(max, Optional.of(LEASE), false, Optional.empty());
    return queues.leaseForOperator(source, command.selecting(selector));
  }

  @Override
  public int redrive(String source, String target, List<Delivery> deliveries, Set<String> staying) {
    QueueDefinition definition = catalog.latest(target).orElse(limits.defaults());
    List<NewMessage> messages = new ArrayList<>();
    Map<String, String> receipts = new HashMap<>();
    for (Delivery delivery : deliveries) {
      messages.add(DeadLetterHistory.redriven(source, delivery, target, definition));
      receipts.put(delivery.message().id(), delivery.receipt().toString());
    }
    return move(
        withJobHeads(messages, target, definition),
        target,
        stored -> {
          List<String> done = stored.keySet().stream().map(receipts::get).toList();
          done.forEach(staying::remove);
          var moved = done.stream().collect(Collectors.toMap(it -> it, it -> WorkQueue.MOVED));
          Futures.await(queues.ackAll(source, done, moved, Optional.empty()));
        });
  }

  private List<NewMessage> withJobHeads(
      List<NewMessage> messages, String target, QueueDefinition definition) {
    Map<String, JobHead> heads = new HashMap<>();
    messages.stream()
        .flatMap(it -> it.terms().jobId().stream())
        .collect(
            Collectors.groupingBy(
                id -> definition.partitionFor(target, JobIds.routingKey(id)),
                Collectors.mapping(PackedMessage::storedName, Collectors.toList())))
        .forEach((home, ids) -> heads.putAll(partitions.jobHeads(home, ids)));
    return messages.stream()
        .map(it ->
            it.terms()
                .jobId()
                .map(id -> it.rerunning(id, heads.get(PackedMessage.storedName(id)).text()))
                .orElse(it))
        .toList();
  }

  private static List<String> receiptsOf(List<Delivery> deliveries) {
    return deliveries.stream().map(it -> it.receipt().toString()).toList();
  }

  @Override
  public void handBack(String source, Collection<String> receipts) {
    for (int from = 0; from < receipts.size(); from += AT_ONCE) {
      Futures.await(
          queues.settleAll(
              source,
              receipts.stream()
                  .skip(from)
                  .limit(AT_ONCE)
                  .<LeaseCommand>map(it -> new LeaseCommand.HandBack(it, Optional.empty()))
                  .toList()));
    }
  }
}
