package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.UnpackedRelease;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/** Builds the Debian package, unpacks it in a scratch directory, and runs its service's command. */
@Tag("faults")
@Tag("own-nodes")
final class DebianPackageIT {
  private static final Duration START = Duration.ofMinutes(5);

  private final int port = Ports.free(2);
  private final Api api = new Api(port, Duration.ofMinutes(1));
  @AutoClose private final RealRedis redis = RealRedis.inMemory();
  @TempDir private Path root;

  @Test
  void service_servesLocksAndQueues_andStopsOnSigterm() throws Exception {
    assumeTrue(Processes.onPath("dpkg-deb").isPresent(), "dpkg-deb is not installed");
    String version = System.getProperty("selaras.version").replace('-', '~');
    Processes.run(new ProcessBuilder("payara/release/deb.sh"));
    Processes.run(
        new ProcessBuilder(
            "dpkg-deb", "--extract", "target/selaras_" + version + "_all.deb", "" + root));
    String unit = Files.readString(root.resolve("lib/systemd/system/selaras.service"));
    assertThat(unit)
        .contains("ExecStart=/usr/bin/selaras\n", "SELARAS_CONF=/etc/selaras/selaras.conf");
    UnpackedRelease installed =
        UnpackedRelease.at(root.resolve("usr"))
            .with(
                Map.of(
                    "SELARAS_CONF",
                    "" + root.resolve("etc/selaras/selaras.conf"),
                    "SELARAS_DATA",
                    "" + root.resolve("var/lib/selaras"),
                    "API_BIND_HOST",
                    "127.0.0.1",
                    "CLUSTER_NODES",
                    "node-1=127.0.0.1:%d:%d".formatted(port, port + 1),
                    "REDIS_URI",
                    "" + redis.uri()));

    Path log = Directories.fresh("debian").resolve("service.log");
    Process node =
        installed.selaras().redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      Eventually.holds(
          "the node is ready; see " + log,
          START,
          () -> !node.isAlive() || api.get(1, "/health/ready").status() == 200);
      assertThat(node.isAlive()).as(Files.readString(log)).isTrue();
      api.post(1, "/lock", "{\"resource_id\":\"r\",\"holder_id\":\"ann\"}").ok();
      Processes.run(installed.selaras("queue", "send", "letters", "hello"));
      assertThat(api.get(1, "/queue/consume/letters").ok().string("message")).isEqualTo("hello");

      node.destroy();
      assertThat(node.waitFor(2, TimeUnit.MINUTES)).isTrue();
    } finally {
      Processes.kill(node);
    }
  }
}
