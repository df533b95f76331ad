package selaras.testing.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import selaras.testing.Processes;

/** The service of a folder that {@code selaras init} has written, without systemd. */
public final class InstalledMachine {
  private final Path folder;
  private final Function<String[], ProcessBuilder> command;
  private volatile Process service;

  public InstalledMachine(Path folder) {
    this(folder, ServerProcess::nodeScript);
  }

  /**
   * @param command returns the command {@code selaras} with the given arguments
   */
  public InstalledMachine(Path folder, Function<String[], ProcessBuilder> command) {
    this.command = command;
    this.folder = folder.toAbsolutePath();
  }

  /** Skips the test on a machine without the distribution's Redis. */
  public static void assumeRedisIsInstalled() {
    assumeTrue(Processes.onPath("redis-server").isPresent(), "redis-server is not installed");
  }

  public void switchOn() throws IOException {
    var log = ProcessBuilder.Redirect.appendTo(folder.resolve("service.log").toFile());
    service = selaras("run").redirectErrorStream(true).redirectOutput(log).start();
  }

  /** Returns the command {@code selaras} with the settings of this machine. */
  public ProcessBuilder selaras(String... arguments) {
    ProcessBuilder script = command.apply(arguments);
    script.environment().put("SELARAS_CONF", folder.resolve("selaras.conf").toString());
    script.environment().put("SELARAS_DATA", folder.resolve("data").toString());
    return script;
  }

  /** Returns the process {@code node} or {@code redis}, if it runs. */
  public Optional<ProcessHandle> process(String name) {
    try {
      String pid = Files.readString(folder.resolve("data/" + name + ".pid")).strip();
      // the file is empty for a moment while the supervisor starts the program again
      return pid.isEmpty() ? Optional.empty() : ProcessHandle.of(Long.parseLong(pid));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the process that restarts the node and Redis, if it runs. */
  public Optional<ProcessHandle> supervisor() {
    return Optional.ofNullable(service).filter(Process::isAlive).map(Process::toHandle);
  }

  /** Kills all processes at the same moment. */
  public void switchOff() {
    List<ProcessHandle> programs = service.descendants().toList();
    service.destroyForcibly();
    programs.forEach(ProcessHandle::destroyForcibly);
    Processes.kill(service);
  }
}
