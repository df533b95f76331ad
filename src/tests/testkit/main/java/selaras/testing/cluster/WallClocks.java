package selaras.testing.cluster;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.testing.Processes;

/**
 * The wall clocks of the nodes of a {@link ScriptedCluster}, which can be set while the nodes run.
 * The nodes are started with libfaketime, which does not change the monotonic clock, just as a
 * change of the real wall clock would not.
 */
public final class WallClocks {
  private static final DateTimeFormatter DUMP_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  private final Path home;

  /**
   * Creates a JDK directory whose {@code java} starts nodes with a wall clock that can be set.
   *
   * @param home the directory to create
   */
  WallClocks(Path home) {
    this.home = home;
    try {
      Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
      Path jdk = Path.of(System.getProperty("java.home"));
      Files.writeString(home.resolve("release"), Files.readString(jdk.resolve("release")));
      Files.writeString(java, launcher(jdk.resolve("bin/java")));
      Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    reset();
  }

  /** Returns whether libfaketime is installed. */
  public static boolean available() {
    return library().isPresent();
  }

  /**
   * Returns the script that replaces {@code java}. It changes the clock of nodes only, since other
   * processes, such as one that prints the Java version, have no file with an offset.
   */
  private String launcher(Path java) {
    return """
    #!/bin/sh
    if [ -n "$NODE_ID" ]; then
      # without the last one a JVM spins in timed waits
      export LD_PRELOAD=%s FAKETIME_TIMESTAMP_FILE=%s/$NODE_ID FAKETIME_CACHE_DURATION=1 \\
        FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
    fi
    exec %s "$@"
    """
        .formatted(library().orElseThrow(), home, java);
  }

  /** Returns libfaketime, if it is installed. */
  public static Optional<Path> library() {
    return Stream.of(
            "/usr/lib/x86_64-linux-gnu/faketime",
            "/usr/lib/aarch64-linux-gnu/faketime",
            "/usr/lib64/faketime",
            "/usr/local/lib/faketime")
        .map(directory -> Path.of(directory, "libfaketimeMT.so.1"))
        .filter(Files::exists)
        .findFirst();
  }

  Path home() {
    return home;
  }

  /**
   * Sets the clock of a node ahead of the real time, or behind it if the duration is negative. The
   * node notices this within a second.
   */
  public void set(int node, Duration ahead) {
    try {
      Path next = Files.writeString(home.resolve("next"), "%+d\n".formatted(ahead.toSeconds()));
      Files.move(next, home.resolve("node-" + node), ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sets all clocks to the real time. */
  public void reset() {
    ScriptedCluster.NODES.forEach(node -> set(node, Duration.ZERO));
  }

  /**
   * Returns the local time according to the wall clock of a process, which is in the second line of
   * its thread dump.
   */
  static LocalDateTime of(long pid) {
    return LocalDateTime.parse(Processes.threads(pid).get(1), DUMP_TIME);
  }
}
