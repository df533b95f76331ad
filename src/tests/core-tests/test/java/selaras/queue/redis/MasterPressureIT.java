package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClusterFailoverOption;
import redis.clients.jedis.util.JedisClusterCRC16;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.cache.Partitions;
import selaras.cache.Put;
import selaras.cache.redis.ChannelSettings;
import selaras.cache.redis.RedisOrigin;
import selaras.cluster.NodeId;
import selaras.memory.MemoryPolicy;
import selaras.memory.redis.RedisCensus;
import selaras.queue.Delivery;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueDefinition;
import selaras.store.redis.Fences;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisSettingsReader;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ServerInfo;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RedisCluster;

/** A Redis Cluster whose first master is short of memory, while the others are nearly empty. */
final class MasterPressureIT {
  private static final long MAX_BYTES = 16 << 20;
  private static final int FULL = 0;
  private static final int EMPTY = 2;
  private static final int REPLICA_OF_FULL = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final AtomicInteger NAMES = new AtomicInteger();
  private static RedisCluster cluster;
  private static RedisSettings settings;
  private static RedisStore store;

  private volatile OptionalLong pageRoom = OptionalLong.empty();
  private final MemoryPolicy memory = new MemoryPolicy(store::usage, 25, 10, () -> pageRoom);
  private final JobNode node = new JobNode(settings, memory, JobNode.HOUR);

  @BeforeAll
  static void start() {
    cluster = new RedisCluster();
    var keys =
        Map.of(
            "redis.cluster.nodes",
            cluster.nodes(),
            "redis.password",
            RedisCluster.PASSWORD,
            "redis.timeout_ms",
            "10000",
            "redis.pool.size",
            "2",
            "redis.refresh_ms",
            "100",
            "redis.wait_replicas",
            "0");
    settings = RedisSettingsReader.read(key -> Optional.ofNullable(keys.get(key)));
    store = new RedisStore(settings, Runnable::run);
    store.startChecks();
    for (int server = 0; server <= REPLICA_OF_FULL; server++) {
      cluster.at(
          server,
          it ->
              it.configSet(
                  Map.of(
                      "cluster-node-timeout",
                      "60000",
                      "appendonly",
                      "no",
                      "maxmemory",
                      "" + MAX_BYTES)));
    }
    Eventually.holds("all masters have been read", PATIENCE, () -> store.usage().size() == 3);
    // so that the buffers of Redis hardly change its percentage
    cluster.at(FULL, it -> it.setrange(PartitionKeys.none(partitionOn(FULL)), 32 << 20, "-"));
  }

  @AfterAll
  static void stop() {
    store.close();
    cluster.close();
  }

  @BeforeEach
  void relieve() {
    fill(FULL, 20);
  }

  @AfterEach
  void closeNode() {
    node.close();
  }

  private static String address(int server) {
    return cluster.address(server).toString();
  }

  private static long limit(int server, int percentUsed) {
    long max =
        cluster.at(server, it -> ServerInfo.parse(it.info()).usedMemory()) * 100 / percentUsed;
    cluster.at(server, it -> it.configSet("maxmemory", "" + max));
    return max;
  }

  private static void fill(int server, int percent) {
    awaitReading(server, limit(server, percent));
  }

  private static void awaitReading(int server, long max) {
    Eventually.holds(
        "the master has been read",
        PATIENCE,
        () ->
            store.usage().stream()
                .anyMatch(
                    it -> it.server().equals(address(server)) && it.maxBytes().orElse(0) == max));
  }

  /** Returns the first partition of a new queue whose partitions are on these masters. */
  private static Partition partitionOn(int... masters) {
    return Stream.generate(() -> "queue-" + NAMES.incrementAndGet())
        .limit(10_000)
        .filter(queue ->
            IntStream.range(0, masters.length)
                .allMatch(i ->
                    store
                        .masterOf(PartitionKeys.none(new Partition(queue, i)))
                        .equals(address(masters[i]))))
        .map(queue -> new Partition(queue, 0))
        .findFirst()
        .orElseThrow();
  }

  private static NewMessage large(String key) {
    return RedisQueues.message('"' + "-".repeat(100_000) + '"', key);
  }

  private void submit(String queue, int from, int to) {
    assertThat(
            node.send(queue, IntStream.range(from, to).mapToObj(i -> JobNode.job("" + i)).toList()))
        .hasOnlyElementsOfType(ProduceOutcome.Produced.class);
  }

  private int finish(String queue, int resultBytes) {
    Map<String, String> results =
        node.take(queue, 250).stream()
            .collect(
                Collectors.toMap(it -> it.receipt().toString(), any -> "1".repeat(resultBytes)));
    node.work.ackAll(queue, List.copyOf(results.keySet()), results, Optional.empty()).join();
    return results.size();
  }

  @Test
  void queueOnAnotherMaster_isServedAsBefore() {
    String queue = partitionOn(EMPTY).queue();
    submit(queue, 0, 20);
    finish(queue, 10_000);
    fill(FULL, 85);

    submit(queue, 20, 30);
    assertThat(node.take(queue, 10)).hasSize(10);
    assertThat(node.send(queue, large("a"))).isInstanceOf(ProduceOutcome.Produced.class);
    assertThat(memory.overview().advice().orElseThrow())
        .contains(address(FULL))
        .doesNotContain(address(EMPTY));
  }

  @Test
  void queueOnTheFullMaster_drains_andItsRefusalsNameThatMaster() {
    String queue = partitionOn(FULL).queue();
    submit(queue, 0, 20);
    finish(queue, 10_000);
    submit(queue, 20, 23);
    fill(FULL, 83);

    for (NewMessage message : List.of(large("a"), JobNode.job("small"))) {
      assertThat(((ProduceOutcome.QueueFull) node.send(queue, message)).detail("queue"))
          .contains("on the Redis master " + address(FULL));
    }
    assertThat(finish(queue, 10_000)).isOne();
    Delivery running = node.take(queue);
    assertThatThrownBy(() -> node.take(queue)).hasMessageContaining(address(FULL));
    node.ack(queue, running, "1");
    assertThat(finish(queue, 10_000)).isOne();
  }

  @Test
  void inTheReserve_jobsDrainOnlyIfThatFreesMemory() {
    String shrinking = partitionOn(FULL).queue();
    String growing = partitionOn(FULL).queue();
    submit(shrinking, 0, 251);
    finish(shrinking, 20);
    submit(growing, 0, 251);
    finish(growing, 2_000);
    fill(FULL, 95);

    assertThat(finish(shrinking, 20)).isOne();
    assertThatThrownBy(() -> node.take(growing)).hasMessageContaining(address(FULL));
  }

  @Test
  void outOfMemory_namesTheMaster() {
    String key = PartitionKeys.none(partitionOn(FULL));
    fill(FULL, 200);

    assertThatThrownBy(() -> store.call(it -> it.set(key, "1")))
        .hasMessageContainingAll("OOM", address(FULL))
        .hasMessageNotContaining("which is");
  }

  @Test
  void partitions_shareTheQuotaAndTheReserveOfTheirOwnMaster() {
    String queue = partitionOn(EMPTY, EMPTY, FULL).queue();
    QueueDefinition definition =
        JobNode.DEEP
            .placed(3, Ordering.KEY)
            .withPolicy(JobNode.DEEP.policy().withBytesMax(1L << 30));
    try (var other = new JobNode(settings, memory, JobNode.HOUR)) {
      other.define(queue, definition);
    }
    fill(FULL, 95);

    assertThatThrownBy(() -> node.send(queue, RedisQueues.message("1", "2")))
        .hasMessageContaining(address(FULL) + " is nearly out of memory");
    assertThat(node.send(queue, large("0"))).isInstanceOf(ProduceOutcome.Produced.class);
    assertThat(node.calls.quotaOf(new Partition(queue, 0), definition).bytes())
        .isEqualTo(MAX_BYTES / 100 * 25 / 2);
  }

  @Test
  void history_neverGivesWayToAnotherMaster() {
    pageRoom = OptionalLong.of(Long.MAX_VALUE);
    Partition partition = partitionOn(EMPTY);
    for (int from = 0; from < 1_000; from += 100) {
      submit(partition.queue(), from, from + 100);
      finish(partition.queue(), 6_000);
      node.tend(partition.queue(), 1);
      node.pages.pageOutAll(partition, 100);
    }
    fill(FULL, 93);

    node.tend(partition.queue(), 1);
    String aMinuteLater =
        """
        local state = cmsgpack.unpack(redis.call('GET', KEYS[1]))
        state.pressed_at = state.pressed_at and state.pressed_at - 60000
        redis.call('SET', KEYS[1], cmsgpack.pack(state))\
        """;
    cluster.at(EMPTY, it -> it.eval(aMinuteLater, 1, PartitionKeys.part(partition, "archive")));
    node.tend(partition.queue(), 1);

    assertThat(node.find(partition.queue(), "7")).isPresent();
    assertThat(node.send(partition.queue(), JobNode.job("7")))
        .isInstanceOf(ProduceOutcome.Duplicate.class);
  }

  @Test
  void cachedValues_areEvictedOnlyFromTheFullMaster() {
    Duration hour = JobNode.HOUR;
    Duration second = Duration.ofSeconds(1);
    var channels =
        new ChannelSettings(new Partitions(16), "a", "b", "c", "d", second, hour, second, hour);
    try (var cache =
        new RedisOrigin(new NodeId("one"), store, channels, new Fences(hour, store), memory)) {
      OptionalLong none = OptionalLong.empty();
      for (int i = 0; i < 60; i++) {
        cache
            .write(
                new Put(
                    "key-" + i,
                    "1".repeat(10_000),
                    none,
                    none,
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    Owner.NOBODY),
                1)
            .join();
      }
      memory.measured(new RedisCensus(store, "mirror", PrincipalShare.WHOLE).take());
      int onFull = cachedOn(FULL);
      int onEmpty = cachedOn(EMPTY);
      fill(FULL, 85);

      cache.memory().shrink();

      assertThat(cachedOn(FULL)).isLessThan(onFull);
      assertThat(cachedOn(EMPTY)).isPositive().isEqualTo(onEmpty);
    }
  }

  private static int cachedOn(int server) {
    return cluster.at(server, it -> it.keys("*:entry:*")).size();
  }

  @Test
  void limits_followAMovedSlot() {
    Partition partition = partitionOn(FULL);
    node.define(partition.queue(), JobNode.DEEP);
    fill(FULL, 85);
    assertThat(node.send(partition.queue(), large("a")))
        .isInstanceOf(ProduceOutcome.QueueFull.class);

    int slot = JedisClusterCRC16.getSlot(PartitionKeys.none(partition));
    cluster.move(slot, FULL, EMPTY);

    Eventually.holds(
        "the send is accepted",
        PATIENCE,
        () -> node.send(partition.queue(), large("a")) instanceof ProduceOutcome.Produced);
  }

  @Test
  void limits_followAFailover() {
    Partition partition = partitionOn(FULL);
    node.define(partition.queue(), JobNode.DEEP);
    promote(REPLICA_OF_FULL, partition);
    try {
      fill(REPLICA_OF_FULL, 95);
      assertThatThrownBy(() -> node.send(partition.queue(), large("a")))
          .hasMessageContaining(address(REPLICA_OF_FULL) + " is nearly out of memory");
    } finally {
      promote(FULL, partition);
    }
    assertThat(node.send(partition.queue(), large("a")))
        .isInstanceOf(ProduceOutcome.Produced.class);
  }

  private void promote(int replica, Partition partition) {
    Eventually.holds(
        "the replica is in sync",
        PATIENCE,
        () -> cluster.at(replica, Jedis::info).contains("master_link_status:up"));
    cluster.at(replica, it -> it.clusterFailover(ClusterFailoverOption.TAKEOVER));
    String id = cluster.at(replica, Jedis::clusterMyId);
    Eventually.holds(
        "all know the new master",
        PATIENCE,
        () ->
            IntStream.rangeClosed(0, REPLICA_OF_FULL)
                    .allMatch(i -> cluster.at(i, Jedis::clusterNodes).contains("slave " + id))
                && node.calls.masterOf(partition).equals(address(replica))
                && store.masterOf(PartitionKeys.none(partition)).equals(address(replica)));
  }
}
