package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.redis.WaitingNode.LONG;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.CallBatch;
import selaras.async.Piggyback;
import selaras.cache.CacheSettings;
import selaras.cache.CoherentCache;
import selaras.cache.Partitions;
import selaras.cache.ReadOutcome;
import selaras.cache.WatchLimits;
import selaras.cache.redis.ChannelSettings;
import selaras.cache.redis.RedisOrigin;
import selaras.cluster.NodeId;
import selaras.job.JobName;
import selaras.job.JobWaits;
import selaras.memory.MemoryPolicy;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseOutcome;
import selaras.queue.MessageCountLimit;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueLimits;
import selaras.queue.QueueStats;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.policy.ConsumerName;
import selaras.store.outage.Gaps;
import selaras.store.redis.Fences;
import selaras.store.redis.RedisStore;
import selaras.store.redis.SteadyMaster;
import selaras.temporary.TemporaryName;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;
import selaras.topic.CopyRule;
import selaras.topic.Forwarder;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicLimits;
import selaras.topic.redis.RedisTopicLog;
import selaras.topic.redis.RedisTopics;
import selaras.topic.temporary.redis.RedisTemporaries;

/**
 * Counts the durable round trips that docs/internals/round-trips.md lists, by the position of an
 * elected master. The calls are combined as the HTTP resources combine them. The node neither polls
 * nor receives notifications, so nothing runs unless a test starts it.
 */
class RoundTripCountsIT {
  private static final String TOPIC = "news";
  private static final String QUEUE = "requests";
  private static final List<String> READERS = List.of("a", "b", "c");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final QueueLimits LIMITS =
      new QueueLimits(RedisQueues.DEFAULTS, HOUR, 64, 10, 1_000, 250, 8, HOUR, HOUR);

  private final RealRedis redis = RealRedis.inMemory();
  private final Jedis raw = new Jedis(redis.uri());
  private final RedisQueues queues =
      new RedisQueues(
          new SteadyMaster(redis)::connect, LIMITS, MemoryPolicy.unlimited(), PrincipalShare.WHOLE);
  private final WaitingNode node = new WaitingNode(queues, HOUR, 10, UnaryOperator.identity());
  private final AtomicLong nanos = new AtomicLong();
  private final Semaphore held = new Semaphore(0);
  private final Piggyback piggyback = new Piggyback(nanos::get, delay -> never -> held.release());
  private final TopicQueues copies =
      new TopicQueues(
          queues.store.scripts(), queues.catalog, new MessageCountLimit(0, PrincipalShare.WHOLE));
  private final RedisTopics topics =
      new RedisTopics(
          queues.store, queues.work, copies, new TopicLimits(2, 5), PrincipalShare.WHOLE);
  private final RedisTopicLog log =
      new RedisTopicLog(queues.store, copies, node.dispatcher::messagesComing, piggyback);
  private final Forwarder forwarder =
      new Forwarder(TOPIC, log, CopyRule.Factory.BY_FILTER, nanos::get);

  @AfterEach
  void close() {
    node.close();
    raw.close();
    redis.close();
  }

  @Test
  void requestAndReply_takeTwo_withBackgroundAcknowledgements() {
    String replies = TemporaryName.QUEUE.draw(Owner.NOBODY);
    var capacity = Capacity.ofCluster("temporaries", 1, PrincipalShare.WHOLE);
    new RedisTemporaries(queues.store, topics, copies, capacity, Duration.ZERO)
        .create(Owner.NOBODY, replies, HOUR);
    get(send(QUEUE, one("earlier")));
    get(send(replies, one("earlier")));
    Delivery earlierRequest = queues.take(QUEUE);
    Delivery earlierReply = queues.take(replies);
    var server = waitingConsumer(QUEUE);
    var caller = waitingConsumer(replies);
    long before = trips();

    var replyAck = piggyback.ride(() -> ack(replies, earlierReply, ""));
    get(send(QUEUE, one("request")));
    assertThat(WaitingNode.body(server)).isEqualTo("request");
    var requestAck = piggyback.ride(() -> ack(QUEUE, earlierRequest, ""));
    get(send(replies, one("reply")));
    assertThat(WaitingNode.body(caller)).isEqualTo("reply");

    assertThat(get(replyAck)).containsExactly(LeaseOutcome.DONE);
    assertThat(get(requestAck)).containsExactly(LeaseOutcome.DONE);
    assertThat(trips() - before).isEqualTo(2);
  }

  @Test
  void leasesOfAdmittedPrograms_shareAScript_whichRecordsTheHeartbeatOfEach() {
    List<ConsumerName> names =
        Stream.of("a", "b", "c").map(it -> ConsumerName.of(Owner.NOBODY, it, false)).toList();
    Stream.of("0", "1", "2", "3").forEach(it -> get(send(QUEUE, one(it))));
    queues.take(QUEUE); // loads the script
    raw.configResetStat();

    var leases = CallBatch.inOneRoundTrip(() -> names.stream().map(this::leaseAdmitted).toList());

    assertThat(leases).extracting(it -> get(it).getFirst().message().id()).doesNotHaveDuplicates();
    assertThat(raw.info("commandstats")).as("with the position").contains("fcall:calls=2,");
    for (ConsumerName name : names) {
      assertThat(raw.keys("*sign:" + name.programMark())).hasSize(1);
    }
  }

  private CompletableFuture<List<Delivery>> leaseAdmitted(ConsumerName name) {
    var named = Optional.of(new Consume.Named(name, false, List.of()));
    return queues.work.consume(
        QUEUE,
        new Consume(1, Optional.empty(), false, Optional.empty())
            .by(Consume.Caller.of(Owner.NOBODY, Optional.empty(), named))
            .dispatched(new Consume.Dispatch(0, 0, true)));
  }

  @Test
  void statisticsOfManyQueues_shareTheirTrips() {
    List<String> names = List.of("a", "b", "c", "d", "e", "f");
    for (String name : names) {
      queues.define(name, RedisQueues.DEFAULTS.placed(8, RedisQueues.DEFAULTS.ordering()));
      get(send(name, one("1")));
      get(send(name, one("2")));
    }
    queues.admin.stats("a"); // loads the script
    long before = trips();

    var stats = queues.admin.stats(queues.catalog.partitionsOfAll(names), Gaps.REFUSED);

    assertThat(stats).containsOnlyKeys(names);
    assertThat(stats.values()).extracting(QueueStats::depth).containsOnly(2L);
    assertThat(trips() - before).isEqualTo(2);
  }

  @Test
  void housekeeping_skimsSixteenPartitionsInATrip_andLeavesThoseWithWorkOrDamage()
      throws InterruptedException {
    queues.define("idle", RedisQueues.DEFAULTS.placed(30, RedisQueues.DEFAULTS.ordering()));
    queues.define("damaged", RedisQueues.DEFAULTS);
    get(send("due", one("1")));
    var due = new Partition("due", 0);
    var damaged = new Partition("damaged", 0);
    queues.work.sweep(due); // loads the script
    queues.consume("due", 1, Duration.ofMillis(10));
    Thread.sleep(20);
    raw.set(PartitionKeys.part(damaged, "counts"), "no hash");
    List<Partition> all = queues.work.partitions();
    long before = trips();

    assertThat(queues.work.skim(all)).containsExactlyInAnyOrder(due, damaged);
    assertThat(trips() - before).isEqualTo(2);
    assertThat(queues.work.skim(all)).containsExactly(damaged);

    Stream.generate(() -> one("more")).limit(20).forEach(it -> get(send("due", it)));
    assertThat(queues.work.skim(List.of(due))).as("a large one").containsExactly(due);

    redis.kill();
    assertThat(queues.work.skim(all)).isEqualTo(all);
  }

  @Test
  void pager_looksAtManyPartitionsInATrip() {
    queues.define("idle", RedisQueues.DEFAULTS.placed(30, RedisQueues.DEFAULTS.ordering()));
    List<Partition> all = queues.work.partitions();
    raw.hset(PartitionKeys.part(all.get(7), "counts"), "paged", "5");
    long before = trips();

    assertThat(queues.pages.budget(queues.pages.rules(1 << 20, 10), nanos::get).lookAtOnly(all))
        .containsExactly(all.get(7));
    assertThat(trips() - before).isOne();
  }

  @Test
  void firstJobWithItsResult_takesTwo() {
    queues.define(QUEUE, JobNode.DEEP);
    var worker = waitingConsumer(QUEUE);
    var job = new Produce(List.of(JobNode.job("a")), Optional.empty(), Optional.empty());
    long before = trips();

    get(node.jobWaits.submit(QUEUE, job, it -> send(QUEUE, it)));
    var wait =
        node.jobWaits.await(new JobName(QUEUE, "a"), LONG, Owner.NOBODY, new CompletableFuture<>());
    get(ack(QUEUE, WaitingNode.deliveries(worker).getFirst(), "7"));

    assertThat(((JobWaits.Seen) get(wait)).job().orElseThrow().status().value()).isEqualTo("7");
    assertThat(trips() - before).isEqualTo(2);
  }

  @Test
  void occasionalPublish_reachesAllSubscribersInThree_andIsRemovedInAFourth() {
    var readers = waitingSubscribers();
    long before = trips();

    publish("1");
    assertThat(get(round())).isTrue();

    assertThat(readers).extracting(WaitingNode::body).containsOnly("1");
    assertThat(trips() - before).isEqualTo(3);
    assertThat(get(round())).isFalse();
    assertThat(trips() - before).isEqualTo(4);
  }

  @Test
  void steadyPublishes_takeOneEach() {
    var readers = waitingSubscribers();
    long before = trips();

    publish("1");
    publish("2");
    var round = round();
    publishOnceAStepIsHeld("3");
    publishOnceAStepIsHeld("4");

    assertThat(get(round)).isTrue();
    assertThat(readers)
        .extracting(it -> RedisQueues.bodies(WaitingNode.deliveries(it)))
        .containsOnly(List.of("1", "2", "3"));
    assertThat(trips() - before).isEqualTo(4);
  }

  @Test
  void backlogOfATopic_waitsForNoPublisher() {
    var readers = waitingSubscribers();
    for (int i = 1; i < 40; i++) {
      publish("" + i);
    }
    var round = round();
    publishOnceAStepIsHeld("40");

    assertThat(get(round)).isTrue();
    assertThat(readers).extracting(WaitingNode::body).containsOnly("1");
    assertThat(get(round())).isFalse();
  }

  @Test
  void manyForwarders_doNotAllWaitForAPublisher() {
    waitingSubscribers();
    publish("1");
    publish("2");
    Runnable step = () -> log.unhurried().advance(TOPIC, List.of());

    var steps =
        Stream.generate(() -> CompletableFuture.runAsync(step, Thread::startVirtualThread))
            .limit(10)
            .toList();

    Eventually.holds(
        "all but four have run", () -> steps.stream().filter(it -> !it.isDone()).count() == 4);
  }

  @Test
  void cacheMiss_takesOne() {
    var self = new NodeId("node-1");
    var partitions = new Partitions(1);
    var channels = new ChannelSettings(partitions, "a", "b", "c", "d", LONG, HOUR, LONG, HOUR);
    var settings =
        new CacheSettings(1, partitions, HOUR, Duration.ZERO, HOUR, new WatchLimits(3, 2, 4));
    var fences = new Fences(HOUR, queues.store);
    try (var origin =
        new RedisOrigin(self, queues.store, channels, fences, MemoryPolicy.unlimited())) {
      var cache = new CoherentCache(self, settings, origin, nanos::get, Runnable::run);
      get(cache.get("loads the scripts"));
      long before = trips();

      assertThat(get(cache.get("key"))).isInstanceOf(ReadOutcome.Absent.class);

      assertThat(trips() - before).isOne();
    }
  }

  private long trips() {
    return raw.hincrBy(RedisStore.POSITION_KEY, "counter", 0);
  }

  /** Polls as a JMS consumer does. In a batch, the first polls end before this method returns. */
  private CompletableFuture<ConsumeOutcome> waitingConsumer(String queue) {
    var name = new Consume.Named(ConsumerName.of(Owner.NOBODY, "app/1", true), true, List.of());
    var caller =
        Consume.Caller.of(Owner.NOBODY, Optional.of("" + UUID.randomUUID()), Optional.of(name));
    Consume command = WaitingNode.command(10, Optional.empty()).by(caller);
    List<CompletableFuture<ConsumeOutcome>> poll = new ArrayList<>();
    CallBatch.include(() -> poll.add(node.await(queue, command, LONG)));
    return poll.getFirst();
  }

  /** An earlier message lets the forwarder read the subscriptions. */
  private List<CompletableFuture<ConsumeOutcome>> waitingSubscribers() {
    for (String queue : READERS) {
      topics.subscribe(
          Owner.NOBODY, TOPIC, queue, true, any -> new SubscriptionDefinition(queue, ""));
    }
    get(topics.publish(TOPIC, one("earlier")));
    get(round());
    READERS.forEach(queue -> queues.ack(queue, queues.take(queue)));
    return READERS.stream().map(this::waitingConsumer).toList();
  }

  private CompletableFuture<Boolean> round() {
    return CompletableFuture.supplyAsync(forwarder::round, Thread::startVirtualThread);
  }

  private void publishOnceAStepIsHeld(String body) {
    Eventually.holds("the forwarder waits for a send", () -> held.tryAcquire());
    publish(body);
  }

  private void publish(String body) {
    get(carry(() -> topics.publish(TOPIC, one(body))));
  }

  private CompletableFuture<List<ProduceOutcome>> send(String queue, Produce command) {
    return carry(() -> {
      var stored = queues.work.produce(queue, command);
      node.dispatcher.messagesComing(queue, command.messages().size());
      return stored;
    });
  }

  /** Time passes only during sends, so they follow each other without a pause. */
  private <T> CompletableFuture<T> carry(Supplier<CompletableFuture<T>> send) {
    return piggyback.carry(() -> {
      nanos.addAndGet(Duration.ofMillis(6).toNanos());
      return send.get();
    });
  }

  private CompletableFuture<List<LeaseOutcome>> ack(
      String queue, Delivery delivery, String result) {
    String receipt = delivery.receipt().toString();
    return CallBatch.inOneRoundTrip(() -> {
      var acked =
          queues.work.ackAll(queue, List.of(receipt), Map.of(receipt, result), Optional.empty());
      node.jobWaits.acknowledging(List.of(receipt));
      return acked;
    });
  }

  private static Produce one(String body) {
    return BlockingWorkQueue.one(body, Optional.empty(), Optional.empty());
  }

  private static <T> T get(CompletableFuture<T> future) {
    return future.orTimeout(30, TimeUnit.SECONDS).join();
  }
}
