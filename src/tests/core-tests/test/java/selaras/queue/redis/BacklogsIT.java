package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.Futures;
import selaras.memory.Account;
import selaras.memory.MemoryCensus;
import selaras.memory.MemoryPolicy;
import selaras.queue.MessageCountLimit;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.QueueDefinition;
import selaras.queue.limit.Backlog;
import selaras.queue.limit.Backlogs;
import selaras.queue.limit.LimitEvents;
import selaras.queue.limit.LimitFinding;
import selaras.queue.policy.Limit;
import selaras.queue.policy.Limit.Kind;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome.Refused;
import selaras.store.MasterUsage;
import selaras.store.redis.RedisSettings;
import selaras.testing.neighbour.RealRedis;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicDefinition;

/** What refusals, surveys and events say about limits. A queue's share is 10,000 bytes here. */
final class BacklogsIT {
  private static final String KILOBYTE = "\"" + "-".repeat(1_000) + "\"";

  private final AtomicLong used = new AtomicLong();
  private final RealRedis redis = RealRedis.inMemory();
  private final RedisSettings settings = new RedisSettings(redis.uri(), Duration.ofSeconds(10), 4);
  private final MemoryPolicy memory = new MemoryPolicy(this::usage, 25, 10);
  private final RedisQueues queues = new RedisQueues(settings, RedisQueues.LIMITS, memory);
  private final Backlogs backlogs = backlogs(queues.catalog, List::of);
  private final List<String> events = Collections.synchronizedList(new ArrayList<>());

  @AfterEach
  void close() {
    queues.close();
    redis.close();
  }

  private List<MasterUsage> usage() {
    return List.of(
        new MasterUsage(
            "redis", OptionalLong.of(used.get()), OptionalLong.of(40_000), OptionalLong.empty()));
  }

  private Backlogs backlogs(RedisQueueCatalog catalog, Supplier<List<String>> topics) {
    return new Backlogs(
        catalog.usages(), memory, new MessageCountLimit(0, PrincipalShare.WHOLE), topics);
  }

  private static QueueFull fill(Supplier<ProduceOutcome> send) {
    return (QueueFull)
        Stream.generate(send)
            .limit(200)
            .filter(QueueFull.class::isInstance)
            .findFirst()
            .orElseThrow();
  }

  private QueueFull fill(String queue, String body) {
    return fill(() -> queues.produce(queue, body));
  }

  private static QueueDefinition withDepth(int partitions, int depthMax) {
    return new QueueDefinition(
        partitions, Ordering.KEY, 3, Duration.ofSeconds(30), depthMax, 40, 2_000, Duration.ZERO);
  }

  private List<String> findings() {
    return LimitFinding.in(backlogs.survey()).stream().map(LimitFinding::text).toList();
  }

  @Test
  void refusal_namesTheLimitThatTheBacklogShowsAsFull() {
    queues.define("own", QueuePolicy.PLAIN.withBytesMax(3_000));

    assertThat(fill("small", "1").detail("queue"))
        .isEqualTo(
            "The queue is full: it has reached its limit of 50 messages."
                + " Consume messages, or raise depth_max.");
    assertThat(fill("large", KILOBYTE).detail("queue"))
        .contains("Redis memory quota, 10,000 bytes", "queue.memory.percent");
    assertThat(fill("own", KILOBYTE).limit()).isEqualTo(new Limit(Kind.BYTES, 3_000));

    assertThat(backlogs.survey().backlogs())
        .allMatch(it -> it.first().isFull())
        .extracting(it -> it.first().limit().kind())
        .containsExactly(Kind.MEMORY_SHARE, Kind.BYTES, Kind.MESSAGES);
    assertThat(backlogs.ofQueue("large").bytes()).isBetween(10_000L, 11_200L);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_001})
  void transaction_isRefusedByTheLimitInBytes(int count) {
    queues.define("out", withDepth(1, 5_000).withPolicy(QueuePolicy.PLAIN.withBytesMax(3_000)));
    fill("out", KILOBYTE);
    var transactions =
        new RedisTransactions(
            queues.store.scripts(), queues.work, 10, Duration.ofMinutes(1), PrincipalShare.WHOLE);
    var messages = Collections.nCopies(count, new TransactedMessage("out", TopicNode.message(1)));

    assertThat(
            Futures.await(
                transactions.commitAtOnce(
                    new TransactionId(Owner.NOBODY, "t"), messages, List.of())))
        .isEqualTo(new Refused("out", new QueueFull(new Limit(Kind.BYTES, 3_000), false)));
  }

  @Test
  void topic_namesItsOwnLimit_andBecomingFullIsOneEvent() {
    try (TopicNode node = new TopicNode(settings)) {
      node.catalog.usages().reportTo(new LimitEvents(events::add, () -> 0));
      node.subscribe("copies", "");
      node.topics.define(
          Owner.NOBODY, TopicNode.TOPIC, any -> new TopicDefinition(0, Map.of(), 3_000));

      assertThat(fill(() -> node.publish(TopicNode.message(KILOBYTE))).limit())
          .isEqualTo(new Limit(Kind.BYTES, 3_000));
      node.publish(TopicNode.message(1));

      assertThat(events).singleElement().asString().startsWith("The topic orders refuses messages");
      assertThat(LimitFinding.in(backlogs(node.catalog, node.topics::names).survey()))
          .extracting(LimitFinding::text)
          .isEqualTo(events);
    }
  }

  @Test
  void housekeeping_reportsFullQueues_withoutAnyRefusal() {
    AtomicLong nanos = new AtomicLong();
    queues.catalog.usages().reportTo(new LimitEvents(events::add, nanos::get));
    queues.define("few", withDepth(1, 1));
    queues.define("large", QueuePolicy.PLAIN.withBytesMax(1_000));
    queues.produce("few", "1");
    queues.produce("large", KILOBYTE);
    queues.produce("calm", KILOBYTE);
    queues.work.partitions().forEach(queues.work::sweep);
    queues.ack("few", queues.take("few"));
    nanos.set(Duration.ofMinutes(1).toNanos());
    queues.work.partitions().forEach(queues.work::sweep);

    assertThat(events)
        .hasSize(3)
        .anyMatch(it -> it.contains("few refuses messages: it has reached its limit of 1 message."))
        .anyMatch(it -> it.contains("large refuses messages: it has reached its limit of 1,000 b"))
        .endsWith("The queue few has had room again for a minute.");
  }

  @Test
  void growth_givesTheTimeUntilFull_andCountsAllThatHasGone() {
    IntStream.range(0, 10).forEach(i -> queues.produce("orders", "1"));
    sampleMinutesAgo("orders", 10);
    assertThat(backlogs.ofQueue("orders").first().fullIn()).isEmpty();

    IntStream.range(0, 10).forEach(i -> queues.produce("orders", "1"));

    Backlog backlog = backlogs.ofQueue("orders");
    assertThat(backlog.first().percent()).isEqualTo(40);
    assertThat(backlog.first().fullIn().orElseThrow())
        .isBetween(Duration.ofMinutes(30), Duration.ofMinutes(35));
    assertThat(findings())
        .singleElement()
        .asString()
        .contains("40 % of its limit of 50 messages, and is full in about 3");

    queues.admin.purge("orders", true, true, Optional.empty());
    queues.produce("orders", "1");
    assertThat(backlogs.ofQueue("orders").first().fullIn()).isEmpty();
  }

  @Test
  void topic_hasATimeUntilFull_andAWarningOfItsLimit() {
    try (TopicNode node = new TopicNode(settings)) {
      node.subscribe("copies", "");
      node.topics.define(
          Owner.NOBODY, TopicNode.TOPIC, any -> new TopicDefinition(10, Map.of(), 50_000));
      node.publish(TopicNode.message(1));
      ageSample(TopicQueues.key(TopicNode.TOPIC, "counts"), "newer_usage", 10);
      node.publish(TopicNode.message(1));

      Backlog backlog = backlogs.ofTopic(TopicNode.TOPIC);
      assertThat(backlog.first().fullIn().orElseThrow())
          .isBetween(Duration.ofMinutes(40), Duration.ofMinutes(45));
      assertThat(backlog.warning().orElseThrow()).contains("allows 50,000 bytes, more than");
    }
  }

  private void ageSample(String counts, String field, int minutes) {
    String[] sample = queues.store.call(it -> it.hget(counts, field)).split(":", 2);
    long earlier = Long.parseLong(sample[0]) - minutes * 60_000L;
    queues.store.call(it -> it.hset(counts, field, earlier + ":" + sample[1]));
  }

  /** Lets housekeeping take two samples, the first as if that had been some time ago. */
  private void sampleMinutesAgo(String queue, int minutes) {
    Partition only = new Partition(queue, 0);
    String counts = PartitionKeys.part(only, "counts");
    queues.work.sweep(only);
    ageSample(counts, "newer", minutes);
    ageSample(counts, "newer_usage", minutes);
    queues.work.sweep(only);
  }

  @Test
  void memoryTakenByTheCache_isBlamedOnTheCache() {
    queues.produce("orders", "1");
    used.set(35_000);
    memory.measured(
        Map.of(
            "",
            new MemoryCensus(
                35_000, Map.of(Account.CACHE, 30_000L, Account.queue("orders"), 700L), Map.of())));

    assertThat(backlogs.ofQueue("orders").memoryBytes()).isEqualTo(700);
    assertThat(findings())
        .hasSize(2)
        .allSatisfy(it ->
            assertThat(it)
                .contains("30,000 bytes, is taken by the cache", "Delete cached values")
                .doesNotContain("Consume"));
  }

  @Test
  void onePartitionNearItsLimit_isFound_alsoWhenTheMemoryIsNearer() {
    QueueDefinition wide = withDepth(4, 10);
    queues.define("orders", wide.withPolicy(wide.policy().withBytesMax(9_000)));
    for (int i = 0; i < 9; i++) {
      queues.produce("orders", RedisQueues.message("1", "hot"));
    }
    used.set(35_999);

    assertThat(backlogs.ofQueue("orders").first().limit())
        .isEqualTo(new Limit(Kind.MEMORY, 36_000));
    assertThat(findings())
        .containsExactly(
            "The cluster has used 99 % of the 36,000 bytes that sends may fill in Redis."
                + " Consume messages, or raise maxmemory.",
            "The queue orders has used 90 % of its limit of 10 messages in a partition."
                + " Consume messages, or raise depth_max.");
  }

  @Test
  void limitThatMemoryCannotHonour_getsAWarning_butNoDefaultDoes() {
    queues.produce("plain", KILOBYTE);
    queues.define("bytes", withDepth(2, 50).withPolicy(QueuePolicy.PLAIN.withBytesMax(20_000)));
    queues.define("depth", withDepth(1, 60));
    assertThat(backlogs.ofQueue("depth").warning()).isEmpty();
    queues.produce("depth", KILOBYTE);

    assertThat(findings())
        .hasSize(2)
        .anyMatch(it -> it.contains("depth_max_bytes allows 40,000 bytes, more than the 36,000"))
        .anyMatch(it -> it.contains("depth_max allows 60 messages, but at most 9 messages fit"));
    assertThat(backlogs.warningAbout(withDepth(1, 60))).isEmpty();
    assertThat(backlogs.warningAbout(withDepth(1, 100))).isPresent();
  }

  @Test
  void queueThatDropsItsOldest_isReportedOnlyOnceItRefusesSomebody() {
    queues.catalog.usages().reportTo(new LimitEvents(events::add, () -> 0));
    queues.define("ticker", withDepth(1, 1));
    try (TopicNode node = new TopicNode(settings)) {
      var dropping = new SubscriptionDefinition("ticker", "").droppingOldest(true);
      node.topics.subscribe(Owner.NOBODY, TopicNode.TOPIC, "ticker", true, any -> dropping);
      for (int price : List.of(1, 2)) {
        node.publish(TopicNode.message(price));
        node.forward();
      }
    }
    queues.work.partitions().forEach(queues.work::sweep);

    assertThat(backlogs.ofQueue("ticker").dropsOldest()).isTrue();
    assertThat(findings()).isEmpty();
    assertThat(events).isEmpty();

    assertThat(queues.produce("ticker", "3")).isInstanceOf(QueueFull.class);

    assertThat(findings()).singleElement().asString().contains("ticker refuses messages");
  }
}
