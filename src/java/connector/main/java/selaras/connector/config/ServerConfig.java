package selaras.connector.config;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import selaras.client.config.ConfigValues;

/**
 * The cluster that the server's configuration names, with the same keys as for the injected client.
 * It applies where the adapter has no properties of its own. Thread-safe.
 */
public final class ServerConfig {
  private static final System.Logger LOG = System.getLogger(ServerConfig.class.getName());
  private static final String LOCAL_NODES =
      "http://127.0.0.1:8001,http://127.0.0.1:8002,http://127.0.0.1:8003";

  private final Optional<String> nodes;
  private final Optional<String> token;
  private final Optional<String> authority;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  public ServerConfig(Function<String, Optional<String>> values) {
    nodes = values.apply("selaras.nodes");
    token = values.apply("selaras.token");
    authority = values.apply("selaras.authority");
  }

  /** Reads MicroProfile Config, or without it, system properties and environment variables. */
  public static ServerConfig read() {
    return new ServerConfig(ConfigValues.of(ServerConfig.class.getClassLoader())::get);
  }

  /** Returns the configured nodes, or else local ones, of which the first call warns. */
  public String nodes() {
    if (nodes.isEmpty() && !hasWarned.getAndSet(true)) {
      LOG.log(
          Level.WARNING,
          "The Selaras resource adapter has no node addresses, and uses "
              + LOCAL_NODES
              + ". Set the system property selaras.nodes or the environment variable"
              + " SELARAS_NODES. The adapter does not read an application's own configuration.");
    }
    return nodes.orElse(LOCAL_NODES);
  }

  /**
   * @param own the adapter's own addresses, if it has any
   */
  public Optional<String> tokenFor(String addresses, Optional<String> own) {
    return token.filter(any -> isMeantFor(addresses, own));
  }

  public Optional<String> authorityFor(String addresses, Optional<String> own) {
    return authority.filter(any -> isMeantFor(addresses, own));
  }

  /** A bean or a pool may name another cluster, which must not see this one's token. */
  private boolean isMeantFor(String addresses, Optional<String> own) {
    return !Collections.disjoint(split(nodes.or(() -> own).orElse(LOCAL_NODES)), split(addresses));
  }

  private static List<String> split(String addresses) {
    return Arrays.stream(addresses.split(",")).map(String::strip).toList();
  }
}
