package selaras.client.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Sends calls to the service. Safe for use by many threads. */
public interface Transport extends AutoCloseable {
  /**
   * Sends a call. Neither blocks nor throws.
   *
   * @return the decision of the cluster, which may be a refusal. Fails with {@link
   *     NoAnswerException} if there is none in time. Cancelling the future cancels the request. Its
   *     callbacks must not block, since other responses may wait for them
   */
  CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts);

  /**
   * Opens a call that stays open on a link, at the node where queue calls go first. Neither blocks
   * nor throws.
   */
  Dialogue open(ApiCall call, Dialogue.Listener listener);

  /**
   * Sends a call once to every node, since only one of them has its subject. Does not block.
   *
   * @return the first success, or else a refusal if all nodes refuse. Otherwise it fails
   */
  default CompletableFuture<Answer> sendToAll(ApiCall call, Duration timeout) {
    return send(call, CallTimeouts.of(timeout));
  }

  /**
   * Subscribes to a stream of events. Does not block.
   *
   * @param call a GET of Server-Sent Events
   * @param listener called by one thread at a time
   */
  EventReader follow(ApiCall call, Consumer<ServerEvent> listener);

  /** Does the same with a listener that is called by the given executor. */
  default EventReader follow(ApiCall call, Consumer<ServerEvent> listener, Executor executor) {
    return follow(call, listener);
  }

  /** Ends all calls and streams. Does not block. */
  @Override
  void close();
}
