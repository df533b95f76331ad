package selaras.queue.dispatch;

import java.time.Duration;
import java.util.List;
import selaras.access.LimitReached;
import selaras.queue.Consume;
import selaras.queue.Delivery;

/**
 * What a grant has brought.
 *
 * @param waited the time from the grant's arrival until just before its messages were leased
 * @param nextLease if the grant still stands, the number of its first lease that no result covers
 *     yet; 0 if the grant has ended
 * @param reservation the heap of its messages, which the recipient must release
 */
public record GrantResult(
    int pool,
    long number,
    Duration waited,
    int nextLease,
    List<OfQueue> responses,
    ReservedBytes reservation) {
  /** The response of one queue. */
  public sealed interface OfQueue {
    String queue();

    default List<Delivery> deliveries() {
      return List.of();
    }
  }

  /** The messages of a queue in their order, or none if the wait is over. */
  public record Consumed(String queue, Consume command, List<Delivery> deliveries)
      implements OfQueue {}

  /** The queue has not delivered. */
  public record Refused(String queue, Consume command, Throwable why) implements OfQueue {}

  /** There is no place for another consumer to wait on this node. */
  public record OverLimit(String queue, LimitReached limit) implements OfQueue {}

  public long chars() {
    return responses.stream().mapToLong(it -> Delivery.chars(it.deliveries())).sum();
  }
}
