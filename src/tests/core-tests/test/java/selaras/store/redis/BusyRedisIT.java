package selaras.store.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import selaras.pem.NodeFolder;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.TestCa;
import selaras.testing.neighbour.RealRedis;

/** Redis reads a large call in pieces, and serves its other clients in between. */
final class BusyRedisIT {
  private static final Duration BOUND = Duration.ofSeconds(30);

  private final int tlsPort = Ports.free(1);

  @TempDir private Path directory;

  private Path files;
  private RealRedis redis;

  @BeforeEach
  void start() throws Exception {
    TestCa ca = TestCa.root(directory, Duration.ofDays(1));
    files = new NodeFolder(directory.resolve("node")).write(ca.issue(), ca.pem()).path();
    redis =
        RealRedis.with(
            "--enable-debug-command", "local",
            "--tls-port", "" + tlsPort,
            "--tls-auth-clients", "no",
            "--tls-cert-file", "" + files.resolve("node.crt"),
            "--tls-key-file", "" + files.resolve("node.key"));
  }

  @AfterEach
  void stop() {
    redis.close();
  }

  @ParameterizedTest
  @CsvSource({"true, 1, 1000000", "true, 1000, 1000", "false, 1, 1000000", "false, 1000, 1000"})
  void megabyte_whileOthersKeepRedisBusy_arrives(boolean hasTls, int values, int bytes) {
    try (RedisStore store = connect(hasTls)) {
      CompletableFuture<Object> call = send(store, Collections.nCopies(values, "x".repeat(bytes)));
      // Redis answers one of them while the others wait, so it is never idle
      List<Thread> others = List.of(occupyUntil(call), occupyUntil(call), occupyUntil(call));

      assertThat(call).succeedsWithin(BOUND).isEqualTo((long) values);
      Eventually.holds("the others end", BOUND, () -> others.stream().noneMatch(Thread::isAlive));
    }
  }

  @Test
  void megabyte_whileRedisHangs_fails() {
    try (RedisStore store = connect(true)) {
      redis.pause();

      assertThat(send(store, List.of("x".repeat(1_000_000))))
          .failsWithin(BOUND)
          .withThrowableThat()
          .withMessageContaining("Redis does not answer");
    }
  }

  /** A failover closes the former master in the same way. The write's own timeout is longer. */
  @Test
  void blockedWrite_endsWhenItsServerIsClosed() throws InterruptedException {
    CompletableFuture<Object> call;
    try (RedisStore store = connect(true)) {
      redis.pause();
      call = send(store, List.of("x".repeat(20 << 20)));
      Thread.sleep(1_500);
    }

    assertThat(call).failsWithin(BOUND).withThrowableThat().withMessageContaining("Redis");
  }

  private static CompletableFuture<Object> send(RedisStore store, List<String> values) {
    return CompletableFuture.supplyAsync(
        () -> store.call(it -> it.eval("return #ARGV", List.of("k"), values)),
        CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Thread::startVirtualThread));
  }

  private Thread occupyUntil(CompletableFuture<?> end) {
    return Thread.ofPlatform()
        .start(() -> {
          try (Jedis other = new Jedis(redis.uri(), (int) BOUND.toMillis())) {
            while (!end.isDone()) {
              other.sendCommand(() -> "DEBUG".getBytes(UTF_8), "SLEEP", "0.01");
            }
          }
        });
  }

  private RedisStore connect(boolean hasTls) {
    Map<String, String> keys =
        Map.of(
            "redis.uri", hasTls ? "rediss://127.0.0.1:" + tlsPort : "" + redis.uri(),
            "redis.tls.authority", hasTls ? "" + files.resolve("ca.crt") : "",
            "redis.timeout_ms", "500",
            "redis.pool.size", "2",
            "redis.refresh_ms", "1000",
            "redis.wait_replicas", "0");
    RedisSettings settings =
        RedisSettingsReader.read(
            key -> Optional.ofNullable(keys.get(key)).filter(it -> !it.isEmpty()));
    var store = new RedisStore(settings, Thread::startVirtualThread);
    Eventually.holds("it is connected", BOUND, store::isReachable);
    return store;
  }
}
