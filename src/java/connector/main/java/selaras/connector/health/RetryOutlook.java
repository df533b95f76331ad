package selaras.connector.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Says what awaits a failed message, without promising a delivery that its expiry will prevent. */
public final class RetryOutlook {
  private RetryOutlook() {}

  public static String of(Optional<Instant> expiry, Instant now) {
    if (expiry.isEmpty()) {
      return "is returned for redelivery";
    }
    long left = Duration.between(now, expiry.get()).toMillis();
    return left > 0
        ? "expires in " + left + " ms, and is retried only until then"
        : "has expired, and is discarded unless its queue has dead_letter_expired";
  }
}
