package selaras.web.http;

import jakarta.ws.rs.NotFoundException;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Checks for the values in bodies, query strings and paths. A failed check throws a {@link Problem}
 * with status 400 that names the member.
 */
public final class ParameterChecks {
  /** The character that the decoder writes in place of bytes that are not UTF-8. */
  private static final char REPLACEMENT = '\uFFFD';

  private ParameterChecks() {}

  static String check(String member, String value, RequestLimits limits) {
    if (value.isEmpty()) {
      throw Problem.badMember(member, "must not be empty");
    }
    if (value.length() > limits.nameChars()) {
      throw Problem.badMember(
          member, value.length() + " characters; at most " + limits.nameChars());
    }
    for (int i = 0; i < value.length(); i++) {
      if (Character.isISOControl(value.charAt(i))) {
        throw Problem.badMember(member, "must not contain control characters");
      }
    }
    return requireUnicode(member, value);
  }

  /**
   * Rejects text with half of a surrogate pair, since encoding it in UTF-8 would change the text.
   */
  static String requireUnicode(String member, String text) {
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
        throw Problem.badMember(member, "must not contain half of a surrogate pair");
      }
    }
    return text;
  }

  /**
   * Returns the decoded rest of the path after the prefix. Unlike a path parameter of JAX-RS, the
   * result keeps slashes, semicolons and the text after a semicolon.
   */
  public static String afterPath(
      String prefix, String member, RequestTarget target, RequestLimits limits) {
    return between(prefix, "", member, target, limits);
  }

  /**
   * Returns the decoded part of the path between the prefix and the suffix. The path has to end
   * with the suffix.
   */
  public static String between(
      String prefix, String suffix, String member, RequestTarget target, RequestLimits limits) {
    String raw = target.path();
    int at = raw.indexOf(prefix);
    if (at < 0 || !raw.endsWith(suffix)) {
      // JAX-RS also matches paths with matrix parameters or a slash at the end
      throw new NotFoundException();
    }
    String rest = raw.substring(at + prefix.length(), raw.length() - suffix.length());
    // in a path a plus sign does not stand for a space
    return check(member, decode(member, rest.replace("+", "%2B")), limits);
  }

  /**
   * Decodes percent-encoded text. Rejects bytes that are not UTF-8, because the decoder would turn
   * different texts into the same one.
   */
  static String decode(String member, String escaped) {
    try {
      String text = URLDecoder.decode(escaped, StandardCharsets.UTF_8);
      if (text.indexOf(REPLACEMENT) < 0) {
        return text;
      }
    } catch (IllegalArgumentException e) {
      // a percent sign that begins no escape is reported below
    }
    throw Problem.badMember(member, "is not percent-encoded UTF-8");
  }

  public static long inRange(String member, BigDecimal value, long min, long max) {
    if (value.compareTo(BigDecimal.valueOf(min)) < 0
        || value.compareTo(BigDecimal.valueOf(max)) > 0) {
      throw Problem.badMember(member, "must be between " + min + " and " + max);
    }
    return value.longValue();
  }

  static String oneOf(String member, String value, String... words) {
    List<String> allowed = Arrays.asList(words);
    if (!allowed.contains(value)) {
      throw Problem.badMember(member, "must be one of " + allowed);
    }
    return value;
  }
}
