package selaras.store.redis;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;
import selaras.cluster.Peer;
import selaras.input.ConfigReader;
import selaras.input.Utf8;
import selaras.pem.CaBundle;
import selaras.pem.PemFile;

/**
 * Reads the keys {@code redis.*} of the configuration. An invalid value throws an exception that
 * names its key, and shows the value only if it cannot contain a secret.
 */
public final class RedisSettingsReader extends ConfigReader {
  private static final String URI_KEY = RedisUri.KEY;
  private static final String CLUSTER = "redis.cluster.nodes";
  private static final String SENTINELS = "redis.sentinel.nodes";
  private static final String OWN = "redis.own.address";
  private static final String AUTHORITY = "redis.tls.authority";
  private static final String MASTER = "redis.sentinel.master";
  private static final String MAX_MEMORY = "redis.maxmemory.mb";
  private static final String FILE = ".file";
  private static final String DEFAULT_URI = "redis://127.0.0.1:6379";

  private static final Pattern ADDRESS = Pattern.compile("([^\\s@/]+):([1-9][0-9]{0,4})");

  private final Function<Path, Supplier<CaBundle>> bundles;

  private RedisSettingsReader(
      Function<String, Optional<String>> values, Function<Path, Supplier<CaBundle>> bundles) {
    super(key -> values.apply(key).map(String::strip).filter(value -> !value.isEmpty()));
    this.bundles = bundles;
  }

  /**
   * @param values returns the value of a key, or empty if the key is not set
   */
  public static RedisSettings read(Function<String, Optional<String>> values) {
    return new RedisSettingsReader(values, RedisSettingsReader::readOnce).settings();
  }

  /**
   * @param bundle supplies the content of {@code redis.tls.authority} for each new connection
   */
  public static RedisSettings read(
      Function<String, Optional<String>> values, Supplier<CaBundle> bundle) {
    return new RedisSettingsReader(values, file -> bundle).settings();
  }

  private static Supplier<CaBundle> readOnce(Path authority) {
    var bundle = new CaBundle(PemFile.read(AUTHORITY, authority).certificates());
    return () -> bundle;
  }

  private RedisSettings settings() {
    Optional<RedisUri> uri = uri();
    return new RedisSettings(
        form(uri),
        uri.map(this::loginOf).orElseGet(() -> login("redis.user", "redis.password")),
        tls(uri),
        Duration.ofMillis(number("redis.timeout_ms")),
        number("redis.pool.size"),
        Duration.ofMillis(number("redis.refresh_ms")),
        number("redis.wait_replicas", 0),
        optional(MAX_MEMORY).isPresent() ? (long) number(MAX_MEMORY, 0) << 20 : 0);
  }

  /** Returns the address of a single server, or empty for the other forms. */
  private Optional<RedisUri> uri() {
    List<String> given =
        Stream.of(URI_KEY, CLUSTER, SENTINELS, OWN).filter(k -> optional(k).isPresent()).toList();
    if (given.size() > 1) {
      throw new IllegalArgumentException(
          "only one of %s, %s, %s and %s may be set, but there are %s"
              .formatted(URI_KEY, CLUSTER, SENTINELS, OWN, String.join(" and ", given)));
    }
    if (optional(SENTINELS).isPresent() != optional(MASTER).isPresent()) {
      throw new IllegalArgumentException(SENTINELS + " and " + MASTER + " must be set together");
    }
    return given.isEmpty() || given.get(0).equals(URI_KEY)
        ? Optional.of(RedisUri.parse(optional(URI_KEY).orElse(DEFAULT_URI)))
        : Optional.empty();
  }

  private RedisMode form(Optional<RedisUri> uri) {
    if (uri.isPresent()) {
      return new RedisMode.Standalone(uri.get().address(), uri.get().database());
    }
    if (optional(OWN).isPresent()) {
      return ownServers();
    }
    return optional(CLUSTER).isPresent()
        ? new RedisMode.Cluster(addresses(CLUSTER))
        : new RedisMode.Sentinel(
            addresses(SENTINELS),
            text(MASTER),
            login("redis.sentinel.user", "redis.sentinel.password"));
  }

  private RedisMode ownServers() {
    if (number("redis.wait_replicas", 0) > 0) {
      throw new IllegalArgumentException(
          "redis.wait_replicas may not be set with " + OWN + ", which always waits for a majority");
    }
    Matcher parts = ADDRESS.matcher(text(OWN));
    if (!parts.matches()
        || !Peer.isHost(parts.group(1))
        || Integer.parseInt(parts.group(2)) > 65_535) {
      throw new IllegalArgumentException(
          OWN
              + " must be one host:port, with a port from 1 to 65535, and without redis:// or a password");
    }
    // Redis takes an IPv6 address only without brackets
    String host = parts.group(1).replace("[", "").replace("]", "");
    return new RedisMode.Raft(
        host + ":" + parts.group(2), millis("redis.failover.silence_ms", 400));
  }

  private Set<HostAndPort> addresses(String key) {
    Set<HostAndPort> all = new LinkedHashSet<>();
    Arrays.stream(text(key).split(","))
        .map(address -> address(key, address.strip()))
        .forEach(all::add);
    return all;
  }

  private static HostAndPort address(String key, String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
      throw new IllegalArgumentException(
          key
              + " must be host:port,host:port,..., each with a port from 1 to 65535, and without redis:// or a password");
    }
    return new HostAndPort(parts.group(1), Integer.parseInt(parts.group(2)));
  }

  private RedisCredentials loginOf(RedisUri uri) {
    if (uri.login().isEmpty()) {
      return login("redis.user", "redis.password");
    }
    if (optional("redis.user").isPresent() || password("redis.password").isPresent()) {
      throw new IllegalArgumentException(
          "redis.user and redis.password may not be set when " + URI_KEY + " has a user already");
    }
    return uri.login().get();
  }

  private RedisCredentials login(String userKey, String passwordKey) {
    Optional<String> user = optional(userKey);
    Optional<String> password = password(passwordKey);
    if (user.isPresent() && password.isEmpty()) {
      throw new IllegalArgumentException(userKey + " is set without " + passwordKey);
    }
    return new DefaultRedisCredentials(user.orElse(null), password.orElse(null));
  }

  private Optional<SslOptions> tls(Optional<RedisUri> uri) {
    boolean isOn =
        uri.filter(RedisUri::isTls).isPresent()
            || (optional("redis.tls.enabled").isPresent() && flag("redis.tls.enabled"));
    if (!isOn) {
      return Optional.empty();
    }
    boolean verifiesHost =
        optional("redis.tls.verify_host").isEmpty() || flag("redis.tls.verify_host");
    SslOptions.Builder options =
        SslOptions.builder().sslVerifyMode(verifiesHost ? SslVerifyMode.FULL : SslVerifyMode.CA);
    useStore("redis.tls.truststore", options::truststore);
    file(AUTHORITY).ifPresent(file -> trust(file, options));
    useStore("redis.tls.keystore", options::keystore);
    return Optional.of(opened(options.build()));
  }

  /** Jedis reads certificates only from a key store, which it opens for each connection. */
  private void trust(Path authority, SslOptions.Builder options) {
    if (optional("redis.tls.truststore").isPresent()) {
      throw new IllegalArgumentException(
          AUTHORITY + " and redis.tls.truststore are mutually exclusive");
    }
    Supplier<CaBundle> bundle = bundles.apply(authority);
    options
        .trustStoreType("JKS")
        .truststore(() -> new ByteArrayInputStream(bundle.get().trustStore()), new char[0]);
  }

  /** Opens the stores once, since Jedis would report a wrong one only as a failed connection. */
  private SslOptions opened(SslOptions options) {
    try {
      options.createSslContext();
      return options;
    } catch (IOException | GeneralSecurityException e) {
      String stores =
          Stream.of("redis.tls.truststore", "redis.tls.keystore")
              .filter(key -> optional(key).isPresent())
              .collect(Collectors.joining(" or "));
      throw new IllegalArgumentException(
          stores + " is not a Java key store, or has another password: " + e.getMessage());
    }
  }

  private void useStore(String key, BiConsumer<File, char[]> use) {
    optional(key)
        .map(File::new)
        .ifPresent(file -> {
          if (!file.canRead()) {
            throw new IllegalArgumentException(key + " names no readable file: " + file);
          }
          use.accept(file, password(key + ".password").orElse("").toCharArray());
        });
  }

  /** Returns a password, which may also be the content of a file. */
  private Optional<String> password(String key) {
    Optional<String> password = optional(key);
    Optional<String> file = optional(key + FILE);
    if (password.isPresent() && file.isPresent()) {
      throw new IllegalArgumentException(key + " and " + key + FILE + " exclude each other");
    }
    return password.or(() -> file.map(path -> content(key + FILE, Path.of(path))));
  }

  private static String content(String key, Path file) {
    try {
      String password = Utf8.decode(Files.readAllBytes(file)).strip();
      if (!password.isEmpty()) {
        return password;
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(key + " cannot be read: " + e);
    } catch (Utf8.NotUtf8Exception e) {
      throw new IllegalArgumentException(key + "=" + file + " " + e.getMessage());
    }
    throw new IllegalArgumentException(key + "=" + file + " is empty");
  }
}
