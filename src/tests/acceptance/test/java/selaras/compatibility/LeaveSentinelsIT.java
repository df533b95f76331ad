package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import selaras.ManualPage;
import selaras.client.HeldLock;
import selaras.client.Selaras;
import selaras.launcher.Numbers;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.cluster.ServerProcess;

/**
 * Installs three machines with the sentinels that release 0.4 has set up, and with nodes of the
 * last release. Then it upgrades them and moves them as the manual says, while programs send
 * messages and hold a lock. The release runs on the server and the libraries of this build; {@link
 * RollingUpgradeIT} runs it on its own.
 */
@Tag("release")
@Tag("own-nodes")
final class LeaveSentinelsIT {
  private static final List<String> HOSTS = List.of("127.0.0.21", "127.0.0.22", "127.0.0.23");
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final ManualPage MANUAL = ManualPage.of("docs/reference/sentinels.md");
  private static final String WAIT_READY = "selaras wait-ready --timeout 5m";

  private final int port = Ports.free(5);
  private final List<SystemdMachine> machines = new ArrayList<>();
  private final Numbers numbers = new Numbers();
  private volatile boolean isSending = true;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private Path cluster;

  @BeforeEach
  void installTheRelease() throws Exception {
    assumeTrue(OS.LINUX.isCurrentOs(), "only Linux has several loopback addresses");
    InstalledMachine.assumeRedisIsInstalled();
    Path release = unpacked(ReleaseBuild.LAST);
    cluster = directory.resolve("cluster").toAbsolutePath();
    String init =
        "bin/selaras init --nodes %s --out %s --http-port %d --https-port %d --raft-port %d"
                .formatted(String.join(",", HOSTS), cluster, port, port + 1, port + 2)
            + " --redis-port %d --sentinel-port %d".formatted(port + 3, port + 4);
    assertThat(run(unpacked(ReleaseBuild.WITH_SENTINELS), init)).contains("node-3 is for");
    for (int n = 1; n <= HOSTS.size(); n++) {
      var machine = new SystemdMachine(directory.resolve("" + n), cluster.resolve("node-" + n));
      machines.add(machine);
      ProcessBuilder script = ServerProcess.nodeScript().command(release + "/bin/selaras");
      script.environment().put("SELARAS_WAR", "" + release.resolve("server/selaras"));
      machine.installRelease(script);
      String unit = "systemd/selaras.service";
      machine.copy(release.resolve(unit), "opt/selaras/" + unit);
      assertThat(machine.run("bash folder/install.sh")).contains("Started");
    }
    awaitAllMachines();
  }

  private static Path unpacked(ReleaseBuild of) throws Exception {
    Path build = of.build();
    Path release = build.resolve("target/release/selaras-" + of.version);
    if (!Files.exists(release)) {
      assertThat(run(build, "payara/release/assemble.sh " + of.version)).doesNotContain("error");
    }
    return release;
  }

  private static String run(Path directory, String command) throws Exception {
    ProcessBuilder shell = ServerProcess.nodeScript().command("bash", "-c", command);
    return Processes.output(shell.directory(directory.toFile()), PATIENCE);
  }

  @AfterEach
  void stop() throws Exception {
    for (SystemdMachine machine : machines) {
      machine.run("systemctl stop selaras selaras-sentinel selaras-redis");
    }
  }

  @Test
  void move_whileProgramsSend_losesNoMessageAndNoLock() throws Exception {
    try (Selaras program = connect();
        Selaras rival = connect()) {
      HeldLock lock = Eventually.found("the lock", PATIENCE, () -> program.tryLock("kept"));
      try (ExecutorService producers = Executors.newCachedThreadPool()) {
        producers.execute(() -> send(program));
        producers.execute(() -> send(rival));
        upgradeAndMove();
      }

      numbers.receiveAll(rival);
      assertThat(lock.isHeld()).isTrue();
      assertThat(rival.tryLock("kept")).isEmpty();
    }
    for (SystemdMachine machine : machines) {
      assertThat(machine.resolve("etc/systemd/system").toFile().list())
          .containsExactlyInAnyOrder("selaras.service", "selaras.service.d");
      assertThat(machine.resolve("var/lib/selaras-redis")).doesNotExist();
    }
  }

  private void upgradeAndMove() throws Exception {
    try {
      numbers.awaitMore();
      for (SystemdMachine machine : machines) {
        upgrade(machine);
      }
      numbers.awaitMore();
      String move = MANUAL.code("bin/leave-sentinels").replace("/opt/", "opt/");
      assertThat(machines.getFirst().run(move)).contains("error: the sentinel at");
      // the first replica falls behind, so the nodes have to tell the servers apart
      machines.get(1).run("systemctl stop selaras-redis");
      numbers.awaitMore();
      for (SystemdMachine machine : machines) {
        machine.run(MANUAL.code("disable --now selaras-sentinel"));
      }
      for (SystemdMachine machine : machines) {
        assertThat(machine.run(move)).contains("This machine is done");
      }
      awaitAllMachines();
      numbers.awaitMore();
    } finally {
      isSending = false;
    }
  }

  private void upgrade(SystemdMachine machine) throws Exception {
    machine.run("systemctl stop selaras");
    machine.installRelease(ServerProcess.nodeScript());
    machine.copy(Path.of("payara/leave-sentinels.sh"), "opt/selaras/bin/leave-sentinels");
    machine.run("systemctl start selaras");
    awaitAllMachines();
  }

  private void awaitAllMachines() throws Exception {
    assertThat(machines.getFirst().run(WAIT_READY)).contains("all nodes are ready");
  }

  private Selaras connect() throws Exception {
    return Numbers.connect(HOSTS, port + 1, cluster);
  }

  private void send(Selaras program) {
    while (isSending) {
      numbers.sendNext(program);
      Pause.of(Duration.ofMillis(40));
    }
  }
}
