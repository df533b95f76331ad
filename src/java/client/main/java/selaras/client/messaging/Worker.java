package selaras.client.messaging;

import java.lang.System.Logger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import selaras.client.handler.DeliveryOutcome;
import selaras.client.handler.HandlerThreads;
import selaras.client.handler.RunningHandlers;
import selaras.client.receive.CreditRide;

/**
 * Runs a handler for the messages of a queue. A message is acknowledged when the handler returns,
 * and returned to the queue for a retry when it throws. Acknowledgements travel while other
 * messages are handled. With one thread, each message is settled before the next one is handled.
 * Safe for use by many threads.
 */
public final class Worker implements Recipient {
  private static final Logger LOG = System.getLogger("selaras.client");

  /** How long a node waits for a message. Most of a usual lease is left after this time. */
  private static final Duration POLL_WAIT = Duration.ofSeconds(5);

  /** The same for a subscription, which says when the lease has begun. */
  private static final Duration GRANT_WAIT = Duration.ofSeconds(30);

  private final Handler handler;
  private final ConsumeLoop loop;
  private final HandlerThreads threads;
  private final RunningHandlers running;
  private final boolean hasOwnThreads;
  private final boolean isSerial;

  /** The acknowledgement that a single handler has sent together with its next request. */
  private volatile CompletableFuture<Void> previous = CompletableFuture.completedFuture(null);

  /** Handles a message. It may leave the message to a transaction, but not settle it otherwise. */
  public interface Handler {
    void handle(MessageLease message, HandlerRun run) throws Exception;
  }

  /**
   * Creates a worker, which begins when its {@link #loop} is woken.
   *
   * @param handlers the maximum number of messages that are handled at the same time
   * @param executor runs the handlers
   * @param timeout the timeout of a call that does not wait at a node
   */
  public Worker(
      MessageSource source, int handlers, Executor executor, Duration timeout, Handler handler) {
    String name = "worker on " + source.queue;
    this.handler = handler;
    this.hasOwnThreads = executor == source.delayedTasks.threads().handlers();
    this.isSerial = handlers == 1;
    this.running = new RunningHandlers(source.queue, () -> handlers);
    this.loop =
        new ConsumeLoop(
            source, new LoopSettings(name, LOG, handlers, POLL_WAIT, timeout, false), this);
    this.threads = new HandlerThreads(handlers, executor, loop::wake);
  }

  public ConsumeLoop loop() {
    return loop;
  }

  public RunningHandlers running() {
    return running;
  }

  @Override
  public int room(int unsettled) {
    return Math.min(threads.room(unsettled), MessageSource.MAX_BATCH);
  }

  @Override
  public Duration pollWait(Duration proposed) {
    return proposed.equals(POLL_WAIT) && loop.isSubscribed() ? GRANT_WAIT : proposed;
  }

  @Override
  public boolean mayBlock() {
    return !hasOwnThreads;
  }

  @Override
  public void start(Handover handover) {
    threads.run(() -> {
      previous.join(); // ends with that message's lease at the latest
      handover.run(this::handle);
    });
  }

  private void handle(MessageLease message) {
    HandlerRun run = HandlerRun.ofHandler(message, running);
    Throwable failure = null;
    try {
      handler.handle(message, run);
    } catch (Throwable e) {
      failure = e;
    }
    run.end();
    if (!message.settled().isDone()) { // otherwise the handler's transaction has settled it
      settle(message, run.endAndLog(failure, LOG));
    }
  }

  /** A failed message is settled first, since it may have to come before the next one. */
  private void settle(MessageLease message, DeliveryOutcome outcome) {
    boolean isAcknowledged = outcome instanceof DeliveryOutcome.Done && !message.isResultRefused();
    Optional<CreditRide> possible = isAcknowledged ? loop.ride() : Optional.empty();
    if (possible.isEmpty()) {
      message.settle(outcome);
      return;
    }
    if (isSerial) {
      previous = message.settled();
    }
    try (CreditRide ride = possible.get()) {
      threads.finish(() -> message.source.acknowledgeCarrying(message, ride));
    }
  }
}
