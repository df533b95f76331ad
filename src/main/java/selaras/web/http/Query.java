package selaras.web.http;

import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import selaras.access.Owner;

/**
 * The query parameters of a request. Each getter returns a valid value, or throws a {@link Problem}
 * with status 400 that names the parameter, as in {@link Body}. Parameters that no getter reads are
 * ignored.
 */
public final class Query {
  private static final int DIGITS_OF_A_LONG = 19;

  private final Map<String, List<String>> parameters;
  private final RequestLimits limits;

  public Query(RequestTarget target, RequestLimits limits) {
    this.parameters = target.query() == null ? Map.of() : parameters(target.query());
    this.limits = limits;
  }

  /** Returns the values by name. The values are not decoded yet. */
  private static Map<String, List<String>> parameters(String query) {
    Map<String, List<String>> all = new HashMap<>();
    for (String parameter : query.split("&")) {
      int equals = parameter.indexOf('=');
      String name = equals < 0 ? parameter : parameter.substring(0, equals);
      String value = equals < 0 ? "" : parameter.substring(equals + 1);
      all.computeIfAbsent(decodeName(name), any -> new ArrayList<>()).add(value);
    }
    return all;
  }

  private static String decodeName(String name) {
    try {
      return URLDecoder.decode(name, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) { // no getter reads a parameter with such a name
      return name;
    }
  }

  public Optional<String> optionalName(String member) {
    return singleValue(member).map(text -> ParameterChecks.check(member, text, limits));
  }

  /** Returns the request id, as {@link Body#requestId} does. */
  public Optional<String> requestId(Owner owner) {
    return owner.scope(optionalName("request_id"));
  }

  /**
   * Returns a number of milliseconds (or a count) from {@code min} to {@code max}, both included.
   */
  public long number(String member, long byDefault, long min, long max) {
    return optionalNumber(member, min, max).orElse(byDefault);
  }

  public OptionalLong optionalNumber(String member, long min, long max) {
    return singleValue(member).stream()
        .mapToLong(text -> ParameterChecks.inRange(member, integer(member, text), min, max))
        .findFirst();
  }

  /** Returns the value, which has to be one of the given words. The words are in lower case. */
  public String choice(String member, String byDefault, String... words) {
    return ParameterChecks.oneOf(member, singleValue(member).orElse(byDefault), words);
  }

  private static BigDecimal integer(String member, String text) {
    String digits = text.startsWith("-") ? text.substring(1) : text;
    if (digits.isEmpty() || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
      throw Problem.badMember(member, "must be an integer");
    }
    // a longer number is out of every range, so its exact value does not matter
    String head = text.substring(0, Math.min(text.length(), 2 * DIGITS_OF_A_LONG));
    return new BigDecimal(head);
  }

  private Optional<String> singleValue(String member) {
    List<String> values = parameters.getOrDefault(member, List.of());
    if (values.size() > 1) {
      throw Problem.badMember(member, "given " + values.size() + " times");
    }
    return values.stream().findFirst().map(value -> ParameterChecks.decode(member, value));
  }
}
