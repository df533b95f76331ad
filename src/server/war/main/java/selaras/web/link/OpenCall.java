package selaras.web.link;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import selaras.queue.dispatch.ByteWindow;
import selaras.web.http.ClientConnection;

/** A call of a link that has no reply yet. Its client hangs up by cancelling it. Thread-safe. */
final class OpenCall implements ClientConnection {
  private final CompletableFuture<Void> hungUp = new CompletableFuture<>();
  private final CompletableFuture<Void> endOfWait = new CompletableFuture<>();
  private final CompletableFuture<Void> answered = new CompletableFuture<>();
  private final CallNotes notes;
  private final ByteWindow window;

  OpenCall(CallNotes notes, ByteWindow window) {
    this.notes = notes;
    this.window = window;
  }

  @Override
  public ByteWindow window() {
    return window;
  }

  /** Notes that its reply is written, or never will be. */
  void answered() {
    answered.complete(null);
  }

  @Override
  public void afterResponse(Runnable action) {
    answered.thenRun(action);
  }

  @Override
  public Optional<Notes> notes() {
    return Optional.of(notes);
  }

  CallNotes incoming() {
    return notes;
  }

  void endWait() {
    endOfWait.complete(null);
  }

  @Override
  public CompletionStage<Void> endOfWait() {
    return endOfWait;
  }

  void hangUp() {
    hungUp.complete(null);
  }

  @Override
  public boolean isOpen() {
    return !hungUp.isDone();
  }

  @Override
  public boolean isConnected() {
    return isOpen();
  }

  @Override
  public void cancelOnHangup(CompletableFuture<?> answer) {
    hungUp.thenRun(() -> answer.cancel(false));
  }
}
