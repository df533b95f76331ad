package selaras.queue.subscription;

import java.time.Duration;
import java.util.List;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.consumer.ConsumeOutcome;

/**
 * What a grant has brought.
 *
 * @param waited the time from the grant's arrival until just before its messages were leased
 */
public record GrantResult(int pool, long number, Duration waited, List<OfQueue> responses) {
  /** The response of one queue. */
  public sealed interface OfQueue {
    String queue();

    default List<Delivery> deliveries() {
      return List.of();
    }
  }

  /** The queue has ended the call as it would end a long poll. */
  public record Consumed(String queue, Consume command, ConsumeOutcome outcome) implements OfQueue {
    @Override
    public List<Delivery> deliveries() {
      return outcome instanceof ConsumeOutcome.Delivered it ? it.deliveries() : List.of();
    }
  }

  /**
   * The queue was not consumed.
   *
   * @param command null if its terms were refused
   */
  public record Refused(String queue, Consume command, Throwable why) implements OfQueue {}

  public long chars() {
    return responses.stream().mapToLong(it -> Delivery.chars(it.deliveries())).sum();
  }
}
