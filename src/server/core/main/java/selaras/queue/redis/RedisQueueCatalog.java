package selaras.queue.redis;

import static java.util.concurrent.CompletableFuture.supplyAsync;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import redis.clients.jedis.params.ZRangeParams;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.access.redis.Capacities;
import selaras.async.Futures;
import selaras.memory.MemoryPolicy;
import selaras.memory.PartitionQuota;
import selaras.queue.DefineOutcome;
import selaras.queue.HiddenQueue;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.definition.redis.CatalogEntry;
import selaras.queue.definition.redis.DefinitionCache;
import selaras.queue.definition.redis.DefinitionVersions;
import selaras.queue.definition.redis.VersionCheck;
import selaras.queue.limit.QueueMemory;
import selaras.queue.policy.ByteLimits;
import selaras.store.Polling;
import selaras.store.outage.Sweep;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.RedisStore;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;
import selaras.temporary.TemporaryName;
import selaras.temporary.TemporaryRefusedException;

/**
 * The catalog of queues in three keys of Redis: the sorted names, the definitions, and the
 * creators.
 *
 * <p>Thread-safe. A definition is cached, as {@link selaras.queue.definition.redis} describes. The
 * absence of a queue is never cached: if one node creates the queue by a first message and another
 * by a definition, both must agree on the partitions. For a queue that is being deleted the catalog
 * is always read again, since the deletion may have ended. A queue whose entry Redis has lost is
 * created again by its next message.
 *
 * <p>A temporary queue is not in these keys. While it exists, it has the default definition with
 * one partition.
 */
public final class RedisQueueCatalog implements QueueCatalog {
  static final String NAMES = "selaras:q:{catalog}:names";
  static final String DEFINITIONS = "selaras:q:{catalog}:definitions";
  static final String CREATORS = "selaras:q:{catalog}:creators";
  static final String RETIRED = "selaras:q:{catalog}:retired";

  /** The deleted queues whose jobs may still have records, as {@code delete.lua} describes. */
  public static final String FORMER = "selaras:q:{catalog}:former";

  private static final int CHANGE_ATTEMPTS = 100;

  private final RedisStore store;
  private final QueueDeletions deletions;
  private final QueueLimits limits;
  private final PartitionScripts partitions;
  private final Capacity capacity;
  private final RedisScripts scripts;
  private final TemporaryCatalog temporaries;
  private final DefinitionCache cache;
  private final DefinitionVersions versions;
  private final MemoryPolicy memory;
  private final RedisUsages usages;
  private volatile Predicate<Optional<String>> makeRoom = principal -> false;

  /**
   * @param partitions runs the scripts that remove the messages of a deleted queue
   * @param share the share of all queues that one principal may create
   */
  public RedisQueueCatalog(
      RedisStore store,
      PartitionScripts partitions,
      QueueLimits limits,
      PrincipalShare share,
      MemoryPolicy memory) {
    this.memory = memory;
    this.capacity = Capacity.ofCluster("queues", limits.queuesMax(), share);
    this.scripts = store.scripts();
    this.store = store;
    this.usages = new RedisUsages(scripts, this);
    this.temporaries = new TemporaryCatalog(store);
    this.cache = new DefinitionCache(limits, store.lull());
    this.versions =
        new DefinitionVersions(
            (partition, call) -> scripts.runWithRetries(PartitionKeys.add(partition, call)), cache);
    this.deletions = new QueueDeletions(scripts, partitions, limits, versions);
    this.limits = limits;
    this.partitions = partitions;
  }

  @Override
  public Optional<QueueDefinition> definition(String queue) {
    // no partition checks this definition, so it must be recent even in an outage
    return cache.get(queue).or(() -> latest(queue));
  }

  @Override
  public Optional<QueueDefinition> latest(String queue) {
    return Futures.await(read(queue));
  }

  @Override
  public CompletableFuture<Optional<QueueDefinition>> lookUp(
      String queue, Predicate<QueueDefinition> accepts) {
    Optional<QueueDefinition> cached = cached(queue).filter(accepts);
    return cached.isPresent() ? CompletableFuture.completedFuture(cached) : read(queue);
  }

  /**
   * Makes a call with the cached definition of a queue, and restarts it if that proves outdated.
   * The call must have no effect before its first script in the context.
   */
  public <T> CompletableFuture<T> withQueue(
      String queue, Function<PartitionContext, CompletableFuture<T>> call) {
    return withQueue(queue, any -> true, call);
  }

  /**
   * @param accepts see {@link #lookUp(String, Predicate)}
   */
  <T> CompletableFuture<T> withQueue(
      String queue,
      Predicate<QueueDefinition> accepts,
      Function<PartitionContext, CompletableFuture<T>> call) {
    return checked(
        queue,
        version ->
            lookUp(queue, accepts)
                .thenCompose(
                    known -> call.apply(new PartitionContext(queue, known, version, this))));
  }

  /** Does the same for a call that blocks. It stays on this thread. */
  public <T> T withQueueBlocking(String queue, Function<PartitionContext, T> call) {
    return withQueueBlocking(queue, any -> true, call);
  }

  <T> T withQueueBlocking(
      String queue, Predicate<QueueDefinition> accepts, Function<PartitionContext, T> call) {
    Function<VersionCheck, T> attempt =
        version ->
            call.apply(
                new PartitionContext(queue, Futures.await(lookUp(queue, accepts)), version, this));
    return Futures.await(
        checked(
            queue,
            it -> Futures.begun(() -> CompletableFuture.completedFuture(attempt.apply(it)))));
  }

  /** Does the same for a call that looks up the definition itself. */
  <T> CompletableFuture<T> checked(
      String queue, Function<VersionCheck, CompletableFuture<T>> call) {
    return cache.checked(queue, call);
  }

  /**
   * Returns the definition if this node has read it recently, or just before an outage of the
   * catalog's master.
   */
  Optional<QueueDefinition> cached(String queue) {
    return cache
        .get(queue)
        .or(() -> cache.getInOutage(queue).filter(any -> store.isMasterDown(DEFINITIONS)));
  }

  @Override
  public Optional<QueueDefinition> lastKnown(String queue) {
    return cache.lastKnown(queue);
  }

  RedisStore store() {
    return store;
  }

  PartitionScripts partitionScripts() {
    return partitions;
  }

  RequestId requestId(Optional<String> sent) {
    return RequestId.of(sent, limits);
  }

  QueueDefinition defaults() {
    return limits.defaults();
  }

  public RedisUsages usages() {
    return usages;
  }

  /** Returns a partition's share of the memory in bytes, or 0 for no limit. Does not block. */
  public long shareOf(Partition partition) {
    return memoryOf(partition.queue()).quotaOf(partition).sendBytes();
  }

  /** See {@link RedisStore#masterOf}. */
  String masterOf(Partition partition) {
    return store.isPartitioned() ? store.masterOf(PartitionKeys.none(partition)) : "";
  }

  /** Uses the definition that this node has last read. Does not block. */
  QueueMemory memoryOf(String queue) {
    return memoryOf(queue, lastKnown(queue).orElse(limits.defaults()));
  }

  QueueMemory memoryOf(String queue, QueueDefinition definition) {
    return new QueueMemory(memory, this::masterOf, queue, definition.partitions());
  }

  CompletableFuture<List<String>> existingAmong(List<String> queues) {
    return queues.isEmpty()
        ? CompletableFuture.completedFuture(queues)
        : store
            .begin(redis -> redis.hmget(DEFINITIONS, queues.toArray(String[]::new)))
            .thenApply(entries ->
                IntStream.range(0, queues.size())
                    .filter(i -> entries.get(i) != null)
                    .mapToObj(queues::get)
                    .toList());
  }

  /** Returns the creator of each queue that has one. Blocks. */
  Map<String, String> creators() {
    return store.call(redis -> redis.hgetAll(CREATORS));
  }

  /** Returns whom a message is charged to, or nobody if the creator of the queue pays. */
  Owner chargedSender(String queue, Owner sender) {
    return capacity.share().limits(sender) && !TemporaryName.QUEUE.matches(queue)
        ? sender
        : Owner.NOBODY;
  }

  MemoryPolicy memory() {
    return memory;
  }

  ByteLimits byteLimits(Partition partition, QueueDefinition definition) {
    String queue = partition.queue();
    return byteLimits(queue, definition, memoryOf(queue, definition).quotaOf(partition));
  }

  static ByteLimits byteLimits(String queue, QueueDefinition definition, PartitionQuota quota) {
    boolean mayBePaged = !HiddenQueue.isOne(queue) && !TemporaryName.QUEUE.matches(queue);
    return ByteLimits.of(definition.policy().bytesMax(), ByteLimits.Share.of(quota, mayBePaged));
  }

  /**
   * Sets what is tried before a new queue is refused.
   *
   * @param removal removes queues, of one principal if that is given, and returns whether it has
   */
  public void whenFull(Predicate<Optional<String>> removal) {
    makeRoom = removal;
  }

  /**
   * Takes a queue without a definition out of the catalog, or puts it back, as {@link
   * RedisUnusedQueues} describes. Returns whether that is done. Blocks.
   */
  boolean retire(String queue, boolean isBack) {
    boolean isDone =
        scripts.retryAndWait(call(QueueScripts.RETIRE, queue).with("is_back", isBack)).equals(1L);
    cache.evict(queue);
    if (isDone && !isBack) {
      versions.publishChange(List.of(new Partition(queue, 0)));
    }
    return isDone;
  }

  /** Returns the definition of a queue, which is put back if it was removed as unused just now. */
  Optional<QueueDefinition> revived(String queue) {
    return definition(queue)
        .or(() ->
            !TemporaryName.QUEUE.matches(queue) && retire(queue, true)
                ? definition(queue)
                : Optional.empty());
  }

  TemporaryCatalog temporaries() {
    return temporaries;
  }

  private CompletableFuture<?> entry(String queue) {
    if (!TemporaryName.QUEUE.matches(queue)) {
      return Polling.exempt(() -> scripts.runWithRetries(readingOf(queue)));
    }
    String entry =
        CatalogEntry.placement(limits.defaults().placed(1, limits.defaults().ordering()));
    return Polling.exempt(() -> temporaries.exists(queue)).thenApply(exists -> exists ? entry : "");
  }

  /** It has only one key, so that all queues stay usable while the catalog's hash slot migrates. */
  private static ScriptCall readingOf(String queue) {
    return QueueScripts.DEFINITION.call().key("DEFINITIONS", DEFINITIONS).data("queue", queue);
  }

  /** Reads the definition as it is now. */
  CompletableFuture<Optional<QueueDefinition>> read(String queue) {
    var start = cache.beginRead(queue);
    return entry(queue).thenApply(text -> unlessDeleting(cache.put(start, (String) text)));
  }

  private static Optional<QueueDefinition> unlessDeleting(Optional<CatalogEntry> entry) {
    return entry.filter(it -> !it.deleting()).map(CatalogEntry::definition);
  }

  /**
   * Returns the definition of a queue, which is created if it does not exist, or the refusal to
   * create it.
   */
  CompletableFuture<DefineOutcome> register(Owner creator, String queue) {
    return register(creator, queue, any -> true);
  }

  /**
   * @param accepts see {@link #lookUp(String, Predicate)}
   */
  CompletableFuture<DefineOutcome> register(
      Owner creator, String queue, Predicate<QueueDefinition> accepts) {
    Optional<QueueDefinition> cached = cached(queue).filter(accepts);
    if (cached.isPresent()) {
      return CompletableFuture.completedFuture(new DefineOutcome.Defined(false, cached.get()));
    }
    var start = cache.beginRead(queue);
    return runMakingRoom(
            creator,
            defining(creator, queue, CatalogEntry.placement(limits.defaults())),
            CHANGE_ATTEMPTS)
        .thenApply(reply -> {
          if (reply.size() > 1) {
            cache.put(start, (String) reply.get(1));
          }
          return outcome(creator, reply);
        });
  }

  private ScriptCall defining(Owner creator, String queue, String definition) {
    return Capacities.within(
        capacity, creator, call(QueueScripts.DEFINE, queue).data("definition", definition));
  }

  /** Runs {@code define.lua}, and again after a refusal while unused queues can be removed. */
  private CompletableFuture<List<?>> runMakingRoom(Owner creator, ScriptCall call, int attempts) {
    if (attempts == 0) {
      throw new QueueBusyException("other new queues keep taking the room of unused ones");
    }
    CompletableFuture<List<?>> reply = scripts.runWithRetries(call).thenApply(it -> (List<?>) it);
    return reply
        .thenCompose(it -> hasMadeRoom(creator, it))
        .thenCompose(hasRoom -> hasRoom ? runMakingRoom(creator, call, attempts - 1) : reply);
  }

  private CompletableFuture<Boolean> hasMadeRoom(Owner creator, List<?> reply) {
    return Capacities.limitIn(reply.getFirst(), capacity, creator)
        .map(it -> supplyAsync(() -> makeRoom.test(it.principal()), Thread::startVirtualThread))
        .orElse(CompletableFuture.completedFuture(false));
  }

  private DefineOutcome outcome(Owner creator, List<?> reply) {
    Object word = reply.getFirst();
    if (word.equals("deleting")) {
      throw new QueueBusyException("the queue is being deleted");
    } else if (reply.size() == 1) {
      return new DefineOutcome.OverLimit(Capacities.limitIn(word, capacity, creator).orElseThrow());
    }
    var definition = CatalogEntry.parse((String) reply.get(1), limits.defaults()).definition();
    return word.equals("placed otherwise")
        ? new DefineOutcome.DifferentPartitioning(definition)
        : new DefineOutcome.Defined(word.equals("created"), definition);
  }

  @Override
  public DefineOutcome update(
      Owner creator,
      String queue,
      Function<Optional<QueueDefinition>, QueueDefinition> change,
      Optional<String> requestId) {
    RequestId request = requestId(requestId);
    for (int attempt = 0; attempt < CHANGE_ATTEMPTS; attempt++) {
      var start = cache.beginRead(queue);
      String before = (String) scripts.retryAndWait(readingOf(queue));
      QueueDefinition wanted = change.apply(unlessDeleting(cache.put(start, before)));
      List<?> reply = write(creator, queue, wanted, request, Optional.of(before));
      if (!reply.getFirst().equals("conflict")) {
        return published(queue, outcome(creator, reply));
      }
    }
    throw new QueueBusyException("many other calls are changing the queue");
  }

  private DefineOutcome published(String queue, DefineOutcome outcome) {
    if (outcome instanceof DefineOutcome.Defined it && !it.created()) {
      versions.publishChange(it.definition().partitionsOf(queue));
    }
    return outcome;
  }

  @Override
  public DefineOutcome create(Owner creator, String queue, QueueDefinition definition) {
    return outcome(
        creator, write(creator, queue, definition, RequestId.ofNode(), Optional.empty()));
  }

  @Override
  public boolean change(String queue, UnaryOperator<QueueDefinition> change) {
    for (int attempt = 0; attempt < CHANGE_ATTEMPTS; attempt++) {
      var start = cache.beginRead(queue);
      String before = (String) scripts.retryAndWait(readingOf(queue));
      Optional<QueueDefinition> entry = unlessDeleting(cache.put(start, before));
      if (entry.isEmpty()) {
        return false;
      }
      String after = CatalogEntry.text(change.apply(entry.get()), limits.defaults());
      var call = QueueScripts.REPLACE.call().key("KEY", DEFINITIONS).data("field", queue);
      Object replaced = scripts.retryAndWait(call.data("expected", before).data("new", after));
      cache.evict(queue);
      if (replaced.equals(1L)) {
        versions.publishChange(entry.get().partitionsOf(queue));
        return true;
      }
    }
    throw new QueueBusyException("many other calls are changing the queue");
  }

  /**
   * @param expected the entry to replace; empty to leave an existing queue as it is
   */
  private List<?> write(
      Owner creator,
      String queue,
      QueueDefinition definition,
      RequestId request,
      Optional<String> expected) {
    if (TemporaryName.QUEUE.matches(queue)) {
      throw TemporaryRefusedException.unsupported("a temporary queue cannot be defined");
    }
    if (expected.orElse("").isEmpty()) {
      versions.prepareCreation(definition.partitionsOf(queue));
    }
    ScriptCall call =
        defining(creator, queue, CatalogEntry.text(definition, limits.defaults()))
            .rememberedIn(answer("define", queue, request), request.rememberFor());
    ScriptCall checked = expected.map(it -> call.data("expected", it)).orElse(call);
    List<?> reply = Futures.await(runMakingRoom(creator, checked, CHANGE_ATTEMPTS));
    cache.evict(queue);
    return reply;
  }

  @Override
  public boolean delete(String queue, Optional<String> requestId) {
    cache.evict(queue);
    return deletions.delete(queue, RequestId.of(requestId, limits));
  }

  /**
   * Ends a queue whose name is never used again, without waiting for other nodes. The housekeeper
   * finishes the deletion of a permanent one.
   */
  void abandon(String queue) {
    if (!TemporaryName.QUEUE.matches(queue)) {
      deletions.begin(queue);
    }
    cache.evict(queue);
  }

  /** Returns the key that remembers the answer to a request about this queue. */
  static String answer(String verb, String queue, RequestId request) {
    return RememberedAnswers.key("selaras:q:{catalog}:answer:", verb, queue, request.id());
  }

  /** Finishes deletions of queues whose first partition matches. */
  boolean finishDeletions(Predicate<Partition> mine) {
    List<String> queues =
        cache.beingDeleted().stream().filter(queue -> mine.test(new Partition(queue, 0))).toList();
    Sweep.each(queues, deletions::finish);
    return !queues.isEmpty();
  }

  @Override
  public List<String> names(String after, int atMost) {
    String from = after.isEmpty() ? "-" : "(" + after;
    return store.call(
        redis -> redis.zrange(NAMES, ZRangeParams.zrangeByLexParams(from, "+").limit(0, atMost)));
  }

  @Override
  public SortedMap<String, QueueDefinition> latestOfAll() {
    SortedMap<String, QueueDefinition> all = new TreeMap<>();
    readAll().entrySet().stream()
        .filter(it -> !it.getValue().deleting())
        .forEach(it -> all.put(it.getKey(), it.getValue().definition()));
    return all;
  }

  private Map<String, CatalogEntry> readAll() {
    return cache.reload(() -> store.call(redis -> redis.hgetAll(DEFINITIONS)));
  }

  /** Returns the partitions of all queues, including queues that are being deleted. */
  List<Partition> allPartitions() {
    return readAll().entrySet().stream()
        .flatMap(it -> it.getValue().definition().partitionsOf(it.getKey()).stream())
        .toList();
  }

  /** Returns the number of partitions in an entry, also if the queue is being deleted. */
  public int partitionsIn(String entry) {
    return CatalogEntry.parse(entry, limits.defaults()).definition().partitions();
  }

  /** Returns a call about a queue, with the keys of the catalog. */
  public static ScriptCall call(LuaScript script, String queue) {
    return script
        .call()
        .key("NAMES", NAMES)
        .key("DEFINITIONS", DEFINITIONS)
        .key("CREATORS", CREATORS)
        .key("RETIRED", RETIRED)
        .data("queue", queue);
  }
}
