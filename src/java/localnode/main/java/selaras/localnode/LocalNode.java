package selaras.localnode;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.devnode.DevNode;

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
  private final DevNode node;

  private LocalNode(DevNode node) {
    this.node = node;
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
    var programs = new ClassPathPrograms(java(), settings);
    return new LocalNode(
        DevNode.start(programs, DevNode.ANY_PORT, Optional.empty(), DevNode.START_TIMEOUT));
  }

  /**
   * Returns the Java executable in the directory of the system property, or that of this JVM if the
   * property is not set.
   */
  private static Path java() {
    String home = System.getProperty("selaras.java.home", System.getProperty("java.home"));
    return Path.of(home, "bin", "java");
  }

  /** Returns the base address of the API, like {@code http://127.0.0.1:12345}. */
  public String address() {
    return node.address();
  }

  /** Returns a new client of this node. As a Spring bean, it uses the application's JSON format. */
  public Selaras connect() {
    return connect(Options.ofTestClient());
  }

  /** Returns a new client of this node with the given options. */
  public Selaras connect(Options options) {
    return Selaras.connect(address(), options);
  }

  /** Stops the node and its Redis, and deletes their data. */
  @Override
  public void close() {
    node.close();
  }
}
