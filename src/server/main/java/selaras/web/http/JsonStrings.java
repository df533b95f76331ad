package selaras.web.http;

import java.nio.charset.StandardCharsets;

/** Recognizes a string of JSON without parsing it. */
final class JsonStrings {
  private static final String SHORT_ESCAPES = "\"\\bfnrt";

  private JsonStrings() {}

  /** Returns whether a text is one string, with only those escapes that a node writes. */
  static boolean isWritten(String json) {
    int end = json.length() - 1;
    if (end < 1 || json.charAt(0) != '"' || json.charAt(end) != '"' || hasControlCharacter(json)) {
      return false;
    }
    int quote = json.indexOf('"', 1);
    for (int at = json.indexOf('\\'); at >= 0; at = json.indexOf('\\', at + 2)) {
      if (quote < at || SHORT_ESCAPES.indexOf(json.charAt(at + 1)) < 0) {
        return false;
      }
      quote = quote == at + 1 ? json.indexOf('"', at + 2) : quote;
    }
    return quote == end;
  }

  /** The loop has no branch, so that it is compiled to look at many characters at once. */
  private static boolean hasControlCharacter(String text) {
    int signs = 0;
    for (byte letter : text.getBytes(StandardCharsets.ISO_8859_1)) {
      signs |= (letter & 0xFF) - ' ';
    }
    return signs < 0;
  }
}
