package selaras.async;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Helpers for futures and their failures. */
public final class Futures {
  private static final int GROUP_SIZE = 100;

  private Futures() {}

  /**
   * Makes a call that returns a future. If the call throws an exception, returns a future that has
   * failed with it.
   */
  public static <T> CompletableFuture<T> begun(Supplier<CompletableFuture<T>> call) {
    try {
      return call.get();
    } catch (RuntimeException | Error e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Blocks until the result is there, or throws the failure of the future. There is no timeout: the
   * creator of the future must bound the time.
   */
  public static <T> T await(CompletableFuture<T> answer) {
    if (!answer.isDone()) {
      CallBatch.current().ifPresent(CallBatch::finishHere); // it may hold the awaited call
    }
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw asUnchecked(causeOf(e));
    }
  }

  /** Returns the results of all futures in their order, when all of them have ended. */
  public static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
        .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
  }

  /**
   * Returns the result of a call that is cancelled when its time is over. For the HTTP client,
   * whose own timeout covers a response only up to its headers.
   */
  public static <T> CompletableFuture<T> within(Duration time, CompletableFuture<T> call) {
    return call.copy()
        .orTimeout(time.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((result, failure) -> call.cancel(true));
  }

  /**
   * Returns the results of a call for each item, in their order. A hundred calls run together, so
   * that they share round trips, and others can pass between them. The stream blocks.
   */
  public static <A, T> Stream<T> inGroups(List<A> items, Function<A, CompletableFuture<T>> call) {
    return IntStream.iterate(0, from -> from < items.size(), from -> from + GROUP_SIZE)
        .mapToObj(from -> items.subList(from, Math.min(from + GROUP_SIZE, items.size())))
        .map(group -> CallBatch.inOneRoundTrip(() -> group.stream().map(call).toList()))
        .flatMap(begun -> begun.stream().map(Futures::await));
  }

  /** Ends a future with a failure, or with the result if the failure is null. */
  public static <T> void end(CompletableFuture<T> future, T result, Throwable failure) {
    if (failure == null) {
      future.complete(result);
    } else {
      future.completeExceptionally(failure);
    }
  }

  /** Returns the original failure, which a chain of futures wraps. */
  public static Throwable causeOf(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  private static RuntimeException asUnchecked(Throwable failure) {
    return switch (failure) {
      case RuntimeException e -> e;
      case Error e -> throw e;
      default -> new CompletionException(failure);
    };
  }
}
