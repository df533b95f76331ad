package selaras.client.messaging;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import selaras.client.handler.DeliveryOutcome;
import selaras.client.handler.DeliveryOutcome.Cause;
import selaras.client.handler.DeliveryOutcome.Delayed;
import selaras.client.handler.DeliveryOutcome.Done;
import selaras.client.handler.DeliveryOutcome.Excused;
import selaras.client.handler.DeliveryOutcome.Failed;
import selaras.client.handler.DeliveryOutcome.Held;
import selaras.client.handler.DeliveryOutcome.Rejected;
import selaras.client.handler.DeliveryOutcome.Untried;
import selaras.client.handler.FailureText;
import selaras.client.http.Answer;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Route;
import selaras.client.http.SharedCalls;
import selaras.client.lease.Lease;
import selaras.client.lease.LossReason;
import selaras.client.lease.Renewal;
import selaras.client.messaging.MessageSource.Receipt;
import selaras.client.temporary.TemporaryKind;
import selaras.link.PushedMessage;

/**
 * A message that is leased to this process until it is acknowledged or returned to the queue. If
 * the cluster does not receive either of these calls, the lease ends and the message is delivered
 * again. Safe for use by many threads.
 */
public final class MessageLease extends QueuedMessage {
  private static final Logger LOG = System.getLogger("selaras.client");
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);

  /** How much of the cluster's grace beyond a time limit may pass before a handler starts. */
  private static final Duration UNTRIED_INTERVAL = Duration.ofMillis(250);

  final MessageSource source;
  private final Optional<Duration> timeLimit;
  private final Optional<JsonElement> checkpoint;
  private final String receipt;
  private final Lease lease;
  private final Renewal renewal;
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  private final long arrived = System.nanoTime();
  private volatile String settleFailure;
  private volatile WatchedJob watch;
  private volatile JsonElement result = JsonNull.INSTANCE;
  private volatile String resultFailure;
  private volatile DeliveryOutcome noted = new Failed(Cause.NONE);
  private volatile boolean isStarted;
  private volatile boolean isBeingExtended = true;

  /**
   * @param delivery the message as the service returned it
   * @param asked the time at which the request was sent that got the message
   */
  MessageLease(
      MessageSource source,
      PushedMessage delivery,
      long asked,
      Optional<Duration> timeLimit,
      Optional<JsonElement> checkpoint) {
    super(delivery);
    this.checkpoint = checkpoint;
    this.timeLimit = timeLimit;
    this.source = source;
    this.receipt = delivery.receipt();
    this.lease = new Lease(source.lease, source.clock, asked);
    this.renewal = new Renewal(source.delayedTasks, lease, this::extend);
  }

  public Lease lease() {
    return lease;
  }

  public String queue() {
    return source.queue;
  }

  /** Returns the queue's limit for one attempt, as it was at the delivery. */
  Optional<Duration> timeLimit() {
    return timeLimit;
  }

  /** Keeps restarting the time limit in the cluster until the message is {@link #started}. */
  void deferTimeLimit() {
    if (timeLimit.isPresent()) {
      source.delayedTasks.after(UNTRIED_INTERVAL, this::extendUntried);
    }
  }

  private void extendUntried() {
    if (!isStarted && isBeingExtended && !lease.left().isZero()) {
      long end = source.clock.getAsLong() + source.beforeNext.multipliedBy(3).toNanos();
      source.untriedExtensions.send(new Receipt(receipt, end));
      deferTimeLimit();
    }
  }

  /** Records that the application gets the message now, which starts its time limit. */
  public void started() {
    isStarted = true;
  }

  /** Keeps a listener's outcome for a later rollback, recovery or close. An excuse stays. */
  public synchronized void note(DeliveryOutcome outcome) {
    noted = noted instanceof Excused ? new Excused(outcome.cause()) : outcome;
  }

  public boolean hasError() {
    return !noted.cause().error().isEmpty();
  }

  public String receipt() {
    return receipt;
  }

  /** Returns the watch of a job that a worker handles, and empty for any other message. */
  public Optional<WatchedJob> watch() {
    return Optional.ofNullable(watch);
  }

  /** Begins the watch of a job, which the caller adds to its {@link JobChecks} and ends. */
  WatchedJob beginWatch(Runnable onCancel) {
    watch = new WatchedJob(this, source.delayedTasks, onCancel);
    return watch;
  }

  /** Sets the result that the acknowledgement of this job carries, also in a transaction. */
  public void setResult(JsonElement result) {
    this.result = result;
  }

  /**
   * Notes that the result of this job cannot be stored. An acknowledgement then fails the job for
   * good, since another delivery would do the work again for the same result.
   */
  public void refuseResult(String why) {
    resultFailure = "the result cannot be stored: " + why;
  }

  public boolean hasResult() {
    return !result.isJsonNull();
  }

  public boolean isResultRefused() {
    return resultFailure != null;
  }

  /**
   * Returns a future that is completed when the cluster has acknowledged or taken back the message,
   * has refused to, or could not be reached in time.
   */
  public CompletableFuture<Void> settled() {
    return settled;
  }

  /**
   * Starts to extend the lease regularly.
   *
   * @param enough if the lease is not certain to last this long, it is extended before the future
   *     is completed
   * @return completed with false if another consumer may have the message. It never fails, and is
   *     completed at the latest after the length of the lease
   */
  public CompletableFuture<Boolean> begin(Duration enough) {
    if (lease.left().compareTo(enough) >= 0) {
      startExtending();
      return CompletableFuture.completedFuture(true);
    }
    return extend(CallTimeouts.of(lease.length()))
        .handle((answer, failure) -> {
          boolean isExtended = failure == null && answer.isSuccess();
          if (isExtended) {
            lease.renewed(answer.sent());
            startExtending();
          }
          return isExtended && lease.isHeld();
        });
  }

  private void startExtending() {
    lease.onLost(this::lost);
    renewal.begin();
  }

  /** Stops extending the lease. The message can still be settled until the lease ends. */
  public void stopExtending() {
    isBeingExtended = false;
    renewal.stop();
  }

  boolean isBeingExtended() {
    return isBeingExtended;
  }

  /** Extends the lease once if half of it is over. */
  void extendIfDue() {
    Duration left = lease.left();
    if (!left.isZero() && left.compareTo(lease.length().dividedBy(2)) < 0) {
      extend(CallTimeouts.of(left))
          .thenAccept(answer -> {
            if (answer.isSuccess()) {
              lease.renewed(answer.sent());
            }
          });
    }
  }

  /**
   * Sends an extension. It has no request id, since the lease has to count from each extension that
   * arrives.
   */
  private CompletableFuture<Answer> extend(CallTimeouts timeouts) {
    long end = source.clock.getAsLong() + timeouts.total().toNanos();
    Receipt extension = new Receipt(receipt, end);
    // the other messages of its poll are due too, and can share the call unless time is short
    return timeouts.total().toSeconds() > 0
        ? source.extensions.sendSoon(extension)
        : source.extensions.send(extension);
  }

  /** Adds an extension to the call that {@link JobChecks} sends at the end of its round. */
  CompletableFuture<Answer> enqueueExtension() {
    long end = source.clock.getAsLong() + lease.left().toNanos();
    return source.extensions.enqueue(new Receipt(receipt, end));
  }

  /** Sends an extension with the progress of this job. */
  CompletableFuture<Answer> extendWith(JsonElement progress, Duration atMost) {
    return source.call(Route.EXTEND, extensionBody("progress", progress), atMost);
  }

  /** Returns the checkpoint that an earlier attempt of this job has saved. */
  public Optional<JsonElement> checkpoint() {
    return checkpoint;
  }

  /** Sends a checkpoint. Its request id keeps a delayed retry from overwriting a later one. */
  public CompletableFuture<Answer> saveCheckpoint(JsonElement state, Duration atMost) {
    return source.callOnce(Route.EXTEND, extensionBody("checkpoint", state), atMost);
  }

  private JsonObject extensionBody(String field, JsonElement value) {
    JsonObject body = receiptBody();
    body.addProperty("visibility_ms", lease.length().toMillis());
    body.add(field, value);
    return body;
  }

  private JsonObject receiptBody() {
    JsonObject body = new JsonObject();
    body.addProperty("receipt", receipt);
    return body;
  }

  private void lost(LossReason why) {
    LOG.log(Level.WARNING, "{0} is lost: {1}", this, why);
  }

  /**
   * Returns whether this process has processed the message at an earlier delivery, but is not known
   * to have acknowledged it.
   */
  boolean wasProcessed() {
    return source.processed.contains(id());
  }

  /** Acknowledges the message, which removes it from the queue. */
  public void acknowledge() {
    if (isResultRefused()) {
      LOG.log(Level.WARNING, "{0} has failed: {1}", this, resultFailure);
      settle(new Rejected(new Cause(resultFailure, "")));
    } else if (!hasResult()) {
      acknowledge(source.acknowledgements::send);
    } else {
      // it does not count as processed, since a later delivery would be acknowledged without result
      send(Route.ACK, source::acknowledgeWithResult);
    }
  }

  /**
   * Does the same within a few milliseconds, together with the messages that follow. A message with
   * a key does not wait, since the next one with that key may wait for it.
   */
  public void acknowledgeSoon() {
    SharedCalls<Receipt> calls = source.acknowledgements;
    acknowledge(key().isPresent() ? calls::send : it -> calls.sendSoon(it.inBackground()));
  }

  private void acknowledge(Function<Receipt, CompletableFuture<Answer>> call) {
    if (!lease.left().isZero()) { // otherwise the handler was interrupted, and may have given up
      source.processed.add(id());
    }
    send(Route.ACK, call);
  }

  /**
   * Acknowledges the message for a caller that reports a failure to the application. If the message
   * then comes back, it is handled again, and not only acknowledged as after {@link #acknowledge}.
   */
  public void acknowledgeOrRedeliver() {
    send(Route.ACK, source.acknowledgements::send);
  }

  /** Returns whether the queue of the message may have ended meanwhile, and the message with it. */
  public boolean isFromTemporaryQueue() {
    return TemporaryKind.QUEUE.names(source.queue);
  }

  /** Returns why the cluster has not confirmed the call that {@link #settled} the message. */
  public Optional<String> settleFailure() {
    return Optional.ofNullable(settleFailure);
  }

  /** Sends the outcome of this delivery to the cluster. */
  public void settle(DeliveryOutcome outcome) {
    switch (outcome) {
      case Done done -> acknowledge();
      case Untried untried -> giveBackUntried();
      case Held held -> hold(held);
      default -> send(Route.NACK, nacksFor(outcome)::send);
    }
  }

  private SharedCalls<Receipt> nacksFor(DeliveryOutcome outcome) {
    Cause cause = outcome.cause();
    if (cause.error().isEmpty() && outcome instanceof Failed) {
      return source.retries;
    }
    JsonObject body = new JsonObject();
    if (!cause.error().isEmpty()) {
      body.addProperty("error", FailureText.truncated(cause.error()));
      jobId().ifPresent(any -> body.addProperty("worker", source.shownName()));
    }
    if (jobId().isPresent() && !cause.stackTrace().isEmpty()) {
      body.addProperty("stack_trace", cause.stackTrace());
    }
    if (outcome instanceof Delayed delayed) {
      body.addProperty("delay_ms", delayed.delay().toMillis());
    } else if (outcome instanceof Excused) {
      body.addProperty("excused", true);
    } else if (outcome instanceof Rejected) {
      body.addProperty("dead", true);
    }
    return source.failuresWith(body);
  }

  /**
   * Completes a plain failure with what was {@linkplain #note noted}. Call it on the thread that
   * has failed: the message is excused if the cluster has refused a send of that thread since the
   * message arrived, or if that thread has held its queue or key.
   */
  public DeliveryOutcome assess(DeliveryOutcome outcome) {
    if (!(outcome instanceof Failed)) {
      return outcome;
    } else if (noted.overridesPolicy()) {
      return noted;
    }
    Cause cause = hasError() ? noted.cause() : outcome.cause();
    if (!outcome.cause().stackTrace().isEmpty()) {
      cause = outcome.cause().withError(cause.error());
    }
    boolean isExcused =
        noted instanceof Excused
            || RoomWait.hasFailedSince(arrived)
            || ThreadHold.covers(source.queue, key(), arrived);
    return isExcused ? new Excused(cause) : new Failed(cause);
  }

  /** Returns the message after a rollback on the calling thread. The error may be empty. */
  public void rollBack(String error) {
    settle(assess(DeliveryOutcome.failed(error)));
  }

  /** Returns the message of a consumer that closes, to be redelivered at once. */
  public void giveBackAtClose() {
    if (hasError()) {
      settle(noted.overridesPolicy() ? noted : new Delayed(noted.cause(), Duration.ZERO));
    } else {
      send(Route.NACK, source.returns::send);
    }
  }

  /** Returns the message without counting this delivery, since its handler has not started. */
  public void giveBackUntried() {
    send(Route.NACK, source.untriedReturns::send);
  }

  private void hold(Held hold) {
    LOG.log(Level.DEBUG, "{0} is returned to its queue: {1}", this, hold.cause().error());
    JsonObject body = receiptBody();
    body.addProperty("hold_ms", hold.time().toMillis());
    key().filter(any -> hold.isOfKey()).ifPresent(it -> body.addProperty("key", it));
    send(
        Route.HOLD,
        its ->
            source.callOnce(
                Route.HOLD, body, Duration.ofNanos(its.end() - source.clock.getAsLong())));
  }

  /**
   * Stops caring for the message. Unless it is settled elsewhere, as by a transaction that was
   * prepared with its receipt, its lease ends.
   */
  public void abandon() {
    endLease();
    settled.complete(null);
  }

  /** Returns the receipt as an entry of a transaction. */
  JsonObject transacted() {
    JsonObject entry = receiptBody();
    entry.addProperty("queue", source.queue);
    if (hasResult()) {
      entry.add("result", result);
    }
    return entry;
  }

  private void endLease() {
    lease.giveBack();
    stopExtending();
  }

  private void send(Route route, Function<Receipt, CompletableFuture<Answer>> call) {
    endLease();
    send(route, call, source.clock.getAsLong() + lease.length().toNanos());
  }

  /** Repeats a call while the cluster responds that it has too many, and ends otherwise. */
  private void send(Route route, Function<Receipt, CompletableFuture<Answer>> call, long end) {
    call.apply(new Receipt(receipt, end, route == Route.ACK ? result : JsonNull.INSTANCE, false))
        .whenComplete((answer, failure) -> {
          if (answer != null && answer.status() == 429) {
            Duration pause = CallTimeouts.longer(answer.retryAfter(), SHORTEST_PAUSE);
            if (pause.toNanos() < end - source.clock.getAsLong()) {
              source.delayedTasks.afterOrAtClose(pause, () -> send(route, call, end));
              return;
            }
          }
          onSettled(route, answer, failure);
        });
  }

  private void onSettled(Route route, Answer answer, Throwable failure) {
    boolean isInvalid = answer != null && (answer.status() == 400 || answer.status() == 413);
    if (route == Route.ACK && isInvalid && hasResult()) {
      refuseResult(answer.description());
      acknowledge();
      return;
    }
    boolean isSuccess = answer != null && answer.isSuccess();
    if (!isSuccess) {
      settleFailure = answer == null ? "" + failure : answer.description();
    }
    if (route == Route.ACK && isSuccess) {
      source.processed.remove(id());
    } else if (route == Route.ACK) {
      LOG.log(
          Level.WARNING,
          "{0} was processed but its acknowledgement is unconfirmed; it may be redelivered: {1}",
          this,
          settleFailure);
    } else if (route == Route.HOLD && !isSuccess) {
      LOG.log(Level.WARNING, "the hold after {0} has failed: {1}", this, settleFailure);
    }
    settled.complete(null);
  }

  /** Returns the job's id and the number of this delivery, for the log of a failure. */
  public String describeDelivery() {
    return jobId().map(id -> "job " + id + ", ").orElse("") + "delivery " + deliveries();
  }

  @Override
  public String toString() {
    return "message " + id() + " of " + source.queue;
  }
}
