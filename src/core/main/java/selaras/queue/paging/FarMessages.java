package selaras.queue.paging;

import java.util.concurrent.CompletableFuture;
import selaras.async.Futures;
import selaras.store.StoreUnavailableException;

/** Tells a caller why a script has refused to take a message from the middle of a huge backlog. */
public final class FarMessages {
  private FarMessages() {}

  public static <T> CompletableFuture<T> explained(CompletableFuture<T> call) {
    return call.exceptionallyCompose(
        failure ->
            CompletableFuture.failedFuture(
                String.valueOf(Futures.causeOf(failure).getMessage()).startsWith("TOO_FAR")
                    ? new StoreUnavailableException(
                        "the message is over five million messages away from both ends of its"
                            + " partition, and can be taken when those before it have gone",
                        false,
                        null)
                    : failure));
  }
}
