package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.ReleaseArchive;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/** Unpacks the archive of the release and runs a node with nothing but its files. */
@Tag("release")
@Tag("own-nodes")
final class ReleaseIT {
  private static final Duration START = Duration.ofMinutes(15);

  @TempDir private Path directory;

  @Test
  void release_unpackedAnywhere_runsANodeWithItsSettings() throws Exception {
    run("tar", "xzf", "" + ReleaseArchive.copyInto(directory), "-C", "" + directory);
    Path release = Files.move(directory.resolve(ReleaseArchive.NAME), directory.resolve("my node"));
    assertThat(release.resolve("prometheus/alerts.yml")).content().contains("SelarasNoLeader");
    assertThat(release.resolve("docker/helm/selaras/alerts.yml"))
        .hasSameTextualContentAs(release.resolve("prometheus/alerts.yml"));
    assertThat(release.resolve("docker/Dockerfile"))
        .content()
        .contains("COPY server /opt/selaras/server", "ENTRYPOINT")
        .doesNotContain("mvn", "--from=build", "COPY . ");
    int port = Ports.free(2);
    try (RealRedis redis = RealRedis.inMemory()) {
      // as an editor on Windows saves it
      String settings =
          "\uFEFF# mine\r\nnode.id = a\r\ncluster.nodes=a=127.0.0.1:%d:%d\r\nredis.uri=%s\r\nlog.format=json\r\n"
              .formatted(port, port + 1, redis.uri());
      Path file = release.resolve("conf/selaras.conf");
      Files.writeString(file, settings);
      Process node = start(release, "run");
      try {
        Api api = new Api(port);
        Eventually.holds("it is ready", START, () -> isReady(release));
        assertThat(api.post(1, "/lock", "{\"resource_id\":\"r\",\"holder_id\":\"h\"}").status())
            .isEqualTo(200);
        assertThat(api.get(1, "/health/locks").status()).isEqualTo(200);
        assertThat(hasClassArchive(release)).as("the first start waited for the archive").isFalse();
        Eventually.holds("the class archive is recorded", START, () -> hasClassArchive(release));
      } finally {
        node.destroy();
      }
      assertThat(node.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(Files.readString(release.resolve("run.log")))
          .contains("\"LogMessage\":\"a is up, version ");

      Files.writeString(file, settings + "cache.capacity=many\r\n");
      assertThat(logOfFailedStart(release))
          .endsWith("selaras.conf, line 6: cache.capacity must be a whole number: many\n")
          .hasLineCount(1);

      try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        Files.writeString(file, settings.replace(":" + (port + 1), ":" + taken.getLocalPort()));
        assertThat(logOfFailedStart(release)).contains("Failed to bind");
      }
    }
  }

  /** Starts a node that has to end by itself, so that whoever supervises it learns of it. */
  private static String logOfFailedStart(Path release) throws Exception {
    Process node = start(release, "run");
    try {
      assertThat(node.waitFor(START.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } finally {
      node.destroy();
    }
    assertThat(node.exitValue()).isEqualTo(1);
    return Files.readString(release.resolve("run.log"));
  }

  private static boolean hasClassArchive(Path release) {
    return release.resolve("server").toFile().list((in, name) -> name.endsWith(".jsa")).length > 0;
  }

  private static boolean isReady(Path release) {
    try {
      return start(release, "ready").waitFor() == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static Process start(Path release, String command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(release.resolve("bin/selaras").toString(), command)
            .redirectErrorStream(true)
            .redirectOutput(release.resolve(command + ".log").toFile());
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> !List.of("PATH", "HOME").contains(name));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    return builder.start();
  }

  private static void run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).inheritIO().start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).as(String.join(" ", command)).isZero();
  }
}
