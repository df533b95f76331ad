package selaras.store.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import selaras.async.Futures;
import selaras.queue.ProduceOutcome.Produced;
import selaras.store.ClusterClock;
import selaras.store.StoreUnavailableException;
import selaras.store.scheduling.Flow;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.neighbour.RealRedis;

/** Tests calls while Redis does not answer, is demoted or refuses commands. */
class RedisTroubleIT {
  /**
   * The longest time of a call: three attempts, each with a timeout of 500 ms for the connection
   * and for the reply, and a margin.
   */
  private static final Duration BOUND = Duration.ofSeconds(4);

  private static final LuaScript SHOW = LuaScript.load("store/fence");

  private static RedisStore store(String uri, int waitReplicas) {
    Map<String, String> keys =
        Map.of("redis.uri", uri, "redis.wait_replicas", "" + waitReplicas, "redis.pool.size", "3");
    return new RedisStore(RedisBackedNode.settings(keys), Runnable::run);
  }

  private static Object show(RedisStore store, String fence) {
    return store.scripts().runAndWait(FenceCalls.show(SHOW, fence, "7"));
  }

  private static RealRedis replicaOf(RealRedis master) {
    RealRedis replica =
        RealRedis.with(
            "--replicaof", "127.0.0.1", "" + master.port(), "--repl-diskless-sync-delay", "0");
    try (Jedis client = new Jedis(master.uri())) {
      Eventually.holds("the replica is in step", () -> client.waitReplicas(1, 100) == 1);
    }
    return replica;
  }

  private static void demote(RealRedis server, RealRedis master) {
    try (Jedis client = new Jedis(server.uri())) {
      client.replicaof("127.0.0.1", master.port());
    }
  }

  @Test
  void request_expiresBeforeOrWhileConnecting_isNotSent() {
    try (RealRedis redis = RealRedis.inMemory();
        var connections =
            new ConnectionFactory(
                RedisBackedNode.settings(Map.of("redis.uri", redis.uri().toString())),
                Runnable::run,
                new DataLossWatch(Optional.empty()),
                ClusterClock.LOCAL);
        RedisServer server = connections.server(new HostAndPort("127.0.0.1", redis.port()))) {
      assertThat(server.runBatch(List.of(new Increment(() -> true))))
          .singleElement()
          .isInstanceOf(TimeoutException.class);
      assertThat(server.connections().getCreatedCount()).isZero();

      List<Object> replies =
          server.runBatch(
              List.of(
                  new Increment(() -> server.connections().getCreatedCount() > 0),
                  new Increment(() -> false)));

      assertThat(replies.get(0)).isInstanceOf(TimeoutException.class);
      assertThat(replies.get(1)).isEqualTo(1L);
    }
  }

  private record Increment(BooleanSupplier isLate) implements RedisServer.Request {
    @Override
    public void leaveOut() {}

    @Override
    public Flow flow() {
      return Flow.SHARED;
    }

    @Override
    public long cost() {
      return 1;
    }

    @Override
    public void learnCost(Object reply) {}

    @Override
    public RoundTrip.Sending takeTurn(long nanoTime) {
      return new RoundTrip.Plain(new CommandArguments(Command.INCR).key("counter"));
    }

    @Override
    public boolean isExpired(long nanoTime) {
      return isLate.getAsBoolean();
    }
  }

  @Test
  void repeatedRequest_noReplicaHasTheFirst_isNotAcknowledged() {
    try (RealRedis master = RealRedis.inMemory();
        RealRedis replica = replicaOf(master)) {
      Map<String, String> keys = new HashMap<>();
      keys.put("redis.uri", master.uri().toString());
      keys.put("redis.wait_replicas", "1");
      try (RedisBackedNode one = new RedisBackedNode("node-1", keys);
          RedisBackedNode two = new RedisBackedNode("node-2", keys)) {
        assertThat(one.produceOnce("orders", "1", "r1")).isInstanceOf(Produced.class);
        assertThat(two.produceOnce("orders", "2", "r2")).isInstanceOf(Produced.class);
        replica.pause();
        for (RedisBackedNode node : List.of(one, two, two)) {
          assertThatThrownBy(() -> node.produceOnce("orders", "3", "r3"))
              .isInstanceOfSatisfying(
                  StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isTrue());
        }
        replica.resume();
        Eventually.holds("it is there", () -> two.produceOnce("orders", "3", "r3") != null);
        assertThat(two.take("orders", 10)).containsExactly("1", "2", "3");
      }
    }
  }

  /** Sends more than the system buffers for a connection, so that writes block. */
  @Test
  void largeCall_getsTimeForItsSize_andCallsBehindItGetBoundedExtraTime() {
    String slow =
        """
        local function now() local time = redis.call('TIME') return time[1] + time[2] / 1e6 end
        local done = now() + 0.8
        repeat until now() >= done
        return #ARGV[1]\
        """;
    try (RealRedis redis = RealRedis.inMemory();
        RedisStore store = store(redis.uri().toString(), 0)) {
      List<String> key = List.of("k");
      Object length = store.call(it -> it.eval(slow, key, List.of("x".repeat(16 << 20))));

      assertThat(length).isEqualTo(16L << 20);
      assertThat(store.<Object>call(it -> it.eval(slow, key, List.of("x")))).isEqualTo(1L);
      redis.pause();
      assertThat(CompletableFuture.runAsync(() -> set(store, "x"), Thread::startVirtualThread))
          .failsWithin(BOUND)
          .withThrowableThat()
          .withMessageContaining("Redis does not answer");
    }
  }

  @Test
  void largeWrites_redisIsSilent_eachCallIsBoundedAndTheNextOnesGoOn() throws Exception {
    try (RealRedis redis = RealRedis.inMemory();
        RedisStore store = store(redis.uri().toString(), 0);
        ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      String large = "x".repeat(256 << 10);
      store.call(client -> client.set("warm", "1"));
      redis.pause();
      List<CompletableFuture<Void>> calls =
          IntStream.range(0, 300)
              .mapToObj(i -> CompletableFuture.runAsync(() -> set(store, large), callers))
              .toList();
      CompletableFuture<Void> all =
          CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new));
      assertThat(all)
          .failsWithin(BOUND.multipliedBy(4)) // a round trip of a megabyte gets ten timeouts
          .withThrowableOfType(ExecutionException.class);
      redis.resume();
      Eventually.holds("small calls go on", () -> "1".equals(store.call(c -> c.get("warm"))));
    }
  }

  private static void set(RedisStore store, String value) {
    store.call(client -> client.set("large", value));
  }

  @Test
  void masterBehindOneAddressDemoted_nextMasterIsFoundUnderLoad() throws Exception {
    try (RealRedis first = RealRedis.inMemory();
        RealRedis second = RealRedis.inMemory();
        VirtualAddress address = new VirtualAddress(first.port());
        RedisStore store = store(address.uri(), 0)) {
      store.call(client -> client.set("a", "1"));
      assertThat(store.isReachable()).isTrue();

      demote(first, second);
      assertThat(store.isReachable()).isFalse();
      assertThatThrownBy(() -> store.call(client -> client.set("a", "2")))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("READONLY");

      address.leadTo(second.port());
      Eventually.holds("writes go on", () -> writes(store));
      assertThat(store.isReachable()).isTrue();
    }
  }

  private static boolean writes(RedisStore store) {
    try {
      return store.call(client -> client.set("a", "3")) != null;
    } catch (StoreUnavailableException notYet) {
      Pause.millis(20);
      return false;
    }
  }

  @Test
  void masterDemotedWhileAConnectionIsInUse_readsNoStaleDataAfterwards() throws Exception {
    try (RealRedis first = RealRedis.inMemory();
        RealRedis second = RealRedis.inMemory();
        Jedis newMaster = new Jedis(second.uri());
        VirtualAddress address = new VirtualAddress(first.port());
        RedisStore store = store(address.uri(), 0)) {
      store.call(client -> client.set("a", "old"));
      newMaster.set("a", "new");
      Runnable release = address.holdAnswers();
      var inUse = CompletableFuture.runAsync(() -> store.call(client -> client.get("a")));
      Pause.millis(50);
      store.call(client -> client.set("a", "old")); // on a second connection

      try (Jedis client = new Jedis(first.uri())) {
        client.replicaof("127.0.0.1", 1); // no such master, so the data stay as they are
      }
      address.leadTo(second.port());
      assertThatThrownBy(() -> store.call(client -> client.set("a", "3")))
          .isInstanceOf(StoreUnavailableException.class);
      release.run();
      inUse.exceptionally(late -> null).join();

      for (int i = 0; i < 5; i++) {
        String read = store.call(client -> client.get("a"));
        assertThat(read).isEqualTo("new");
      }
    }
  }

  @Test
  void masterIsDemotedWhileACallWaitsForReplicas_mayHaveHappened() {
    try (RealRedis master = RealRedis.inMemory();
        RealRedis other = RealRedis.inMemory();
        RedisStore store = store(master.uri().toString(), 1)) {
      try (RedisStore loading = store(master.uri().toString(), 0)) {
        show(loading, "selaras:fence:b"); // loads the script into the server
      }
      var call = CompletableFuture.supplyAsync(() -> show(store, "selaras:fence:a"));
      try (Jedis client = new Jedis(master.uri())) {
        Eventually.holds("the script has run", () -> client.exists("selaras:fence:a"));
      }
      demote(master, other);
      assertThatThrownBy(() -> Futures.await(call))
          .isInstanceOfSatisfying(
              StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isTrue());
      // a reply of the demoted server is not accepted either
      assertThatThrownBy(() -> show(store, "selaras:fence:a"))
          .isInstanceOf(StoreUnavailableException.class);
      assertThat(store.isReachable()).isFalse();
    }
  }

  @Test
  void redisIsKilledWithACallUnderWay_mayHaveHappened() {
    try (RealRedis redis = RealRedis.inMemory();
        RedisStore store = store(redis.uri().toString(), 0)) {
      show(store, "selaras:fence:a");
      redis.pause();
      var call = CompletableFuture.supplyAsync(() -> show(store, "selaras:fence:a"));
      Pause.millis(150);
      redis.kill();
      assertThatThrownBy(() -> Futures.await(call))
          .isInstanceOfSatisfying(
              StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isTrue());
      // the connection is refused, so the call cannot have taken effect
      assertThatThrownBy(() -> show(store, "selaras:fence:a"))
          .isInstanceOfSatisfying(
              StoreUnavailableException.class, e -> assertThat(e.mayHaveHappened()).isFalse());
    }
  }

  /**
   * Connections are refused as by a Redis in protected mode, which denies those from other
   * machines.
   */
  @Test
  void redisRefusesEveryConnection_unavailableInItsOwnWords() throws Exception {
    try (ServerSocket denying = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> deny(denying));
      try (RedisStore store = store("redis://127.0.0.1:" + denying.getLocalPort(), 0)) {
        for (int i = 0; i < 5; i++) {
          assertThat(store.isReachable()).isFalse();
          assertThatThrownBy(() -> store.call(client -> client.get("a")))
              .isInstanceOf(StoreUnavailableException.class)
              .hasMessageContaining("protected mode");
        }
      }
    }
  }

  private static void deny(ServerSocket denying) {
    try {
      while (true) {
        Socket caller = denying.accept();
        caller.getOutputStream().write("-DENIED in protected mode\r\n".getBytes(US_ASCII));
        caller.shutdownOutput();
      }
    } catch (IOException closed) {
      // the test has ended
    }
  }
}
