package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.store.redis.WatchingNode.BOUND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import selaras.store.LostMessages;
import selaras.store.Polling;
import selaras.store.StoreWarning;
import selaras.testing.Eventually;
import selaras.testing.Listening;
import selaras.testing.neighbour.RealRedis;

/** Lets one server go back to its snapshot. */
final class DataLossWatchIT {
  private final RealRedis redis = RealRedis.with("--repl-diskless-sync-delay", "0");
  private final List<WatchingNode> nodes = new ArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Listening listening = new Listening(DataLossWatch.class, log::add);

  @TempDir private Path disks;

  @AfterEach
  void close() {
    nodes.forEach(WatchingNode::close);
    listening.close();
    redis.close();
  }

  private WatchingNode node(String name) throws IOException {
    return node(name, 0);
  }

  private WatchingNode node(String name, int waitReplicas) throws IOException {
    var keys =
        Map.of("redis.uri", redis.uri().toString(), "redis.wait_replicas", "" + waitReplicas);
    nodes.add(new WatchingNode(name, Files.createDirectories(disks.resolve(name)), keys));
    return nodes.getLast();
  }

  private <T> T operator(Function<Jedis, T> command) {
    try (Jedis client = new Jedis(redis.uri())) {
      return command.apply(client);
    }
  }

  private void crash() {
    redis.kill();
    redis.start();
  }

  @Test
  void lastWriteIsLost_isLoggedOnceAndShownByAllUntilItIsDismissed() throws IOException {
    WatchingNode one = node("one");
    WatchingNode two = node("two");
    Instant before = Instant.now().minusSeconds(1);
    one.raiseEventually("n");
    one.awaitCheck();
    operator(Jedis::save);
    one.raise("n");
    crash();

    StoreWarning warning = two.awaitLoss();
    assertThat(warning.server()).isEqualTo("127.0.0.1:" + redis.port());
    assertThat(warning.stopsCalls()).isFalse();
    assertThat(warning.detail()).contains("about 1 round trip ");
    assertThat(timesIn(warning)).hasSize(2).isSorted().allMatch(before::isBefore);
    one.raiseEventually("n");
    one.awaitCheck();
    assertThat(one.loss()).contains(warning);
    assertThat(List.of(one.store.lostTrips(), two.store.lostTrips())).containsExactly(1L, 0L);
    assertThat(log).hasSize(1);

    operator(client -> client.del("selaras:losses"));
    Eventually.holds("the warning ends", BOUND, () -> one.loss().isEmpty() && two.loss().isEmpty());
  }

  @Test
  void lostMessages_areCountedOnce_shownByAll_andLoggedAtABoundedRate() throws IOException {
    WatchingNode one = node("one");
    one.raiseEventually("n");
    for (String id : List.of("a", "a", "b")) {
      one.store.report(new LostMessages(3, id, "the queue " + id)).join();
    }

    assertThat(node("two").awaitLoss().detail())
        .contains("6 messages in the queue a, the queue b.");
    assertThat(one.store.lostMessages()).isEqualTo(6);
    assertThat(log).hasSize(1);
  }

  private static List<Instant> timesIn(StoreWarning warning) {
    return Pattern.compile("\\S+Z")
        .matcher(warning.detail())
        .results()
        .map(it -> Instant.parse(it.group()))
        .toList();
  }

  @Test
  void lossWhileTheNodeIsDown_isNoticedAfterOthersHaveWrittenMuch() throws IOException {
    WatchingNode first = node("one");
    first.raiseEventually("n");
    operator(Jedis::save);
    for (int i = 0; i < 3; i++) {
      first.raise("n");
    }
    first.close();
    crash();
    WatchingNode two = node("two");
    for (int i = 0; i < 100; i++) {
      two.raiseEventually("n");
    }

    WatchingNode second = node("one");
    assertThat(second.awaitLoss().detail()).contains("about 3 round trips");
    second.awaitCheck();
    second.close();

    WatchingNode third = node("one");
    third.awaitCheck();
    assertThat(third.awaitLoss().detail()).contains("about 3 round trips");
    assertThat(third.store.lostTrips()).isZero();
  }

  @Test
  void ownTripsBeforeTheNextCheck_doNotHideALoss() {
    var settings =
        RedisBackedNode.settings(
            Map.of("redis.uri", redis.uri().toString(), "redis.timeout_ms", "10000"));
    try (RedisStore store = new RedisStore(settings, Runnable::run)) {
      store.scripts().runAndWait(WatchingNode.RAISE.call().key("N", "n"));
      operator(Jedis::flushAll);
      for (int i = 0; i < 10; i++) {
        store.scripts().runAndWait(WatchingNode.RAISE.call().key("N", "n"));
      }
      store.startChecks();

      Eventually.holds("the loss is counted", BOUND, () -> store.lostTrips() > 0);
    }
  }

  @Test
  void emptiedRedisThatIsFull_isReportedForADay() throws IOException {
    WatchingNode one = node("one");
    one.raiseEventually("n");
    redis.fill();
    operator(Jedis::flushAll);

    assertThat(one.awaitLoss().detail()).contains("possibly all of them");
    operator(client -> client.configSet("maxmemory", "0"));
    String report = operator(client -> client.zrange("selaras:losses", 0, -1)).getFirst();
    operator(client -> client.zincrby("selaras:losses", -23 * 3_600_000, report));
    one.awaitCheck();
    assertThat(one.loss()).isPresent();
    operator(client -> client.zincrby("selaras:losses", -3_600_000, report));
    Eventually.holds("the warning ends", BOUND, () -> one.loss().isEmpty());
  }

  @Test
  void concurrentTrips_withTimeoutsAndAFullRedis_areNoLoss() throws IOException {
    WatchingNode one = node("one");
    AtomicBoolean isBusy = new AtomicBoolean(true);
    AtomicInteger done = new AtomicInteger();
    AtomicInteger failed = new AtomicInteger();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int i = 0; i < 8; i++) {
        threads.execute(() -> {
          while (isBusy.get()) {
            (one.tryToRaise("n") ? done : failed).incrementAndGet();
          }
        });
      }
      try {
        awaitMore(done, 500);
        redis.pause();
        awaitMore(failed, 8);
        redis.resume();
        awaitMore(done, 500);
        redis.fill();
        awaitMore(failed, 500);
        operator(client -> client.configSet("maxmemory", "0"));
        one.awaitCheck();
      } finally {
        isBusy.set(false);
      }
    }
    operator(Jedis::save);
    crash();

    assertNoLoss(one);
  }

  private static void awaitMore(AtomicInteger calls, int more) {
    int wanted = calls.get() + more;
    Eventually.holds(more + " more calls", BOUND, () -> calls.get() >= wanted);
  }

  private void assertNoLoss(WatchingNode node) {
    node.awaitCheck();
    assertThat(node.loss()).isEmpty();
    assertThat(log).isEmpty();
  }

  @Test
  void lostChangesThatAreExpendable_areNoLoss() throws IOException {
    WatchingNode one = node("one");
    one.raiseEventually("n");
    operator(Jedis::save);
    one.store.scripts().runAndWait(WatchingNode.RAISE.expendable().call().key("N", "n"));
    crash();

    assertNoLoss(one);
  }

  @Test
  void lostChangeThatNoReplicaHasConfirmed_isNoLoss() throws IOException {
    try (RealRedis replica = RealRedis.with("--replicaof", "127.0.0.1", "" + redis.port())) {
      WatchingNode one = node("one", 1);
      one.raiseEventually("n");
      operator(Jedis::save);
      replica.kill();
      assertThat(one.tryToRaise("n")).isFalse();
      crash();
      replica.start();

      assertNoLoss(one);
    }
  }

  @Test
  void poll_isCountedOnlyIfItsLossWouldMatter() {
    LuaScript read = LuaScript.load("store/fence").alsoWhenFull();
    var settings =
        RedisBackedNode.settings(
            Map.of("redis.uri", redis.uri().toString(), "redis.timeout_ms", "10000"));
    try (RedisStore store = new RedisStore(settings, Runnable::run)) {
      store.scripts().runAndWait(FenceCalls.idle(read, "n"));
      long before = position();
      Polling.run(() -> store.scripts().runAndWait(FenceCalls.idle(read.expendable(), "n")));
      assertThat(position()).isEqualTo(before);
      Polling.run(() -> store.scripts().runAndWait(FenceCalls.idle(read, "n")));
      assertThat(position()).isEqualTo(before + 1);
    }
  }

  private long position() {
    return operator(client -> client.hincrBy(RedisStore.POSITION_KEY, "counter", 0));
  }

  @Test
  void eachTripWithAScript_raisesThePositionByOneAndKeepsItsEpoch() {
    operator(client -> client.hset("selaras:position", Map.of("epoch", "4", "counter", "10")));
    redis.fill();
    LuaScript read =
        LuaScript.load("store/fence").alsoWhenFull(); // without a token it writes nothing
    operator(client -> client.scriptLoad(read.source()));
    var settings =
        RedisBackedNode.settings(
            Map.of("redis.uri", redis.uri().toString(), "redis.timeout_ms", "10000"));
    try (RedisStore store = new RedisStore(settings, Runnable::run)) {
      var call = FenceCalls.idle(read, "n");
      store.scripts().runAll(List.of(call, FenceCalls.idle(read, "n"))).forEach(it -> it.join());
      store.scripts().runAndWait(FenceCalls.idle(read.expendable(), "n"));
      store.call(client -> client.get("n"));
    }

    Map<String, String> position = operator(client -> client.hgetAll("selaras:position"));
    assertThat(position).isEqualTo(Map.of("epoch", "4", "counter", "12"));
  }
}
