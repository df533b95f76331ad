package selaras.boot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.access.jwt.JwtTokens;
import selaras.pem.PemFile;

/**
 * A program that checks the settings before the server starts. It reads them, and the files that
 * they name, with the classes of the node, so it has no rules of its own. It opens no connection.
 *
 * <p>MicroProfile Config works only inside the server. This class therefore finds the values in the
 * same order: in the system properties, in the environment, and in the defaults.
 */
public final class SettingsCheck {
  /** The variable in which the script says where each variable stands in {@code selaras.conf}. */
  private static final String PLACES = "SETTING_PLACES";

  /** The launcher reads this key, before the server boots. */
  private static final String AUTHORITIES = "security.authorities.file";

  private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9_]*(\\.[a-z0-9_]+)+");

  /** An escaped character, or an expression of MicroProfile Config with an optional default. */
  private static final Pattern EXPRESSION =
      Pattern.compile("\\\\([${}])|\\$\\{([^:}]*)(?::((?:\\$\\{[^}]*}|[^}])*))?(}|$)");

  private final Properties system;
  private final Map<String, String> environment;
  private final Properties defaults = new Properties();
  private final Set<String> expanding = new LinkedHashSet<>();

  SettingsCheck(Properties system, Map<String, String> environment) throws IOException {
    this.system = system;
    this.environment = environment;
    try (InputStream in =
        SettingsCheck.class.getResourceAsStream("/META-INF/microprofile-config.properties")) {
      defaults.load(in);
    }
  }

  /** Ends with the status 1 and one line of error if a setting is wrong. */
  public static void main(String[] arguments) throws IOException {
    Optional<String> error = new SettingsCheck(System.getProperties(), System.getenv()).error();
    error.ifPresent(text -> System.err.println("error: " + text));
    System.exit(error.isPresent() ? 1 : 0);
  }

  /** Returns the first error, after the places of the keys that it names. */
  Optional<String> error() {
    try {
      Settings settings = new Settings(this::valueOf);
      var _ = new ApiSettings(this::valueOf);
      settings.staticTokens();
      valueOf(AUTHORITIES).ifPresent(it -> PemFile.read(AUTHORITIES, Path.of(it)).certificates());
      settings.jwt.map(JwtTokens::new).ifPresent(JwtTokens::close);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      String cause = String.valueOf(e.getMessage());
      String places =
          KEY.matcher(cause)
              .results()
              .flatMap(key -> placeOf(key.group()))
              .distinct()
              .collect(Collectors.joining(" and "));
      return Optional.of(places.isEmpty() ? cause : places + ": " + cause);
    }
  }

  private Stream<String> placeOf(String key) {
    String start = variable(key).toUpperCase(Locale.ROOT) + " ";
    return environment
        .getOrDefault(PLACES, "")
        .lines()
        .filter(line -> line.startsWith(start) && !system.containsKey(key))
        .map(line -> line.substring(start.length()));
  }

  private Optional<String> valueOf(String key) {
    return Stream.of(
            system.getProperty(key),
            environment.get(key),
            environment.get(variable(key)),
            environment.get(variable(key).toUpperCase(Locale.ROOT)),
            defaults.getProperty(key))
        .filter(value -> value != null && !value.isEmpty())
        .findFirst()
        .map(value -> expanded(key, value))
        .filter(value -> !value.isEmpty());
  }

  private static String variable(String key) {
    return key.replaceAll("[^A-Za-z0-9]", "_");
  }

  private String expanded(String key, String value) {
    if (value.indexOf('\uFFFD') >= 0) {
      throw new IllegalArgumentException(key + " has a letter that is not written in UTF-8");
    }
    if (!expanding.add(key)) {
      throw new IllegalArgumentException(key + " refers to itself");
    }
    String expanded = replaceExpressions(key, value);
    expanding.remove(key);
    return expanded;
  }

  private String replaceExpressions(String key, String text) {
    return EXPRESSION
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(replacement(key, found)));
  }

  /** The server would silently drop an expression without a value, also from a password. */
  private String replacement(String key, MatchResult found) {
    if (found.group(1) != null) {
      return found.group(1);
    }
    // ${ENV=NAME} is Payara's own form of ${NAME}
    return valueOf(found.group(2).replaceFirst("^ENV=", ""))
        .or(() -> Optional.ofNullable(found.group(3)).map(text -> replaceExpressions(key, text)))
        .filter(value -> !found.group(4).isEmpty())
        .orElseThrow(() ->
            new IllegalArgumentException(
                key
                    + " has a ${...} that names neither a setting nor a variable;"
                    + " if it is plain text, put the value in single quotes"));
  }
}
