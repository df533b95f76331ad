package selaras.queue.consumer;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import selaras.access.Owner;
import selaras.queue.Consume;

/** A consumer that waits for messages. Thread-safe. */
final class LongPoll {
  /** What a consumer wants when its turn comes. */
  enum Kind {
    /** The messages of a shared poll. */
    POLL,

    /** Only to be woken, since it makes its own call if it has credit. */
    WATCH,

    /** The same, but each call takes credit from other queues, so it wants fewer regular polls. */
    SPARING_WATCH
  }

  private final Kind kind;
  private final Consume command;
  private final BooleanSupplier isConnected;
  private final CompletableFuture<Void> over = new CompletableFuture<>();
  private final CompletableFuture<ConsumeOutcome> outcome = new CompletableFuture<>();

  /**
   * @param command the consume command, which is repeated until there is a message
   * @param isConnected whether the consumer is still connected; called just before it receives
   *     messages
   */
  LongPoll(Consume command, BooleanSupplier isConnected) {
    this(Kind.POLL, command, isConnected);
  }

  LongPoll(Kind kind, Consume command, BooleanSupplier isConnected) {
    this.kind = kind;
    this.command = command;
    this.isConnected = isConnected;
    outcome.whenComplete((any, cancelled) -> over.complete(null));
  }

  Kind kind() {
    return kind;
  }

  Consume command() {
    return command;
  }

  /** Returns the future for the consumer, which cancels it to end the wait. */
  CompletableFuture<ConsumeOutcome> outcome() {
    return outcome;
  }

  /**
   * Runs the action when the wait ends, and before the consumer gets the outcome. The next wait of
   * this consumer could otherwise be refused for the place that this one still has.
   */
  void whenOver(Runnable action) {
    over.thenRun(action);
  }

  /** Ends the wait. Returns false if it has ended before. */
  boolean end(ConsumeOutcome with) {
    over.complete(null);
    return outcome.complete(with);
  }

  void fail(Throwable failure) {
    over.complete(null);
    outcome.completeExceptionally(failure);
  }

  /** Ends the wait if the consumer has gone, and returns whether it has. */
  boolean cancelIfDisconnected() {
    return !isConnected.getAsBoolean() && outcome.cancel(false);
  }

  /**
   * Returns whether a shared poll may fetch messages for this consumer together with others that
   * have the same command.
   */
  boolean sharesPolls() {
    return command.max() == 1 && command.requestId().isEmpty();
  }

  /**
   * Returns the principal whose limit of waiting consumers this consumer counts for. A subscriber
   * counts for no principal here, since its stream is limited already.
   */
  Owner placeOwner() {
    return command.caller().watcher().isEmpty() ? command.caller().owner() : Owner.NOBODY;
  }
}
