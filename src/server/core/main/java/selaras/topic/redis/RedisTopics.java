package selaras.topic.redis;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.Futures;
import selaras.queue.DefineOutcome;
import selaras.queue.HiddenQueue;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueBusyException;
import selaras.queue.WorkQueue;
import selaras.queue.redis.TemporaryCatalog;
import selaras.queue.redis.TopicQueues;
import selaras.store.outage.Gaps;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;
import selaras.temporary.TemporaryName;
import selaras.temporary.TemporaryRefusedException;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.SubscriptionState;
import selaras.topic.TopicChange;
import selaras.topic.TopicDefinition;
import selaras.topic.TopicLimits;
import selaras.topic.TopicStats;
import selaras.topic.Topics;

/**
 * The topics on Redis. A change reads a definition, and a script replaces it unless another change
 * came between. Thread-safe.
 */
public final class RedisTopics implements Topics {
  private static final LuaScript DEFINE = LuaScript.load("topic/define");
  private static final LuaScript SUBSCRIBE = LuaScript.load("topic/subscribe");
  private static final LuaScript UNSUBSCRIBE = LuaScript.load("topic/unsubscribe").alsoWhenFull();
  private static final LuaScript DELETE = LuaScript.load("topic/delete").alsoWhenFull();
  private static final ScriptCall DESCRIBE_ALL =
      TopicDefinitions.DESCRIBE.call().with("is_all", true);
  private static final long FIRST_PAUSE_NANOS = 500_000;
  private static final long MAX_PAUSE_NANOS = 20_000_000;

  /** How often a change is tried while others come between. */
  private static final int ATTEMPTS = 50;

  private final TopicCatalog catalog;
  private final TemporaryCatalog temporaries;
  private final WorkQueue work;
  private final TopicQueues queues;
  private final Capacity topics;
  private final Capacity subscriptions;
  private volatile Predicate<Optional<String>> makeRoom = principal -> false;

  public RedisTopics(
      RedisStore store,
      WorkQueue work,
      TopicQueues queues,
      TopicLimits limits,
      PrincipalShare share) {
    this.catalog = new TopicCatalog(store);
    this.temporaries = new TemporaryCatalog(store);
    this.work = work;
    this.queues = queues;
    this.topics = Capacity.ofCluster("topics", limits.topicsMax(), share);
    this.subscriptions =
        new Capacity(
            "subscriptions", "of one topic", limits.subscriptionsMax(), PrincipalShare.WHOLE);
  }

  @Override
  public CompletableFuture<List<ProduceOutcome>> publish(String topic, Produce command) {
    return Futures.begun(() ->
        TemporaryName.TOPIC.matches(topic)
            ? publishIfExists(topic, command)
            : work.produce(HiddenQueue.of(topic), command));
  }

  private CompletableFuture<List<ProduceOutcome>> publishIfExists(String topic, Produce command) {
    return temporaries
        .exists(topic)
        .thenCompose(exists ->
            exists
                ? work.produce(HiddenQueue.of(topic), command)
                : CompletableFuture.failedFuture(TemporaryRefusedException.ended(topic)));
  }

  /** Writes a new temporary topic, which is not entered in the catalog of topics. */
  public void defineTemporary(String topic) {
    queues.run(topic, defining("", TopicDefinition.DEFAULT));
  }

  @Override
  public TopicChange<TopicDefinition> define(
      Owner creator, String topic, Function<Optional<TopicDefinition>, TopicDefinition> change) {
    return define(creator, topic, change, false);
  }

  /**
   * @param isImplicit whether the topic is only created for a subscription, unless it exists
   */
  private TopicChange<TopicDefinition> define(
      Owner creator,
      String topic,
      Function<Optional<TopicDefinition>, TopicDefinition> change,
      boolean isImplicit) {
    if (TemporaryName.TOPIC.matches(topic)) {
      throw TemporaryRefusedException.unsupported("a temporary topic cannot be defined");
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      TopicDefinitions before = TopicDefinitions.read(queues, topic, "", "");
      TopicDefinition after = change.apply(before.topic());
      Optional<LimitReached> limit = reserve(creator, topic);
      if (limit.isPresent()) {
        return new TopicChange.OverLimit<>(limit.get());
      }
      ScriptCall call = defining(before.topicText(), after).with("implicit", isImplicit ? "1" : "");
      if ((isImplicit && before.topic().isPresent()) || queues.run(topic, call).equals(1L)) {
        catalog.confirm(creator, topic);
        return new TopicChange.Done<>(after, before.topic().isEmpty());
      }
    }
    throw contended();
  }

  private static ScriptCall defining(String expected, TopicDefinition definition) {
    return DEFINE
        .call()
        .data("expected", expected)
        .data("definition", TopicDefinitions.text(definition))
        .with("depth_max", unlessZero(definition.depthMax()))
        .with("bytes_max", unlessZero(definition.bytesMax()));
  }

  private static String unlessZero(long setting) {
    return setting == 0 ? "" : Long.toString(setting);
  }

  private Optional<LimitReached> reserve(Owner creator, String topic) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<LimitReached> limit = catalog.reserve(creator, topic, topics);
      if (limit.isEmpty() || !makeRoom.test(limit.get().principal())) {
        return limit;
      }
    }
    throw new QueueBusyException("other new topics keep taking the room of unused ones");
  }

  /**
   * Sets what is tried before a new topic is refused.
   *
   * @param removal removes topics, of one principal if that is given, and returns whether it has
   */
  public void whenFull(Predicate<Optional<String>> removal) {
    makeRoom = removal;
  }

  private static QueueBusyException contended() {
    return new QueueBusyException("other calls keep changing the topic");
  }

  @Override
  public Optional<TopicDefinition> definition(String topic) {
    return TopicDefinitions.read(queues, topic, "", "").topic();
  }

  @Override
  public boolean delete(String topic) {
    AtomicBoolean existed = new AtomicBoolean();
    catalog.removeIf(
        topic,
        () -> {
          List<?> reply = (List<?>) queues.run(topic, DELETE.call());
          existed.set(reply.get(0).equals(1L));
          return reply.get(1).equals(0L);
        });
    return existed.get();
  }

  @Override
  public TopicChange<SubscriptionDefinition> subscribe(
      Owner creator,
      String topic,
      String queue,
      boolean createsQueue,
      Function<Optional<SubscriptionDefinition>, SubscriptionDefinition> change) {
    temporaries.admit(creator, topic, queue);
    boolean mayCreateQueue = createsQueue && !TemporaryName.QUEUE.matches(queue);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      TopicDefinitions before = TopicDefinitions.read(queues, topic, queue, "");
      SubscriptionDefinition after = change.apply(before.subscription());
      if (TemporaryName.TOPIC.matches(topic)) {
        if (before.topic().isEmpty()) {
          throw TemporaryRefusedException.ended(topic);
        }
      } else if (define(creator, topic, known -> known.orElse(TopicDefinition.DEFAULT), true)
          instanceof TopicChange.OverLimit<TopicDefinition> over) {
        return new TopicChange.OverLimit<>(over.limit());
      }
      if (before.subscription().isEmpty() && before.subscribed() >= subscriptions.max()) {
        return new TopicChange.OverLimit<>(
            subscriptions.full()); // before a queue is created for it
      }
      if (mayCreateQueue && queues.create(creator, queue) instanceof DefineOutcome.OverLimit over) {
        return new TopicChange.OverLimit<>(over.limit());
      }
      ScriptCall call =
          SUBSCRIBE
              .call()
              .data("queue", queue)
              .data("expected", before.subscriptionText())
              .data("definition", TopicDefinitions.text(after))
              .data("id", UUID.randomUUID().toString())
              .with("max", subscriptions.max());
      Object reply = queues.run(topic, call);
      if (!reply.equals("changed")) {
        return reply.equals("done")
            ? new TopicChange.Done<>(after, before.subscription().isEmpty())
            : new TopicChange.OverLimit<>(subscriptions.full());
      }
    }
    throw contended();
  }

  @Override
  public Optional<SubscriptionDefinition> subscription(String topic, String queue) {
    return TopicDefinitions.read(queues, topic, queue, "").subscription();
  }

  @Override
  public boolean unsubscribe(String topic, String queue) {
    return queues.run(topic, UNSUBSCRIBE.call().data("queue", queue)).equals(1L);
  }

  @Override
  public boolean evict(String topic, String queue) {
    return queues
        .run(topic, UNSUBSCRIBE.call().data("queue", queue).with("discards", true))
        .equals(1L);
  }

  @Override
  public boolean awaitCopies(String topic, String queue, Duration atMost) {
    long end = System.nanoTime() + atMost.toNanos();
    var call = TopicDefinitions.DESCRIBE.call().with("queue", queue);
    List<?> reply = (List<?>) queues.run(topic, call);
    long published = (Long) reply.get(2);
    long pause = FIRST_PAUSE_NANOS;
    while (reply.getLast() instanceof List<?> row && (Long) row.get(5) < published) {
      if (!row.get(2).equals(SubscriptionState.OK.word()) || System.nanoTime() - end > 0) {
        return false;
      }
      LockSupport.parkNanos(pause);
      pause = Math.min(2 * pause, MAX_PAUSE_NANOS);
      reply = (List<?>) queues.run(topic, call);
    }
    return true;
  }

  @Override
  public Optional<TopicStats> stats(String topic) {
    return stats(topic, (List<?>) queues.run(topic, DESCRIBE_ALL));
  }

  @Override
  public List<TopicStats> stats(List<String> names, Gaps gaps) {
    return readStats(names, gaps).toList();
  }

  private static Optional<TopicStats> stats(String topic, List<?> reply) {
    Map<String, TopicStats.Subscribed> current = byQueue(reply, false);
    Map<String, TopicStats.Subscribed> ended = byQueue(reply, true);
    ended.forEach(
        (queue, earlier) -> current.computeIfPresent(queue, (any, it) -> it.behind(earlier)));
    ended.keySet().removeAll(current.keySet());
    ended.values().removeIf(it -> it.state() == SubscriptionState.OK);
    return TopicDefinitions.topic((String) reply.get(0))
        .map(it ->
            new TopicStats(
                topic,
                it,
                (Long) reply.get(1),
                (Long) reply.get(2),
                List.copyOf(current.values()),
                List.copyOf(ended.values()),
                TopicDefinitions.discards((String) reply.get(4))));
  }

  /**
   * Returns the subscriptions in a reply of {@code describe.lua} that have ended, or the others.
   */
  private static Map<String, TopicStats.Subscribed> byQueue(List<?> reply, boolean hasEnded) {
    Map<String, TopicStats.Subscribed> found = new TreeMap<>();
    reply.stream()
        .skip(TopicDefinitions.BEFORE_ROWS)
        .<List<?>>map(row -> (List<?>) row)
        .filter(row -> row.get(1).equals(1L) == hasEnded)
        .map(RedisTopics::subscribed)
        .forEach(it -> found.merge(it.definition().queue(), it, TopicStats.Subscribed::behind));
    return found;
  }

  private static TopicStats.Subscribed subscribed(List<?> row) {
    return new TopicStats.Subscribed(
        TopicDefinitions.subscription((String) row.get(0)).orElseThrow(),
        SubscriptionState.named((String) row.get(2)),
        (Long) row.get(3),
        (Long) row.get(4));
  }

  @Override
  public List<TopicStats> list(String after, int max, Gaps gaps) {
    List<String> names =
        catalog.names().stream().filter(it -> it.compareTo(after) > 0).sorted().toList();
    return readStats(names, gaps).limit(max).toList();
  }

  private Stream<TopicStats> readStats(List<String> names, Gaps gaps) {
    return gaps.readAll(
            names,
            topic -> HiddenQueue.partitionOf(topic).queue(),
            topic ->
                queues.begin(topic, DESCRIBE_ALL).thenApply(reply -> stats(topic, (List<?>) reply)))
        .flatMap(Optional::stream);
  }

  /** Returns the names of all topics but the temporary ones. */
  public List<String> names() {
    return catalog.names().stream().filter(it -> !TemporaryName.TOPIC.matches(it)).toList();
  }
}
