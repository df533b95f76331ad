package selaras.client.messaging;

import selaras.client.http.Target;
import selaras.selector.Selector;

/** Checks a selector as a node does, but without a call. */
public final class SelectorSyntax {
  /** A node takes 8 KiB for the URL and the headers of a request together. */
  private static final int MAX_PARAMETER_CHARS = 6_000;

  /** A new consumer has its selector checked twice, and a long one takes milliseconds. */
  private static volatile String lastValid = "";

  private SelectorSyntax() {}

  /**
   * Checks a selector, and returns it. Null and a blank text choose all messages, and become empty.
   *
   * @throws IllegalArgumentException with the reason, if a node would refuse it
   */
  public static String check(String selector) {
    if (selector == null || selector.isBlank()) {
      return "";
    }
    try {
      if (!selector.equals(lastValid)) {
        Selector.of(selector);
        lastValid = selector;
      }
      return selector;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("\"" + selector + "\" " + e.getMessage(), e);
    }
  }

  private static boolean fitsUrl(String selector) {
    return selector.length() <= MAX_PARAMETER_CHARS
        && Target.encoded(selector).length() <= MAX_PARAMETER_CHARS;
  }

  /** Checks a selector, and returns it for a query; or an empty text if there is none. */
  static String parameter(String selector) {
    String parameter = check(selector);
    if (!fitsUrl(parameter)) {
      throw new IllegalArgumentException(
          "the selector is too long for a URL: at most "
              + MAX_PARAMETER_CHARS
              + " characters when it is encoded");
    }
    return parameter;
  }
}
