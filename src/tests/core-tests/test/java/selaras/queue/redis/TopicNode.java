package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.ElasticExecutor;
import selaras.async.Futures;
import selaras.memory.MemoryPolicy;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.Message;
import selaras.queue.MessageCountLimit;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueDefinition;
import selaras.queue.policy.QueuePolicy;
import selaras.store.redis.Fences;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisStore;
import selaras.topic.CopyRule;
import selaras.topic.Forwarder;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicChange;
import selaras.topic.TopicLimits;
import selaras.topic.TopicLog;
import selaras.topic.redis.RedisTopicLog;
import selaras.topic.redis.RedisTopics;

/** The topics of one node on a real Redis, and short names for what the tests do with them. */
public final class TopicNode implements AutoCloseable {
  public static final String TOPIC = "orders";

  public final RedisStore store;
  public final RedisQueueCatalog catalog;
  public final RedisTopics topics;
  public final TopicQueues queues;
  public final TopicLog log;
  public final RedisWorkQueue work;
  private final ElasticExecutor answers = new ElasticExecutor("redis-answers");
  private final AtomicLong clock = new AtomicLong();

  public TopicNode(RedisSettings settings) {
    this(settings, MemoryPolicy.unlimited());
  }

  TopicNode(RedisSettings settings, MemoryPolicy memory) {
    store = new RedisStore(settings, answers);
    var scripts = new PartitionScripts(store.scripts(), 100, new TestPages(store).texts());
    var unlimited = new MessageCountLimit(0, PrincipalShare.WHOLE);
    catalog =
        new RedisQueueCatalog(store, scripts, RedisQueues.LIMITS, PrincipalShare.WHOLE, memory);
    work =
        new RedisWorkQueue(
            catalog,
            scripts,
            RedisQueues.LIMITS,
            new Fences(Duration.ofHours(1), store),
            unlimited);
    queues = new TopicQueues(store.scripts(), catalog, unlimited);
    topics = new RedisTopics(store, work, queues, new TopicLimits(2, 5), new PrincipalShare(50));
    log = new RedisTopicLog(store, queues);
  }

  public void defineQueue(String queue, QueuePolicy policy) {
    catalog.define(Owner.NOBODY, queue, RedisQueues.DEFAULTS.withPolicy(policy), Optional.empty());
  }

  public void defineQueue(String queue, int partitions, int depthMax) {
    var definition =
        new QueueDefinition(
            partitions,
            Ordering.KEY,
            3,
            Duration.ofSeconds(30),
            depthMax,
            40,
            2_000,
            Duration.ofMinutes(5));
    catalog.define(Owner.NOBODY, queue, definition, Optional.empty());
  }

  public TopicChange<SubscriptionDefinition> subscribe(String queue, String filter) {
    return topics.subscribe(
        Owner.NOBODY, TOPIC, queue, true, any -> new SubscriptionDefinition(queue, filter));
  }

  public static NewMessage message(Object body) {
    return new NewMessage(body.toString(), Optional.empty(), Duration.ZERO, Optional.empty());
  }

  public ProduceOutcome publish(NewMessage message) {
    return publish(new Produce(List.of(message), Optional.empty(), Optional.empty()));
  }

  public ProduceOutcome publish(Produce command) {
    return Futures.await(topics.publish(TOPIC, command)).getFirst();
  }

  /** Returns a forwarder for which no time passes until the next one is made. */
  public Forwarder forwarder(TopicLog through) {
    clock.addAndGet(Duration.ofMinutes(1).toNanos());
    return new Forwarder(TOPIC, through, CopyRule.Factory.BY_FILTER, clock::get);
  }

  /** Forwards all that the queues take. */
  public void forward() {
    Forwarder forwarder = forwarder(log);
    for (int rounds = 0; forwarder.round(); rounds++) {
      if (rounds > 1_000) {
        throw new AssertionError("the forwarder does not come to rest");
      }
    }
  }

  /** Removes all messages of a queue that are ready, and returns them. */
  public List<Message> drain(String queue) {
    List<Message> all = new ArrayList<>();
    Consume command = new Consume(10, Optional.empty(), true, Optional.empty());
    for (List<Delivery> some; !(some = Futures.await(work.consume(queue, command))).isEmpty(); ) {
      some.forEach(delivery -> all.add(delivery.message()));
    }
    return all;
  }

  public List<String> bodies(String queue) {
    return drain(queue).stream().map(Message::body).toList();
  }

  @Override
  public void close() {
    store.close();
    answers.close();
  }
}
