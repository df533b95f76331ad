package selaras.cache.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.RestoreParams;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.Futures;
import selaras.cache.CacheKeys.ListedKey;
import selaras.cache.Delete;
import selaras.cache.Mesi;
import selaras.cache.Put;
import selaras.cache.ReadOutcome;
import selaras.cache.WriteOutcome;
import selaras.cache.WriteOutcome.Full;
import selaras.cache.WriteOutcome.Written;
import selaras.memory.Account;
import selaras.memory.CensusTask;
import selaras.memory.MemoryCensus;
import selaras.memory.MemoryPolicy;
import selaras.memory.MemoryRefusal.Cause;
import selaras.memory.MemorySettings;
import selaras.store.MasterUsage;
import selaras.store.ScanCursor;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;

/** Fills the cache of a small Redis. */
class CacheMemoryIT {
  private static final long MAX_BYTES = 16 << 20;
  private static final String VALUE = "1".repeat(20_000);
  private static final Owner SHOP = new Owner("shop");
  private static final Owner BILLING = new Owner("billing");

  private final RealRedis redis = RealRedis.with("--maxmemory", "" + MAX_BYTES);
  private final Jedis direct = new Jedis(redis.uri());
  private final MemoryPolicy policy =
      new MemoryPolicy(
          new MemorySettings(25, 10, new PrincipalShare(50)),
          this::reading,
          () -> {},
          OptionalLong::empty);
  private final CacheNode node = new CacheNode("one", redis, policy);

  @AfterEach
  void stop() {
    node.close();
    direct.close();
    redis.close();
  }

  @Test
  void plainValues_areRefusedBeforeQueuesSuffer_andNeverDropped() {
    int stored = fill(Owner.NOBODY);
    node.memory().shrink();

    assertThat(usedBytes()).isGreaterThan(MAX_BYTES * 4 / 10);
    assertThat(policy.overview().isUnderPressure()).isFalse();
    assertThat(keys("plain:")).hasSize(stored);
  }

  @Test
  void fullCache_acceptsWhatDoesNotGrowIt_andRemembersNoRefusal() {
    WriteOutcome first = node.putOnce("early", VALUE, "first");
    node.put("counter", "9");
    fill(Owner.NOBODY);
    direct.setrange("queues", 1 << 19, "x");

    assertThat(node.put(Put.of("counter", "10"))).isInstanceOf(Written.class);
    assertThat(node.put(Put.of("counter", VALUE))).isInstanceOf(Full.class);
    assertThat(node.putOnce("early", VALUE, "first")).isEqualTo(first);
    assertThat(node.putOnce("late", VALUE, "second")).isInstanceOf(Full.class);

    keys("plain:").forEach(key -> node.delete(Delete.of(key.name())));
    assertThat(node.putOnce("late", VALUE, "second")).isInstanceOf(Written.class);
  }

  @Test
  void recomputableValues_areNeverRefused_andMakeWayForALargeOne() {
    node.put("plain", VALUE);
    load(1500, Owner.NOBODY);

    assertThat(node.put(Put.of("large", VALUE.repeat(25)))).isInstanceOf(Written.class);
    assertThat(policy.overview().isUnderPressure()).isFalse();
    assertThat(keys("plain")).hasSize(1);
    assertThat(keys("loaded:"))
        .hasSizeGreaterThan(100)
        .hasSize(1500 - (int) node.memory().evictedValues());
  }

  @Test
  void eviction_dropsAllCopies_andVersionsKeepRising() {
    try (var other = new CacheNode("two", redis)) {
      var written = (Written) node.put(write("price", true, Owner.NOBODY));
      other.awaitHit("price", Mesi.S);

      assertThat(node.memory().makeSpace(Put.of("new", "1"), 1, Cause.QUOTA).join()).isTrue();

      for (CacheNode each : List.of(node, other)) {
        Eventually.holds("the copy is gone", () -> each.get("price") instanceof ReadOutcome.Absent);
      }
      assertThat(other.put("price", "2").version()).isGreaterThan(written.version());
    }
  }

  @Test
  void valueWrittenOverARecomputableOne_isKept_evenIfAnOldNodeWroteIt() {
    load(3, Owner.NOBODY);
    direct.hincrBy(CacheNode.entry("loaded::1"), "n", 1);
    node.put("loaded::0", VALUE);

    fill(Owner.NOBODY);

    assertThat(keys("loaded::")).extracting(ListedKey::name).containsOnly("loaded::0", "loaded::1");
  }

  @Test
  void eviction_takesTheLeastRecentlyUsedValueOfAPartition() {
    List<String> names =
        IntStream.iterate(0, i -> i + 1)
            .mapToObj(i -> "k" + i)
            .filter(key -> CacheNode.partition(key).equals(CacheNode.partition("k")))
            .limit(8)
            .toList();
    names.forEach(key -> node.put(write(key, true, Owner.NOBODY)));
    String cold = CacheNode.entry(names.get(5));
    direct.restore(cold, 0, direct.dump(cold), new RestoreParams().replace().idleTime(600));

    node.memory().makeSpace(Put.of("new", "1"), 1, Cause.QUOTA).join();

    assertThat(keys("k")).extracting(ListedKey::name).hasSize(7).doesNotContain(names.get(5));
  }

  @Test
  void growingQueues_getTheMemoryOfRecomputableValues() {
    load(400, Owner.NOBODY);
    direct.setrange("queues", 3 << 20, "x");
    assertThat(policy.overview().isUnderPressure()).isTrue();

    node.memory().shrink();

    assertThat(policy.overview().isUnderPressure()).isFalse();
    assertThat(keys("loaded:")).hasSizeGreaterThan(50);
  }

  @Test
  void burst_getsThatMemoryWithoutASweep() {
    load(400, Owner.NOBODY);
    node.memory().shrinkOnGrowth(() -> true, Thread::startVirtualThread);
    direct.setrange("queues", 3 << 20, "x");
    assertThat(policy.overview().isUnderPressure()).isTrue();

    node.store.refreshUsage();

    Eventually.holds("the pressure ends", () -> usedBytes() < MAX_BYTES * 55 / 100);
    assertThat(keys("loaded:")).hasSizeGreaterThan(50);
  }

  @Test
  void cacheThatQueuesHaveDisplaced_takesValuesBeforeTheNextCensus() {
    load(300, Owner.NOBODY);
    for (int i = 0; i < 400; i++) {
      direct.set("queue-" + i, VALUE);
      if (i % 20 == 19) {
        node.memory().shrink();
      }
    }

    for (int i = 0; i < 50; i++) {
      assertThat(node.put(Put.of("cart-" + i, "1"))).isInstanceOf(Written.class);
    }
    assertThat(keys("loaded:")).hasSizeBetween(1, 50);
  }

  @Test
  void evictionsByAnotherNode_causeACensus_thoughTheUsedMemoryIsTheSame() {
    load(200, Owner.NOBODY);
    long used = usedBytes();
    policy.measured(Map.of("", new MemoryCensus(used, Map.of(Account.CACHE, 4L << 20), Map.of())));
    var task = new CensusTask(policy, () -> Map.of("", MemoryCensus.NONE), () -> 0);
    node.memory().sweep();
    try (var other = new CacheNode("two", redis)) {
      other.memory().sweep();
      other.memory().makeSpace(Put.of("new", "1"), 2 << 20, Cause.QUOTA).join();
      for (int i = 0; usedBytes() < used; i++) {
        direct.set("queue-" + i, VALUE);
      }

      node.memory().sweep();
      task.run();
    }

    assertThat(policy.census().bytesOf(Account.CACHE)).isZero();
  }

  @Test
  void recomputableValues_besideLargeQueues_causeNoPressureBetweenTwoSweeps() {
    for (int i = 0; usedBytes() < MAX_BYTES * 4 / 10; i++) {
      direct.set("queue-" + i, VALUE);
    }

    load(300, Owner.NOBODY);

    assertThat(policy.overview().isUnderPressure()).isFalse();
    assertThat(keys("loaded:")).hasSizeGreaterThan(20);
  }

  @Test
  void principalOverItsShare_evictsOnlyItsOwnValues() {
    load(10, SHOP);
    load(400, BILLING);
    fill(BILLING);

    assertThat(keys("loaded:shop:")).hasSize(10);
    assertThat(node.put(write("more", false, SHOP))).isInstanceOf(Written.class);
  }

  @Test
  void shareThatHasGrownSinceTheRefusal_stillSparesOtherPrincipals() {
    load(10, SHOP);

    node.memory().makeSpace(write("more", true, BILLING), 1, Cause.PRINCIPAL_MEMORY).join();

    assertThat(keys("loaded:shop:")).hasSize(10);
  }

  @Test
  void expiredAndDeletedValues_leaveTheIndex() {
    load(1, Owner.NOBODY);
    node.delete(Delete.of("loaded::0"));
    Futures.inGroups(
            IntStream.range(0, 1500).boxed().toList(),
            i ->
                node.cache.put(
                    new Put(
                        "brief" + i,
                        "1",
                        OptionalLong.of(1),
                        OptionalLong.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        Owner.NOBODY)))
        .forEach(outcome -> assertThat(outcome).isInstanceOf(Written.class));
    assertThat(direct.keys("*:recomputable")).isNotEmpty();

    Eventually.holds(
        "the index is empty",
        () -> {
          node.memory().sweep();
          return direct.keys("*:recomputable").isEmpty();
        });
  }

  @Test
  void listing_takesThePrefixLiterally_andFindsValuesOfEarlierReleases() {
    List.of("a*[\\é1", "ab[\\é2", "x}:entry:a*[\\é").forEach(key -> node.putOnce(key, "1", "id"));
    IntStream.range(0, 2500)
        .forEach(
            i -> direct.hset(CacheNode.entry("old:" + i), Map.of("v", "1", "n", "1", "h", "")));

    assertThat(keys("a*[\\é")).extracting(ListedKey::name).containsExactly("a*[\\é1");
    assertThat(keys("old:")).hasSize(2500).noneMatch(ListedKey::isRecomputable);
  }

  /** Writes plain values until one is refused, and returns how many were stored. */
  private int fill(Owner owner) {
    int stored = 0;
    while (!(node.put(write("plain:" + stored, false, owner)) instanceof Full)) {
      stored++;
    }
    return stored;
  }

  private void load(int count, Owner owner) {
    for (int i = 0; i < count; i++) {
      Put put = write("loaded:" + owner.principal() + ":" + i, true, owner);
      assertThat(node.put(put)).as(put.key()).isInstanceOf(Written.class);
    }
  }

  private static Put write(String key, boolean isRecomputable, Owner owner) {
    OptionalLong none = OptionalLong.empty();
    return new Put(
        key, VALUE, none, none, Optional.empty(), Optional.empty(), isRecomputable, owner);
  }

  private List<ListedKey> keys(String prefix) {
    List<ListedKey> all = new ArrayList<>();
    for (var next = Optional.of(ScanCursor.START); next.isPresent(); ) {
      var page = new RedisCacheKeys(node.store).list(prefix, next.get());
      all.addAll(page.items());
      next = page.next();
    }
    return all;
  }

  private List<MasterUsage> reading() {
    return List.of(
        new MasterUsage(
            "redis",
            OptionalLong.of(usedBytes()),
            OptionalLong.of(MAX_BYTES),
            OptionalLong.empty()));
  }

  private synchronized long usedBytes() {
    return Long.parseLong(direct.info("memory").replaceAll("(?s).*?used_memory:(\\d+).*", "$1"));
  }
}
