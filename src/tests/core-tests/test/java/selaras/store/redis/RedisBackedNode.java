package selaras.store.redis;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import selaras.access.Capacity;
import selaras.access.PrincipalShare;
import selaras.async.ElasticExecutor;
import selaras.async.Futures;
import selaras.cache.CacheSettings;
import selaras.cache.CoherentCache;
import selaras.cache.Partitions;
import selaras.cache.Put;
import selaras.cache.ReadOutcome;
import selaras.cache.WatchLimits;
import selaras.cache.WriteOutcome;
import selaras.cache.redis.ChannelSettings;
import selaras.cache.redis.InvalidationListener;
import selaras.cache.redis.RedisOrigin;
import selaras.cluster.NodeId;
import selaras.job.redis.FormerQueues;
import selaras.job.redis.RedisJobs;
import selaras.lock.redis.RedisMirror;
import selaras.memory.MemoryPolicy;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.MessageCountLimit;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.members.redis.RedisLiveNodes;
import selaras.queue.pace.QueueControls;
import selaras.queue.pace.redis.RedisQueueControls;
import selaras.queue.redis.BlockingWorkQueue;
import selaras.queue.redis.PartitionCalls;
import selaras.queue.redis.PartitionScripts;
import selaras.queue.redis.RedisQueueAdmin;
import selaras.queue.redis.RedisQueueCatalog;
import selaras.queue.redis.RedisTransactions;
import selaras.queue.redis.RedisWorkQueue;
import selaras.queue.redis.TestPages;
import selaras.schedule.Scheduler;
import selaras.schedule.Schedules;
import selaras.schedule.cron.CronTimetables;
import selaras.schedule.redis.RedisScheduleOutlet;
import selaras.schedule.redis.RedisScheduleStore;
import selaras.store.Fence;
import selaras.testing.Eventually;

/** All parts of one node that use Redis, wired as in the server, with the given configuration. */
final class RedisBackedNode implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofMillis(1000);

  static final QueueDefinition BY_KEY = queue(Ordering.KEY);

  private static final QueueLimits LIMITS =
      new QueueLimits(
          queue(Ordering.FIFO),
          Duration.ofHours(1),
          16,
          100,
          1_000_000,
          250,
          100,
          Duration.ofMinutes(5),
          Duration.ofSeconds(1));

  private static final Partitions PARTITIONS = new Partitions(16);

  final RedisStore store;
  final RedisQueueCatalog catalog;
  final BlockingWorkQueue queue;
  final RedisTransactions transactions;
  final RedisQueueAdmin admin;
  final QueueControls controls;
  final Schedules schedules;
  final Scheduler scheduler;
  final RedisLiveNodes liveNodes;
  final RedisMirror mirror;
  final CoherentCache cache;
  private final ElasticExecutor answers = new ElasticExecutor("redis-answers");
  final RedisOrigin origin;
  private final InvalidationListener messages;

  RedisBackedNode(String name, Map<String, String> keys) {
    NodeId self = new NodeId(name);
    store = new RedisStore(settings(keys), answers);
    Fences fences = new Fences(Duration.ofHours(1), store);
    liveNodes = new RedisLiveNodes(self, store, Duration.ofSeconds(5));
    var scripts = new PartitionScripts(store.scripts(), 1064, new TestPages(store).texts());
    catalog =
        new RedisQueueCatalog(
            store, scripts, LIMITS, PrincipalShare.WHOLE, MemoryPolicy.unlimited());
    RedisWorkQueue work =
        new RedisWorkQueue(
            catalog, scripts, LIMITS, fences, new MessageCountLimit(0, PrincipalShare.WHOLE));
    queue = new BlockingWorkQueue(work);
    transactions =
        new RedisTransactions(
            store.scripts(), work, 100, LIMITS.rememberFor(), PrincipalShare.WHOLE);
    admin = new RedisQueueAdmin(catalog, scripts, LIMITS);
    var calls = new PartitionCalls(catalog, work, LIMITS);
    controls = new RedisQueueControls(store.scripts(), catalog, calls);
    var declared =
        new RedisScheduleStore(store, Capacity.ofCluster("schedules", 10, PrincipalShare.WHOLE));
    var jobs = new RedisJobs(catalog, calls, new FormerQueues(store, catalog, work));
    var outlet = new RedisScheduleOutlet(work, calls, controls, jobs);
    schedules = new Schedules(declared, outlet, new CronTimetables(), MemoryPolicy.unlimited());
    scheduler = new Scheduler(declared, outlet, new CronTimetables(), schedules);
    mirror = new RedisMirror(self, store, "selaras:locks");
    ChannelSettings channels = channels();
    origin = new RedisOrigin(self, store, channels, fences, MemoryPolicy.unlimited());
    cache =
        new CoherentCache(
            self,
            new CacheSettings(
                100,
                PARTITIONS,
                Duration.ofMinutes(5),
                Duration.ZERO,
                SILENCE,
                new WatchLimits(3, 2, 4)),
            origin,
            System::nanoTime,
            answers);
    messages = new InvalidationListener(self, store, channels, cache.invalidations());
    messages.start(store::isElected);
    Eventually.holds("the node hears the others", () -> cache.stats().connected());
  }

  private static QueueDefinition queue(Ordering ordering) {
    return new QueueDefinition(
        1, ordering, 5, Duration.ofSeconds(30), 10_000, 10_000, 1_000_000, Duration.ofMinutes(5));
  }

  /** Returns the settings for these configuration keys. All other keys have their defaults. */
  static RedisSettings settings(Map<String, String> keys) {
    Map<String, String> all =
        new HashMap<>(
            Map.of(
                "redis.timeout_ms", "500",
                "redis.pool.size", "16",
                "redis.refresh_ms", "1000",
                "redis.wait_replicas", "0"));
    all.putAll(keys);
    return RedisSettingsReader.read(key -> Optional.ofNullable(all.get(key)));
  }

  static ChannelSettings channels() {
    return new ChannelSettings(
        PARTITIONS,
        "cache:invalidate",
        "cache:changes",
        "cache:shared",
        "cache:questions",
        Duration.ofMillis(100),
        SILENCE,
        Duration.ofMillis(200),
        Duration.ofMinutes(5));
  }

  ProduceOutcome produce(String name, String body, Optional<Fence> fence) {
    return queue.produce(name, BlockingWorkQueue.one(body, Optional.empty(), fence)).get(0);
  }

  ProduceOutcome produceOnce(String name, String body, String requestId) {
    return queue
        .produce(name, BlockingWorkQueue.one(body, Optional.of(requestId), Optional.empty()))
        .get(0);
  }

  /** Produces a message whose key is equal to its body. */
  void produceByKey(String name, String body, Duration delay) {
    var message = new NewMessage(body, Optional.of(body), delay, Optional.empty());
    queue.produce(name, new Produce(List.of(message), Optional.empty(), Optional.empty()));
  }

  /** Leases the next message and returns its receipt. */
  String lease(String name) {
    return queue
        .consume(name, new Consume(1, Optional.empty(), false, Optional.empty()))
        .get(0)
        .receipt()
        .toString();
  }

  List<String> take(String name, int max) {
    List<Delivery> deliveries =
        queue.consume(name, new Consume(max, Optional.empty(), false, Optional.empty()));
    for (Delivery delivery : deliveries) {
      var ack = new LeaseCommand.Ack(delivery.receipt().toString(), Optional.empty());
      if (queue.settle(name, ack) != LeaseOutcome.DONE) {
        throw new AssertionError("not acknowledged: " + delivery);
      }
    }
    return deliveries.stream().map(delivery -> delivery.message().body()).toList();
  }

  WriteOutcome put(String key, String value, Optional<Fence> fence) {
    return Futures.await(
        cache.put(
            new Put(
                key, value, OptionalLong.empty(), OptionalLong.empty(), Optional.empty(), fence)));
  }

  String get(String key) {
    return cache.get(key).join() instanceof ReadOutcome.Found found ? found.value() : null;
  }

  @Override
  public void close() {
    messages.close();
    origin.close();
    store.close();
    answers.close();
  }
}
