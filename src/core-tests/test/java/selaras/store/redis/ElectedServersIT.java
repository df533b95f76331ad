package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.async.Futures;
import selaras.failover.Position;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.MasterRecord.Phase;
import selaras.failover.rules.MasterRecord.Reign;
import selaras.store.ElectedMaster;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreWarning;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;

/** Holds an election still in the moments that a real one passes too fast for a test. */
final class ElectedServersIT {
  private static final String KEY = "calls";
  private static final ScriptCall COUNT = WatchingNode.RAISE.call().key("COUNTER", KEY);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Election election = new Election();
  private final RealRedis former = RealRedis.inMemory();
  private final RealRedis next = RealRedis.inMemory();
  private final RedisStore store =
      new RedisStore(settingsOf(former), threads, Optional.of(election));

  @BeforeEach
  void serve() {
    election.enter(Phase.SERVING, 1, former);
    assertThat(store.isReachable()).isTrue();
  }

  @AfterEach
  void stop() {
    store.close();
    threads.shutdownNow();
    former.close();
    next.close();
  }

  @Test
  void formerMaster_thatIsPromotedAgain_isReachableOnlyOnceItServes() {
    election.enter(Phase.CHOSEN, 2, former);
    assertThat(store.isReachable()).as("while calls are refused").isFalse();

    election.enter(Phase.SERVING, 2, former);
    assertThat(store.isReachable()).isTrue();
  }

  @Test
  void moreCallsThanConnections_atASealedMaster_eachRunOnceAtTheNextOne() {
    seal();
    var calls = startFourCalls();
    election.enter(Phase.SERVING, 2, next);

    assertThat(calls.join()).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
  }

  @Test
  void read_atASealedMaster_isAnsweredByTheNextOne() {
    seal();
    try (Jedis direct = new Jedis(next.uri())) {
      direct.set(KEY, "7");
    }
    var read = start(() -> store.call(redis -> redis.get(KEY)));
    Eventually.holds("it waits", () -> election.waiting.get() == 1 || read.isDone());
    election.enter(Phase.SERVING, 2, next);

    assertThat(read.join()).isEqualTo("7");
  }

  @Test
  void waitingCalls_whenTheirMasterIsReplaced_runAtTheNextOne() {
    var underWay = occupyTheConnection();
    var calls = startFourCalls();
    election.enter(Phase.SERVING, 2, next);
    assertThat(store.isReachable()).isTrue();
    former.resume();

    assertThat(underWay.join()).isEqualTo(1L);
    assertThat(calls.join()).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
  }

  @Test
  void waitingCalls_onceAnElectionHasBegun_areNotSentToTheFormerMaster() {
    var underWay = occupyTheConnection();
    var calls = startFourCalls();
    election.enter(Phase.CHOSEN, 2, next);
    former.resume();
    Eventually.holds("they wait", () -> election.waiting.get() == 4 || calls.isDone());
    election.enter(Phase.SERVING, 2, next);

    assertThat(underWay.join()).isEqualTo(1L);
    assertThat(calls.join()).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
  }

  @Test
  void runAll_atASealedMaster_sharesItsRoundTripsAtTheNextOne() {
    seal();
    var calls = IntStream.range(0, 30).mapToObj(n -> COUNT.with("number", n)).toList();
    var last = start(() -> store.scripts().runAll(calls).getLast().join());
    Eventually.holds("they wait", () -> election.waiting.get() > 0);
    election.enter(Phase.SERVING, 2, next);

    assertThat(last.join()).isEqualTo(30L);
    assertThat(next.calls("wait")).as("one without the script, and one with it").isEqualTo(2);
  }

  @Test
  void masterDiesInAnElection_onlyTheUnsentCallsRunAtTheNextOne() {
    var underWay = occupyTheConnection();
    var calls = startFourCalls();
    election.enter(Phase.CHOSEN, 2, next);
    former.kill();
    Eventually.holds("they wait", () -> election.waiting.get() == 4 || calls.isDone());
    election.enter(Phase.SERVING, 2, next);

    assertThatThrownBy(() -> Futures.await(underWay))
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isTrue());
    assertThat(calls.join()).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
  }

  @Test
  void unknownScript_atASealedMasterWithoutSuccessor_failsWithoutEffect() {
    seal();
    election.isStuck = true;

    assertThatThrownBy(() -> store.scripts().runAndWait(COUNT))
        .hasMessageContaining("READONLY")
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isFalse());
  }

  private void seal() {
    try (Jedis direct = new Jedis(former.uri())) {
      direct.replicaof("127.0.0.1", 0);
    }
  }

  private CompletableFuture<Object> occupyTheConnection() {
    former.pause();
    var call = start(this::increment);
    Eventually.holds("it is under way", () -> election.roundTrips.get() == 1);
    return call;
  }

  /** Counts in each way that the store has, and returns when all calls wait. */
  private CompletableFuture<List<Object>> startFourCalls() {
    ScriptCall large = COUNT.data("filler", "x".repeat(ScriptCall.CHARS_MAX + 1));
    var calls =
        Stream.<Supplier<Object>>of(
                this::increment,
                () -> store.scripts().runAndWait(COUNT),
                () -> store.scripts().runAndWait(large),
                () -> store.scripts().runAll(List.of(COUNT)).getFirst().join())
            .map(this::start)
            .toList();
    Eventually.holds("all wait", () -> election.waiting.get() + store.pool().waiting() == 4);
    return Futures.all(calls);
  }

  private Object increment() {
    return store.call(redis -> redis.incr(KEY));
  }

  private CompletableFuture<Object> start(Supplier<Object> call) {
    return CompletableFuture.supplyAsync(call, threads);
  }

  private static RedisSettings settingsOf(RealRedis redis) {
    var plain = new RedisSettings(redis.uri(), Duration.ofSeconds(10), 1);
    var form = new RedisMode.Raft("127.0.0.1:" + redis.port(), plain.timeout());
    return new RedisSettings(
        form, plain.login(), plain.tls(), plain.timeout(), 1, plain.refresh(), 0);
  }

  /** Its masters need no replicas, and its time stands still until the test takes the next step. */
  private static final class Election implements ElectedMaster<MasterRecord> {
    final AtomicInteger waiting = new AtomicInteger();
    final AtomicInteger roundTrips = new AtomicInteger();
    volatile boolean isStuck;
    private volatile MasterRecord record = MasterRecord.EMPTY;

    void enter(Phase phase, long epoch, RealRedis master) {
      try (Jedis direct = new Jedis(master.uri())) {
        direct.hset(RedisStore.POSITION_KEY, "epoch", "" + epoch);
      }
      var reign = new Reign(epoch, "127.0.0.1:" + master.port(), "run", "lineage");
      record =
          new MasterRecord(1, new TreeMap<>(), new TreeMap<>(), phase, reign, Position.NONE, "");
    }

    @Override
    public MasterRecord record() {
      return record;
    }

    @Override
    public MasterRecord awaitServing() {
      return record.isServing() ? record : awaitEpochAfter(0);
    }

    @Override
    public Optional<MasterRecord> awaitSuccessor(long epoch, Duration maxWait) {
      return isStuck ? Optional.empty() : Optional.of(awaitEpochAfter(epoch));
    }

    private MasterRecord awaitEpochAfter(long epoch) {
      waiting.incrementAndGet();
      Eventually.holds("a master serves", () -> record.epoch() > epoch && record.isServing());
      return record;
    }

    @Override
    public OptionalLong trustedLinks(long epoch) {
      roundTrips.incrementAndGet();
      return OptionalLong.empty();
    }

    @Override
    public boolean awaitStored(MasterRecord serving, long counter, Duration maxWait) {
      return true;
    }

    @Override
    public void suspect() {}

    @Override
    public List<StoreWarning> warnings() {
      return List.of();
    }
  }
}
