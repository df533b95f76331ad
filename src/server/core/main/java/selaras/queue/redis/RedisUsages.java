package selaras.queue.redis;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.memory.Allowances;
import selaras.memory.Holdings;
import selaras.memory.PartitionQuota;
import selaras.queue.HiddenQueue;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.QueueDefinition;
import selaras.queue.limit.LimitEvents;
import selaras.queue.limit.MemoryFullness;
import selaras.queue.limit.PartitionUsage;
import selaras.queue.limit.PartitionUsage.Limits;
import selaras.queue.limit.PartitionUsage.Memory;
import selaras.queue.limit.Usages;
import selaras.queue.policy.ByteLimits;
import selaras.queue.policy.ByteLimits.Share;
import selaras.queue.policy.Charges;
import selaras.queue.policy.Fullness;
import selaras.queue.policy.Limit;
import selaras.store.Polling;
import selaras.store.outage.Gaps;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.ScriptCall;

/**
 * Reads what partitions hold. Its script does not count towards the calls of a queue, since busy
 * queues are the ones that fill up. Thread-safe.
 */
public final class RedisUsages implements Usages {
  private static final LuaScript USAGE = LuaScript.load("queue/usage").alsoWhenFull().expendable();

  private static final Gson GSON = new Gson();
  private static final TypeToken<Map<String, Holdings>> BY_SENDER = new TypeToken<>() {};

  /**
   * What {@code usage.lua} returns. {@code pages/memory.lua} explains the parts of the memory.
   *
   * @param depthMax a topic's own limit, or 0; and so is {@code bytesMax}
   */
  private record Reading(
      long messages,
      long bytes,
      long inMemory,
      long lasting,
      long order,
      long deliveries,
      long remembered,
      long jobs,
      long history,
      long keys,
      double messagesPerSecond,
      double bytesPerSecond,
      double lastingPerSecond,
      long depthMax,
      long bytesMax,
      boolean dropsOldest) {
    static final Reading EMPTY = new Reading(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false);

    Limit.Use largestUse() {
      long texts = inMemory - lasting - remembered - history - keys;
      long ofOrder = lasting - deliveries - jobs;
      long most =
          LongStream.of(texts, remembered, deliveries, ofOrder, jobs + history).max().orElseThrow();
      if (keys > most) {
        return Limit.Use.KEYS;
      } else if (most == ofOrder) {
        return Limit.Use.ORDER;
      } else if (most == jobs + history) {
        return Limit.Use.JOBS;
      } else if (most == deliveries) {
        return Limit.Use.DELIVERIES;
      }
      return most == texts ? Limit.Use.TEXTS : Limit.Use.ANSWERS;
    }
  }

  private final RedisScripts scripts;
  private final RedisQueueCatalog catalog;
  private volatile LimitEvents events = new LimitEvents(text -> {}, System::nanoTime);

  /** The latest charges, which still apply while their partition is unavailable. */
  private final Map<Partition, Map<String, Holdings>> charged = new ConcurrentHashMap<>();

  RedisUsages(RedisScripts scripts, RedisQueueCatalog catalog) {
    this.scripts = scripts;
    this.catalog = catalog;
  }

  /** Sets who learns of full queues and topics. */
  public void reportTo(LimitEvents listener) {
    events = listener;
  }

  @Override
  public List<Partition> partitions() {
    return catalog.allPartitions();
  }

  @Override
  public List<Partition> partitionsOf(String queue) {
    return definitionOf(queue).partitionsOf(queue);
  }

  @Override
  public String masterOf(Partition partition) {
    return catalog.masterOf(partition);
  }

  private QueueDefinition definitionOf(String queue) {
    return HiddenQueue.isOne(queue)
        ? catalog.defaults()
        : catalog.definition(queue).orElse(catalog.defaults());
  }

  @Override
  public List<PartitionUsage> read(List<Partition> partitions, Gaps gaps) {
    return gaps.readAll(partitions, Partition::queue, this::begin).toList();
  }

  private CompletableFuture<PartitionUsage> begin(Partition partition) {
    QueueDefinition definition = definitionOf(partition.queue());
    ByteLimits bytes = catalog.byteLimits(partition, definition);
    return Polling.get(() -> scripts.runWithRetries(call(partition, bytes)))
        .thenApply(reply -> usage(partition, definition, bytes, reading(reply)));
  }

  private static ScriptCall call(Partition partition, ByteLimits bytes) {
    var call = USAGE.call().with("is_topic", HiddenQueue.isOne(partition.queue()));
    return PartitionKeys.add(partition, QueueScripts.limited(call, partition.queue(), bytes));
  }

  /** Returns the argument {@code sender} of {@code queue/append.lua}, which may be empty. */
  String chargedSender(String queue, Owner sender) {
    return catalog.chargedSender(queue, sender).principal();
  }

  @Override
  public Charges charges(List<String> topics) {
    Map<String, String> creators = new HashMap<>(catalog.temporaries().creatorsOfQueues());
    List<Partition> all = new ArrayList<>(partitions());
    creators.keySet().forEach(temporary -> all.add(new Partition(temporary, 0)));
    topics.forEach(topic -> all.add(HiddenQueue.partitionOf(topic)));
    creators.putAll(catalog.creators());
    Map<String, Map<String, Holdings>> byQueue = new HashMap<>();
    charged.keySet().retainAll(Set.copyOf(all));
    Gaps.allowed()
        .readAll(all, Partition::queue, it -> bySender(it).thenApply(held -> Map.entry(it, held)))
        .forEach(it -> charged.put(it.getKey(), it.getValue()));
    for (Partition partition : all) {
      Map<String, Holdings> sums =
          byQueue.computeIfAbsent(partition.queue(), any -> new HashMap<>());
      charged
          .getOrDefault(partition, Map.of())
          .forEach((sender, held) -> sums.merge(sender, held, Holdings::plus));
    }
    return new Charges(byQueue, creators);
  }

  private CompletableFuture<Map<String, Holdings>> bySender(Partition partition) {
    ByteLimits bytes = catalog.byteLimits(partition, catalog.defaults());
    return scripts
        .runWithRetries(call(partition, bytes).with("by_sender", true))
        .thenApply(reply -> GSON.fromJson((String) reply, BY_SENDER));
  }

  private static Reading reading(Object reply) {
    return GSON.fromJson((String) reply, Reading.class);
  }

  private PartitionUsage usage(
      Partition partition, QueueDefinition definition, ByteLimits bytes, Reading it) {
    return usage(partition, catalog.memory().on(masterOf(partition)), definition, bytes, it);
  }

  private PartitionUsage usage(
      Partition partition,
      Allowances master,
      QueueDefinition definition,
      ByteLimits bytes,
      Reading it) {
    Limits limits =
        it.bytesMax > 0
            ? limits(master.master(), definition, new ByteLimits(it.bytesMax, Share.UNLIMITED), it)
            : limits(master.master(), definition, bytes, it);

    OptionalLong room = bytes.share().hasPages() ? master.pageRoom() : OptionalLong.empty();
    Memory memory =
        room.orElse(0) > 0
            ? new Memory(it.inMemory, it.lastingPerSecond, OptionalLong.of(it.order))
            : new Memory(it.inMemory, it.bytesPerSecond, OptionalLong.empty());
    return new PartitionUsage(
        partition,
        it.messages,
        it.bytes,
        it.messagesPerSecond,
        it.bytesPerSecond,
        memory,
        room.orElse(Long.MAX_VALUE) == Long.MAX_VALUE
            ? limits
            : limits.withDisk(diskLimit(master, limits, it, room.getAsLong())),
        it.dropsOldest);
  }

  /**
   * Full disks refuse nothing themselves: texts stay in Redis, until the partition has no memory
   * left. They are not the cause if most of that memory could not go into pages anyway.
   */
  private Optional<Limit> diskLimit(Allowances master, Limits limits, Reading it, long room) {
    int partitions = limits.partitions();
    return limits
        .share()
        .or(limits::size)
        .filter(size -> size.kind().countsMemory())
        .map(share -> share.value() - it.inMemory)
        .or(() -> MemoryFullness.of(List.of(master)).map(all -> (long) all.room(1) / partitions))
        .filter(spare -> spare > 0 || it.lasting + it.keys < it.inMemory / 2)
        .map(spare -> it.bytes + Math.ceilDiv(room, partitions) + Math.max(0, spare))
        .map(bytes -> new Limit(Limit.Kind.DISK, bytes, partitions > 1));
  }

  @Override
  public PartitionUsage ofEmpty(QueueDefinition definition) {
    // a definition has no name and so no master yet; the emptiest one warns only of what is certain
    List<Allowances> masters = catalog.memory().masters();
    Allowances best =
        masters.stream()
            .max(Comparator.comparingLong(Allowances::spareBytes))
            .orElseGet(() -> catalog.memory().on(""));
    PartitionQuota quota =
        best.partitionQuota(Math.ceilDiv(definition.partitions(), Math.max(1, masters.size())));
    var any = new Partition("any", 0);
    return usage(
        any,
        best,
        definition,
        RedisQueueCatalog.byteLimits(any.queue(), definition, quota),
        Reading.EMPTY);
  }

  /** Returns the limits of a queue or topic, but for that of the disks. */
  private Limits limits(String master, QueueDefinition definition, ByteLimits bytes, Reading it) {
    boolean isPerPartition = definition.partitions() > 1;
    long depthMax = it.depthMax > 0 ? it.depthMax : definition.depthMax();
    Optional<Limit> own =
        Optional.of(new Limit(Limit.Kind.BYTES, bytes.ownBytes(), isPerPartition))
            .filter(limit -> limit.value() > 0);
    Optional<Limit> share =
        Optional.of(
                new Limit(Limit.Kind.MEMORY_SHARE, bytes.share().bytes(), isPerPartition)
                    .on(master))
            .filter(limit -> limit.value() > 0)
            .map(limit ->
                bytes.share().hasPages()
                        || it.largestUse() == Limit.Use.JOBS
                        || it.largestUse() == Limit.Use.KEYS
                        || it.largestUse() == Limit.Use.ANSWERS
                    ? limit.filledBy(it.largestUse())
                    : limit);
    return new Limits(
        definition.partitions(),
        new Limit(Limit.Kind.MESSAGES, depthMax, isPerPartition),
        own.or(() -> share),
        share.filter(any -> own.isPresent()),
        Optional.empty(),
        depthMax != catalog.defaults().depthMax());
  }

  /**
   * Finds out which limit has refused messages. That is read after the refusal, so that a send that
   * succeeds pays nothing. Never fails, since the refusal holds in any case.
   *
   * @param together how many messages needed room at once
   */
  CompletableFuture<ProduceOutcome> explain(
      Partition partition, QueueDefinition definition, int together) {
    ByteLimits bytes = catalog.byteLimits(partition, definition);
    Limits known = limits(masterOf(partition), definition, bytes, Reading.EMPTY);
    if (known.size().isEmpty() && !HiddenQueue.isOne(partition.queue())) {
      return completedFuture(refusal(known.depth(), together));
    }
    return Polling.get(() -> scripts.run(call(partition, bytes)))
        .thenApply(reply -> usage(partition, definition, bytes, reading(reply)))
        .thenApply(this::reportIfTopic)
        .exceptionally(failure -> usage(partition, definition, bytes, Reading.EMPTY))
        .thenApply(usage -> refusal(usage.limitThatRefused(together), together));
  }

  private static QueueFull refusal(Limit limit, int together) {
    return new QueueFull(limit, limit.kind() == Limit.Kind.MESSAGES && together > limit.value());
  }

  /** Topics have no housekeeping that would find them full. */
  private PartitionUsage reportIfTopic(PartitionUsage usage) {
    String queue = usage.partition().queue();
    if (HiddenQueue.isOne(queue)) {
      usage.fullness().stream()
          .filter(Fullness::isFull)
          .forEach(it -> events.sawFull(queue, it.limit()));
    }
    return usage;
  }

  /**
   * Takes what {@code sweep.lua} has seen.
   *
   * @param reached {@code depth}, {@code bytes}, or empty if the partition has room
   */
  void swept(Partition partition, String reached) {
    if (reached.isEmpty()) {
      events.sawRoom(partition.queue());
      return;
    }
    PartitionUsage usage = Futures.await(begin(partition));
    if (!usage.dropsOldest()) {
      events.sawFull(
          partition.queue(),
          reached.equals("depth") ? usage.limits().depth() : usage.limitThatRefused(0));
    }
  }
}
