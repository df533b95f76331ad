package selaras.client.receive;

import java.util.Optional;

/** A consumer's place in the subscription. It makes one demand at a time. */
public interface Seat {
  void ask(Demand demand);

  /** Returns false while demands become plain consume calls. */
  boolean isSubscribed();

  /** Returns a way for an acknowledgement to carry the next grant, which takes a link. */
  Optional<CreditRide> ride();

  /** Ends its use. A demand that is still open is answered as usual. */
  void leave();
}
