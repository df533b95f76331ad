package selaras.compatibility;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A build of a release, made from the Git history of this project and kept in {@code target/}.
 * Tests that need one are skipped in a shallow clone.
 */
public enum ReleaseBuild {
  /** The release whose nodes run beside those of this build during an upgrade. */
  LAST("0.10.0", "4eaad0b0"),

  /** The last release whose clients opened connections for each queue that they consumed. */
  WITH_CONNECTIONS_PER_QUEUE("0.9.0", "b771e9ac"),

  /** The last release that kept all finished jobs in Redis. */
  WITHOUT_PAGED_HISTORY("0.7.0", "7a6e3784"),

  /** The last release whose {@code init} has set up sentinels. */
  WITH_SENTINELS("0.4.0", "53fbb38b");

  private static final int BUILD_MINUTES = 10;

  final String version;
  private final String commit;

  ReleaseBuild(String version, String commit) {
    this.version = version;
    this.commit = commit;
  }

  /** Builds the release unless that is done already. Returns the root directory of its project. */
  public Path build() {
    boolean isInHistory =
        run(Path.of(""), List.of("git", "cat-file", "-e", commit + "^{commit}")) == 0;
    assumeTrue(isInHistory, "this clone has no history to build the release from");
    Path home = Path.of("target", "build-of-" + commit).toAbsolutePath();
    once(
        home.resolve("built"),
        () -> {
          must(Path.of(""), "sh", "-c", "git archive " + commit + " | tar -x -C '" + home + "'");
          must(home, "mvn", "-B", "-q", "-Dquick", "package");
        });
    return home;
  }

  /** Returns the directory of the unpacked release, which it assembles if necessary. */
  public Path assemble() {
    Path home = build();
    once(
        home.resolve("assembled"),
        () -> {
          // Writes the POMs for the archive without rebuilding the jars, which other tests may use.
          must(home, "mvn", "-B", "-q", "-Dquick", "-Dflatten.phase=validate", "validate");
          must(home, "bash", "payara/release/archive.sh", version);
        });
    return home.resolve("target/release/selaras-" + version);
  }

  /** Runs a step unless its marker file exists. Tests in other JVMs wait for it. */
  private static void once(Path marker, Runnable step) {
    Path home = marker.getParent();
    try (FileChannel lock = FileChannel.open(Path.of(home + ".lock"), CREATE, WRITE)) {
      lock.lock();
      if (!Files.exists(marker)) {
        Files.createDirectories(home);
        step.run();
        Files.createFile(marker);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void must(Path directory, String... command) {
    int exit = run(directory, List.of(command));
    if (exit != 0) {
      throw new IllegalStateException(
          String.join(" ", command) + " ended with " + exit + "; see " + log());
    }
  }

  private static int run(Path directory, List<String> command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toAbsolutePath().toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
              .start();
      if (!process.waitFor(BUILD_MINUTES, TimeUnit.MINUTES)) {
        process.destroyForcibly();
        throw new IllegalStateException(String.join(" ", command) + " does not end");
      }
      return process.exitValue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static Path log() {
    return Path.of("target", "release-build.log").toAbsolutePath();
  }
}
