package selaras.testing.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import selaras.testing.Processes;

/** Runs {@code payara/cluster.sh} for one cluster that has its own state directory. */
final class ClusterScript {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** The script itself allows ten minutes to start a node, and ten to write the class archive. */
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(21);

  private final Path home;
  private final Consumer<Map<String, String>> settings;

  /**
   * @param home the state directory
   * @param settings adds variables to the environment of each run of the script
   */
  ClusterScript(Path home, Consumer<Map<String, String>> settings) {
    this.home = home;
    this.settings = settings;
  }

  /**
   * Runs a command of the script. Throws an exception with the output of the script if it fails.
   */
  void run(String... command) {
    String words = String.join(" ", command);
    long begin = System.nanoTime();
    Optional<String> failure = attempt(command);
    System.out.printf("cluster: %s took %.1f s%n", words, (System.nanoTime() - begin) / 1e9);
    if (failure.isPresent()) {
      throw new IllegalStateException(words + ": " + failure.get());
    }
  }

  /** Runs a command of the script. Returns the output of the script if it fails, else nothing. */
  Optional<String> attempt(String... command) {
    List<String> line = new ArrayList<>(List.of("payara/cluster.sh"));
    line.addAll(List.of(command));
    Duration timeout = line.contains("install") ? INSTALL_TIMEOUT : TIMEOUT;
    try {
      Path output = Files.createTempFile("cluster-", ".out");
      try {
        Process process = builder(line, output).start();
        if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
          process.destroy();
          return Optional.of("no end within " + timeout);
        }
        return process.exitValue() == 0
            ? Optional.empty()
            : Optional.of(Files.readString(output).strip());
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private ProcessBuilder builder(List<String> line, Path output) {
    ProcessBuilder builder =
        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile());
    Map<String, String> environment = builder.environment();
    List.of("REDIS_URI", "CLUSTER_NODES", "NODE_ID", "NODE_PORT").forEach(environment::remove);
    environment.put("SELARAS_HOME", home.toString());
    environment.put("SELARAS_BUILD", "no");
    environment.put("SELARAS_RECORD", "no");
    environment.put("UP_SECONDS", "" + (TIMEOUT.toSeconds() - 60));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JAVA_OPTS", String.join(" ", Processes.jvmOptions()));
    settings.accept(environment);
    return builder;
  }
}
