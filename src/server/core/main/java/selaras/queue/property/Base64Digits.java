package selaras.queue.property;

import java.util.OptionalInt;

/** Recognizes Base64 in bodies of many megabytes, without decoding them. */
public final class Base64Digits {
  /** A table, since the processor mispredicts comparisons with ranges on random data. */
  private static final boolean[] IS_DIGIT = new boolean[128];

  static {
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
        .chars()
        .forEach(it -> IS_DIGIT[it] = true);
  }

  private Base64Digits() {}

  /** Returns how many bytes a text encodes, or empty if it is not padded Base64. */
  public static OptionalInt decodedSize(String text) {
    if (text.length() % 4 != 0) {
      return OptionalInt.empty();
    }
    int digits = text.length() - (text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0);
    for (int at = 0; at < digits; at++) {
      char letter = text.charAt(at);
      if (letter >= IS_DIGIT.length || !IS_DIGIT[letter]) {
        return OptionalInt.empty();
      }
    }
    return OptionalInt.of((int) (digits * 3L / 4));
  }
}
