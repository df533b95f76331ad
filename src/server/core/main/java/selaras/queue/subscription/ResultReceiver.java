package selaras.queue.subscription;

import java.time.Duration;

/** The client of a subscription, as its pools see it. No method may block. */
public interface ResultReceiver {
  void accept(GrantResult result);

  /** Returns whether so much is on its way to the client that no more may be leased for now. */
  default boolean isBackedUp() {
    return false;
  }

  /**
   * Returns the wait from which a grant relies on notifications for a queue that is known to be
   * empty. A shorter grant looks, since only that finds a delay or a lease that has just ended.
   */
  default Duration minTrustingWait() {
    return Duration.ofSeconds(2);
  }
}
