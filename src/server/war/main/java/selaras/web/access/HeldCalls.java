package selaras.web.access;

import java.util.regex.Pattern;
import selaras.web.http.Call;

/**
 * The calls by which callers keep or give back what they hold: locks, sessions, messages and
 * prepared transactions. If they were refused for their rate, a caller that sends too many other
 * calls would lose its locks and messages, and what it does not give back would stay blocked.
 */
final class HeldCalls {
  /** The actions of Amazon SQS that do the same. */
  private static final Pattern SQS_ACTIONS =
      Pattern.compile("(DeleteMessage|ChangeMessageVisibility)(Batch)?");

  private static final String SQS_TARGET = "AmazonSQS.";

  private HeldCalls() {}

  static boolean contain(Call call) {
    if (call.path().equals("/")) {
      String action = call.request().getHeader(SqsCalls.TARGET);
      return action != null
          && action.startsWith(SQS_TARGET)
          && containSqs(action.substring(SQS_TARGET.length()));
    }
    return call.priority().finishesWork();
  }

  static boolean containSqs(String action) {
    return SQS_ACTIONS.matcher(action).matches();
  }
}
