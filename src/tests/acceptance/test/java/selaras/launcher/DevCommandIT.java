package selaras.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.ManualPage;
import selaras.languages.Packages;
import selaras.testing.Eventually;
import selaras.testing.Processes;
import selaras.testing.cluster.ServerProcess;
import selaras.testing.cluster.UnpackedRelease;
import selaras.testing.http.Api;

/** Tests {@code selaras dev}, and the Python and Node.js test helpers that run it. */
@Tag("faults")
@Tag("own-nodes")
final class DevCommandIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String LOCK = "{\"resource_id\":\"r\",\"holder_id\":\"ann\"}";

  private final List<Process> started = new ArrayList<>();

  @TempDir private Path directory;

  private record Running(Process process, List<ProcessHandle> children, Api api, Path home) {
    void assertRedisIsProtected() throws IOException {
      String arguments = children.stream().map(it -> it.info().commandLine()).toList().toString();
      assertThat(arguments).doesNotContain(Files.readString(home.resolve("redis.password")));
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home)))
          .isEqualTo("rwx------");
      String log = Files.readString(home.resolve("redis.log"));
      int port = Integer.parseInt(log.replaceFirst("(?s).*port=(\\d+).*", "$1"));
      try (Socket redis = new Socket("127.0.0.1", port)) {
        redis.setSoTimeout((int) TIMEOUT.toMillis());
        redis.getOutputStream().write("PING\r\n".getBytes(UTF_8));
        assertThat(redis.getInputStream().readNBytes(7)).asString(UTF_8).isEqualTo("-NOAUTH");
      }
    }

    void assertNothingIsLeft() {
      assertThat(children).hasSizeGreaterThan(2);
      // a zombie counts as alive, but has no command
      Eventually.holds(
          "all processes have exited",
          () -> children.stream().allMatch(it -> it.info().command().isEmpty()));
      Eventually.holds("the files are deleted", () -> !Files.exists(home));
    }
  }

  @AfterEach
  void stop() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void ignoresTheEnvironment_andExitsWhenItsParentIsKilled() throws IOException {
    ProcessBuilder parent = UnpackedRelease.ofThisBuild().selaras("dev", "--json", "--port=0");
    parent.command().addAll(0, List.of("sh", "-c", "\"$@\" & wait", "sh"));
    parent.environment().put("SECURITY_MODE", "token");
    Running node = start(parent);
    node.api().post(1, "/lock", LOCK).ok();
    node.api().post(1, "/queue/produce/q", "{\"message\":1}").ok();
    node.assertRedisIsProtected();

    node.process().destroyForcibly();

    node.assertNothingIsLeft();
  }

  @Test
  @Tag("release")
  void dataDirectory_survivesAKill_andHasOneUser() throws Exception {
    ProcessBuilder command =
        dev(
            "--port=0",
            "--data=" + directory.resolve("my data"),
            "--set=lock.lease.default_ms=900000");
    Running first = start(command);
    assertThat(first.api().post(1, "/lock", LOCK).text()).contains("900000");
    first.api().post(1, "/queue/produce/q", "{\"message\":\"kept\"}").ok();
    assertThat(output(dev("--port=0", "--data=" + directory.resolve("my data"))))
        .contains("another selaras dev");
    first.process().destroyForcibly();
    first.assertNothingIsLeft();

    Running second = start(command);
    assertThat(second.api().get(1, "/lock/r").text()).contains("ann");
    assertThat(second.api().get(1, "/queue/consume/q").text()).contains("kept");
    second.process().destroy();
    assertThat(second.process().waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(second.process().exitValue()).isZero();
    second.assertNothingIsLeft();
  }

  @Test
  @Tag("release")
  void mistakes_areExplained() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(output(dev("--port=" + taken.getLocalPort()))).contains("is in use");
    }
    assertThat(output(dev("--port=0", "--set=cache.size=1"))).contains("no setting cache.size");
    assertThat(output(dev("--port=0", "--set=cache.capacity=x"))).contains("whole number");
    assertThat(output(dev("--port=0", "--set=node.id=a"))).contains("sets node.id itself");
    Files.createDirectory(directory.resolve("raft"));
    assertThat(output(dev("--port=0", "--data=" + directory))).contains("new or empty directory");
  }

  @Test
  @Tag("release")
  void manualsPytestExample_passes() throws Exception {
    Path ofCi = Path.of("target", "python-tools", "bin", "pytest").toAbsolutePath();
    assumeTrue(
        Files.exists(ofCi) || Processes.onPath("pytest").isPresent(), "pytest is not installed");
    String pytest = Files.exists(ofCi) ? ofCi.toString() : "pytest";
    assertThat(runExample(pytest, "-q", "test_totals.py")).contains("1 passed in");
  }

  @Test
  @Tag("release")
  void manualsNodeExample_passes() throws Exception {
    assertThat(runExample("node", "--test", "totals.test.mjs")).contains("pass 1", "fail 0");
  }

  private static String runExample(String runner, String option, String file) throws Exception {
    Path place = Packages.place();
    Files.writeString(place.resolve(file), ManualPage.of("docs/start/development.md").code(file));
    ProcessBuilder tests = dev().command(runner, option, file).directory(place.toFile());
    tests.environment().put("PYTHONPATH", place.toString());
    tests.environment().put("SELARAS_COMMAND", "" + Path.of("payara/selaras.sh").toAbsolutePath());
    return output(tests);
  }

  private static ProcessBuilder dev(String... options) {
    ProcessBuilder command = ServerProcess.nodeScript("dev", "--json");
    command.command().addAll(List.of(options));
    return command;
  }

  private static String output(ProcessBuilder command) throws Exception {
    return Processes.output(command, TIMEOUT);
  }

  private Running start(ProcessBuilder command) throws IOException {
    Process process = command.redirectErrorStream(true).start();
    started.add(process);
    String line = process.inputReader().readLine();
    assertThat(line).startsWith("{");
    JsonObject ready = JsonParser.parseString(line).getAsJsonObject();
    Api api = new Api(URI.create(ready.get("address").getAsString()).getPort());
    Path home = Path.of(ready.get("log").getAsString()).getParent();
    return new Running(process, process.descendants().toList(), api, home);
  }
}
