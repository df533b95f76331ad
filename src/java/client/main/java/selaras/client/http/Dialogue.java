package selaras.client.http;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.link.NoLinkException;
import selaras.link.PushedMessage;

/**
 * A call that stays open on a link while both sides send notes. It goes to one node and is never
 * retried. No method blocks. Safe for use by many threads.
 */
public interface Dialogue {
  /** Receives the node's notes. */
  interface Listener {
    /**
     * Runs on the thread that reads all responses, so it must not block.
     *
     * @param pushed the messages that were pushed since the previous note
     */
    void heard(String json, List<PushedMessage> pushed);
  }

  /**
   * Returns the node's reply, whatever its status. Fails with {@link NoAnswerException} or {@link
   * NoLinkException}, possibly before {@link Transport#open} has returned. Cancelling it cancels
   * the call. Its callbacks must not block.
   */
  CompletableFuture<Answer> end();

  /** Sends a note. Notes keep their order, even while the link is still opening. */
  void say(String json);

  /** Asks the node to reply now. */
  void endWait();

  /**
   * Returns whether a new dialogue would use the same node and link, or this one is still waiting
   * for its link. Call it regularly, since that keeps the client's knowledge of the roles fresh.
   */
  boolean isAtBestNode();

  /**
   * Returns when anything last arrived on the link, by {@link System#nanoTime}. While the link is
   * still opening, which has a timeout of its own, that is now.
   */
  long lastHeardNanos();

  /** Cancels the call because the node is silent, which counts against the node and its link. */
  void abandon(String why);

  /** Reports a server error inside a note, which counts against the node. */
  void nodeFailed(String why);
}
