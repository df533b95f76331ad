package selaras.queue.consumer;

import java.time.Duration;
import selaras.access.Capacity;
import selaras.access.PrincipalShare;
import selaras.queue.QueueLimits;
import selaras.queue.dispatch.DispatchLimits;

/**
 * The limits for the consumers that are connected to one node.
 *
 * @param waitMax the longest wait of a long poll
 * @param waitersOfQueue the maximum number of consumers that wait for one queue
 * @param waitersOfNode the maximum number of consumers that wait for all queues together
 * @param poll the interval of the polls of a queue with waiting consumers, in case a notification
 *     was lost
 * @param subscribersMax the maximum number of subscribers that messages are pushed to
 * @param creditMax the maximum number of unacknowledged messages of one subscriber
 */
public record ConsumerLimits(
    Duration waitMax,
    int waitersOfQueue,
    int waitersOfNode,
    Duration poll,
    int subscribersMax,
    int creditMax) {
  /**
   * @param share the share of the waiting consumers that one principal may have
   * @param nodeBytes see {@link DispatchLimits}
   */
  public DispatchLimits ofDispatcher(QueueLimits queues, PrincipalShare share, long nodeBytes) {
    return new DispatchLimits(
        new Capacity("waiters", "for one queue on one node", waitersOfQueue, PrincipalShare.WHOLE),
        Capacity.ofNode("waiters", waitersOfNode, share),
        poll,
        Math.max(creditMax, queues.batchMax()),
        2L * queues.batchBytes(), // a batch ends with the message that reaches its limit
        nodeBytes);
  }
}
