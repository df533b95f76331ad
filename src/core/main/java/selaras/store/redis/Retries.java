package selaras.store.redis;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.store.StaleVersionException;
import selaras.store.StoreUnavailableException;

/**
 * The retries of one idempotent call after transient failures: a connection that was reset, or a
 * Redis that restarts or is still loading.
 *
 * <p>Blocks no thread. A retry starts only within {@link #WINDOW} of the first attempt. With the
 * default timeout of 500 ms, a call to a Redis that hangs fails after about 1 s. The waits for a
 * connection and for a new master can add to that. A call to a Redis that refuses connections fails
 * after 350 ms.
 */
final class Retries<T> {
  private static final Duration WINDOW = Duration.ofMillis(900);
  private static final int[] PAUSES_MILLIS = {50, 100, 200};

  private final Supplier<CompletableFuture<T>> call;
  private final long start;
  private final Executor callbacks;
  private int retries;
  private boolean mayHaveHappened;

  /**
   * @param start when the first attempt began, by {@link System#nanoTime}
   * @param callbacks runs the retries
   */
  Retries(Supplier<CompletableFuture<T>> call, long start, Executor callbacks) {
    this.call = call;
    this.start = start;
    this.callbacks = callbacks;
  }

  /** Retries the call if this failure of the last attempt may be transient. */
  CompletableFuture<T> after(Throwable failure) {
    if (mayHaveHappened && Futures.causeOf(failure) instanceof StaleVersionException stale) {
      // restarting the call under a new id could repeat the effect of the unanswered attempt
      return CompletableFuture.failedFuture(
          new StoreUnavailableException("Redis does not answer", true, stale));
    }
    if (!(Futures.causeOf(failure) instanceof StoreUnavailableException e)) {
      return CompletableFuture.failedFuture(Futures.causeOf(failure));
    }
    mayHaveHappened |= e.mayHaveHappened();
    boolean late = System.nanoTime() - start > WINDOW.toNanos();
    if (late || retries == PAUSES_MILLIS.length) {
      return CompletableFuture.failedFuture(
          new StoreUnavailableException(e.getMessage(), mayHaveHappened, e));
    }
    Executor later =
        CompletableFuture.delayedExecutor(
            PAUSES_MILLIS[retries++], TimeUnit.MILLISECONDS, callbacks);
    return CompletableFuture.supplyAsync(call, later)
        .thenCompose(Function.identity())
        .exceptionallyCompose(this::after);
  }
}
