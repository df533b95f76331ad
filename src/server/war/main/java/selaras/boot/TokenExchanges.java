package selaras.boot;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import selaras.access.TokenSync;
import selaras.async.Lull;
import selaras.async.Task;

/** Runs this node's {@link TokenSync}. */
final class TokenExchanges {

  /** The wait is short, because locks must keep working while Redis is down. */
  private static final Duration MAX_START_DELAY = Duration.ofSeconds(10);

  private TokenExchanges() {}

  static void start(Parts parts) {
    if (!parts.settings.access.isOpen()) {
      Lull lull = parts.store.lull();
      BooleanSupplier exchange =
          () -> {
            parts.tokenSync.exchange();
            return false;
          };
      lull.repeat(parts.background, Task.TOKENS, Duration.ZERO, Task.TOKENS.pause(), exchange);
      parts.background.repeat(
          Task.TOKEN_FILE,
          () -> {
            if (parts.tokenSync.hasNews()) {
              lull.end();
            }
          });
    }
  }

  /** Delays the first request until this node knows what was revoked while it was down. */
  static void awaitFirst(Parts parts) throws InterruptedException {
    if (!parts.settings.access.isOpen() && !parts.tokenSync.awaitRevocations(MAX_START_DELAY)) {
      System.getLogger(TokenExchanges.class.getName())
          .log(
              System.Logger.Level.INFO,
              "until this node reaches Redis, it knows only the token revocations on its own disk");
    }
  }
}
