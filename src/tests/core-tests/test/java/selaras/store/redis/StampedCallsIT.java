package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.keys.ExpirySweep;
import selaras.testing.neighbour.RealRedis;

/** The check of the master's clock, and the deferred expiries that depend on it. */
final class StampedCallsIT {
  private static final String FENCE = "selaras:fence:file";
  private static final String PARTITION = "selaras:q:{orders/0}:";
  private static final long DEFERRAL = 100_000_000_000_000L;
  private static final LuaScript SHOW = LuaScript.load("store/fence");

  private final RealRedis redis = RealRedis.inMemory();
  private final Jedis direct = new Jedis(redis.uri());
  private final SteadyMaster cluster = new SteadyMaster(redis);
  private final RedisStore store = cluster.connect(Runnable::run);
  private final ExpirySweep sweep = new ExpirySweep(store);

  @AfterEach
  void stop() {
    store.close();
    direct.close();
    redis.close();
  }

  private Object show(String token) {
    return store.scripts().runAndWait(FenceCalls.show(SHOW, FENCE, token));
  }

  private void makeOverdue(String key) {
    assertThat(direct.pexpireTime(key)).isGreaterThan(DEFERRAL);
    direct.pexpireAt(key, DEFERRAL + System.currentTimeMillis() - 60_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"+fcall", "-fcall"})
  void wrongClock_refusesWithoutEffect_butSkewDoesNot(String permission) {
    direct.aclSetUser("default", permission);
    for (long ahead : List.of(60_000L, -60_000L)) {
      cluster.aheadMillis = () -> ahead;
      assertThatThrownBy(() -> show("9"))
          .hasMessageContaining("clock")
          .isInstanceOfSatisfying(
              StoreUnavailableException.class, it -> assertThat(it.mayHaveHappened()).isFalse());
    }

    cluster.aheadMillis = () -> 7_000;
    assertThat(show("7")).isNull();
  }

  @Test
  void call_ofANodeThatPausedAfterStampingIt_succeeds() {
    var pause = new AtomicLong(600_000);
    cluster.aheadMillis = () -> -pause.getAndSet(0);

    assertThat(show("7")).isNull();
    assertThat(direct.get(FENCE)).isEqualTo("7");
  }

  @Test
  void overdueFence_noLongerCounts() {
    show("7");
    assertThat(show("6")).isEqualTo("7");

    makeOverdue(FENCE);
    assertThat(show("6")).isNull();
  }

  @Test
  void mergedFences_keepTheirDeferredExpiry() {
    show("7");
    long expiry = direct.pexpireTime(FENCE);
    var merge = LuaScript.load("store/merge-fences").call().with("expires_by", expiry - DEFERRAL);

    store.scripts().runAndWait(merge.key("FLOOR", "floor").key("FENCES", List.of(FENCE)));

    assertThat(direct.pexpireTime("floor")).isEqualTo(expiry);
  }

  @Test
  void sweep_defersEarlierKeys_onceClocksAreVoted_andHandsThemBackToASingleServer() {
    cluster.isVoted = false;
    show("7");
    sweep.run();
    long deadline = direct.pexpireTime(FENCE);
    assertThat(deadline).isBetween(0L, DEFERRAL);

    cluster.isVoted = true;
    sweep.run();
    assertThat(direct.pexpireTime(FENCE)).isEqualTo(deadline + DEFERRAL);

    cluster.isVoted = false;
    sweep.run();
    assertThat(direct.pexpireTime(FENCE)).isEqualTo(deadline);
  }

  @Test
  void sweep_scansAgainOnlyForNewKeys() {
    show("7");
    sweep.run();
    direct.configResetStat();
    sweep.run();
    assertThat(direct.info("commandstats")).doesNotContain("cmdstat_scan");
    direct.set(PARTITION + "dedup:a", "", new SetParams().pxAt(DEFERRAL + 1));
    sweep.run();
    assertThat(direct.exists(PARTITION + "dedup:a")).isFalse();
  }

  @Test
  void sweep_deletesOnlyOverdueKeys_andOtherwiseWritesNothing() {
    List<String> ordinary = List.of("foreign", "selaras:{c1}:entry:a", PARTITION + "active");
    List<String> deferred =
        List.of(PARTITION + "dedup:\u00e4", PARTITION + "answer:a\u001e", "selaras:{c1}:request:a");
    Stream.concat(ordinary.stream(), deferred.stream())
        .forEach(key -> direct.set(key, "", new SetParams().ex(600)));
    show("7");
    sweep.run();
    deferred.forEach(this::makeOverdue);

    sweep.run();
    assertThat(deferred).noneMatch(direct::exists);
    assertThat(ordinary).allSatisfy(key -> assertThat(direct.ttl(key)).isBetween(1L, 600L));
    assertThat(direct.get(FENCE)).isEqualTo("7");

    Map<String, String> position = direct.hgetAll(RedisStore.POSITION_KEY);
    sweep.run();
    assertThat(direct.hgetAll(RedisStore.POSITION_KEY)).isEqualTo(position);
  }
}
