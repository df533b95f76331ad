package selaras.queue;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import selaras.queue.policy.DoesNotFitException;
import selaras.queue.policy.PollWithdrawnException;

/**
 * Named message queues with at-least-once delivery. Each partition of a queue is first in, first
 * out among the messages of one priority. A message that has expired is not delivered.
 *
 * <p>A consumed message is leased, not removed. If it is not acknowledged before the lease ends, it
 * is redelivered before every younger message. After {@link QueueDefinition#maxDeliveries}
 * deliveries it becomes a dead letter instead. In a queue ordered by key, a message is not
 * delivered while an earlier message with its key is neither settled nor dead. An unknown queue
 * appears empty.
 *
 * <p>Thread-safe. Each call is atomic within each partition. Calls with the same request id, on any
 * node, take effect once and return the same response; the refusal to store a message is not
 * remembered.
 *
 * <p>A call does not wait for the calls of other threads. If the store was free, the returned
 * future is already complete. Otherwise a thread for responses completes it, and callbacks may
 * block that thread. The future fails with {@link selaras.store.StoreUnavailableException} within a
 * bounded time if the store does not respond, and with {@link QueueBusyException} if the maximum
 * number of calls is in flight for the queue. Every failure completes the future; no call throws.
 */
public interface WorkQueue {
  /**
   * Stands in the place of a result if a message is acknowledged only because it has been copied
   * elsewhere. A job is then cancelled.
   */
  String MOVED = "moved";

  /** Produces messages, and returns the outcome of each, in order. */
  CompletableFuture<List<ProduceOutcome>> produce(String queue, Produce command);

  /**
   * Returns the first messages that are ready, in order; an empty list if there are none. Fails
   * with {@link QueueBusyException} if there are messages but the maximum number of messages is
   * leased, with {@link DoesNotFitException} if the first one exceeds the reserved bytes, and with
   * {@link PollWithdrawnException} if its poll was withdrawn in the last half minute.
   */
  CompletableFuture<List<Delivery>> consume(String queue, Consume command);

  /**
   * Carries out a command for the message with the given receipt. A receipt stays valid, even after
   * the end of the lease, until the message is redelivered, settled, or becomes a dead letter.
   */
  CompletableFuture<LeaseOutcome> settle(String queue, LeaseCommand command);

  /**
   * Carries out one request for several messages, and returns the outcome of each, in order.
   *
   * @param commands at least one; they differ only in their receipts, and share their request id
   */
  CompletableFuture<List<LeaseOutcome>> settleAll(String queue, List<LeaseCommand> commands);

  /** Returns the messages of a poll to the queue, and tells how many there were. */
  CompletableFuture<Integer> withdraw(String queue, Consume.Withdrawal command);

  /** Acknowledges several messages, and returns the outcome of each, in order. */
  default CompletableFuture<List<LeaseOutcome>> ackAll(
      String queue, List<String> receipts, Optional<String> requestId) {
    return ackAll(queue, receipts, Map.of(), requestId);
  }

  /**
   * Does the same, and gives the jobs among the messages their results.
   *
   * @param results by receipt: JSON in one line, or {@link #MOVED}
   */
  CompletableFuture<List<LeaseOutcome>> ackAll(
      String queue, List<String> receipts, Map<String, String> results, Optional<String> requestId);

  /**
   * Returns queues that have no messages, not even delayed or leased ones. It may miss any of them,
   * but costs far less than a consume call for each.
   */
  default CompletableFuture<Set<String>> emptyAmong(Collection<String> queues) {
    return CompletableFuture.completedFuture(Set.of());
  }

  /** Returns whether the queue had several partitions when it was last seen. Does not block. */
  default boolean isKnownAsPartitioned(String queue) {
    return false;
  }
}
