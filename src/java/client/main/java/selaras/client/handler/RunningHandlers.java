package selaras.client.handler;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/** The handlers that one worker is running right now. Thread-safe. */
public final class RunningHandlers {
  /** How long a framework's shutdown waits for the handlers that it has interrupted. */
  public static final Duration INTERRUPT_WAIT = Duration.ofSeconds(5);

  private final String queue;
  private final IntSupplier capacity;
  private final Set<HandlerSignal> running = ConcurrentHashMap.newKeySet();
  private volatile boolean isInterrupted;

  /**
   * @param capacity returns how many handlers the worker can run at the same time
   */
  public RunningHandlers(String queue, IntSupplier capacity) {
    this.queue = queue;
    this.capacity = capacity;
  }

  String queue() {
    return queue;
  }

  /** Tracks a handler until its signal is ended. */
  public void add(HandlerSignal handler) {
    running.add(handler);
    handler.returned().thenRun(() -> running.remove(handler));
    if (isInterrupted) {
      handler.raise(StopReason.SHUTDOWN);
    }
  }

  /** Returns whether every slot is taken by a handler that ignores a request to stop. */
  public boolean areAllStuck() {
    int stuck = stuck();
    return stuck > 0 && stuck >= capacity.getAsInt();
  }

  /** Returns the number of handlers that ignore a request to stop. */
  public int stuck() {
    return (int) running.stream().filter(HandlerSignal::isIgnored).count();
  }

  /** Asks all handlers to stop for a shutdown, including those that are just starting. */
  public void interrupt() {
    isInterrupted = true;
    running.forEach(handler -> handler.raise(StopReason.SHUTDOWN));
  }

  void abandon() {
    running.forEach(handler -> handler.raise(StopReason.EXIT));
  }

  public boolean isInterrupted() {
    return isInterrupted;
  }

  /** Returns a future that completes when the handlers that are running now have returned. */
  public CompletableFuture<Void> returned() {
    return CompletableFuture.allOf(
        running.stream().map(HandlerSignal::returned).toArray(CompletableFuture[]::new));
  }
}
