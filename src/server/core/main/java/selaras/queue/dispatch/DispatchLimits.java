package selaras.queue.dispatch;

import java.time.Duration;
import selaras.access.Capacity;

/**
 * The limits of one node's dispatcher.
 *
 * @param waitersOfQueue the consumers that may wait for one queue
 * @param waitersOfNode those of all queues together
 * @param poll the interval at which awaited queues are checked, in case a notification was lost
 * @param leaseMax the most messages that are leased for a pool at once
 * @param leaseBytes what one lease reserves while bytes are plentiful
 * @param nodeBytes the node's budget for large leases; small ones have as much again
 */
public record DispatchLimits(
    Capacity waitersOfQueue,
    Capacity waitersOfNode,
    Duration poll,
    int leaseMax,
    long leaseBytes,
    long nodeBytes) {}
