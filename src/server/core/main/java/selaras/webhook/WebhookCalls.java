package selaras.webhook;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import selaras.lifecycle.NodeState;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.consumer.LongPolls;

/**
 * The webhook calls of this node. A node that stops waits for the calls that have no response yet,
 * as it does for the calls of its clients, and settles their messages. Calls that take longer are
 * abandoned: their messages return to the queue, another node sends them, and this delivery does
 * not count.
 *
 * <p>Thread-safe.
 */
final class WebhookCalls {
  private final NodeState state;
  private final LongPolls longPolls;
  private final Map<Delivery, String> queues = new ConcurrentHashMap<>();
  private final LongAdder accepted = new LongAdder();
  private final LongAdder failed = new LongAdder();

  WebhookCalls(NodeState state, LongPolls longPolls) {
    this.state = state;
    this.longPolls = longPolls;
  }

  /** Registers a call. Returns false if no call may begin, since the node stops. */
  boolean begin(String queue, Delivery delivery) {
    boolean mayBegin = state.enter();
    if (mayBegin) {
      queues.put(delivery, queue);
    }
    return mayBegin;
  }

  /**
   * Removes a call that has ended. Returns false if the call was abandoned before. Otherwise the
   * caller must settle the message, and then call {@link #messageSettled}.
   */
  boolean ended(Delivery delivery, boolean isAccepted) {
    (isAccepted ? accepted : failed).increment();
    return queues.remove(delivery) != null;
  }

  /**
   * Returns the number of calls since this node started that were accepted with a 2xx response, and
   * of those that failed.
   */
  Map<String, Long> counts() {
    return Map.of("accepted", accepted.sum(), "failed", failed.sum());
  }

  /** To be called when the message of a call was settled or could not be settled. */
  void messageSettled() {
    state.leave();
  }

  /**
   * Abandons all calls, and returns their messages to the queues. The future completes when that is
   * done.
   */
  CompletableFuture<Void> abandonAll() {
    List<CompletableFuture<?>> handedBack = new ArrayList<>();
    queues.forEach((delivery, queue) -> {
      if (queues.remove(delivery) != null) {
        var command = new LeaseCommand.HandBack(delivery.receipt().toString(), Optional.empty());
        handedBack.add(longPolls.trySettle(queue, command));
        state.leave();
      }
    });
    return CompletableFuture.allOf(handedBack.toArray(CompletableFuture[]::new));
  }
}
