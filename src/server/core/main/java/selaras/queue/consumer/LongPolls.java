package selaras.queue.consumer;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import selaras.async.Futures;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.WorkQueue;
import selaras.queue.dispatch.ByteWindow;
import selaras.queue.dispatch.CreditGrant;
import selaras.queue.dispatch.CreditGrant.Certainty;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.dispatch.GrantResult;
import selaras.queue.dispatch.PoolRecipient;
import selaras.queue.dispatch.PooledQueue;

/**
 * Serves each consume call as a pool of the {@link Dispatcher} that closes with its first result. A
 * waiting consumer blocks no thread. Thread-safe.
 */
public final class LongPolls {
  private static final System.Logger LOG = System.getLogger(LongPolls.class.getName());

  private final Dispatcher dispatcher;
  private final WorkQueue queues;

  /**
   * The connection of a consumer.
   *
   * @param isConnected is asked just before the consumer gets messages
   * @param endOfWait ends the wait early
   */
  public record Connection(
      BooleanSupplier isConnected, CompletionStage<?> endOfWait, ByteWindow window) {
    /** Creates one that serves a single call, and cannot end it early. */
    public Connection(BooleanSupplier isConnected) {
      this(isConnected, new CompletableFuture<>(), new ByteWindow());
    }
  }

  public LongPolls(Dispatcher dispatcher, WorkQueue queues) {
    this.queues = queues;
    this.dispatcher = dispatcher;
  }

  /**
   * Consumes like {@link WorkQueue#consume}, but waits up to the given time if there is no message,
   * behind the others who wait on this node.
   *
   * @return the future outcome; cancelling it ends the wait, and a message that was already leased
   *     for the caller then goes to another consumer
   */
  public CompletableFuture<ConsumeOutcome> consume(
      String queue, Consume command, Duration wait, Connection connection) {
    // the store may remember messages for a request id, whatever is known about the queue
    Certainty certainty =
        command.requestId().isPresent()
            ? Certainty.LOOKING
            : Certainty.VERIFYING.unlessHurried(wait);
    var sole = PooledQueue.sole(queue, wait.isZero() ? command : command.waiting());
    var grant = CreditGrant.single(command.max(), wait, certainty, sole);
    var outcome = new CompletableFuture<ConsumeOutcome>();
    Dispatcher.Credit credit =
        dispatcher.singleUsePool(new Poll(command, connection, outcome), connection.window());
    credit.grant(grant);
    if (!outcome.isDone()) {
      connection.endOfWait().thenRun(() -> credit.end(grant.pool(), grant.number()));
      outcome.whenComplete((any, failure) -> {
        if (outcome.isCancelled()) {
          credit.abandon();
        }
      });
    }
    return outcome;
  }

  /** See {@link Dispatcher#handBack(String, List)}. */
  public void returnToQueue(String queue, List<Delivery> deliveries) {
    dispatcher.handBack(queue, deliveries);
  }

  /** Tries once to settle a message. The result is whether the queue has responded. */
  public CompletableFuture<Boolean> trySettle(String queue, LeaseCommand command) {
    return Futures.begun(() -> queues.settle(queue, command))
        .handle((outcome, failure) -> {
          if (failure != null) {
            LOG.log(Level.DEBUG, "a message was not settled; its lease will end", failure);
          }
          return failure == null;
        });
  }

  private final class Poll implements PoolRecipient {
    private final Consume command;
    private final Connection connection;
    private final CompletableFuture<ConsumeOutcome> outcome;
    private volatile boolean hasHungUp;

    Poll(Consume command, Connection connection, CompletableFuture<ConsumeOutcome> outcome) {
      this.command = command;
      this.connection = connection;
      this.outcome = outcome;
    }

    @Override
    public void accept(GrantResult result) {
      boolean isHeard =
          result.responses().getFirst() instanceof GrantResult.Refused it
              ? outcome.completeExceptionally(it.why())
              : outcome.complete(ConsumeOutcome.of(result));
      if (!isHeard && command.requestId().isEmpty()) {
        dispatcher.handBack(result);
      } else if (!isHeard) {
        result.reservation().release(); // they stay leased for a repeated request
      }
    }

    @Override
    public void closed() {
      if (hasHungUp) {
        outcome.cancel(false);
      } else {
        outcome.complete(new ConsumeOutcome.NodeStops());
      }
    }

    @Override
    public boolean isConnected() {
      hasHungUp = outcome.isDone() || !connection.isConnected().getAsBoolean();
      return !hasHungUp;
    }
  }
}
