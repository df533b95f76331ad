package selaras.testing.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Processes;

/**
 * An installed machine whose {@code node} or {@code redis} a test can keep down. The supervisor
 * restarts both at once, so the machine has a {@code java} that waits for as long as a marker file
 * exists. That also holds Redis back, which starts only after its keeper.
 */
final class ControlledMachine {
  private static final Duration EXIT = Duration.ofMinutes(2);
  private static final String JAVA =
      """
      #!/bin/sh
      home=$(dirname "$0")/..
      case "$*" in
        *selaras.launcher.Launcher*) program=node ;;
        *'AofKeeper start'*) program=redis ;;
        *) program=other ;;
      esac
      while [ -e "$home/$program.down" ]; do sleep 0.1; done
      if [ -e "$home/nodes" ]; then CLUSTER_NODES=$(cat "$home/nodes"); fi
      exec "$home/jdk/bin/java" "$@"
      """;

  private final Path javaHome;
  private final Path log;
  private final InstalledMachine machine;

  /** Starts the service, and does not wait for it. */
  ControlledMachine(UnpackedRelease release, Path folder) {
    javaHome = folder.resolve("java");
    log = folder.resolve("service.log");
    machine =
        new InstalledMachine(
            folder,
            release.with(Map.of("JAVA_HOME", "" + javaHome, "SELARAS_LOGS", "" + folder))::selaras);
    try {
      Path java = Files.createDirectories(javaHome.resolve("bin")).resolve("java");
      Files.setPosixFilePermissions(
          Files.writeString(java, JAVA), PosixFilePermissions.fromString("rwxr-xr-x"));
      Path jdk =
          Files.createSymbolicLink(
              javaHome.resolve("jdk"), Path.of(System.getProperty("java.home")));
      Files.copy(jdk.resolve("release"), javaHome.resolve("release"));
      machine.switchOn();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Fails with the log of the service if it or one of its programs has ever exited. */
  void assertNothingHasExited() {
    boolean isRunning = machine.supervisor().isPresent();
    try {
      String text = Files.readString(log);
      if (!isRunning || text.contains("has ended with the status")) {
        throw new AssertionError("selaras run has failed; " + log + " says:\n" + text);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces {@code cluster.nodes} from the node's next start on. */
  void useAddresses(String nodes) {
    write("nodes", nodes);
  }

  /** Ends a program, which stays down until {@link #release}. */
  void end(String program, Consumer<ProcessHandle> how) {
    if (Files.exists(javaHome.resolve(program + ".down"))) {
      return;
    }
    write(program + ".down", "");
    ProcessHandle process =
        Eventually.found(program + " runs", EXIT, () -> machine.process(program));
    how.accept(process);
    Eventually.holds(program + " has exited", EXIT, () -> !process.isAlive());
  }

  void release(String program) {
    Directories.delete(javaHome.resolve(program + ".down"));
  }

  void signalNode(String signal) {
    machine
        .process("node")
        .ifPresent(node ->
            Processes.run(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + node.pid())));
  }

  void switchOff() {
    machine.switchOff();
  }

  private void write(String file, String text) {
    try {
      Files.writeString(javaHome.resolve(file), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
