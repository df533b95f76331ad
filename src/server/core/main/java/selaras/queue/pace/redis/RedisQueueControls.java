package selaras.queue.pace.redis;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.memory.MemoryRefusal;
import selaras.queue.BlockingCallLimit;
import selaras.queue.DefineOutcome;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.pace.CancelOutcome;
import selaras.queue.pace.QueueControls;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.ScriptCall;
import selaras.temporary.TemporaryName;
import selaras.temporary.TemporaryRefusedException;

/** The controls of queues on Redis. Each script works on one partition. Thread-safe. */
public final class RedisQueueControls implements QueueControls {
  private static final LuaScript STOP = LuaScript.load("pace/stop").alsoWhenFull();
  private static final LuaScript HOLD_KEY = LuaScript.load("pace/hold-key");
  private static final LuaScript RELEASE_KEY = HOLD_KEY.alsoWhenFull();
  private static final LuaScript CANCEL = LuaScript.load("pace/cancel").alsoWhenFull();
  private static final LuaScript IS_OPEN = LuaScript.load("pace/is-open").expendable();

  /** A call with two keys that are never written, in different hash slots. */
  private static final ScriptCall IN_TWO_SLOTS =
      LuaScript.load("store/read-hash")
          .repeatable()
          .call()
          .key("HASH", "selaras:q:{0}:none")
          .key("OTHER", "selaras:q:{1}:none");

  private static final long PAUSE = -1;

  /** How often all chains are searched for a message, since they may change meanwhile. */
  private static final int SEARCHES_MAX = 3;

  private final BlockingCallLimit cancellations = new BlockingCallLimit(64, "cancelling messages");
  private final RedisScripts scripts;
  private final QueueCatalog catalog;
  private final PartitionCalls calls;

  public RedisQueueControls(RedisScripts scripts, QueueCatalog catalog, PartitionCalls calls) {
    this.scripts = scripts;
    this.catalog = catalog;
    this.calls = calls;
  }

  @Override
  public Optional<LimitReached> pause(Owner creator, String queue) {
    requireStoppable(queue);
    return switch (calls.create(creator, queue)) {
      case DefineOutcome.Defined it -> pause(queue, it.definition());
      case DefineOutcome.DifferentPartitioning it -> pause(queue, it.existing());
      case DefineOutcome.OverLimit it -> Optional.of(it.limit());
    };
  }

  private Optional<LimitReached> pause(String queue, QueueDefinition definition) {
    stop(queue, definition, PAUSE);
    return Optional.empty();
  }

  @Override
  public void resume(String queue, Optional<String> key) {
    hold(queue, key, Duration.ZERO);
  }

  @Override
  public boolean hold(String queue, Optional<String> key, Duration time) {
    long millis = time.toMillis();
    requireStoppable(queue);
    Optional<QueueDefinition> known = catalog.latest(queue);
    known.ifPresent(definition ->
        key.ifPresentOrElse(
            its -> holdKey(queue, definition, its, millis), () -> stop(queue, definition, millis)));
    return known.isPresent();
  }

  private void requireStoppable(String queue) {
    if (TemporaryName.QUEUE.matches(queue)) {
      throw TemporaryRefusedException.unsupported("a temporary queue cannot be paused or held");
    }
  }

  private void stop(String queue, QueueDefinition definition, long millis) {
    var call = STOP.call().with("hold_ms", millis);
    PartitionCalls.inAll(definition.partitionsOf(queue), it -> calls.run(it, call));
  }

  private void holdKey(String queue, QueueDefinition definition, String key, long millis) {
    Partition partition = definition.partitionFor(queue, key);
    ScriptCall call =
        (millis == 0 ? RELEASE_KEY : HOLD_KEY)
            .call()
            .data("key", key)
            .with("hold_ms", millis)
            .with("key_limits", definition.policy().pace().keyLimitsText())
            .with("keys_max", definition.depthMax())
            .with("least_share", calls.quotaOf(partition, definition).bytes());
    Object reply = calls.run(partition, call);
    if (reply.equals("no memory")) {
      throw new QueueBusyException(
          "the rate limits and holds of this queue's keys fill its Redis memory quota"
              + MemoryRefusal.where(calls.masterOf(partition)));
    } else if (reply.equals(0L)) {
      throw new QueueBusyException(
          "at most %d keys of a partition may be held".formatted(definition.depthMax()));
    }
  }

  @Override
  public CancelOutcome cancel(String queue, MessageId id, Optional<String> requestId) {
    return cancel(
        catalog.partitionsOf(queue).stream().filter(it -> it.index() == id.partition()).toList(),
        about(CANCEL, id),
        requestId);
  }

  /** Asks all partitions, since the key of the message has chosen one. */
  @Override
  public CancelOutcome cancelNamed(String queue, String name, Optional<String> requestId) {
    return cancel(
        catalog.partitionsOf(queue),
        CANCEL.call().data("name", PartitionCalls.storedName(name)),
        requestId);
  }

  private CancelOutcome cancel(
      List<Partition> partitions, ScriptCall which, Optional<String> requestId) {
    return cancellations.run(() -> {
      TreeSet<CancelOutcome> outcomes = new TreeSet<>(Set.of(CancelOutcome.NOT_FOUND));
      PartitionCalls.inTurn(
          partitions,
          () -> outcomes.contains(CancelOutcome.CANCELLED),
          partition -> outcomes.add(cancelIn(partition, which, requestId)));
      return outcomes.first();
    });
  }

  private CancelOutcome cancelIn(
      Partition partition, ScriptCall which, Optional<String> requestId) {
    String cursor = "";
    for (int searches = 0; searches < SEARCHES_MAX; searches += cursor.equals("0") ? 1 : 0) {
      cursor = (String) calls.runOnce(partition, requestId, which.with("cursor", cursor));
      if (!Character.isDigit(cursor.charAt(0))) {
        return CancelOutcome.valueOf(cursor.toUpperCase(Locale.ROOT).replace(' ', '_'));
      }
    }
    throw new QueueBusyException("the messages with its key keep changing");
  }

  @Override
  public boolean isOpen(String queue, MessageId id) {
    return calls.run(new Partition(queue, id.partition()), about(IS_OPEN, id)).equals(1L);
  }

  private static ScriptCall about(LuaScript script, MessageId id) {
    return script.call().data("seq", id.sequence()).data("random", id.random());
  }

  /** A proxy can hide that Redis has hash slots, until a script needs several of them. */
  @Override
  public boolean canPartitionsShareRate() {
    if (scripts.isCluster()) {
      return false;
    }
    return Futures.await(
        scripts
            .run(IN_TWO_SLOTS)
            .thenApply(reply -> true)
            .exceptionallyCompose(failure ->
                RedisScripts.isCrossSlot(failure)
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure)));
  }
}
