package selaras.web.sns;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** How the attributes of SNS are kept among the opaque ones of a topic or a subscription. */
final class StoredAttributes {
  static final String PREFIX = "sns.attribute.";

  /** The limit of SNS for a policy. It applies to all values, since every publish reads them. */
  private static final int MAX_VALUE_CHARS = 30_720;

  private StoredAttributes() {}

  /**
   * Returns the opaque attributes with some of SNS changed.
   *
   * @param check returns the text to store for a name and a value, which is empty for the default
   */
  static Map<String, String> changed(
      Map<String, String> stored, Map<String, String> changes, BinaryOperator<String> check) {
    Map<String, String> after = new TreeMap<>(stored);
    changes.forEach((name, value) -> {
      if (value.length() > MAX_VALUE_CHARS) {
        throw SnsException.invalid(name + ": can have at most " + MAX_VALUE_CHARS + " characters");
      }
      String checked = check.apply(name, value);
      after.compute(PREFIX + name, (key, before) -> checked.isEmpty() ? null : checked);
    });
    return after;
  }

  /** Returns the attributes of SNS that are set, by their names. */
  static Map<String, String> all(Map<String, String> stored) {
    return withPrefix(PREFIX, stored);
  }

  /** Returns the entries whose keys have a prefix, without that prefix. */
  static Map<String, String> withPrefix(String prefix, Map<String, String> stored) {
    Map<String, String> found = new TreeMap<>();
    stored.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        found.put(key.substring(prefix.length()), value);
      }
    });
    return found;
  }

  /** Returns {@code true} or {@code false} for a text that is one of them in any case. */
  static String flag(String name, String value) {
    String flag = value.toLowerCase(Locale.ROOT);
    if (!flag.equals("true") && !flag.equals("false")) {
      throw SnsException.invalid(name + ": Invalid value [" + value + "]. Must be true or false.");
    }
    return flag;
  }
}
