package selaras.cache.redis;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import selaras.cache.Delete;
import selaras.cache.Mesi;
import selaras.cache.Origin;
import selaras.cache.Put;
import selaras.cache.WriteOutcome;
import selaras.cluster.NodeId;
import selaras.memory.MemoryPolicy;
import selaras.memory.MemoryRefusal;
import selaras.store.Fence;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.Fences;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.RedisStore;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;

/**
 * The source of truth and the directory in Redis. Each operation is one Lua script, which also
 * publishes the messages. Only Redis's clock decides when a value expires.
 *
 * <p>Thread-safe. The timeouts and failures are those of {@link RedisStore}.
 */
public final class RedisOrigin implements Origin, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RedisOrigin.class.getName());
  private static final LuaScript ASK = LuaScript.load("cache/ask").repeatable();
  private static final LuaScript READ = LuaScript.load("cache/read").alsoWhenFull().repeatable();
  private static final LuaScript SHOW = LuaScript.load("store/fence").alsoWhenFull();
  private static final LuaScript WRITE = LuaScript.load("cache/write");
  private static final LuaScript DELETE = LuaScript.load("cache/delete").alsoWhenFull();

  private final String self;
  private final RedisStore store;
  private final RedisScripts scripts;
  private final ChannelSettings settings;
  private final Fences fences;
  private final DirectoryCleaner directory;
  private final Evictor evictor;
  private final CacheMemory memory;

  public RedisOrigin(
      NodeId self, RedisStore store, ChannelSettings settings, Fences fences, MemoryPolicy policy) {
    this.self = self.value();
    this.store = store;
    this.scripts = store.scripts();
    this.settings = settings;
    this.fences = fences;
    this.directory = new DirectoryCleaner(self, store);
    this.evictor = new Evictor(self, store, settings);
    this.memory = new CacheMemory(policy, evictor, store, settings.partitions());
  }

  public CacheMemory memory() {
    return memory;
  }

  @Override
  public List<CompletableFuture<Loaded>> read(List<Reading> readings) {
    return scripts.runAll(readings.stream().map(this::call).toList()).stream()
        .map(reply -> reply.thenApply(loaded -> loaded((List<?>) loaded)))
        .toList();
  }

  private ScriptCall call(Reading reading) {
    return call(READ, keys(reading.key()))
        .data("ticket", holder(reading.ticket()))
        .with("loads", settings.shared());
  }

  private ScriptCall call(LuaScript script, EntryKeys keys) {
    return script
        .call()
        .key("ENTRY", keys.entry())
        .key("PARTITION", EntryKeys.partition(keys.partition()))
        .data("key", keys.key())
        .with("node", self);
  }

  private ScriptCall change(LuaScript script, String verb, String key, Optional<String> requestId) {
    EntryKeys keys = keys(key);
    ScriptCall call =
        settings
            .withChannels(call(script, keys))
            .key("INDEX", keys.index())
            .with("answer_ms", settings.answerMemory());
    return requestId.map(id -> call.key("ANSWERS", List.of(keys.answer(verb, id)))).orElse(call);
  }

  @Override
  public CompletableFuture<OptionalLong> show(String key, Fence fence) {
    ScriptCall show = SHOW.call().key("ENTRY", keys(key).entry());
    return fences
        .run(Optional.of(fence), guard -> scripts.runWithRetries(guard.apply(show)))
        .thenApply(newest ->
            newest == null
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong((String) newest)));
  }

  @Override
  public CompletableFuture<Answer> write(Put put, long ticket) {
    ScriptCall call =
        change(WRITE, "put", put.key(), put.requestId())
            .data("ticket", holder(ticket))
            .data("value", put.value())
            .data("ttl_ms", text(put.ttlMillis()))
            .data("if_version", text(put.ifVersion()))
            .with("is_recomputable", put.isRecomputable())
            .with("principal", put.owner().fingerprint());
    return memory
        .admit(put)
        .map(refusal -> writeWhenFull(call, put, refusal))
        .orElseGet(() -> writeAdmitted(call, put));
  }

  private CompletableFuture<Answer> writeAdmitted(ScriptCall call, Put put) {
    return memory
        .evictAheadOf(put)
        .map(eviction -> eviction.exceptionally(failure -> 0L))
        .map(eviction -> eviction.thenComposeAsync(any -> send(call, put), scripts.callbacks()))
        .orElseGet(() -> send(call, put));
  }

  private CompletableFuture<Answer> send(ScriptCall call, Put put) {
    return fences.run(call, put.fence()).thenApply(reply -> answerTo(put, (List<?>) reply));
  }

  /** Asks Redis first, so that a repeated or conflicting write evicts nothing. */
  private CompletableFuture<Answer> writeWhenFull(ScriptCall call, Put put, MemoryRefusal refusal) {
    return fences
        .run(call.with("is_full", true), put.fence())
        .thenApply(reply -> (List<?>) reply)
        .thenCompose(reply ->
            reply.get(3).equals("full")
                ? writeAfterEvicting((Long) reply.get(4), call, put, refusal)
                : CompletableFuture.completedFuture(answerTo(put, reply)));
  }

  private CompletableFuture<Answer> writeAfterEvicting(
      long bytes, ScriptCall call, Put put, MemoryRefusal refusal) {
    var refused = new Answer(new WriteOutcome.Full(refusal), false, false, 0);
    return memory
        .makeSpace(put, bytes, refusal.cause())
        .thenComposeAsync(
            hasSpace -> hasSpace ? send(call, put) : CompletableFuture.completedFuture(refused),
            scripts.callbacks());
  }

  private Answer answerTo(Put put, List<?> reply) {
    if (put.isRecomputable()) {
      evictor.noteWritten(settings.partitions().of(put.key()));
    }
    return answer(reply, put.fence());
  }

  @Override
  public CompletableFuture<Answer> delete(Delete delete) {
    return fences
        .run(change(DELETE, "delete", delete.key(), delete.requestId()), delete.fence())
        .thenApply(reply -> answer((List<?>) reply, delete.fence()));
  }

  @Override
  public CompletableFuture<Collection<String>> ask(int partition, long sequence) {
    ScriptCall call =
        ASK.call()
            .key("NODES", EntryKeys.NODES)
            .with("channel", settings.questions())
            .data("question", InvalidationListener.strictMessage(partition, sequence, self));
    return scripts.run(call).thenApply(nodes -> others((List<?>) nodes));
  }

  private List<String> others(List<?> nodes) {
    return nodes.stream().map(String.class::cast).filter(node -> !node.equals(self)).toList();
  }

  @Override
  public void leave(String key, long ticket) {
    directory.add(keys(key), ticket);
  }

  /**
   * Removes the registration of this node, so that strict writers do not wait for it. It must not
   * serve copies any more.
   */
  @Override
  public void close() {
    directory.close();
    try {
      store.call(client -> client.zrem(EntryKeys.NODES, self));
    } catch (StoreUnavailableException e) {
      LOG.log(Level.DEBUG, "strict writers may wait for this node for a while", e);
    }
  }

  private static Loaded loaded(List<?> reply) {
    long sequence = (Long) reply.get(0);
    return reply.size() == 2
        ? Loaded.absent((Long) reply.get(1), sequence)
        : new Loaded(
            (String) reply.get(1),
            (Long) reply.get(2),
            (Long) reply.get(3),
            Mesi.valueOf((String) reply.get(4)),
            sequence);
  }

  /** Parses a reply. The header of each script describes it. */
  private static Answer answer(List<?> reply, Optional<Fence> fence) {
    RememberedAnswers.checkNotSuperseded(reply.get(3));
    return new Answer(
        outcome(reply, fence),
        (Long) reply.get(0) == 1,
        (Long) reply.get(1) == 1,
        (Long) reply.get(2));
  }

  private static WriteOutcome outcome(List<?> reply, Optional<Fence> fence) {
    return switch ((String) reply.get(3)) {
      case "written" ->
          new WriteOutcome.Written((Long) reply.get(4), Mesi.valueOf((String) reply.get(5)));
      case "deleted" -> new WriteOutcome.Deleted((Long) reply.get(4));
      case "absent" -> new WriteOutcome.Absent();
      case "conflict" -> new WriteOutcome.VersionConflict((Long) reply.get(4));
      case "stale" -> new WriteOutcome.StaleFence(fence.orElseThrow(), token(reply));
      default -> throw new IllegalStateException("unknown reply " + reply);
    };
  }

  /**
   * Returns the newest token. The script returns it as text, because Lua's numbers have 53 bits.
   */
  private static long token(List<?> reply) {
    return Long.parseLong((String) reply.get(4));
  }

  private EntryKeys keys(String key) {
    return new EntryKeys(settings.partitions().of(key), key);
  }

  private static String holder(long ticket) {
    return ticket == NO_COPY ? "" : Long.toString(ticket);
  }

  private static String text(OptionalLong number) {
    return number.isPresent() ? Long.toString(number.getAsLong()) : "";
  }
}
