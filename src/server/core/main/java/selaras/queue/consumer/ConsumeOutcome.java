package selaras.queue.consumer;

import java.util.List;
import java.util.concurrent.CompletionException;
import selaras.access.LimitReached;
import selaras.queue.Delivery;
import selaras.queue.dispatch.GrantResult;
import selaras.queue.dispatch.ReservedBytes;

/** The result of a long poll. */
public sealed interface ConsumeOutcome {
  /**
   * The messages, in order; empty if the wait has timed out.
   *
   * @param reservation must be released when they are written, or no longer needed
   */
  record Delivered(List<Delivery> deliveries, ReservedBytes reservation) implements ConsumeOutcome {
    public static final Delivered NOTHING = new Delivered(List.of(), ReservedBytes.NONE);
  }

  /** Refused: there is no room for another consumer to wait on this node. */
  record OverLimit(LimitReached limit) implements ConsumeOutcome {}

  /** Ended without a message, since this node stops. The consumer can continue at another node. */
  record NodeStops() implements ConsumeOutcome {}

  /** Returns the outcome for a pool of one queue, or throws why the queue has refused. */
  static ConsumeOutcome of(GrantResult result) {
    return switch (result.responses().getFirst()) {
      case GrantResult.Consumed it -> new Delivered(it.deliveries(), result.reservation());
      case GrantResult.OverLimit it -> new OverLimit(it.limit());
      case GrantResult.Refused it ->
          throw it.why() instanceof RuntimeException why ? why : new CompletionException(it.why());
    };
  }
}
