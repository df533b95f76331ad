package selaras.boot;

import java.time.Duration;
import selaras.access.TokenSync;
import selaras.async.RepeatedTask;

/** Runs this node's {@link TokenSync}. */
final class TokenExchanges {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private TokenExchanges() {}

  static void start(Parts parts) {
    if (!parts.settings.access.isOpen()) {
      RepeatedTask.every(
          Duration.ZERO,
          INTERVAL,
          "the comparison of tokens",
          parts.tokenSync::exchange,
          parts.queueTimer);
    }
  }
}
