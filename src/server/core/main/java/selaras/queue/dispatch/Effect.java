package selaras.queue.dispatch;

import java.time.Duration;
import java.util.List;
import selaras.queue.Delivery;

/** Something that the rules want done. */
sealed interface Effect
    permits LeaseCall, Effect.Report, Effect.Closed, Effect.HandBack, Effect.Listen {
  /** A result for a pool's recipient. Its claims are released when its messages are written. */
  record Report(
      Pool pool,
      CreditGrant grant,
      Duration waited,
      int nextLease,
      List<GrantResult.OfQueue> responses,
      List<ByteBudget.Claim> claims)
      implements Effect {}

  record Closed(Pool pool) implements Effect {}

  /** Messages to return to their queue, which is held until {@link AwaitedQueues#returned}. */
  record HandBack(String queue, List<Delivery> deliveries) implements Effect {}

  /** Subscribes to the notifications of a queue, or unsubscribes. */
  record Listen(String queue, boolean isWanted) implements Effect {}
}
