package selaras.client.messaging;

import java.lang.System.Logger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import selaras.client.handler.DeliveryOutcome;
import selaras.client.handler.HandlerSlots;
import selaras.client.handler.RunningHandlers;
import selaras.client.receive.CreditRide;

/**
 * Runs a handler for the messages of a queue. A message is acknowledged when the handler returns,
 * and returned to the queue for a retry when it throws. Acknowledgements travel while other
 * messages are handled. With one thread, each message is settled before the next one is handled.
 * Safe for use by many threads.
 */
public final class Worker implements Recipient {
  static final Logger LOG = System.getLogger("selaras.client");

  private static final Duration POLL_WAIT = Duration.ofSeconds(30);

  private final Handler handler;
  private final ConsumeLoop loop;
  private final HandlerSlots threads;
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
   * Where the handlers run.
   *
   * @param handlers the maximum number of messages that are handled at the same time
   * @param slots makes the slots, given what they call when a handler has ended
   * @param hasOwnThreads whether they use the client's threads, whose executor never blocks
   */
  public record Threads(
      int handlers,
      RunningHandlers running,
      Function<Runnable, HandlerSlots> slots,
      boolean hasOwnThreads) {}

  /**
   * Creates a worker, which begins when its {@link #loop} is woken.
   *
   * @param timeout the timeout of a call that does not wait at a node
   */
  public Worker(MessageSource source, Threads its, Duration timeout, Handler handler) {
    String name = "worker on " + source.queue;
    this.handler = handler;
    this.hasOwnThreads = its.hasOwnThreads();
    this.isSerial = its.handlers() == 1;
    this.running = its.running();
    this.loop =
        new ConsumeLoop(
            source, new LoopSettings(name, LOG, its.handlers(), POLL_WAIT, timeout), this);
    this.threads = its.slots().apply(loop::wake);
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
  public boolean letsCreditStand() {
    return !isSerial;
  }

  @Override
  public boolean isBusyElsewhere() {
    return threads.areTakenByOthers();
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
      ride.awaitEarlierSteps();
      threads.finish(() -> {
        ride.awaitEarlierSteps();
        message.source.acknowledgeCarrying(message, ride);
      });
    }
  }
}
