package selaras.topic.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.async.Piggyback;
import selaras.failover.Position;
import selaras.queue.Delivery;
import selaras.queue.loss.redis.PartitionLosses;
import selaras.queue.redis.TemporaryCatalog;
import selaras.queue.redis.TopicQueues;
import selaras.store.Polling;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;
import selaras.topic.PublishedMessage;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicLog;

/** The steps of forwarding, each as one script. Thread-safe. */
public final class RedisTopicLog implements TopicLog {
  private static final LuaScript ADVANCE =
      LuaScript.load("topic/advance").alsoWhenFull().expendable();

  private static final LuaScript SIFT = LuaScript.load("topic/sift").alsoWhenFull().expendable();

  /** A step that waits for a send blocks its thread, which other topics may need. */
  private static final int MAX_RIDERS = 4;

  private final RedisStore store;
  private final TopicCatalog catalog;
  private final TemporaryCatalog temporaries;
  private final TopicQueues queues;
  private final ObjIntConsumer<String> copiesComing;
  private final Piggyback piggyback;
  private final Semaphore riders;
  private final boolean mayWait;

  /** Creates a log that shares its round trips with neither publishers nor consumers. */
  public RedisTopicLog(RedisStore store, TopicQueues queues) {
    this(store, queues, (queue, count) -> {}, Piggyback.disabled());
  }

  /**
   * @param copiesComing may begin a lease from a queue, which then follows its copies in their
   *     round trip
   */
  public RedisTopicLog(
      RedisStore store,
      TopicQueues queues,
      ObjIntConsumer<String> copiesComing,
      Piggyback piggyback) {
    this(store, queues, copiesComing, piggyback, new Semaphore(MAX_RIDERS), false);
  }

  private RedisTopicLog(
      RedisStore store,
      TopicQueues queues,
      ObjIntConsumer<String> copiesComing,
      Piggyback piggyback,
      Semaphore riders,
      boolean mayWait) {
    this.store = store;
    this.catalog = new TopicCatalog(store);
    this.temporaries = new TemporaryCatalog(store);
    this.queues = queues;
    this.copiesComing = copiesComing;
    this.piggyback = piggyback;
    this.riders = riders;
    this.mayWait = mayWait;
  }

  @Override
  public TopicLog unhurried() {
    return new RedisTopicLog(store, queues, copiesComing, piggyback, riders, true);
  }

  /** The periodic look at an idle topic costs no sync, so waiting would gain nothing. */
  private <T> T run(Supplier<CompletableFuture<T>> step) {
    if (!mayWait || Polling.isActive() || !riders.tryAcquire()) {
      return Futures.await(step.get());
    }
    try {
      return Futures.await(piggyback.ride(step));
    } finally {
      riders.release();
    }
  }

  @Override
  public Set<String> names() {
    Set<String> names = new HashSet<>(catalog.names());
    names.addAll(temporaries.topics());
    return names;
  }

  @Override
  public List<Pending> advance(String topic, Collection<Progress> progress) {

    if (!(record(topic, List.copyOf(progress)) instanceof List<?> positions)) {
      catalog.removeIf(topic, () -> record(topic, List.of()) instanceof Long);
      return List.of();
    }
    List<Pending> pending = new ArrayList<>();
    for (Object position : positions) {
      if (position instanceof Long) {
        PartitionLosses.report(store, "the topic " + topic, it -> queues.run(topic, it));
        break;
      }
      List<?> subscriptions = (List<?>) ((List<?>) position).get(0);
      List<PublishedMessage> messages = messages(topic, (List<?>) ((List<?>) position).get(1));
      boolean isLast = ((List<?>) position).get(2).equals(1L);
      subscriptions.forEach(it -> pending.add(pending((List<?>) it, messages, isLast)));
    }
    return pending;
  }

  private Object record(String topic, List<Progress> progress) {
    ScriptCall call =
        reading(ADVANCE)
            .data("ids", progress, Progress::subscriptionId)
            .data("seqs", progress, it -> it.passed().map(PublishedMessage::sequence).orElse("0"))
            .data("states", progress, it -> it.state().word())
            .data("discarded", progress, it -> Integer.toString(it.discarded()));
    return run(() -> queues.begin(topic, call));
  }

  /** Returns a call with the most messages and bytes that a subscription gets in one round. */
  private static ScriptCall reading(LuaScript script) {
    return script.call().with("max", 256).with("bytes_max", 2_000_000).keepingBytes();
  }

  private Pending pending(List<?> subscription, List<PublishedMessage> messages, boolean isLast) {
    String id = (String) subscription.get(0);
    long last = (Long) subscription.get(1);
    int overflow = ((Long) subscription.get(2)).intValue();
    return last == 0
        ? new Pending(id, 0, messages, isLast)
        : new Pending(
            id,
            overflow < 0 ? queues.defaultDepthMax() : overflow,
            messages.stream().filter(it -> it.number() <= last).toList(),
            isLast);
  }

  private static List<PublishedMessage> messages(String topic, List<?> reply) {
    List<PublishedMessage> messages = new ArrayList<>();
    for (int i = 0; i < reply.size(); i += 2) {
      Delivery stored = TopicQueues.parse(topic, reply.get(i + 1));
      messages.add(
          new PublishedMessage(
              stored.message(),
              Long.parseLong((String) reply.get(i)),
              stored.producedMillis(),
              Duration.ofMillis(stored.firstMillis() - stored.producedMillis())));
    }
    return messages;
  }

  @Override
  public Excerpt sift(String topic, List<PublishedMessage> unwanted, Optional<String> after) {
    var call =
        reading(SIFT)
            .with("after", after.orElse(""))
            .data("unwanted", unwanted, PublishedMessage::sequence);
    List<?> reply = (List<?>) queues.run(topic, call);
    return new Excerpt(
        ((List<?>) reply.get(0)).stream().map(it -> position((List<?>) it)).toList(),
        messages(topic, (List<?>) reply.get(1)));
  }

  private static Position position(List<?> fields) {
    long last = (Long) fields.get(2);
    return new Position(
        (String) fields.get(0), (Long) fields.get(1), last == 0 ? Long.MAX_VALUE : last);
  }

  @Override
  public Optional<SubscriptionDefinition> subscriptionById(String topic, String id) {
    return TopicDefinitions.read(queues, topic, "", id).subscription();
  }

  @Override
  public List<CompletableFuture<OptionalInt>> store(String topic, List<Shipment> shipments) {
    TopicQueues.Copying copying = queues.copying();
    List<CompletableFuture<OptionalInt>> results = new ArrayList<>();
    for (Shipment it : shipments) {
      String source = TopicQueues.source(topic, it.subscriber());
      results.add(
          Futures.begun(() ->
              copying.add(source, it.target(), it.copies(), it.overflow(), it.dropsOldest())));
    }
    Supplier<CompletableFuture<List<CompletableFuture<OptionalInt>>>> sendAndPoll =
        () -> {
          copying.send();
          shipments.forEach(it -> copiesComing.accept(it.target(), it.copies().size()));
          return CompletableFuture.completedFuture(results);
        };
    return shipments.isEmpty() ? results : run(() -> CallBatch.inOneRoundTrip(sendAndPoll));
  }
}
