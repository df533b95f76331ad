package selaras.localnode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.http.Api;

/**
 * Tests the artifact {@code selaras-testing} in a program that has nothing else of Selaras on its
 * class path.
 */
@Tag("release")
final class LocalNodeIT {
  private static final Duration START = Duration.ofMinutes(3);

  @TempDir private Path directory;

  /** A program that uses a node and leaves it running. */
  static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws Exception {
      LocalNode node = LocalNode.start();
      try (Selaras selaras = node.connect()) {
        selaras.withLock("invoice-7", START, lock -> System.out.println(node.address()));
      }
      Thread.sleep(START.toMillis());
    }
  }

  /** Returns the class path that Maven builds for the artifact, and this program. */
  private static String classPath() throws URISyntaxException {
    URI tests = LocalNodeIT.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    String redis =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.contains("embedded-redis"))
            .findFirst()
            .orElseThrow();
    return String.join(
        File.pathSeparator,
        "target/selaras-testing.jar",
        "target/selaras-client.jar",
        "target/run/payara-micro.jar",
        redis,
        Path.of(tests).toString());
  }

  @Test
  void start_servesUntilItsProgramIsKilled() throws IOException, URISyntaxException {
    Path said = directory.resolve("said");
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            classPath(),
            Program.class.getName());
    Process program =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    Api node;
    try {
      String address =
          Eventually.found(
              "a node that was used",
              START,
              () -> program.isAlive() ? address(said) : Optional.of(text(said)));
      assertThat(address).matches("http://127\\.0\\.0\\.1:\\d+");
      node = new Api(URI.create(address).getPort());
      node.get(1, "/lock/invoice-7").ok();
      var otherLoopback = new InetSocketAddress("127.0.0.2", URI.create(address).getPort());
      try (Socket socket = new Socket()) {
        assertThatIOException().isThrownBy(() -> socket.connect(otherLoopback, 1_000));
      }
    } finally {
      program.destroyForcibly();
    }
    Eventually.holds("gone", () -> !answers(node));
  }

  private static Optional<String> address(Path said) {
    return text(said).lines().filter(line -> line.startsWith("http")).findFirst();
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean answers(Api node) {
    try {
      return node.get(1, "/health/live").status() > 0;
    } catch (UncheckedIOException e) {
      return false;
    }
  }
}
