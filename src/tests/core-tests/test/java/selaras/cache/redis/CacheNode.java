package selaras.cache.redis;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import selaras.async.ElasticExecutor;
import selaras.async.Futures;
import selaras.cache.CacheSettings;
import selaras.cache.CoherentCache;
import selaras.cache.Delete;
import selaras.cache.Mesi;
import selaras.cache.Partitions;
import selaras.cache.Put;
import selaras.cache.ReadOutcome;
import selaras.cache.ReadOutcome.Found;
import selaras.cache.ReadOutcome.Source;
import selaras.cache.WatchLimits;
import selaras.cache.WriteOutcome;
import selaras.cache.WriteOutcome.Written;
import selaras.cluster.NodeId;
import selaras.memory.MemoryPolicy;
import selaras.store.Fence;
import selaras.store.redis.Fences;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisStore;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;

/** The cache of one node with a real Redis, assembled as in the server. */
final class CacheNode implements AutoCloseable {
  static final String CHANNEL = "cache:invalidate";
  static final Duration FENCE_MEMORY = Duration.ofHours(1);
  static final Duration SILENCE = Duration.ofMillis(1000);
  private static final int CAPACITY = 10;
  private static final Partitions PARTITIONS = new Partitions(128);

  final CoherentCache cache;
  final RedisStore store;
  private final ElasticExecutor answers = new ElasticExecutor("redis-answers");
  private final RedisOrigin origin;
  private final InvalidationListener messages;

  CacheNode(String name, RealRedis redis) {
    this(name, redis, MemoryPolicy.unlimited());
  }

  CacheNode(String name, RealRedis redis, MemoryPolicy policy) {
    var self = new NodeId(name);
    var silence = SILENCE;
    var settings =
        new CacheSettings(
            CAPACITY,
            PARTITIONS,
            Duration.ofMinutes(5),
            Duration.ZERO,
            silence,
            new WatchLimits(3, 2, 4));
    var channels =
        new ChannelSettings(
            PARTITIONS,
            CHANNEL,
            "cache:changes",
            "cache:shared",
            "cache:questions",
            Duration.ofMillis(100),
            silence,
            Duration.ofMillis(200),
            Duration.ofMinutes(5));
    this.store =
        new RedisStore(new RedisSettings(redis.uri(), Duration.ofSeconds(10), 16), answers);
    this.origin = new RedisOrigin(self, store, channels, new Fences(FENCE_MEMORY, store), policy);
    this.cache = new CoherentCache(self, settings, origin, System::nanoTime, answers);
    this.messages = new InvalidationListener(self, store, channels, cache.invalidations());
    messages.start(() -> true);
    awaitConnected();
  }

  /** Returns the Redis key of an entry. */
  static String entry(String key) {
    return new EntryKeys(PARTITIONS.of(key), key).entry();
  }

  /** Returns the Redis key of the partition of an entry. */
  static String partition(String key) {
    return EntryKeys.partition(PARTITIONS.of(key));
  }

  CacheMemory memory() {
    return origin.memory();
  }

  void awaitConnected() {
    Eventually.holds("the node hears the others", () -> cache.stats().connected());
  }

  Written put(String key, String value) {
    return (Written) put(Put.of(key, value));
  }

  WriteOutcome put(Put put) {
    return Futures.await(cache.put(put));
  }

  WriteOutcome delete(Delete delete) {
    return Futures.await(cache.delete(delete));
  }

  Written putFor(String key, String value, long ttlMillis) {
    return (Written)
        put(
            new Put(
                key,
                value,
                OptionalLong.of(ttlMillis),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty()));
  }

  WriteOutcome putIf(String key, String value, long version) {
    return put(
        new Put(
            key,
            value,
            OptionalLong.empty(),
            OptionalLong.of(version),
            Optional.empty(),
            Optional.empty()));
  }

  WriteOutcome putOnce(String key, String value, String requestId) {
    return put(
        new Put(
            key,
            value,
            OptionalLong.empty(),
            OptionalLong.empty(),
            Optional.of(requestId),
            Optional.empty()));
  }

  WriteOutcome putUnder(Fence fence, String key, String value, Optional<String> requestId) {
    return put(
        new Put(
            key, value, OptionalLong.empty(), OptionalLong.empty(), requestId, Optional.of(fence)));
  }

  ReadOutcome get(String key) {
    return cache.get(key).join();
  }

  /** Waits until a read of the key finds a copy in this state. */
  void awaitHit(String key, Mesi state) {
    Eventually.holds(
        key + " is held in " + state,
        () ->
            get(key) instanceof Found found
                && found.source() == Source.CACHE
                && found.state() == state);
  }

  /** Waits until messages have removed the copies of this number of keys. */
  void awaitInvalid(long count) {
    Eventually.holds(count + " keys in I", () -> cache.stats().states().get(Mesi.I) == count);
  }

  @Override
  public void close() {
    messages.close();
    origin.close();
    store.close();
    answers.close();
  }
}
