package selaras.connector;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import selaras.testing.Directories;
import selaras.testing.Processes;

/** An application server that Maven has unpacked, with its own files and its process. */
final class InstalledServer implements AutoCloseable {
  private final Path installation;
  private final Path home;
  private final Path javaHome;
  private final String nodes;
  private Process process;

  /**
   * Creates an empty directory for the files of a server.
   *
   * @param name Maven passes the server's directory in the property {@code selaras.NAME}
   * @param nodes the addresses that the adapter and the injected client call
   */
  InstalledServer(String name, Path javaHome, String nodes) throws IOException {
    String unpacked = System.getProperty("selaras." + name);
    this.installation = Path.of("target", "servers", unpacked).toAbsolutePath();
    this.home = Directories.own(name);
    this.javaHome = javaHome;
    this.nodes = nodes;
    Directories.delete(home);
    Files.createDirectories(home);
  }

  /** Returns the path of a program in the installation's {@code bin}. */
  String bin(String program) {
    return installation.resolve("bin").resolve(program).toString();
  }

  Path home() {
    return home;
  }

  Path log() {
    return home.resolve("output");
  }

  /** Copies a directory into the home, so that the server leaves its installation unchanged. */
  void copy(String installed, String own) throws IOException {
    Path source = installation.resolve(installed);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, home.resolve(own).resolve(source.relativize(file)));
      }
    }
  }

  /** Returns a program of the server, which runs in its home directory. */
  ProcessBuilder program(String... line) {
    ProcessBuilder program = new ProcessBuilder(line).directory(home.toFile());
    program.environment().put("JAVA_HOME", javaHome.toString());
    program.environment().put("AS_JAVA", javaHome.toString());
    program.environment().put("SELARAS_NODES", nodes);
    return program;
  }

  /** Starts the server, and does not wait for it. */
  void start(String... line) {
    var output = ProcessBuilder.Redirect.appendTo(log().toFile());
    try {
      process = program(line).redirectErrorStream(true).redirectOutput(output).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the process and those that it has started, since the server is a child of a script. */
  void kill() {
    if (process != null) {
      List<ProcessHandle> children = process.descendants().toList();
      Processes.kill(process);
      children.forEach(ProcessHandle::destroyForcibly);
      children.forEach(child -> child.onExit().join());
    }
  }

  @Override
  public void close() {
    kill();
  }
}
