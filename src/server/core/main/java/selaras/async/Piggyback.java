package selaras.async;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets background calls share the round trip of the next send, much like TCP's delayed
 * acknowledgements. A round trip of their own would make that send wait for its disk syncs.
 *
 * <p>A call is held only while sends follow each other closely, which means within twice the time
 * that a send takes, and at most {@link #MAX_INTERVAL}. Once the next send is overdue, the held
 * calls go without it. Thread-safe.
 */
public final class Piggyback {
  static final Duration MAX_INTERVAL = Duration.ofMillis(20);

  /** More calls than this are worth a round trip of their own. */
  static final int MAX_HELD = 16;

  private final LongSupplier nanos;
  private final LongFunction<Executor> afterNanos;
  private List<Runnable> held = new ArrayList<>();
  private long lastSend;
  private long nextSendBy;
  private volatile long interval;

  /**
   * @param threads begin the calls that no send has taken along
   */
  public Piggyback(Executor threads) {
    this(
        System::nanoTime,
        it -> CompletableFuture.delayedExecutor(it, TimeUnit.NANOSECONDS, threads));
  }

  public Piggyback(LongSupplier nanos, LongFunction<Executor> afterNanos) {
    this.nanos = nanos;
    this.afterNanos = afterNanos;
    this.lastSend = nanos.getAsLong();
    this.nextSendBy = lastSend;
  }

  /** Returns one that never holds a call, because sends take no time on its clock. */
  public static Piggyback disabled() {
    return new Piggyback(() -> 0, any -> Runnable::run);
  }

  /** Begins a send, followed by the held calls, in one round trip. */
  public <T> CompletableFuture<T> carry(Supplier<CompletableFuture<T>> send) {
    long now = nanos.getAsLong();
    return CallBatch.inOneRoundTrip(() -> {
      CompletableFuture<T> sent = send.get();
      takeAlong(now).forEach(Runnable::run);
      return sent.whenComplete((any, failure) ->
          interval = Math.min(2 * (nanos.getAsLong() - now), MAX_INTERVAL.toNanos()));
    });
  }

  /** Begins a call now, or with the next send and on its thread. The call must not block. */
  public <T> CompletableFuture<T> ride(Supplier<CompletableFuture<T>> call) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletableFuture<T> result = turn.thenCompose(any -> call.get());
    if (!hold(() -> turn.complete(null))) {
      turn.complete(null);
    }
    return result;
  }

  private synchronized boolean hold(Runnable call) {
    long wait = nextSendBy - nanos.getAsLong();
    if (wait <= 0 || held.size() == MAX_HELD) {
      return false;
    }
    if (held.isEmpty()) {
      afterNanos.apply(wait).execute(() -> beginIfStillHeld(call));
    }
    return held.add(call);
  }

  private void beginIfStillHeld(Runnable first) {
    List<Runnable> overdue;
    synchronized (this) {
      overdue = held.contains(first) ? takeAll() : List.of();
    }
    CallBatch.include(() -> overdue.forEach(Runnable::run));
  }

  private synchronized List<Runnable> takeAlong(long now) {
    nextSendBy = now - lastSend < interval ? now + interval : now;
    lastSend = now;
    return takeAll();
  }

  private synchronized List<Runnable> takeAll() {
    List<Runnable> all = held;
    held = new ArrayList<>();
    return all;
  }
}
