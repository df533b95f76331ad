package selaras.webhook;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.LongPolls;
import selaras.queue.consumer.RecentConsumers.Identity;
import selaras.queue.dispatch.ByteWindow;

/**
 * Sends the messages of one queue to its webhook. It consumes them like any other consumer, and
 * acknowledges a message after a 2xx response; otherwise the message is redelivered later.
 *
 * <p>Thread-safe; blocks a thread only to check its webhook. The lease of a message is short, and
 * is extended while its call is in flight. So if this node fails, another node soon sends the
 * message.
 */
final class WebhookSender implements AutoCloseable {
  private static final Duration WAIT = Duration.ofSeconds(20);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** The maximum number of attempts to settle a message while the queue does not respond. */
  private static final int SETTLE_ATTEMPTS = 10;

  /**
   * The objects that all senders of a node share.
   *
   * @param window keeps slow endpoints from using up the bytes of the node's other consumers
   */
  record Shared(
      LongPolls longPolls,
      ByteWindow window,
      WebhookClient client,
      WebhookCalls calls,
      WebhookLimits limits,
      Executor threads,
      Background background) {}

  private final Webhook webhook;
  private final Shared shared;
  private final BooleanSupplier isCurrent;
  private final CircuitBreaker breaker;
  private CompletableFuture<ConsumeOutcome> waiting;
  private boolean isPolling;
  private volatile boolean closed;

  /**
   * @param isCurrent asks the store whether the webhook is unchanged
   */
  WebhookSender(Webhook webhook, Shared shared, BooleanSupplier isCurrent) {
    this.isCurrent = isCurrent;
    this.webhook = webhook;
    this.shared = shared;
    this.breaker =
        new CircuitBreaker(
            webhook.maxInFlight(),
            shared.limits().backoff(),
            ThreadLocalRandom.current()::nextDouble);
  }

  Webhook webhook() {
    return webhook;
  }

  void start() {
    shared.threads().execute(this::poll);
  }

  /** Starts a long poll for as many messages as may be sent now, unless one is in progress. */
  private void poll() {
    int free;
    synchronized (this) {
      free = closed || isPolling ? 0 : breaker.free(System.nanoTime());
      if (free <= 0) {
        return;
      }
      isPolling = true;
    }
    try {
      int max = Math.min(free, shared.limits().inFlightMax());
      Consume command =
          new Consume(max, Optional.of(shared.limits().lease()), false, Optional.empty())
              .withCallerMark(Identity.WEBHOOK_MARK);
      CompletableFuture<ConsumeOutcome> outcome =
          shared
              .longPolls()
              .consume(
                  webhook.queue(),
                  command,
                  WAIT,
                  new LongPolls.Connection(
                      () -> !closed, new CompletableFuture<>(), shared.window()));
      remember(outcome);
      outcome.whenCompleteAsync(this::pollEnded, shared.threads());
    } catch (RuntimeException e) {
      pollEnded(null, e);
    }
  }

  private synchronized void remember(CompletableFuture<ConsumeOutcome> outcome) {
    waiting = outcome;
    if (closed) {
      outcome.cancel(false);
    }
  }

  private void pollEnded(ConsumeOutcome outcome, Throwable failure) {
    var leased =
        outcome instanceof ConsumeOutcome.Delivered it ? it : ConsumeOutcome.Delivered.NOTHING;
    List<CompletableFuture<?>> calls = new ArrayList<>();
    try {
      sendAll(outcome, leased.deliveries(), calls);
    } finally {
      CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
          .whenComplete((done, any) -> leased.reservation().release());
    }
  }

  /**
   * @param calls gets the end of each call that has begun
   */
  private void sendAll(
      ConsumeOutcome outcome, List<Delivery> deliveries, List<CompletableFuture<?>> calls) {
    boolean maySend = !closed && (deliveries.isEmpty() || isCurrent.getAsBoolean());
    synchronized (this) {
      isPolling = false;
      breaker.begun(maySend ? deliveries.size() : 0);
    }
    if (!maySend) {
      shared.longPolls().returnToQueue(webhook.queue(), deliveries);
      if (!closed) {
        pollAfter(RETRY_PAUSE);
      }
      return;
    }
    deliveries.forEach(it -> calls.add(send(it)));
    if (outcome instanceof ConsumeOutcome.Delivered) {
      poll();
    } else {
      pollAfter(RETRY_PAUSE);
    }
  }

  private void pollAfter(Duration pause) {
    shared.background().after(pause, () -> shared.threads().execute(this::poll));
  }

  private CompletableFuture<?> send(Delivery delivery) {
    if (!shared.calls().begin(webhook.queue(), delivery)) {
      shared.longPolls().returnToQueue(webhook.queue(), List.of(delivery));
      return CompletableFuture.completedFuture(null);
    }
    Rounds extensions = keepLeased(delivery);
    return Futures.begun(() -> shared.client().call(webhook, delivery))
        .whenCompleteAsync(
            (status, failure) -> callEnded(delivery, errorOf(status, failure), extensions),
            shared.threads());
  }

  private Rounds keepLeased(Delivery delivery) {

    LeaseCommand extend =
        new LeaseCommand.Extend(
            delivery.receipt().toString(), Optional.of(shared.limits().lease()), Optional.empty());
    return shared
        .background()
        .repeat(
            Task.WEBHOOK_LEASES,
            shared.limits().lease().dividedBy(3),
            () ->
                shared
                    .threads()
                    .execute(() -> shared.longPolls().trySettle(webhook.queue(), extend)));
  }

  /** Returns why a call has failed, without the exception's message, which may show the URL. */
  private static Optional<String> errorOf(Integer status, Throwable failure) {
    if (failure != null) {
      return Optional.of(
          "the webhook call failed: " + Futures.causeOf(failure).getClass().getSimpleName());
    }
    return status / 100 == 2
        ? Optional.empty()
        : Optional.of("the webhook responded with status " + status);
  }

  private void callEnded(Delivery delivery, Optional<String> error, Rounds extensions) {
    boolean accepted = error.isEmpty();
    Duration pause = recordResult(accepted);
    if (shared.calls().ended(delivery, accepted)) {
      settle(commandFor(delivery, error), SETTLE_ATTEMPTS)
          .whenComplete((done, failure) -> {
            extensions.cancel();
            shared.calls().messageSettled();
          });
    }
    if (pause.isZero()) {
      poll();
    } else {
      pollAfter(pause);
    }
  }

  private synchronized Duration recordResult(boolean accepted) {
    if (accepted) {
      breaker.succeeded();
      return Duration.ZERO;
    }
    return breaker.failed(System.nanoTime());
  }

  private LeaseCommand commandFor(Delivery delivery, Optional<String> error) {
    String receipt = delivery.receipt().toString();
    if (error.isEmpty()) {
      return new LeaseCommand.Ack(receipt, Optional.empty());
    }
    if (!shared.limits().overridesRetryPolicy()) {
      return new LeaseCommand.Nack(receipt, Optional.empty(), error.get(), Optional.empty());
    }
    double drawn = ThreadLocalRandom.current().nextDouble();
    Duration delay = shared.limits().backoff().after(delivery.deliveries(), drawn);
    return new LeaseCommand.Nack(receipt, Optional.of(delay), error.get(), Optional.empty());
  }

  /**
   * Settles a message, with several attempts while it stays leased. If all attempts fail, the
   * message is redelivered when its lease ends.
   *
   * @return a future that completes when the message is settled or all attempts have failed
   */
  private CompletableFuture<Boolean> settle(LeaseCommand command, int attempts) {
    return shared
        .longPolls()
        .trySettle(webhook.queue(), command)
        .thenCompose(hasResponded ->
            hasResponded || attempts == 1
                ? CompletableFuture.completedFuture(hasResponded)
                : CompletableFuture.supplyAsync(
                        () -> settle(command, attempts - 1), afterRetryPause())
                    .thenCompose(Function.identity()));
  }

  private Executor afterRetryPause() {
    return CompletableFuture.delayedExecutor(
        RETRY_PAUSE.toMillis(), TimeUnit.MILLISECONDS, shared.threads());
  }

  /**
   * Stops sending. Calls in flight continue to their end, and their messages are settled. Messages
   * that still arrive are returned to the queue.
   */
  @Override
  public synchronized void close() {
    closed = true;
    if (waiting != null) {
      waiting.cancel(false);
    }
  }
}
