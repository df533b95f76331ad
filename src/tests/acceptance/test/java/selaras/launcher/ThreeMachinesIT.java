package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import selaras.client.HeldLock;
import selaras.client.Selaras;
import selaras.client.exceptions.SelarasException;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.cluster.ServerProcess;

/**
 * Runs three machines from the folders of {@code selaras init}, with the distribution's Redis, and
 * kills a Redis and switches a machine off while messages are sent and locks are taken. With {@code
 * -Dselaras.machines.off=3}, each machine is switched off in turn.
 */
@Tag("release")
@Tag("own-nodes")
final class ThreeMachinesIT {
  private static final List<String> HOSTS = List.of("127.0.0.11", "127.0.0.12", "127.0.0.13");
  private static final int SWITCHED_OFF = Integer.getInteger("selaras.machines.off", 1);
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int MAX_CALLS = 50_000;

  private final int port = Ports.free(4);
  private final List<InstalledMachine> machines = new ArrayList<>();
  private final Numbers numbers = new Numbers();
  private final Map<String, HeldLock> locks = new ConcurrentHashMap<>();
  private volatile boolean isCalling = true;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private Path cluster;

  @BeforeEach
  void setUp() throws Exception {
    assumeTrue(OS.LINUX.isCurrentOs(), "only Linux has several loopback addresses");
    InstalledMachine.assumeRedisIsInstalled();
    cluster = directory.resolve("cluster").toAbsolutePath();
    ProcessBuilder init =
        ServerProcess.nodeScript(
            "init",
            "--nodes=" + String.join(",", HOSTS),
            "--out=" + cluster,
            "--http-port=" + port,
            "--https-port=" + (port + 1),
            "--raft-port=" + (port + 2),
            "--redis-port=" + (port + 3));
    assertThat(Processes.output(init, PATIENCE)).contains("node-3 is for 127.0.0.13");
    for (int node = 1; node <= HOSTS.size(); node++) {
      machines.add(new InstalledMachine(cluster.resolve("node-" + node)));
      machines.getLast().switchOn();
    }
    awaitAllMachines();
  }

  @AfterEach
  void switchOff() {
    machines.forEach(InstalledMachine::switchOff);
  }

  @Test
  void machineDies_noAcknowledgedLockOrMessageIsLost() throws Exception {
    for (int api : List.of(port, port + 1, port + 3)) {
      assertThatThrownBy(() -> new Socket("127.0.0.1", api).close())
          .as("a node and its Redis listen only on their own address")
          .isInstanceOf(ConnectException.class);
    }
    try (Jedis plain = new Jedis(HOSTS.getFirst(), port + 3)) {
      assertThatThrownBy(plain::ping)
          .as("Redis speaks only TLS")
          .isInstanceOf(JedisConnectionException.class);
    }
    try (Selaras program = connect();
        Selaras rival = connect()) {
      try (ExecutorService callers = Executors.newCachedThreadPool()) {
        callers.execute(() -> repeat(Duration.ofMillis(5), n -> numbers.sendNext(program)));
        callers.execute(() -> repeat(Duration.ofMillis(200), n -> lock(program, "lock-" + n)));
        switchMachinesOff();
      }

      numbers.receiveAll(rival);
      locks.forEach((name, lock) -> {
        assertThat(lock.isHeld()).as(name).isTrue();
        assertThat(rival.tryLock(name)).as(name).isEmpty();
      });
    }
  }

  private void switchMachinesOff() throws Exception {
    try {
      crashRedis(machines.getLast());
      for (int n = 0; n < SWITCHED_OFF; n++) {
        if (n > 0) {
          machines.get((n - 1) % HOSTS.size()).switchOn();
          awaitAllMachines();
        }
        awaitProgress();
        machines.get(n % HOSTS.size()).switchOff();
        awaitProgress();
      }
    } finally {
      isCalling = false;
    }
  }

  private void crashRedis(InstalledMachine machine) throws Exception {
    awaitProgress();
    ProcessHandle node = machine.process("node").orElseThrow();
    ProcessHandle redis = machine.process("redis").orElseThrow();
    redis.destroyForcibly();
    Eventually.holds(
        "Redis runs again", PATIENCE, () -> !machine.process("redis").orElseThrow().equals(redis));
    awaitAllMachines();
    assertThat(node.isAlive()).isTrue();
  }

  /** Asks with the settings of a machine, as its operator does. */
  private void awaitAllMachines() throws Exception {
    ProcessBuilder wait = machines.getFirst().selaras("wait-ready", "--timeout=5m");
    assertThat(Processes.output(wait, PATIENCE.multipliedBy(2))).doesNotContain("error");
  }

  private void awaitProgress() {
    int held = locks.size() + 5;
    numbers.awaitMore();
    Eventually.holds(
        () -> "more than " + locks.size() + " locks are taken",
        PATIENCE,
        () -> locks.size() >= held);
  }

  private Selaras connect() throws Exception {
    return Numbers.connect(HOSTS, port + 1, cluster);
  }

  private void repeat(Duration pause, IntConsumer call) {
    for (int n = 0; isCalling && n < MAX_CALLS; n++) {
      try {
        call.accept(n);
      } catch (SelarasException e) {
        System.out.println("call " + n + " was not acknowledged: " + e.getMessage());
      }
      Pause.of(pause);
    }
  }

  private void lock(Selaras program, String name) {
    program.tryLock(name).ifPresent(lock -> locks.put(name, lock));
  }
}
