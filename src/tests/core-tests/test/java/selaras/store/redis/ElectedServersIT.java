package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import selaras.async.BatchRunner;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.cache.Origin;
import selaras.cache.redis.RedisOrigin;
import selaras.cluster.NodeId;
import selaras.failover.Position;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.MasterRecord.Phase;
import selaras.failover.rules.MasterRecord.Reign;
import selaras.memory.MemoryPolicy;
import selaras.queue.consumer.redis.RedisRecentConsumers;
import selaras.store.ElectedMaster;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreWarning;
import selaras.store.redis.lua.LuaLibrary;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.neighbour.RealRedis;

/** Holds an election still in the moments that a real one passes too fast for a test. */
final class ElectedServersIT {
  private static final String KEY = "calls";
  private static final ScriptCall COUNT = WatchingNode.RAISE.call().key("COUNTER", KEY);

  /** Two of the four calls block their threads, and the other two share one. */
  private static final int WAITING_THREADS = 3;

  private final ExecutorService callbacks = Executors.newSingleThreadExecutor();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Election election = new Election();
  private final RealRedis former = RealRedis.inMemory();
  private final RealRedis next = RealRedis.inMemory();
  private final RedisStore store =
      new RedisStore(settingsOf(former), callbacks, Optional.of(election));

  @BeforeEach
  void serve() {
    election.enter(Phase.SERVING, 1, former);
    assertThat(store.isReachable()).isTrue();
  }

  @AfterEach
  void stop() {
    store.close();
    threads.shutdownNow();
    callbacks.shutdownNow();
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
    assertThat(acrossHandover(() -> store.call(redis -> redis.get(KEY)))).isEqualTo("7");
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
    Eventually.holds(
        "they wait", () -> election.waiting.get() == WAITING_THREADS || calls.isDone());
    election.enter(Phase.SERVING, 2, next);

    assertThat(underWay.join()).isEqualTo(1L);
    assertThat(calls.join()).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
  }

  @Test
  void runAll_atASealedMaster_sharesItsRoundTripsAtTheNextOne() {
    seal();
    var calls = IntStream.range(0, 30).mapToObj(n -> COUNT.with("number", n)).toList();
    var last = store.scripts().runAll(calls).getLast();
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
    Eventually.holds(
        "they wait", () -> election.waiting.get() == WAITING_THREADS || calls.isDone());
    election.enter(Phase.SERVING, 2, next);

    assertMayHaveHappened(() -> Futures.await(underWay));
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

  @Test
  void retry_afterALongWaitForAConnection_isStillMade() {
    occupyTheConnection();
    var call = store.scripts().runWithRetries(refusedOnce());
    Pause.millis(1_000);
    former.resume();

    assertThat(call.join()).isEqualTo("done");
  }

  @Test
  void retry_afterALongWaitForAMaster_isStillMade() {
    election.enter(Phase.CHOSEN, 2, next);
    var call = start(() -> store.scripts().retryAndWait(refusedOnce()));
    Eventually.holds("it waits", () -> election.waiting.get() == 1);
    Pause.millis(1_000);
    election.enter(Phase.SERVING, 2, next);

    assertThat(call.join()).isEqualTo("done");
  }

  @Test
  void lateHandover_afterTheOldMasterHasStopped_failsNoCall() {
    former.kill();
    assertThat(store.isReachable()).isFalse();

    assertThat(acrossHandover(() -> store.scripts().runAndWait(COUNT))).isEqualTo(1L);
  }

  @Test
  void polledRead_withoutNews_isConfirmedWhileNoMajorityIsSeen() {
    poll();
    int confirmed = election.roundTrips.get();
    poll();
    assertThat(election.roundTrips).hasValue(confirmed);

    election.hasMajority = false;
    poll();
    assertThat(election.roundTrips).hasValue(confirmed + 1);
  }

  @Test
  void polledRead_afterTheLastCall_notesItsConfirmationInTheDataOnce() {
    poll();
    store.scripts().runAndWait(COUNT);
    try (Jedis direct = new Jedis(former.uri())) {
      String last = "1." + direct.hget(RedisStore.POSITION_KEY, "counter");
      Eventually.holds(
          "the call is noted",
          () -> {
            poll();
            return last.equals(direct.hget(RedisStore.POSITION_KEY, "confirmed"));
          });
    }
    int confirmed = election.roundTrips.get();
    Pause.of(Duration.ofMillis(600)); // longer than a note waits for a caller
    poll();
    assertThat(election.roundTrips).hasValue(confirmed);
  }

  private void poll() {
    Polling.run(() -> store.call(it -> it.exists("absent")));
  }

  @Test
  void polledRead_withANewReplyAtASealedMaster_goesToTheNextOne() {
    seal();
    assertThat(
            acrossHandover(() ->
                Polling.get(() -> store.call(it -> it.hmget(RedisStore.POSITION_KEY, "epoch")))))
        .isEqualTo(List.of("2"));
  }

  @Test
  void polledScript_withANewReplyAtASealedMaster_goesToTheNextOne() {
    seal();
    ScriptCall read = readEpoch(LuaScript::expendable);
    assertThat(acrossHandover(() -> Polling.get(() -> store.scripts().runAndWait(read))))
        .isEqualTo("2");
  }

  @Test
  void readingScript_atASealedMaster_goesToTheNextOne() {
    seal();
    assertThat(acrossHandover(() -> store.scripts().runAndWait(readEpoch(LuaScript::repeatable))))
        .isEqualTo("2");
  }

  @Test
  void cacheRead_unconfirmedInAHandover_goesToTheNextOne() {
    var fences = new Fences(Duration.ofHours(1), store);
    try (var origin =
        new RedisOrigin(
            new NodeId("a"), store, RedisBackedNode.channels(), fences, MemoryPolicy.unlimited())) {
      assertSurvivesHandover(
          () -> origin.read(List.of(new Origin.Reading("absent", 1))).getFirst().join().state());
    }
  }

  @Test
  void listOfConsumers_unconfirmedInAHandover_goesToTheNextOne() {
    assertSurvivesHandover(
        () -> new RedisRecentConsumers(store, System::nanoTime).of("queue", Set.of()));
  }

  /** The epoch ends after the script has run, and before its reply is confirmed. */
  private void assertSurvivesHandover(Supplier<Object> read) {
    Object before = read.get();
    election.endsBeforeConfirming = true;

    assertThat(acrossHandover(read)).isEqualTo(before);
  }

  @Test
  void idempotentScript_unconfirmedAtASealedMaster_waitsForTheNextOne() {
    seal();
    assertThat(acrossHandover(() -> store.scripts().retryAndWait(readEpoch(it -> it))))
        .isEqualTo("2");
  }

  /** For all the node knows, the script wrote something just before the seal. */
  @Test
  void otherScript_unconfirmedAtASealedMaster_isNotRepeated() {
    seal();
    assertMayHaveHappened(
        () -> acrossHandover(() -> store.scripts().runAndWait(readEpoch(LuaScript::expendable))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TRYAGAIN later", "STALEVERSION 7"})
  void refusal_afterAnUnconfirmedAttempt_mayHaveHappened(String error) {
    seal();
    ScriptCall call =
        script("return redis.call('HGET', KEYS[1], 'epoch') == '1' or {err = ARGV[2]}")
            .call()
            .key("POSITION", RedisStore.POSITION_KEY)
            .data("error", error);

    assertMayHaveHappened(() -> acrossHandover(() -> store.scripts().retryAndWait(call)));
  }

  @Test
  void callWithoutRetries_refusedForAWrongClock_goesToTheNextMaster() {
    ScriptCall call =
        script("return redis.call('HGET', KEYS[1], 'epoch') == '2' or {err = 'WRONGCLOCK 1'}")
            .call()
            .key("POSITION", RedisStore.POSITION_KEY);

    assertThat(acrossHandover(() -> store.scripts().runAndWait(call))).isEqualTo(1L);
  }

  @Test
  void callbackThread_whileRefusedAndNewCallsWaitForAMaster_staysFree() {
    occupyTheConnection();
    var refused = Stream.generate(() -> store.scripts().run(COUNT)).limit(100).toList();
    election.enter(Phase.CHOSEN, 2, next);
    former.resume();
    Eventually.holds("they wait", () -> election.waiting.get() > 0);
    var begun = CompletableFuture.supplyAsync(() -> store.scripts().run(COUNT), callbacks);
    assertThat(begun).succeedsWithin(Duration.ofSeconds(5));
    election.enter(Phase.SERVING, 2, next);

    assertThat(Futures.all(refused).join())
        .doesNotHaveDuplicates()
        .doesNotContain(begun.join().join());
    assertThat(increment()).isEqualTo(102L);
  }

  @Test
  void successfulCalls_begunTogether_shareARoundTripInOrderOnTheirOwnThread() {
    callbacks.shutdown();
    assertThat(store.scripts().runWithRetries(COUNT)).isCompletedWithValue(1L);
    int before = election.roundTrips.get();
    List<Object> results = new ArrayList<>();
    CallBatch.include(() -> {
      CallBatch.later(() -> store.scripts().run(COUNT).thenAccept(results::add), callbacks);
      store.scripts().runWithRetries(COUNT).thenAccept(it -> results.add("sent " + it));
    });

    assertThat(results).containsExactly("sent 2", 3L);
    assertThat(election.roundTrips).hasValue(before + 1);
  }

  @Test
  void largeRoundTrip_isOneTransaction_inWhichAScriptFailsAlone() {
    increment(); // so that this key is no hash
    var results = countInALargeRoundTrip("a", KEY, "a");

    assertThat(results.get(0)).isCompletedWithValue(1L);
    assertThatThrownBy(results.get(1)::join).hasMessageContaining("WRONGTYPE");
    assertThat(results.get(2)).isCompletedWithValue(2L);
    assertThat(former.calls("exec")).isOne();
  }

  @Test
  void largeRoundTrip_whoseTransactionIsRefused_runsEachScriptOnce() {
    assertThat(Futures.all(countInALargeRoundTrip("a", "a")).join()).containsExactly(1L, 2L);
    former.fill();
    assertThat(Futures.all(countInALargeRoundTrip("a", "a")).join()).containsExactly(3L, 4L);
    try (Jedis direct = new Jedis(former.uri())) {
      direct.aclSetUser("default", "-@transaction");
    }
    assertThat(Futures.all(countInALargeRoundTrip("a", "a")).join()).containsExactly(5L, 6L);
  }

  @Test
  void largeRoundTrip_atASealedMaster_runsOnceAtTheNextOne() {
    Futures.all(countInALargeRoundTrip("a", "a")).join();
    seal();
    assertThat(acrossHandover(() -> Futures.all(countInALargeRoundTrip("a", "a")).join()))
        .isEqualTo(List.of(1L, 2L));
  }

  /** Borrows a function of the library that raises a counter in a hash. Only "a" is such a hash. */
  private List<CompletableFuture<Object>> countInALargeRoundTrip(String... keys) {
    String filler = "x".repeat(10_000);
    for (RealRedis server : List.of(former, next)) {
      try (Jedis direct = new Jedis(server.uri())) {
        if (!direct.exists("a")) {
          direct.hset("a", "epoch", filler);
        }
      }
    }
    ScriptCall count = LuaScript.load("store/advance").alsoWhenFull().call().data("epoch", filler);
    return store.scripts().runAll(Stream.of(keys).map(key -> count.key("POSITION", key)).toList());
  }

  @Test
  void largeCallsOfALink_blockTheirThreadOnlyBeyondALimit() {
    ScriptCall large = COUNT.data("filler", "x".repeat(3 << 20));
    try (BatchRunner runner = new BatchRunner("test", Duration.ofMinutes(1))) {
      for (int round = 0; round < 2; round++) {
        List<CompletableFuture<Object>> calls = new ArrayList<>();
        runner.collect(
            () -> {
              calls.add(store.scripts().run(large));
              calls.add(store.scripts().run(large));
              assertThat(calls).map(CompletableFuture::isDone).containsExactly(false, true);
            },
            () -> {});
        Futures.all(calls).join();
      }
    }
  }

  /** Announces the next master only once the call waits for it, or has failed. */
  private Object acrossHandover(Supplier<Object> call) {
    var result = start(call);
    Eventually.holds("it waits", () -> election.waiting.get() == 1 || result.isDone());
    election.enter(Phase.SERVING, 2, next);
    return Futures.await(result);
  }

  private static void assertMayHaveHappened(Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isTrue());
  }

  private static ScriptCall refusedOnce() {
    return script("return redis.call('INCR', KEYS[1]) > 1 and 'done' or {err = 'TRYAGAIN later'}")
        .call()
        .key("ATTEMPTS", "attempts");
  }

  private static ScriptCall readEpoch(UnaryOperator<LuaScript> marked) {
    return marked
        .apply(script("return redis.call('HGET', KEYS[1], 'epoch')"))
        .call()
        .key("POSITION", RedisStore.POSITION_KEY);
  }

  private static LuaScript script(String source) {
    return new LuaScript(
        "test", source, LuaLibrary.sha1(source.getBytes(StandardCharsets.UTF_8)), false);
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
        List.of(
            store.scripts().run(COUNT),
            store.scripts().runAll(List.of(COUNT)).getFirst(),
            start(this::increment),
            start(() -> store.scripts().runAndWait(large)));
    Eventually.holds(
        "all wait", () -> election.waiting.get() == WAITING_THREADS || store.pool().waiting() == 4);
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
        form, plain.login(), plain.tls(), plain.timeout(), 1, plain.refresh(), 0, 0);
  }

  /** Its masters need no replicas, and its time stands still until the test takes the next step. */
  private static final class Election implements ElectedMaster<MasterRecord> {
    final AtomicInteger waiting = new AtomicInteger();
    final AtomicInteger roundTrips = new AtomicInteger();
    volatile boolean isStuck;
    volatile boolean hasMajority = true;
    volatile boolean endsBeforeConfirming;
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
      if (endsBeforeConfirming && serving.epoch() == 1) {
        record = serving.electing("a node stops");
        return false;
      }
      return true;
    }

    @Override
    public boolean hasMajority(MasterRecord serving) {
      return hasMajority;
    }

    @Override
    public void suspect() {}

    @Override
    public List<StoreWarning> warnings() {
      return List.of();
    }
  }
}
