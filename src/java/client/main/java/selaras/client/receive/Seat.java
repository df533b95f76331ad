package selaras.client.receive;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A consumer's place in the subscription. It makes one demand at a time. */
public interface Seat {
  void ask(Demand demand);

  /** Returns false while demands become plain consume calls. */
  boolean isSubscribed();

  /** Returns a way for an acknowledgement to carry the next grant, which takes a link. */
  Optional<CreditRide> ride();

  /** Returns whether messages of a standing grant wait for a demand. */
  default boolean hasArrivals() {
    return false;
  }

  /**
   * Ends a standing grant, and returns its messages that no demand has taken. No later demand gets
   * any of them. Takes no lock itself.
   *
   * @param later runs the rest
   */
  default void recall(Executor later) {}

  /**
   * Ends its use. A demand that is still open is answered as usual.
   *
   * @return completed, never with a failure, when nothing is leased for it that it has not taken
   */
  CompletableFuture<?> leave();
}
