package selaras.client.receive;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import selaras.client.http.Answer;

/** A pool of the subscription, which has one grant at a time. Each grant ends in one callback. */
public abstract sealed class CreditHolder permits SoleCredit, SharedCredit {
  final SharedSubscription subscription;
  final int id;
  private long numbers;

  /** The grant that has no result yet, or null. */
  OutgoingGrant open;

  CreditHolder(SharedSubscription subscription) {
    this.subscription = subscription;
    this.id = subscription.poolIds.incrementAndGet();
  }

  long nextNumber() {
    return ++numbers;
  }

  /** Takes the responses to the open grant, by queue. */
  abstract void answered(Map<String, Answer> responses);

  /** Takes a result after which the open grant still stands. */
  void delivered(Answer response, int nextLease) {
    throw new IllegalStateException("a grant stands although it was not to");
  }

  /** Learns that the open grant may have leased messages that will never arrive. */
  abstract void broke();

  /** Learns that the open grant has leased nothing, and that consume calls have to do its work. */
  abstract void unserved(Duration waitAtMost);

  /** Returns a way for an acknowledgement to carry this pool's next grant. */
  public Optional<CreditRide> ride() {
    return subscription.hasLink() ? Optional.of(new CreditRide(this)) : Optional.empty();
  }

  /** Returns whether a server error calls for a withdrawal, which would add to an overload. */
  static boolean mayHaveLeased(Answer error) {
    return !error.string("may_have_been_applied").equals("false");
  }
}
