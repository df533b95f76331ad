package selaras.queue.consumer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import selaras.access.Owner;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.dispatch.ReservedBytes;

/**
 * A subscriber to one queue, which consumes the messages that are pushed to a client. It never
 * consumes more than the client has credit for. A message no longer uses credit when it is settled,
 * on any node, or when its lease ends.
 *
 * <p>Not thread-safe. Messages that were sent but not acknowledged are redelivered when their lease
 * ends, even if the client disconnects earlier, since it may still be working on them.
 */
public final class Subscriber implements AutoCloseable {
  /**
   * The options of a subscription.
   *
   * @param owner the owner of the receipts
   * @param callerMark see {@link Consume}
   * @param credit the maximum number of unacknowledged messages
   * @param visibility the visibility timeout, if the client has chosen one
   * @param queueVisibility supplies that of the queue; called after each delivery, since it may
   *     change during the wait
   */
  public record Options(
      String queue,
      Owner owner,
      String callerMark,
      int credit,
      Optional<Duration> visibility,
      Supplier<Duration> queueVisibility) {}

  private final LongPolls longPolls;
  private final String watcher;
  private final Options options;
  private final int batchMax;
  private final BooleanSupplier isConnected;
  private final Credit credit;

  /** That of the latest messages, which are written before the next ones are asked for. */
  private ReservedBytes unwritten = ReservedBytes.NONE;

  public Subscriber(
      LongPolls longPolls,
      Settlements settlements,
      Options options,
      int batchMax,
      BooleanSupplier isConnected) {
    this.longPolls = longPolls;
    this.watcher = settlements.watcher();
    this.options = options;
    this.batchMax = batchMax;
    this.isConnected = isConnected;
    this.credit = settlements.credit(options.credit());
  }

  /**
   * Returns the next messages, or none if there was no message or no credit within the given time.
   * A client that seems to be dead is disconnected; if it is alive, it can reconnect.
   */
  public ConsumeOutcome next(Duration atMost) throws InterruptedException {
    unwritten.release();
    if (credit.free() == 0) {
      credit.await(atMost.toNanos());
      if (credit.free() == 0) {
        return ConsumeOutcome.Delivered.NOTHING;
      }
    }
    if (credit.isIgnored()) {
      return new ConsumeOutcome.NodeStops();
    }
    ConsumeOutcome outcome = take(Math.min(credit.free(), batchMax), atMost);
    if (outcome instanceof ConsumeOutcome.Delivered delivered) {
      unwritten = delivered.reservation();
      Duration lease = options.visibility().orElseGet(options.queueVisibility());
      credit.use(delivered.deliveries(), lease.toNanos());
    }
    return outcome;
  }

  private ConsumeOutcome take(int max, Duration atMost) throws InterruptedException {
    var caller =
        new Consume.Caller(
            options.owner(), watcher, Optional.empty(), Optional.empty(), options.callerMark());
    Consume command = new Consume(max, options.visibility(), false, Optional.empty()).by(caller);
    CompletableFuture<ConsumeOutcome> answer =
        longPolls.consume(options.queue(), command, atMost, new LongPolls.Connection(isConnected));
    try {
      ConsumeOutcome outcome = answer.get();
      if (!isConnected.getAsBoolean()) {
        throw new InterruptedException("the subscriber is gone");
      }
      return outcome;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (CancellationException e) {
      throw new InterruptedException("the subscriber is gone");
    } catch (InterruptedException e) {
      returnToQueue(answer);
      throw e;
    }
  }

  /** Returns to the queue the messages that were consumed while the client disconnected. */
  private void returnToQueue(CompletableFuture<ConsumeOutcome> answer) {
    boolean isAnswered = !answer.cancel(false) && !answer.isCompletedExceptionally();
    if (isAnswered && answer.join() instanceof ConsumeOutcome.Delivered it) {
      unsent(it.deliveries());
      it.reservation().release();
    }
  }

  /**
   * Returns whether the message should still be sent, that is whether it is leased and not settled.
   */
  public boolean isHeld(Delivery delivery) {
    return credit.isHeld(delivery);
  }

  /** Returns unsent messages to the queue, so that other consumers get them at once. */
  public void unsent(List<Delivery> deliveries) {
    longPolls.returnToQueue(options.queue(), deliveries);
  }

  @Override
  public void close() {
    unwritten.release();
    credit.close();
  }
}
