package selaras.client.receive;

import java.util.Set;
import java.util.concurrent.CompletionException;
import selaras.client.http.Answer;
import selaras.client.http.Dialogue;
import selaras.client.http.NoAnswerException;

/** How a subscription has ended, which decides what becomes of the grants without a result. */
enum Ending {
  /** They have leased nothing, and can be sent again at once. */
  CLEAN,

  /** They have leased nothing, but another subscription may fail in the same way. */
  REFUSED,

  /** They may have leased messages. */
  BROKEN,

  /** They have to go over HTTP. */
  NO_LINK,

  /** The node or a gateway does not take subscriptions, or none of this size. */
  NOT_OFFERED;

  private static final Set<Integer> LASTING_REFUSALS = Set.of(400, 404, 405, 413);

  /**
   * @param reply null after a failure
   * @param wasHeard whether the node had begun to serve it
   */
  static Ending of(Answer reply, Throwable failure, boolean wasHeard) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof Dialogue.Unsupported it) {
      return it.reason() == Dialogue.Unsupported.Reason.NO_LINK ? NO_LINK : NOT_OFFERED;
    } else if (reply == null) {
      return cause instanceof NoAnswerException it && !it.mayHaveBeenApplied() ? REFUSED : BROKEN;
    } else if (reply.isSuccess()) {
      return CLEAN;
    } else if (wasHeard) {
      return BROKEN;
    } else if (LASTING_REFUSALS.contains(reply.status())) {
      return NOT_OFFERED;
    }
    return reply.status() >= 500 && !reply.isProblem("node-stops") ? BROKEN : REFUSED;
  }
}
