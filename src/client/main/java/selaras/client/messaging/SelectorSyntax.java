package selaras.client.messaging;

import selaras.client.http.ApiCall;
import selaras.client.selector.Selector;

/** Checks a selector as a node does, but without a call. */
public final class SelectorSyntax {
  private SelectorSyntax() {}

  /**
   * Checks a selector. Null and a blank text are valid, and choose all messages.
   *
   * @throws IllegalArgumentException with the reason, if a node would refuse it
   */
  public static void check(String selector) {
    try {
      if (isGiven(selector)) {
        Selector.of(selector);
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("\"" + selector + "\" " + e.getMessage(), e);
    }
  }

  /** Checks a selector, and returns what it adds to a query that has other parameters. */
  static String parameter(String selector) {
    check(selector);
    return isGiven(selector) ? "&selector=" + ApiCall.encoded(selector) : "";
  }

  private static boolean isGiven(String selector) {
    return selector != null && !selector.isBlank();
  }
}
