package selaras.client.cdi;

import jakarta.enterprise.event.Event;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import selaras.client.LostLock;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.config.ConfigValues;
import selaras.units.Units;

/**
 * Creates the client of an application from the properties {@code selaras.nodes}, {@code
 * selaras.token}, {@code selaras.authority}, {@code selaras.name}, {@code selaras.lease}, {@code
 * selaras.timeout} and {@code selaras.cache.local-copies} of its {@link ConfigValues}.
 */
final class ClientFactory {
  static final String MISSING =
      "set selaras.nodes (or the environment variable SELARAS_NODES) to the addresses of the nodes";

  private static final String NODES = "selaras.nodes";
  private static final String LOCAL_COPIES = "selaras.cache.local-copies";

  private ClientFactory() {}

  private static Optional<String> property(String name) {
    return ConfigValues.ofApplication().get(name);
  }

  private static <T> Optional<T> parsed(String name, Function<String, T> parser) {
    try {
      return property(name).map(String::strip).map(parser);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  /** Returns whether the configuration has the addresses of the nodes. */
  static boolean isConfigured() {
    return property(NODES).isPresent();
  }

  /**
   * Connects to the nodes.
   *
   * @param events receives an asynchronous event of the type {@link LostLock} for each lost lock
   */
  static Selaras connect(Event<Object> events) {
    String nodes = property(NODES).orElseThrow(() -> new IllegalStateException(MISSING));
    Event<LostLock> losses = events.select(LostLock.class);
    Options options = Options.defaults().withOnLost(losses::fireAsync);
    options = property("selaras.name").map(options::withName).orElse(options);
    if (property("selaras.token").isPresent()) {
      ConfigValues config = ConfigValues.ofApplication();
      options = options.withToken(() -> config.get("selaras.token").orElseThrow());
    }
    options =
        property("selaras.authority").map(Path::of).map(options::withAuthority).orElse(options);
    options = parsed("selaras.lease", Units::duration).map(options::withLease).orElse(options);
    options = parsed("selaras.timeout", Units::duration).map(options::withTimeout).orElse(options);
    options = options.withLocalCache(parsed(LOCAL_COPIES, Integer::valueOf).orElse(0));
    return Selaras.connect(nodes, options);
  }
}
