package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.queue.DefineOutcome;
import selaras.queue.Delivery;
import selaras.queue.HiddenQueue;
import selaras.queue.MessageCountLimit;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.TopicCopy;
import selaras.queue.policy.ByteLimits;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.ScriptCall;
import selaras.temporary.TemporaryName;

/**
 * What topics need of the queues: the keys and the messages of their hidden queues, and a way to
 * store copies in other queues. Its scripts do not count towards the calls of a queue, so that a
 * busy topic is still emptied. Thread-safe; a call blocks unless it says so.
 */
public final class TopicQueues {
  private static final LuaScript COPY = LuaScript.load("topic/copy");
  private static final LuaScript COPY_WHEN_FULL = COPY.alsoWhenFull();

  /**
   * The depth up to which a queue gets copies while Redis is out of memory. Without any, its
   * consumers could never free the memory that the topic takes.
   */
  private static final int DEPTH_WHEN_FULL = 16;

  private final RedisScripts scripts;
  private final RedisQueueCatalog catalog;
  private final MessageCountLimit messageLimit;

  public TopicQueues(
      RedisScripts scripts, RedisQueueCatalog catalog, MessageCountLimit messageLimit) {
    this.scripts = scripts;
    this.catalog = catalog;
    this.messageLimit = messageLimit;
  }

  /** Runs an idempotent script with the keys of a topic. */
  public Object run(String topic, ScriptCall call) {
    return scripts.retryAndWait(PartitionKeys.add(HiddenQueue.partitionOf(topic), call));
  }

  /** Does the same without blocking. */
  public CompletableFuture<Object> begin(String topic, ScriptCall call) {
    return scripts.runWithRetries(PartitionKeys.add(HiddenQueue.partitionOf(topic), call));
  }

  /** Returns the key of a topic that has this name in a partition of a queue. */
  public static String key(String topic, String name) {
    return PartitionKeys.part(HiddenQueue.partitionOf(topic), name);
  }

  /** Parses a message of a topic as the scripts show it. */
  public static Delivery parse(String topic, Object shown) {
    return PackedMessage.parse(HiddenQueue.partitionOf(topic), shown);
  }

  /** Creates a queue with the default settings, unless it exists. */
  public DefineOutcome create(Owner creator, String queue) {
    return Futures.await(catalog.register(creator, queue, cached -> false));
  }

  /** Returns the maximum depth of a queue or topic that has no such setting. */
  public int defaultDepthMax() {
    return catalog.defaults().depthMax();
  }

  /** Removes all data of a temporary topic. */
  public void removeTopic(String topic) {
    remove(HiddenQueue.partitionOf(topic));
  }

  /**
   * Removes a queue whose name is never used again: a temporary one at once, and another one within
   * seconds.
   *
   * @param topics the topics from which it may have got copies
   */
  public void removeQueue(String queue, List<String> topics) {
    catalog.abandon(queue);
    if (TemporaryName.QUEUE.matches(queue)) {
      Partition only = new Partition(queue, 0);
      remove(only);
      if (!topics.isEmpty()) {
        List<String> marks =
            topics.stream()
                .map(topic -> PartitionKeys.answer(only, "copy", source(topic, queue)))
                .toList();
        scripts.retryAndWait(QueueScripts.forget(marks, Duration.ZERO));
      }
    }
  }

  /** No later queue has this name, so there is no deadline, and no sequence number to keep. */
  private void remove(Partition partition) {
    var call = QueueScripts.REMOVE.call().with("deadline", Long.MAX_VALUE).with("dedup_ms", 1);
    scripts.retryAndWait(PartitionKeys.add(partition, call));
  }

  /** Returns the name of a subscription in the keys of the queues that get its copies. */
  public static String source(String topic, String subscriber) {
    return topic.length() + ":" + topic + ":" + subscriber;
  }

  /** Returns a new collection of copies that are stored together. */
  public Copying copying() {
    return new Copying();
  }

  /**
   * Copies for several queues. Their scripts share a round trip, and so a write to the disk of
   * Redis. For one thread.
   */
  public final class Copying {
    private final List<ScriptCall> calls = new ArrayList<>();
    private final CompletableFuture<List<CompletableFuture<Object>>> replies =
        new CompletableFuture<>();

    private Copying() {}

    /**
     * Adds copies for a queue, which skips those that it has got before.
     *
     * @param source names the subscription; the copies of one source must come in order, without
     *     gaps
     * @param overflow by how many messages a partition may exceed its maximum depth
     * @param dropsOldest whether a full partition makes room
     * @return how many of the first copies the queue has after {@link #send}; empty if it does not
     *     exist
     */
    public CompletableFuture<OptionalInt> add(
        String source, String queue, List<TopicCopy> copies, int overflow, boolean dropsOldest) {
      return catalog.checked(
          queue,
          version -> {
            var context = new PartitionContext(queue, catalog.revived(queue), version, catalog);
            return add(source, context, copies, overflow, dropsOldest);
          });
    }

    private CompletableFuture<OptionalInt> add(
        String source,
        PartitionContext context,
        List<TopicCopy> copies,
        int overflow,
        boolean dropsOldest) {
      String queue = context.queue();
      if (!context.exists()) {
        return CompletableFuture.completedFuture(OptionalInt.empty());
      }
      if (overflow == 0 && messageLimit.refusal(queue, Owner.NOBODY).isPresent()) {
        return CompletableFuture.completedFuture(OptionalInt.of(0));
      }
      QueueDefinition definition = context.definition();
      int depthMax = (int) Math.min(Integer.MAX_VALUE, (long) definition.depthMax() + overflow);

      List<CompletableFuture<Integer>> firstMissing = new ArrayList<>();
      places(queue, definition, copies)
          .forEach((partition, its) -> {
            ByteLimits bytes = overflow == 0 ? context.byteLimits(partition) : ByteLimits.NONE;
            List<TopicCopy> those = its.stream().map(copies::get).toList();
            BiFunction<LuaScript, Integer, ScriptCall> call =
                (script, depth) ->
                    context.versioned(
                        context.forMessages(
                            call(script, partition, source, those, definition), depth, bytes));
            // in a full Redis the queue itself is not full, and drops nothing
            firstMissing.add(
                add(
                        call.apply(COPY, depthMax).with("drops_oldest", dropsOldest),
                        () -> call.apply(COPY_WHEN_FULL, Math.min(depthMax, DEPTH_WHEN_FULL)))
                    .thenApply(got -> got < its.size() ? its.get(got) : copies.size()));
          });
      return Futures.all(firstMissing)
          .thenApply(all -> OptionalInt.of(all.stream().reduce(copies.size(), Math::min)));
    }

    /**
     * @param whenFull the call to make if Redis may have refused the first for lack of memory
     */
    private CompletableFuture<Integer> add(ScriptCall call, Supplier<ScriptCall> whenFull) {
      return replyTo(call)
          .exceptionallyCompose(failure ->
              Futures.causeOf(failure) instanceof StoreUnavailableException e
                      && !e.mayHaveHappened()
                  ? scripts.run(whenFull.get())
                  : CompletableFuture.failedFuture(failure))
          .thenApply(got -> ((Long) got).intValue());
    }

    /** A call that is restarted with a new definition has missed the shared round trip. */
    private CompletableFuture<Object> replyTo(ScriptCall call) {
      if (replies.isDone()) {
        return scripts.run(call);
      }
      int place = calls.size();
      calls.add(call);
      return replies.thenCompose(all -> all.get(place));
    }

    /** Sends the copies. May return before their results are there. */
    public void send() {
      replies.complete(scripts.runAll(calls));
    }
  }

  /** Returns for each partition the places of its copies in the list. */
  private static Map<Partition, List<Integer>> places(
      String queue, QueueDefinition definition, List<TopicCopy> copies) {
    Map<Partition, List<Integer>> places = new LinkedHashMap<>();
    for (int i = 0; i < copies.size(); i++) {
      TopicCopy copy = copies.get(i);
      String routingKey = copy.message().routingKey(copy.original().random());
      places
          .computeIfAbsent(definition.partitionFor(queue, routingKey), any -> new ArrayList<>())
          .add(i);
    }
    return places;
  }

  private static ScriptCall call(
      LuaScript script,
      Partition partition,
      String source,
      List<TopicCopy> copies,
      QueueDefinition queue) {
    return PartitionKeys.add(partition, script.call())
        .key("LAST_COPY", PartitionKeys.answer(partition, "copy", source))
        .data("seqs", copies, it -> it.original().sequence())
        .data("randoms", copies, it -> it.original().random())
        .data("extras", copies, it -> PackedMessage.extras(it.message()))
        .data("contents", copies, it -> PackedMessage.content(it.message()))
        .data("dues", copies, it -> dueMillis(it, queue));
  }

  private static long dueMillis(TopicCopy copy, QueueDefinition queue) {
    Duration own = copy.message().delay();
    Duration delay = own.isZero() ? copy.defaultDelay().apply(queue) : own;
    return delay.isZero() ? 0 : copy.publishedMillis() + delay.toMillis();
  }
}
