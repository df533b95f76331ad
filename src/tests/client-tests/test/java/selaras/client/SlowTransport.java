package selaras.client;

import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;

/** A transport to a cluster that delays requests and responses. */
final class SlowTransport implements Transport {
  private final Executor threads = Executors.newVirtualThreadPerTaskExecutor();
  private final SplittableRandom random;
  private final Transport fast;
  private final LongSupplier clock;
  final AtomicInteger renewals = new AtomicInteger();

  SlowTransport(Transport fast, LongSupplier clock, long seed) {
    this.fast = fast;
    this.clock = clock;
    this.random = new SplittableRandom(seed);
  }

  /**
   * Sends a call. Cancelling the future does not cancel the call at the cluster, like with a broken
   * connection.
   */
  @Override
  public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
    if (call.target().template().endsWith("/renew")) {
      renewals.incrementAndGet();
    }
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    long sent = clock.getAsLong();
    long there = delay();
    long back = delay();
    threads.execute(() -> {
      LockSupport.parkNanos(there);
      Answer its = fast.send(call, timeouts).join();
      LockSupport.parkNanos(back);
      answer.complete(new Answer(its.status(), its.body(), its.retryAfter(), sent, sent));
    });
    return answer;
  }

  /** Returns a delay in nanoseconds, which is short in most cases and sometimes long. */
  private synchronized long delay() {
    return random.nextInt(4) == 0 ? random.nextLong(20_000_000) : random.nextLong(300_000);
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new InMemorySubscription(this, listener);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    return () -> {};
  }

  @Override
  public void close() {}
}
