package selaras.queue.redis;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.ElasticExecutor;
import selaras.memory.MemoryPolicy;
import selaras.queue.Consume;
import selaras.queue.DefineOutcome;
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
import selaras.queue.move.OriginRedrives;
import selaras.queue.pace.QueueControls;
import selaras.queue.pace.redis.RedisQueueControls;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.property.MessageProperty;
import selaras.store.redis.Fences;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisStore;

/**
 * The queues on a real Redis with small limits, and short names for what the tests do with them.
 */
final class RedisQueues implements AutoCloseable {
  static final QueueDefinition DEFAULTS =
      new QueueDefinition(
          1, Ordering.FIFO, 3, Duration.ofSeconds(30), 50, 40, 2_000, Duration.ofMinutes(5));

  static final QueueLimits LIMITS =
      new QueueLimits(
          DEFAULTS,
          Duration.ofHours(1),
          64,
          10,
          1_000,
          250,
          8,
          Duration.ofMinutes(5),
          Duration.ofMillis(200));

  final RedisStore store;
  final TestPages pages;
  final PartitionScripts scripts;
  final RedisQueueCatalog catalog;
  final RedisWorkQueue work;
  final BlockingWorkQueue queue;
  final RedisQueueAdmin admin;
  final RedisMessageMoves moves;
  final OriginRedrives origins;
  final PartitionCalls calls;
  final QueueControls controls;
  private final ElasticExecutor answers = new ElasticExecutor("redis-answers");

  RedisQueues(URI redis) {
    this(redis, LIMITS);
  }

  RedisQueues(URI redis, QueueLimits limits) {
    this(redis, limits, 8);
  }

  RedisQueues(URI redis, QueueLimits limits, int connections) {
    this(new RedisSettings(redis, Duration.ofSeconds(10), connections), limits);
  }

  RedisQueues(RedisSettings settings, QueueLimits limits) {
    this(settings, limits, MemoryPolicy.unlimited());
  }

  RedisQueues(RedisSettings settings, QueueLimits limits, MemoryPolicy memory) {
    this(settings, limits, memory, PrincipalShare.WHOLE);
  }

  RedisQueues(
      RedisSettings settings, QueueLimits limits, MemoryPolicy memory, PrincipalShare share) {
    this(callbacks -> new RedisStore(settings, callbacks), limits, memory, share);
  }

  RedisQueues(
      Function<Executor, RedisStore> connect,
      QueueLimits limits,
      MemoryPolicy memory,
      PrincipalShare share) {
    store = connect.apply(answers);
    pages = new TestPages(store);
    scripts = new PartitionScripts(store.scripts(), 108, pages.reader);
    catalog = new RedisQueueCatalog(store, scripts, limits, share, memory);
    work =
        new RedisWorkQueue(
            catalog,
            scripts,
            limits,
            new Fences(Duration.ofHours(1), store),
            new MessageCountLimit(0, PrincipalShare.WHOLE));
    queue = new BlockingWorkQueue(work);
    admin = new RedisQueueAdmin(catalog, scripts, limits);
    moves = new RedisMessageMoves(store, catalog, work, admin, scripts, limits);
    origins = new OriginRedrives(catalog, moves, limits.redriveMax());
    calls = new PartitionCalls(catalog, work, limits);
    controls = new RedisQueueControls(store.scripts(), catalog, calls);
  }

  /** Removes all queues from the catalog. Their messages remain. */
  void forgetNames() {
    store.call(
        client -> client.del("selaras:q:{catalog}:names", "selaras:q:{catalog}:definitions"));
  }

  /** Brings the end of each delay in the first partition forward, as if this time had passed. */
  void shortenDelays(String name, Duration time) {
    String key = "selaras:q:{" + name + "/0}:delayed";
    List<String> delayed = store.call(client -> client.zrange(key, 0, -1));
    double millis = time.toMillis() + 1.0; // a delay that ends in this millisecond still holds
    for (String sequence : delayed) {
      store.call(client -> client.zincrby(key, -millis, sequence));
    }
  }

  DefineOutcome define(String name, QueuePolicy policy) {
    return define(name, DEFAULTS.withPolicy(policy));
  }

  DefineOutcome define(String name, QueueDefinition definition) {
    return catalog.define(Owner.NOBODY, name, definition, Optional.empty());
  }

  boolean delete(String name) {
    return catalog.delete(name, Optional.empty());
  }

  ProduceOutcome produce(String name, String body) {
    return produce(name, BlockingWorkQueue.one(body, Optional.empty(), Optional.empty()));
  }

  /** Produces the only message of a command. */
  ProduceOutcome produce(String name, Produce command) {
    return queue.produce(name, command).get(0);
  }

  ProduceOutcome produce(String name, NewMessage message) {
    return produce(name, new Produce(List.of(message), Optional.empty(), Optional.empty()));
  }

  /** Returns a message of a group of JMS. */
  static NewMessage ofGroup(String body, String group) {
    return message(body, group)
        .withProperties(Map.of("JMSXGroupID", MessageProperty.string(group)));
  }

  static NewMessage message(String body, String key) {
    return new NewMessage(body, Optional.of(key), Duration.ZERO, Optional.empty());
  }

  List<Delivery> consume(String name, int max, Duration visibility) {
    return queue.consume(name, new Consume(max, Optional.of(visibility), false, Optional.empty()));
  }

  /** Consumes one message with a long lease. Fails if there is none. */
  Delivery take(String name) {
    return consume(name, 1, Duration.ofSeconds(30)).get(0);
  }

  /** Consumes up to ten messages with a long lease, and returns their bodies. */
  List<String> takeBodies(String name) {
    return bodies(consume(name, 10, Duration.ofSeconds(30)));
  }

  LeaseOutcome ack(String name, Delivery delivery) {
    String receipt = delivery.receipt().toString();
    return queue.settle(name, new LeaseCommand.Ack(receipt, Optional.empty()));
  }

  LeaseOutcome nack(String name, Delivery delivery, Duration delay) {
    String receipt = delivery.receipt().toString();
    return queue.settle(name, new LeaseCommand.Nack(receipt, delay, Optional.empty()));
  }

  /** Returns a message for a retry by the policy of its queue. */
  LeaseOutcome fail(String name, Delivery delivery) {
    String receipt = delivery.receipt().toString();
    return queue.settle(
        name, new LeaseCommand.Nack(receipt, Optional.empty(), "", Optional.empty()));
  }

  LeaseOutcome reject(String name, Delivery delivery) {
    String receipt = delivery.receipt().toString();
    return queue.settle(name, new LeaseCommand.Reject(receipt, "", Optional.empty()));
  }

  LeaseOutcome extend(String name, Delivery delivery, Duration visibility) {
    String receipt = delivery.receipt().toString();
    return queue.settle(
        name, new LeaseCommand.Extend(receipt, Optional.of(visibility), Optional.empty()));
  }

  static List<String> bodies(List<Delivery> deliveries) {
    return deliveries.stream().map(delivery -> delivery.message().body()).toList();
  }

  @Override
  public void close() {
    store.close();
    answers.close();
  }

  int redriveToOrigins(String queue) {
    return redriveToOrigins(queue, any -> true);
  }

  int redriveToOrigins(String queue, Predicate<String> isAllowed) {
    return origins.redrive(queue, admin.beginRedrive(queue, Optional.empty()), isAllowed);
  }
}
