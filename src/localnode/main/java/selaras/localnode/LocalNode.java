package selaras.localnode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.client.Options;
import selaras.client.Selaras;

/**
 * A node with a Redis of its own on free ports of this machine, for integration tests:
 *
 * <pre>{@code
 * try (LocalNode node = LocalNode.start();
 *     Selaras selaras = node.connect()) {
 *   new Billing(selaras).pay(invoice);
 * }
 * }</pre>
 *
 * <p>A node takes ten to twenty seconds to start, so tests should share one. A node that is not
 * closed ends with the JVM, even if the JVM is killed. The data of the node is deleted when it
 * ends.
 */
public final class LocalNode implements AutoCloseable {
  private static final Duration LONGEST_START = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final int NEEDED_JAVA = 21;

  /** The server logs this, for example if a setting is invalid, and then runs without the node. */
  private static final String FAILED_DEPLOYMENT = "Exception while loading the app";

  private final NodeFiles files = new NodeFiles();
  private final int port;
  private final WatchedProcess redis;
  private final WatchedProcess node;

  private LocalNode(Path java, Map<String, String> settings) {
    List<Integer> ports = FreePorts.some(3);
    port = ports.get(0);
    redis = new WatchedProcess(files.home(), "redis.log", redisCommand(ports.get(2)));
    node =
        new WatchedProcess(
            files.home(), "node.log", nodeCommand(java, ports.get(1), ports.get(2), settings));
  }

  /** Starts a node and blocks until it is ready. */
  public static LocalNode start() {
    return start(Map.of());
  }

  /**
   * Starts a node with settings other than the defaults, and blocks until it is ready.
   *
   * @param settings values for keys of {@code microprofile-config.properties}, for example {@code
   *     lock.lease.default_ms}
   */
  public static LocalNode start(Map<String, String> settings) {
    LocalNode node = new LocalNode(java(), settings);
    try {
      node.awaitReady();
      return node;
    } catch (RuntimeException | Error e) {
      node.close();
      throw e;
    }
  }

  /**
   * Returns the Java executable in the directory of the system property, or that of this JVM if the
   * property is not set.
   */
  private static Path java() {
    Optional<String> other = Optional.ofNullable(System.getProperty("selaras.java.home"));
    int version = Runtime.version().feature();
    if (other.isEmpty() && version < NEEDED_JAVA) {
      throw new IllegalStateException(
          "a node needs Java %d, and this is %d: name another with -Dselaras.java.home=<directory>"
              .formatted(NEEDED_JAVA, version));
    }
    return Path.of(other.orElse(System.getProperty("java.home")), "bin", "java");
  }

  private List<String> redisCommand(int redisPort) {
    String server = files.redisServer().toString();
    return List.of(server, "--port", "" + redisPort, "--bind", "127.0.0.1", "--save", "");
  }

  private List<String> nodeCommand(
      Path java, int raftPort, int redisPort, Map<String, String> settings) {
    Path home = files.home();
    List<String> command = new ArrayList<>(List.of(java.toString(), "@payara/jvm.options"));
    command.add("-XX:TieredStopAtLevel=1");
    command.add("-Djava.io.tmpdir=" + home);
    command.add("-Dnode.id=node-1");
    command.add("-Dnode.port=" + port);
    command.add("-Dcluster.nodes=node-1=127.0.0.1:" + port + ":" + raftPort);
    command.add("-Draft.dir=" + home.resolve("raft"));
    command.add("-Dredis.uri=redis://127.0.0.1:" + redisPort);
    settings.forEach((key, value) -> command.add("-D" + key + "=" + value));
    command.addAll(List.of("-jar", files.server().toString(), "--port", "" + port));
    command.addAll(List.of("--logproperties", "payara/logging.properties"));
    command.addAll(List.of("--prebootcommandfile", "payara/preboot.asadmin"));
    command.addAll(List.of("--postdeploycommandfile", "payara/postdeploy.asadmin"));
    command.addAll(List.of("--deploy", "selaras.war", "--contextroot", "/"));
    return command;
  }

  private void awaitReady() {
    HttpClient http = HttpClient.newHttpClient();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address() + "/health/ready"))
            .timeout(Duration.ofSeconds(5))
            .build();
    long end = System.nanoTime() + LONGEST_START.toNanos();
    while (!isReady(http, request)) {
      node.causeOfFailure(FAILED_DEPLOYMENT)
          .ifPresent(
              cause -> {
                throw new IllegalStateException("the node did not start: " + cause);
              });
      if (!node.isAlive() || !redis.isAlive() || System.nanoTime() > end) {
        throw new IllegalStateException(
            "the node did not start:\n" + node.endOfLog() + "\n" + redis.endOfLog());
      }
      sleep();
    }
  }

  private static void sleep() {
    try {
      Thread.sleep(PAUSE.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the node started", e);
    }
  }

  private static boolean isReady(HttpClient http, HttpRequest request) {
    try {
      return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the node started", e);
    }
  }

  /** Returns the base address of the API, like {@code http://127.0.0.1:12345}. */
  public String address() {
    return "http://127.0.0.1:" + port;
  }

  /** Returns a new client of this node. */
  public Selaras connect() {
    return Selaras.connect(address());
  }

  /** Returns a new client of this node with the given options. */
  public Selaras connect(Options options) {
    return Selaras.connect(address(), options);
  }

  /** Stops the node and its Redis, and deletes their data. */
  @Override
  public void close() {
    node.close();
    redis.close();
    files.close();
  }
}
