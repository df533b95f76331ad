package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;

/** Health checks and scans bypass the queue of calls, and may hold all connections of the pool. */
final class ConnectionWaitIT {
  private static final int CONNECTIONS = 2;
  private static final Duration BOUND = Duration.ofSeconds(30);

  private final RealRedis redis = RealRedis.inMemory();
  private final RedisStore store =
      new RedisStore(
          RedisBackedNode.settings(
              Map.of(
                  "redis.uri",
                  redis.uri().toString(),
                  "redis.timeout_ms",
                  "2000",
                  "redis.pool.size",
                  "" + CONNECTIONS)),
          Runnable::run);

  @AfterEach
  void stop() {
    store.close();
    redis.close();
  }

  @Test
  void call_afterRedisWasSlowWithLargeValues_waitsAsLongAsTheOthersMayTake() {
    inspect(blockFor(1.5), new CommandArguments(Command.ECHO).add("x".repeat(300_000)));
    CompletableFuture<Void> scans = onAllConnections(() -> inspect(blockFor(3)));

    long count = store.call(it -> it.incr("counter"));

    assertThat(count).isOne();
    assertThat(scans).succeedsWithin(BOUND);
  }

  private static CommandArguments blockFor(double seconds) {
    return new CommandArguments(Command.BLPOP).key("empty").add(seconds);
  }

  private void inspect(CommandArguments... commands) {
    store.inspect("127.0.0.1:" + redis.port(), List.of(commands));
  }

  private CompletableFuture<Void> onAllConnections(Runnable scan) {
    var scans =
        Stream.generate(() -> CompletableFuture.runAsync(scan, Thread.ofPlatform()::start))
            .limit(CONNECTIONS)
            .toArray(CompletableFuture[]::new);
    Eventually.holds("no connection is free", BOUND, () -> store.pool().active() == CONNECTIONS);
    return CompletableFuture.allOf(scans);
  }
}
