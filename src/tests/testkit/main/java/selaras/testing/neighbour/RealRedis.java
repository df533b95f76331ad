package selaras.testing.neighbour;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import selaras.testing.Directories;
import selaras.testing.Ports;

/**
 * A real Redis server on a free port. Its files are in a temporary directory, which is deleted when
 * it is closed. It can be killed and then started again on the same port with the same files.
 */
public final class RealRedis implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

  private final int port;
  private final Path directory;
  private final List<String> program;
  private final List<String> options;
  private Process process;

  private RealRedis(Function<Path, List<String>> options) {
    this(List.of(binary().toString()), options);
  }

  private RealRedis(List<String> program, Function<Path, List<String>> options) {
    this.program = program;
    this.port = Ports.free(1);
    try {
      this.directory = Files.createTempDirectory("selaras-redis");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.options = options.apply(directory);
    start();
  }

  /** Starts a server that keeps its data in memory only. */
  public static RealRedis inMemory() {
    return with();
  }

  /**
   * Starts a server that writes each change to disk before it responds ({@code appendfsync
   * always}).
   */
  public static RealRedis durable() {
    return with("--appendonly", "yes", "--appendfsync", "always");
  }

  /** Starts a server with the settings that the nodes need to choose its role. */
  public static RealRedis sealed() {
    return sealed(List.of(binary().toString()));
  }

  /** Does the same with this command in the place of the usual server. */
  public static RealRedis sealed(List<String> program) {
    return new RealRedis(
        program,
        directory ->
            List.of("" + Path.of("payara/redis.conf").toAbsolutePath(), "--dir", "" + directory));
  }

  /** Starts a server with the data of a dump file. Later changes are kept in memory only. */
  public static RealRedis holding(byte[] dump) {
    return new RealRedis(directory -> {
      try {
        Files.write(directory.resolve("dump.rdb"), dump);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return List.of("--dir", directory.toString(), "--save", "");
    });
  }

  /** Starts a server that keeps its data in memory, with additional options. */
  public static RealRedis with(String... options) {
    return new RealRedis(directory ->
        Stream.concat(
                Stream.of("--dir", directory.toString(), "--save", ""), Arrays.stream(options))
            .toList());
  }

  /**
   * Starts a sentinel with these lines in its configuration file. The sentinel adds its own state
   * to the file.
   */
  public static RealRedis sentinel(String... lines) {
    return new RealRedis(directory -> {
      Path file = directory.resolve("sentinel.conf");
      try {
        Files.write(file, List.of(lines));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return List.of(file.toString(), "--sentinel");
    });
  }

  public int port() {
    return port;
  }

  public URI uri() {
    return URI.create("redis://127.0.0.1:" + port);
  }

  /** Starts the server, also again after {@link #kill()}, and waits until it responds. */
  public void start() {
    startWith();
  }

  /** Does the same with more options, which hold until the next start. */
  public void startWith(String... more) {
    List<String> command = new ArrayList<>(program);
    command.addAll(options);
    command.addAll(List.of(more));
    command.addAll(List.of("--port", Integer.toString(port), "--bind", "127.0.0.1"));
    try {
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    awaitAnswer();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /**
   * Returns how many times a command was called since the server was started, including calls by
   * scripts.
   */
  public long calls(String command) {
    String name = "cmdstat_" + command + ":";
    try (Jedis own = new Jedis("127.0.0.1", port)) {
      return own.info("commandstats")
          .lines()
          .filter(line -> line.startsWith(name))
          .mapToLong(line -> Long.parseLong(line.replaceAll(".*:calls=(\\d+),.*", "$1")))
          .sum();
    }
  }

  /**
   * Makes the server refuse all commands that could use more memory, as a server does that has
   * reached its {@code maxmemory}.
   */
  public void fill() {
    try (Jedis own = new Jedis("127.0.0.1", port)) {
      own.configSet("maxmemory", "1");
    }
  }

  /** Kills the process (SIGKILL) and waits until it has ended. */
  public void kill() {
    process.destroyForcibly();
    try {
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        throw new IllegalStateException("redis-server does not end, pid " + process.pid());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Deletes the append-only files of a server that does not run. */
  public void emptyDisk() {
    Directories.delete(directory.resolve("appendonlydir"));
  }

  /** Suspends the process (SIGSTOP): its connections stay open, but it does not respond. */
  public void pause() {
    signal("-STOP");
  }

  /** Resumes the process (SIGCONT) after {@link #pause()}. */
  public void resume() {
    signal("-CONT");
  }

  @Override
  public void close() {
    kill();
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void signal(String name) {
    try {
      new ProcessBuilder("kill", name, Long.toString(process.pid())).start().waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void awaitAnswer() {
    long end = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!answers()) {
      if (!process.isAlive() || System.nanoTime() > end) {
        throw new IllegalStateException("redis-server did not start; see " + directory + "/log");
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  /**
   * Returns whether the server responds to PING with +PONG or asks for a password (-NOAUTH). It
   * does neither while it loads its data.
   */
  private boolean answers() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 100);
      socket.setSoTimeout(100);
      socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
      String answer = new String(socket.getInputStream().readNBytes(5), US_ASCII);
      return answer.equals("+PONG") || answer.equals("-NOAU");
    } catch (IOException notYet) {
      return false;
    }
  }

  /**
   * Returns the redis-server binary for this platform, which Maven unpacks before the tests. The
   * system property {@code selaras.redis.server} replaces it with another one, for example to test
   * another version.
   */
  public static Path binary() {
    String other = System.getProperty("selaras.redis.server", "");
    if (!other.isEmpty()) {
      return Path.of(other);
    }
    String os = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String arch = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
    String name =
        "redis-server-7.0.15-"
            + (os.contains("mac") ? "darwin" : "linux")
            + (arch.equals("aarch64") || arch.equals("arm64") ? "-arm64" : "-amd64");
    return Path.of("target", "run", name).toAbsolutePath();
  }
}
