package selaras.failover.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static selaras.failover.node.FailoverCluster.BOUND;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import selaras.failover.node.FailoverCluster.Machine;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreWarning;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;
import selaras.testing.Eventually;
import selaras.testing.Processes;
import selaras.testing.cluster.WallClocks;
import selaras.testing.neighbour.RealRedis;

/** Sets the clocks of real Redis servers with libfaketime. */
@Tag("faults")
final class ClockJumpIT {
  private static final Duration MONTH = Duration.ofDays(30);
  private static final LuaScript SHOW = LuaScript.load("store/fence");
  private static final LuaScript READ = LuaScript.load("store/read-hash");

  @TempDir static Path dir;
  private static FailoverCluster cluster;

  @BeforeAll
  static void start() {
    assumeTrue(
        WallClocks.available() && Processes.onPath("redis-server").isPresent(),
        "libfaketime or redis-server is not installed");
    cluster = new FailoverCluster(dir, ClockJumpIT::server);
  }

  /** The usual test server is linked statically. Preloading libc avoids a deadlock in jemalloc. */
  private static RealRedis server(int number) {
    setClock(number, Duration.ZERO);
    return RealRedis.sealed(
        List.of(
            "env",
            "LD_PRELOAD=" + WallClocks.library().orElseThrow() + " libc.so.6",
            "FAKETIME_TIMESTAMP_FILE=" + dir.resolve("clock-" + number),
            "FAKETIME_NO_CACHE=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "redis-server"));
  }

  private static void setClock(int number, Duration ahead) {
    try {
      Path next = Files.writeString(dir.resolve("next"), "%+d%n".formatted(ahead.toSeconds()));
      Files.move(next, dir.resolve("clock-" + number), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void setClock(Machine machine, Duration ahead) {
    setClock(cluster.machines.indexOf(machine), ahead);
  }

  @AfterEach
  void correctClocks() {
    cluster.machines.forEach(it -> setClock(it, Duration.ZERO));
    awaitWarningsAbout(List.of());
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static void awaitWarningsAbout(List<String> servers) {
    for (Machine node : cluster.machines) {
      Eventually.holds(
          () -> "only " + servers + " are named in " + node.failover().warnings(),
          BOUND,
          () ->
              node.failover().warnings().stream()
                  .filter(it -> it.setting() == StoreWarning.Setting.CLOCK)
                  .map(StoreWarning::server)
                  .toList()
                  .equals(servers));
    }
  }

  /** Returns the first reply. A call may fail during an election, but must not be wrong. */
  private static Object run(Machine node, ScriptCall call) {
    return Eventually.found(
        "a master replies",
        BOUND,
        () -> {
          try {
            return Optional.of(
                Objects.requireNonNullElse(node.store().scripts().retryAndWait(call), "accepted"));
          } catch (StoreUnavailableException e) {
            return Optional.empty();
          }
        });
  }

  private static Object show(Machine node, String resource, int token) {
    return run(
        node,
        SHOW.call()
            .key("FENCE", "selaras:fence:" + resource)
            .data("fence_token", token)
            .with("fence_ms", 600_000));
  }

  private static void assertScriptsSeeTheRightTime(Machine node) {
    long before = System.currentTimeMillis();
    List<?> reply = (List<?>) run(node, READ.call().key("HASH", RedisStore.POSITION_KEY));
    assertThat((Long) reply.getFirst()).isBetween(before, System.currentTimeMillis());
  }

  @ParameterizedTest
  @ValueSource(ints = {720, -1})
  void master_whoseClockJumps_runsNoScript_keepsItsFences_andStepsDown(int hours) {
    Machine master = cluster.awaitHealth();
    assertThat(show(master, "jump" + hours, 7)).isEqualTo("accepted");

    setClock(master, Duration.ofHours(hours));
    try (Jedis direct = new Jedis(master.redis().uri())) {
      assertThat(direct.get("selaras:fence:jump" + hours)).isEqualTo("7");
    }

    cluster.machines.forEach(ClockJumpIT::assertScriptsSeeTheRightTime);
    assertThat(show(master, "jump" + hours, 6)).isEqualTo("7");
    assertThat(cluster.awaitHealth()).isNotSameAs(master);
    awaitWarningsAbout(List.of(master.address()));
  }

  @Test
  void master_whoseClockJumpsWhileAServerIsAway_stepsDown() {
    Machine master = cluster.awaitHealth();
    List<Machine> others = cluster.othersThan(master);
    others.getLast().redis().kill();
    try {
      setClock(master, MONTH);

      assertScriptsSeeTheRightTime(master);
      assertThat(master.failover().record().master()).isEqualTo(others.getFirst().address());
    } finally {
      others.getLast().redis().start();
    }
  }

  @Test
  void replica_thatLoadsItsFilesWithAWrongClock_isNotElected_andKeepsOrdinaryTtls() {
    Machine master = cluster.awaitHealth();
    Machine sick = cluster.othersThan(master).getFirst();
    master.store().call(redis -> redis.set("value", "1", new SetParams().ex(600)));
    sick.redis().kill();
    setClock(sick, MONTH);
    sick.redis().start();
    cluster.awaitHealth();
    awaitWarningsAbout(List.of(sick.address()));

    master.handOver();

    assertThat(cluster.awaitHealth()).isSameAs(cluster.othersThan(master).getLast());
    correctClocks();
    try (Jedis direct = new Jedis(sick.redis().uri())) {
      assertThat(direct.get("value")).isEqualTo("1");
    }
  }
}
