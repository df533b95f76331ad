package selaras.client.config;

import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The values of MicroProfile Config. On a server without it, they are the system properties, and
 * then the environment variables. Thread-safe.
 */
public final class ConfigValues {
  private static final System.Logger LOG = System.getLogger(ConfigValues.class.getName());

  private final Function<String, Optional<String>> values;

  private ConfigValues(Function<String, Optional<String>> values) {
    this.values = values;
  }

  /** Returns the values of the calling thread's application, which any thread can then read. */
  public static ConfigValues ofApplication() {
    try {
      return MicroProfile.read(ConfigProvider.getConfig());
    } catch (LinkageError | IllegalStateException e) { // no API, or no implementation
      return ofProcess(e);
    }
  }

  /** Returns the values that apply to the classes of a loader. */
  public static ConfigValues of(ClassLoader loader) {
    try {
      return MicroProfile.read(ConfigProvider.getConfig(loader));
    } catch (LinkageError | RuntimeException e) { // a server may know only applications' loaders
      return ofProcess(e);
    }
  }

  private static ConfigValues ofProcess(Throwable reason) {
    LOG.log(Level.DEBUG, "the server offers no MicroProfile Config", reason);
    return new ConfigValues(key ->
        Optional.ofNullable(System.getProperty(key))
            .or(() -> variable(key))
            .filter(value -> !value.isBlank()));
  }

  /** Tries the same three names as MicroProfile Config. */
  private static Optional<String> variable(String key) {
    String plain = key.replaceAll("[.-]", "_");
    return Stream.of(key, plain, plain.toUpperCase(Locale.ROOT))
        .flatMap(name -> Stream.ofNullable(System.getenv(name)))
        .findFirst();
  }

  public Optional<String> get(String key) {
    return values.apply(key);
  }

  /** Keeps the API out of the outer class's signatures, which a container may inspect. */
  private static final class MicroProfile {
    static ConfigValues read(Config config) {
      return new ConfigValues(key -> config.getOptionalValue(key, String.class));
    }
  }
}
