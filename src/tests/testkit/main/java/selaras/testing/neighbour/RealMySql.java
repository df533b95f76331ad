package selaras.testing.neighbour;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Modules;
import selaras.testing.Ports;
import selaras.testing.Processes;

/**
 * A MySQL or MariaDB server of this machine's installation, with its own directory and a free port.
 * The caller needs the JDBC driver. Closing it deletes its data.
 */
public final class RealMySql implements AutoCloseable {
  private static final Duration START = Duration.ofMinutes(2);

  private final int port = Ports.free(1);
  private final Path program;
  private final Path home;
  private final String url;
  private Process server;

  private RealMySql(Path program, String driver, String options) {
    this.program = program;
    this.home = Directories.fresh(driver).toAbsolutePath();
    this.url = "jdbc:%s://127.0.0.1:%d/shop?user=root%s".formatted(driver, port, options);
  }

  /** Starts a new MariaDB server. Skips the test if MariaDB is missing. */
  public static RealMySql mariaDb() throws IOException {
    Path program = Processes.onPath("mariadbd").orElse(Path.of("/usr/sbin/mariadbd"));
    assumeTrue(Files.isExecutable(program), "MariaDB is not installed");
    RealMySql created = new RealMySql(program, "mariadb", "&sslMode=disable");
    Files.createDirectories(created.home.resolve("data/shop"));
    return created.start("--skip-grant-tables", "--innodb-log-file-size=16M");
  }

  /**
   * Starts a new MySQL server, or the program {@code -Dselaras.mysql}. Skips the test if MySQL is
   * missing.
   */
  public static RealMySql mySql() throws IOException, InterruptedException {
    Optional<Path> program =
        Optional.ofNullable(System.getProperty("selaras.mysql"))
            .map(Path::of)
            .or(() -> Processes.onPath("mysqld"));
    // MariaDB installs a link with this name
    assumeTrue(
        program.isPresent() && !program.get().toRealPath().endsWith("mariadbd"),
        "MySQL is not installed");
    RealMySql created = new RealMySql(program.get(), "mysql", "");
    Path script = Files.writeString(created.home.resolve("init.sql"), "create database shop;\n");
    Processes.output(created.command("--initialize-insecure", "--init-file=" + script), START);
    return created.start("--mysqlx=off", "--skip-log-bin", "--performance-schema=off");
  }

  private ProcessBuilder command(String... options) {
    List<String> line =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--no-defaults",
                "--datadir=" + home.resolve("data"),
                "--user=" + System.getProperty("user.name"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=socket",
                "--innodb-flush-log-at-trx-commit=2"));
    line.addAll(List.of(options));
    return new ProcessBuilder(line).redirectErrorStream(true);
  }

  private RealMySql start(String... options) throws IOException {
    Path log = home.resolve("log");
    server = command(options).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(server::destroyForcibly));
    Eventually.holds(
        () -> program + " has started: " + Modules.read(log),
        START,
        () -> Modules.read(log).contains("ready for connections"));
    return this;
  }

  public String url() {
    return url;
  }

  @Override
  public void close() {
    Processes.kill(server);
    Directories.delete(home);
  }
}
