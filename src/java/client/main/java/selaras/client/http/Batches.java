package selaras.client.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends calls with several entries. Each entry has its own waiter, who must get an outcome. */
public final class Batches {
  private Batches() {}

  /**
   * Makes a call, and never throws.
   *
   * @return a response that has a {@linkplain Answer#part part} for each entry. It fails if the
   *     call fails or throws, or if a part cannot be read. Cancelling it cancels the call
   */
  public static CompletableFuture<Answer> send(
      int entries, Supplier<CompletableFuture<Answer>> call) {
    CompletableFuture<Answer> checked = new CompletableFuture<>();
    try {
      CompletableFuture<Answer> sent = call.get();
      checked.whenComplete((answer, failure) -> {
        if (checked.isCancelled()) {
          sent.cancel(true);
        }
      });
      sent.whenComplete((answer, failure) -> {
        if (failure == null) {
          completeIfWhole(checked, answer, entries);
        } else {
          checked.completeExceptionally(failure);
        }
      });
    } catch (RuntimeException | Error e) {
      checked.completeExceptionally(failure(e, entries));
    }
    return checked;
  }

  private static void completeIfWhole(
      CompletableFuture<Answer> checked, Answer answer, int entries) {
    try {
      for (int i = 0; i < entries; i++) {
        answer.part(i);
      }
      checked.complete(answer);
    } catch (RuntimeException | Error e) {
      checked.completeExceptionally(failure(e, entries));
    }
  }

  private static NoAnswerException failure(Throwable thrown, int entries) {
    return NoAnswerException.after(thrown, "a batch of " + entries);
  }
}
