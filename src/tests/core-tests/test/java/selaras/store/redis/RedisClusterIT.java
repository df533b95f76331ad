package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.JedisClusterCRC16;
import selaras.access.Owner;
import selaras.cache.ReadOutcome;
import selaras.cache.WriteOutcome;
import selaras.cache.WriteOutcome.Written;
import selaras.cache.redis.RedisCacheKeys;
import selaras.lock.MirrorStore;
import selaras.queue.LeaseCommand;
import selaras.queue.NewMessage;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.ProduceOutcome.StaleFence;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.Rate;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;
import selaras.schedule.ScheduleDefinition;
import selaras.schedule.Timing;
import selaras.store.Fence;
import selaras.store.ScanCursor;
import selaras.store.Store;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.keys.FenceKeeper;
import selaras.store.redis.keys.KeyScan;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RedisCluster;

/** Tests all Redis features of a node on a real Redis Cluster with a password. */
@Tag("release")
class RedisClusterIT {
  private static final Duration FAILOVER = Duration.ofSeconds(15);

  /**
   * The longest time of a call: three attempts of the queue, each with up to four timeouts, see
   * {@link RedisCall}.
   */
  private static final Duration CALL = Duration.ofSeconds(4);

  private static RedisCluster cluster;
  private static RedisBackedNode one;
  private static RedisBackedNode two;

  @BeforeAll
  static void start() {
    cluster = new RedisCluster();
    one = node("node-1", 3_000);
    two = node("node-2", 3_000);
  }

  private static RedisBackedNode node(String name, int timeoutMillis) {
    return new RedisBackedNode(name, ClusterSettings.keys(cluster, timeoutMillis));
  }

  @AfterAll
  static void stop() {
    one.close();
    two.close();
    cluster.close();
  }

  /** Returns names of queues whose keys belong to the given master. */
  private static List<String> queuesOf(int master, String prefix, int count) {
    return IntStream.range(0, 1000)
        .mapToObj(i -> prefix + i)
        .filter(name -> RedisCluster.masterOf(partitionKey(name)) == master)
        .limit(count)
        .toList();
  }

  private static String partitionKey(String queue) {
    return "selaras:q:{" + queue + "/0}:ready";
  }

  private static <T> T eventually(String what, Supplier<T> call) {
    return Eventually.found(what, FAILOVER, () -> Optional.ofNullable(call.get()));
  }

  private static Duration timeOf(Runnable call) {
    long start = System.nanoTime();
    call.run();
    return Duration.ofNanos(System.nanoTime() - start);
  }

  @Test
  void setup_ofACluster_namesItsMastersAndNoSecret() {
    Store.Setup setup = one.store.setup();
    assertThat(setup.form()).isEqualTo("cluster");
    assertThat(setup.servers()).hasSize(3);
    assertThat(one.store.isReachable()).isTrue();
    assertThat(RedisBackedNode.settings(Map.of("redis.password", RedisCluster.PASSWORD)).toString())
        .doesNotContain(RedisCluster.PASSWORD);
  }

  @Test
  void queues_overAllMasters_keepTheirOrderAndAreListed() {
    for (int master = 0; master < 3; master++) {
      for (String queue : queuesOf(master, "spread-" + master + "-", 3)) {
        for (int i = 0; i < 5; i++) {
          assertThat(one.produce(queue, "" + i, Optional.empty())).isInstanceOf(Produced.class);
        }
        assertThat(two.admin.stats(queue).depth()).isEqualTo(5);
        assertThat(two.take(queue, 10)).containsExactly("0", "1", "2", "3", "4");
        assertThat(two.catalog.names("", 100)).contains(queue);
      }
    }
  }

  @Test
  void transaction_overAllMasters_canBeCommittedAtAnotherNode() {
    var id = new TransactionId(Owner.NOBODY, "over-all");
    List<String> queues =
        IntStream.range(0, 3).mapToObj(i -> queuesOf(i, "transacted-", 1).get(0)).toList();
    var plain = new NewMessage("1", Optional.empty(), Duration.ZERO, Optional.empty());
    one.transactions
        .prepare(
            id, queues.stream().map(name -> new TransactedMessage(name, plain)).toList(), List.of())
        .join();
    assertThat(two.transactions.commit(id).join()).isEqualTo(new TransactionOutcome.Committed(3));
    assertThat(queues).allSatisfy(name -> assertThat(one.take(name, 10)).containsExactly("1"));
  }

  @Test
  void schedulesAndLimits_workAtAllMasters_butPartitionsShareNoRate() {
    var once = Optional.of(new Rate(1, Duration.ofDays(1), 1));
    var policy = QueuePolicy.PLAIN.withPace(new PacePolicy(once, once, 1, true));
    var message = new NewMessage("1", Optional.of("key"), Duration.ZERO, Optional.empty());
    List<String> queues =
        IntStream.range(0, 3).mapToObj(i -> queuesOf(i, "paced-", 1).get(0)).toList();
    for (String queue : queues) {
      one.catalog.define(
          Owner.NOBODY, queue, RedisBackedNode.BY_KEY.withPolicy(policy), Optional.empty());
      var definition =
          new ScheduleDefinition(
              new Timing.Every(Duration.ofSeconds(1)),
              new ScheduleDefinition.Destination(queue, false),
              message,
              ScheduleDefinition.Missed.ALL,
              FAILOVER,
              true,
              false);
      one.schedules.declare(Owner.NOBODY, queue, definition, Optional.empty());
    }

    Eventually.holds(
        "all have sent",
        FAILOVER,
        () -> {
          two.scheduler.round(Duration.ZERO);
          return queues.stream().allMatch(it -> one.admin.stats(it).depth() == 1);
        });

    for (String queue : queues) {
      one.produce(queue, "2", Optional.empty());
      assertThat(one.take(queue, 10)).containsExactly("1");
      assertThat(one.schedules.delete(queue)).isTrue();
    }
    assertThat(one.controls.canPartitionsShareRate()).isFalse();
  }

  @Test
  void cache_overAllMasters_everyWriteReachesTheOtherNode() {
    for (int i = 0; i < 30; i++) {
      String key = "user:" + i;
      one.put(key, "1", Optional.empty());
      assertThat(two.get(key)).isEqualTo("1");
      one.put(key, "2", Optional.empty());
      Eventually.holds("node-2 has heard of " + key, () -> two.get(key).equals("2"));
    }
    assertThat(two.cache.stats().invalidationsReceived()).isPositive();
  }

  @Test
  void mirrorAndMembers_oneSlotEach_areWritten() {
    one.liveNodes.announce();
    two.liveNodes.announce();
    assertThat(two.liveNodes.get()).hasSize(2);
    var asOf = new MirrorStore.AsOf(1, 2, 3);
    assertThat(one.mirror.draft(1).publish(asOf)).isTrue();
    assertThat(one.mirror.change(asOf, new MirrorStore.Page(3, List.of(), List.of()))).isTrue();
  }

  @Test
  void fence_newerTokenSeenInAnySlot_olderIsRefusedInAll() {
    Fence old = new Fence("file1", 17);
    Fence newer = new Fence("file1", 18);
    String queue = queuesOf(0, "fenced-", 1).get(0);
    String other = queuesOf(2, "fenced-", 1).get(0);
    assertThat(one.produce(queue, "1", Optional.of(old))).isInstanceOf(Produced.class);
    assertThat(one.produce(queue, "2", Optional.of(newer))).isInstanceOf(Produced.class);

    assertThat(two.produce(other, "3", Optional.of(old))).isEqualTo(new StaleFence(old, 18));
    for (int i = 0; i < 6; i++) {
      assertThat(two.put("total:" + i, "3", Optional.of(old)))
          .isEqualTo(new WriteOutcome.StaleFence(old, 18));
    }
    assertThat(two.put("total:0", "3", Optional.of(newer))).isInstanceOf(Written.class);
    assertThat(one.take(queue, 10)).containsExactly("1", "2");
    assertThat(one.take(other, 10)).isEmpty();
  }

  /**
   * Simulates a call that had passed the main fence of its resource before the newer token was
   * shown.
   */
  @Test
  void fence_callThatWasUnderWay_isRefusedWhereTheNewerTokenWasShown() {
    Fence old = new Fence("file2", 17);
    Fence newer = new Fence("file2", 18);
    String queue = queuesOf(1, "overtaken-", 1).get(0);
    one.produce(queue, "1", Optional.of(newer));
    one.put("read", "1", Optional.empty());
    assertThat(one.cache.get("read", newer).join()).isInstanceOf(ReadOutcome.Found.class);
    one.store.call(redis -> redis.del("selaras:fence:file2"));

    assertThat(two.produce(queue, "2", Optional.of(old))).isEqualTo(new StaleFence(old, 18));
    one.store.call(redis -> redis.del("selaras:fence:file2"));
    assertThat(two.put("read", "2", Optional.of(old)))
        .isEqualTo(new WriteOutcome.StaleFence(old, 18));
  }

  @Test
  void fences_areMergedOnAllMasters_andStillRefuseOlderTokens() {
    List<Fence> all =
        IntStream.range(0, 300).mapToObj(i -> new Fence("-".repeat(800) + i, 2)).toList();
    all.forEach(it -> one.put("merged:" + all.indexOf(it), "1", Optional.of(it)));

    for (String master : one.store.setup().servers()) {
      new FenceKeeper(one.store, new Fences(Duration.ofHours(1), one.store), master)
          .keepWithin(0, Long.MAX_VALUE);
    }

    assertThat(keysLike("selaras:fence:-*")).hasSizeLessThan(150);
    assertThat(keysLike("*:entry:merged:*")).hasSize(300);
    assertThat(new RedisCacheKeys(one.store).list("merged:", ScanCursor.START).items())
        .isNotEmpty();
    for (Fence fence : all.subList(0, 20)) {
      assertThat(two.put("merged:0", "0", Optional.of(new Fence(fence.resource(), 1))))
          .isInstanceOf(WriteOutcome.StaleFence.class);
    }
    // other tests have tokens of their own, which must not be below a floor
    keysLike("selaras:seen:floor*").forEach(key -> one.store.call(redis -> redis.del(key)));
  }

  @Test
  void fence_holderBelowTheFloor_passesAfterAFormerOneWasRefused() {
    var fences =
        new Fences(
            Duration.ofHours(1),
            one.store,
            it -> CompletableFuture.completedFuture(it.token() == 8));
    var show = LuaScript.load("store/fence").call().key("ENTRY", "{decisions}");
    String floor = fences.floorOf("selaras:fence:leader");
    one.store.call(redis -> redis.set(floor, "100"));
    try {
      assertThat(fences.run(show, Optional.of(new Fence("leader", 7))).join()).isEqualTo("100");
      assertThat(fences.run(show, Optional.of(new Fence("leader", 8))).join()).isNull();
    } finally {
      one.store.call(redis -> redis.del(floor));
    }
  }

  private static List<String> keysLike(String pattern) {
    return new KeyScan(one.store, pattern).batches().flatMap(List::stream).distinct().toList();
  }

  @Test
  void masterKilled_itsReplicaTakesOverAndNothingIsLost() {
    String queue = queuesOf(0, "killed-", 1).get(0);
    one.produce(queue, "1", Optional.empty());
    one.put("before", "1", Optional.empty());
    cluster.at(0, redis -> redis.waitReplicas(1, 1000));

    cluster.server(0).kill();
    long killed = System.nanoTime();
    Duration first =
        timeOf(() ->
            assertThatThrownBy(() -> one.produce(queue, "lost", Optional.empty()))
                .isInstanceOf(StoreUnavailableException.class));
    assertThat(first).isLessThan(CALL);
    eventually("the queue goes on", () -> one.produceOnce(queue, "2", "again"));
    System.out.printf(
        "cluster: 503 after %d ms; the killed master's queue went on after %d ms%n",
        first.toMillis(), Duration.ofNanos(System.nanoTime() - killed).toMillis());

    List<String> left = two.take(queue, 10);
    assertThat(left).startsWith("1").endsWith("2");
    hears(one, two, "after-1");
    hears(two, one, "after-2");
    cluster.server(0).start();
    Eventually.holds("it is whole again", FAILOVER, cluster::isUp);
  }

  private static void hears(RedisBackedNode to, RedisBackedNode from, String key) {
    Eventually.holds("it is subscribed", FAILOVER, () -> to.cache.stats().connected());
    from.put(key, "1", Optional.empty());
    assertThat(to.get(key)).isEqualTo("1");
    long before = to.cache.stats().invalidationsReceived();
    from.put(key, "2", Optional.empty());
    Eventually.holds("it is told", () -> to.cache.stats().invalidationsReceived() > before);
    assertThat(to.get(key)).isEqualTo("2");
  }

  @Test
  void waitReplicas_nothingWritten_repliesStillCount() {
    Map<String, String> keys =
        Map.of(
            "redis.cluster.nodes",
            cluster.nodes(),
            "redis.password",
            RedisCluster.PASSWORD,
            "redis.wait_replicas",
            "1");
    List<String> key = List.of(partitionKey(queuesOf(0, "replicated-", 1).get(0)));
    LuaScript read = LuaScript.load("store/fence"); // without a token it writes nothing
    try (RedisStore store = new RedisStore(RedisBackedNode.settings(keys), Runnable::run)) {
      Eventually.holds(
          "the replica is in step",
          FAILOVER,
          () -> {
            try {
              return store.scripts().runAndWait(read.call().key("OTHERS", key)) == null;
            } catch (StoreUnavailableException notYet) {
              return false;
            }
          });
    }
  }

  @Test
  void masterWithoutReplica_killedAndBack_goesOnWithEverything() {
    String queue = queuesOf(1, "back-", 1).get(0);
    one.produce(queue, "1", Optional.empty());
    cluster.server(1).kill();
    Duration first =
        timeOf(() ->
            assertThatThrownBy(() -> one.produce(queue, "2", Optional.empty()))
                .isInstanceOf(StoreUnavailableException.class));
    assertThat(first).isLessThan(CALL);

    cluster.server(1).start();
    eventually("the queue goes on", () -> two.produceOnce(queue, "3", "later"));
    assertThat(one.take(queue, 10)).startsWith("1").endsWith("3");
    Eventually.holds("it is whole again", FAILOVER, cluster::isUp);
    hears(one, two, "back-1");
    hears(two, one, "back-2");
  }

  @Test
  void masterHangs_itsCallsEndInBoundedTimeAndTheOthersGoOn() {
    String stuck = queuesOf(1, "stuck-", 1).get(0);
    String free = queuesOf(2, "free-", 1).get(0);
    try (RedisBackedNode impatient = node("node-3", 500)) {
      eventually("it knows the one queue", () -> impatient.produceOnce(stuck, "1", "first"));
      eventually("it knows the other", () -> impatient.produceOnce(free, "1", "second"));
      cluster.server(1).pause();
      try {
        var hanging = CompletableFuture.supplyAsync(() -> timeOfFailure(impatient, stuck));
        assertThat(timeOf(() -> impatient.produce(free, "2", Optional.empty())))
            .isLessThan(Duration.ofMillis(900));
        assertThat(hanging.join()).isLessThan(CALL);
      } finally {
        cluster.server(1).resume();
      }
    }
    Eventually.holds("it is whole again", FAILOVER, cluster::isUp);
    eventually("the queue goes on", () -> one.produceOnce(stuck, "3", "after"));
    assertThat(two.take(free, 10)).containsExactly("1", "2");
  }

  private static Duration timeOfFailure(RedisBackedNode node, String queue) {
    return timeOf(() ->
        assertThatThrownBy(() -> node.produce(queue, "2", Optional.empty()))
            .isInstanceOf(StoreUnavailableException.class));
  }

  @Test
  void slotMoves_whileTheQueueIsUsed_everyMessageOnceAndInOrder() {
    String queue = queuesOf(2, "moved-", 1).get(0);
    List<String> produced = new ArrayList<>();
    AtomicBoolean moved = new AtomicBoolean();
    var producer =
        CompletableFuture.runAsync(() -> {
          int after = 0;
          for (int i = 0; after < 20; i++) {
            String body = Integer.toString(i);
            eventually("message " + body, () -> one.produceOnce(queue, body, "m" + body));
            produced.add(body);
            after += moved.get() ? 1 : 0;
          }
        });
    Eventually.holds("some are there", () -> two.admin.stats(queue).depth() > 20);
    cluster.move(JedisClusterCRC16.getSlot(partitionKey(queue)), 2, 1);
    moved.set(true);
    producer.join();

    List<String> taken = new ArrayList<>();
    for (List<String> some; !(some = two.take(queue, 100)).isEmpty(); ) {
      taken.addAll(some);
    }
    assertThat(taken).isEqualTo(produced);
    cluster.move(JedisClusterCRC16.getSlot(partitionKey(queue)), 1, 2);
  }

  /**
   * While a slot moves, the cluster does not abort a script halfway because the script has removed
   * the last element of a list.
   */
  @Test
  void slotMoves_allKeysOfTheQueueAreThere_nothingIsLost() {
    String queue = queuesOf(2, "whole-", 1).get(0);
    String partition = "selaras:q:{" + queue + "/0}:";
    one.catalog.define(Owner.NOBODY, queue, RedisBackedNode.BY_KEY, Optional.empty());
    one.produceByKey(queue, "leased", Duration.ZERO);
    one.lease(queue);
    one.produceByKey(queue, "dead", Duration.ZERO);
    one.queue.settle(queue, new LeaseCommand.Reject(one.lease(queue), "", Optional.empty()));
    one.produceByKey(queue, "back", Duration.ZERO);
    one.queue.settle(
        queue, new LeaseCommand.Nack(one.lease(queue), Duration.ZERO, Optional.empty()));
    one.produceByKey(queue, "later", Duration.ofMinutes(1));
    one.produceByKey(queue, "1", Duration.ZERO);
    one.produceByKey(queue, "1", Duration.ZERO);
    List<String> parts =
        List.of(
            "fresh", "again", "leased", "delayed", "body", "meta", "tails", "next", "dead", "grave",
            "counts");
    assertThat(parts).allMatch(part -> cluster.at(2, redis -> redis.exists(partition + part)));

    int slot = JedisClusterCRC16.getSlot(partition);
    String target = cluster.at(1, Jedis::clusterMyId);
    cluster.at(2, redis -> redis.clusterSetSlotMigrating(slot, target));
    assertThatThrownBy(() -> one.take(queue, 1)).isInstanceOf(StoreUnavailableException.class);
    cluster.at(2, redis -> redis.clusterSetSlotStable(slot));

    assertThat(one.take(queue, 10)).containsExactly("back", "1");
    assertThat(one.take(queue, 10)).containsExactly("1");
  }

  @Test
  void slotMoves_sweepOfTheCacheIsRefusedBeforeItStarts_andSkipsThatSlot() {
    String partition =
        IntStream.range(0, 16)
            .mapToObj(i -> "selaras:{c" + i + "}")
            .filter(key -> RedisCluster.masterOf(key) == 2)
            .findFirst()
            .orElseThrow();
    int slot = JedisClusterCRC16.getSlot(partition);
    String target = cluster.at(1, Jedis::clusterMyId);
    cluster.at(2, redis -> redis.hset(partition, "exists", "1"));
    cluster.at(2, redis -> redis.clusterSetSlotMigrating(slot, target));
    try {
      cluster.at(2, Jedis::configResetStat);
      one.origin.memory().sweep();
      assertThat(cluster.<String>at(2, redis -> redis.info("errorstats")))
          .contains("errorstat_TRYAGAIN");
    } finally {
      cluster.at(2, redis -> redis.clusterSetSlotStable(slot));
      cluster.at(2, redis -> redis.hdel(partition, "exists"));
    }
    one.origin.memory().sweep();
  }

  private static List<String> keysIn(int slot, int server) {
    return cluster.at(server, redis -> redis.clusterGetKeysInSlot(slot, 100));
  }

  @Test
  void slotMoves_scriptWithOneKeyIsRedirected_andWithSeveralIsRetriedLater() {
    String key = "{moving}";
    int slot = JedisClusterCRC16.getSlot(key);
    int from = RedisCluster.masterOf(key);
    int to = 1; // not 0, which has a replica and may have been replaced by it
    assertThat(from).isEqualTo(2);
    one.store.call(redis -> redis.set(key, "1"));
    cluster.beginMove(slot, from, to);
    LuaScript show = LuaScript.load("store/fence");

    assertThat(value(key)).isEqualTo("1");
    // this key does not exist yet, so the command is redirected to the new master, which runs it
    one.store.scripts().runAndWait(FenceCalls.show(show, "{moving}:fence", "7"));
    assertThat(keysIn(slot, from)).containsExactly(key);
    assertThat(value("{moving}:fence")).isEqualTo("7");
    assertThatThrownBy(() ->
            one.store
                .scripts()
                .runAndWait(FenceCalls.show(show, "{moving}:x", "7").key("OTHER", key)))
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isFalse());

    cluster.move(slot, from, to);
    assertThat(value(key)).isEqualTo("1");
    one.store
        .scripts()
        .runAndWait(FenceCalls.show(show, "{moving}:x", "7").key("OTHER", key + "y"));
    cluster.move(slot, to, from);
  }

  private static String value(String key) {
    return one.store.call(redis -> redis.get(key));
  }

  @Test
  void produce_outcomeOfTheSameRequest_isTheSameFromBothNodes() {
    ProduceOutcome first = one.produceOnce("same", "1", "r");
    assertThat(two.produceOnce("same", "1", "r")).isEqualTo(first);
    assertThat(two.take("same", 10)).containsExactly("1");
  }
}
