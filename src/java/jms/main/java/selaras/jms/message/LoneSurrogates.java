package selaras.jms.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;

/**
 * Carries halves of surrogate pairs, which a Java string can have but UTF-8 cannot. Each becomes
 * U+FFFD and four hexadecimal digits, and so does U+FFFD itself.
 */
final class LoneSurrogates {
  private static final char MARK = '\uFFFD';
  private static final int DIGITS = 4;

  private LoneSurrogates() {}

  /** The JDK encodes, decodes and compares a text faster than a loop looks at its characters. */
  static boolean areIn(String text) {
    return !new String(text.getBytes(UTF_8), UTF_8).equals(text);
  }

  static String escape(String text) {
    StringBuilder escaped = new StringBuilder(text.length() + DIGITS);
    text.codePoints()
        .forEach(c -> {
          if (c == MARK || Character.getType(c) == Character.SURROGATE) {
            escaped.append(MARK).append(HexFormat.of().toHexDigits((char) c));
          } else {
            escaped.appendCodePoint(c);
          }
        });
    return escaped.toString();
  }

  /** Reverses {@link #escape}. A mark without its digits stays as it is. */
  static String unescape(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == MARK && hasDigitsAt(text, i + 1)) {
        plain.append((char) HexFormat.fromHexDigits(text, i + 1, i + 1 + DIGITS));
        i += DIGITS;
      } else {
        plain.append(text.charAt(i));
      }
    }
    return plain.toString();
  }

  private static boolean hasDigitsAt(String text, int start) {
    return start + DIGITS <= text.length()
        && text.substring(start, start + DIGITS).chars().allMatch(HexFormat::isHexDigit);
  }
}
