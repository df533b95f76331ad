package selaras.consensus;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.consensus.CommandQueue.Flight;
import selaras.consensus.CommandQueue.Waiting;
import selaras.input.Bound;

/**
 * A queue that combines waiting commands into one log entry (the group commit of DeWitt et al.
 * 1984). While one batch is in flight, further commands wait for the next one. An idle node
 * proposes a command at once; a busy node needs one round of consensus per batch. This triples the
 * throughput of one log entry for each command; more batches in flight were slower.
 *
 * <p>A batch is proposed again after a failure, after an attempt that takes too long, and at once
 * when a new leader is announced. It keeps its sequence number, so {@link BatchedMachine} applies
 * it only once. A batch is abandoned when all its callers have timed out. The next batch has a
 * higher number, so the abandoned one cannot be applied after it.
 *
 * <p>Thread-safe. If a command has reached no log before its caller times out, the caller gets
 * {@link ConsensusException.NoQuorum}. The command is then never logged later, since it is removed
 * from the batch that waits for a leader. If the command was proposed but no reply has arrived, the
 * caller gets {@link ConsensusException.Indeterminate}.
 */
public final class GroupCommit implements AutoCloseable {
  /** The maximum size of one log entry in bytes, including everything around the commands. */
  public static final int ENTRY_BYTES = 4 << 20;

  /** The maximum size of the commands in an entry, without their framing in the batch and log. */
  private static final int BATCH_BYTES = ENTRY_BYTES - (1 << 10);

  /**
   * The number of retries with a short pause, which is enough for an election. Retries after that
   * have a longer pause, since the cluster probably has no majority.
   */
  private static final int QUICK_ATTEMPTS = 50;

  private static final long QUICK_PAUSE_MILLIS = 6;
  private static final long PAUSE_MILLIS = 30;

  private static final ConsensusException CLOSING =
      new ConsensusException.NoQuorum("this node is shutting down");

  private final Function<byte[], CompletableFuture<ByteBuffer>> proposer;
  private final Limits limits;
  private final Background timer;
  private final Executor callbacks;
  private final Rounds sweeping;
  private final long origin;

  private final CommandQueue queue;
  private long commands;
  private long batches;
  private long lastSequence;
  private Flight flight;
  private boolean closed;

  /**
   * The limits for commands on their way to the log.
   *
   * @param commandTimeout how long a caller waits for the response to a command
   * @param attemptTimeout the time after which a batch without a reply is proposed again
   * @param batchCommands the maximum number of commands in one log entry
   * @param batchBytes the maximum size of the commands in one log entry, in bytes (a single command
   *     may be larger)
   * @param queueCommands the maximum number of commands that wait on a node
   * @param queueBytes the maximum size of the waiting commands, in bytes
   */
  public record Limits(
      Duration commandTimeout,
      Duration attemptTimeout,
      int batchCommands,
      int batchBytes,
      int queueCommands,
      int queueBytes) {
    public Limits {
      Bound.within("raft.batch.max_bytes", 1, BATCH_BYTES, batchBytes);
    }
  }

  /**
   * @param proposer proposes a batch once. Its future fails if this attempt failed, with {@link
   *     ConsensusException.NoQuorum} if the batch has certainly reached no log
   * @param origin a number that identifies this run of the node and is used by no other run of any
   *     node
   * @param timer runs timeouts and retries; not shut down by this object
   * @param callbacks completes the futures of the callers
   */
  public GroupCommit(
      Function<byte[], CompletableFuture<ByteBuffer>> proposer,
      Limits limits,
      long origin,
      Background timer,
      Executor callbacks) {
    this.proposer = proposer;
    this.limits = limits;
    this.queue = new CommandQueue(limits);
    this.origin = origin;
    this.timer = timer;
    this.callbacks = callbacks;
    this.sweeping = timer.standby(Task.COMMAND_TIMEOUTS, this::sweep);
  }

  /**
   * Submits a command, which is applied only once. The future completes within the command timeout.
   */
  public CompletableFuture<byte[]> submit(byte[] command) {
    return enqueue(command, false);
  }

  /** See {@link Consensus#submitUrgent}. */
  public CompletableFuture<byte[]> submitUrgent(byte[] command) {
    return enqueue(command, true);
  }

  private CompletableFuture<byte[]> enqueue(byte[] command, boolean isUrgent) {
    long deadline = System.nanoTime() + limits.commandTimeout().toNanos();
    Waiting waiting = new Waiting(command, new CompletableFuture<>(), deadline, isUrgent);
    Flight toPropose;
    synchronized (this) {
      if (closed) {
        return CompletableFuture.failedFuture(CLOSING);
      }
      if (queue.isFullFor(waiting)) {
        return CompletableFuture.failedFuture(
            new ConsensusException.Overloaded(queue + " wait on this node"));
      }
      queue.add(waiting);
      toPropose = nextFlight();
    }
    sweeping.wake();
    attempt(toPropose);
    return waiting.answer();
  }

  /** Returns the number of batches made so far. */
  public synchronized long batches() {
    return batches;
  }

  /** Returns the number of commands in those batches. */
  public synchronized long commands() {
    return commands;
  }

  /** Returns the number of commands that wait for the next batch. */
  public synchronized int waiting() {
    return queue.size();
  }

  /** Proposes the batch in flight again at once, since there may be a new leader. */
  public void leaderChanged() {
    Flight current;
    synchronized (this) {
      current = flight;
    }
    attempt(current);
  }

  /**
   * Makes the next batch from the waiting commands. Returns null if a batch is already in flight,
   * if no command waits or if more commands are expected.
   */
  private Flight nextFlight() {
    List<Waiting> due = flight == null ? queue.takeBatch() : List.of();
    if (due.isEmpty()) {
      return null;
    }
    flight = new Flight(++lastSequence, due);
    batches++;
    commands += due.size();
    return flight;
  }

  private void attempt(Flight current) {
    if (current == null) {
      return;
    }
    synchronized (this) {
      if (current != flight) {
        return;
      }
      current.attempts++;
      current.lastAttemptNanos = System.nanoTime();
    }
    CompletableFuture.completedFuture(current.bytes(origin))
        .thenCompose(proposer)
        .whenComplete((reply, failure) -> attempted(current, reply, failure));
  }

  private void attempted(Flight current, ByteBuffer reply, Throwable failure) {
    if (failure != null) {
      boolean hasNoEffect = Futures.causeOf(failure) instanceof ConsensusException.NoQuorum;
      retryLater(current, hasNoEffect);
      return;
    }
    switch (Batch.Reply.decode(reply)) {
      case Batch.Reply.Answered answered -> complete(current, answered.outcomes());
      case Batch.Reply.Superseded superseded -> complete(current, List.of());
      case Batch.Reply.Again again -> retryLater(current, true);
    }
  }

  /**
   * @param hasNoEffect whether this attempt has certainly had no effect and never will have one
   */
  private void retryLater(Flight current, boolean hasNoEffect) {
    long pause;
    synchronized (this) {
      if (hasNoEffect) {
        current.attempts--;
      }
      if (flight != current || current.retryScheduled || closed) {
        return;
      }
      current.retryScheduled = true;
      pause = ++current.retries > QUICK_ATTEMPTS ? PAUSE_MILLIS : QUICK_PAUSE_MILLIS;
    }
    long delay = pause / 2 + ThreadLocalRandom.current().nextLong(pause);
    timer.after(Duration.ofMillis(delay), () -> retry(current));
  }

  private void retry(Flight current) {
    synchronized (this) {
      current.retryScheduled = false;
    }
    attempt(current);
  }

  /**
   * Ends the batch in flight. The next batch is proposed before the callers of this one get their
   * responses.
   */
  private void complete(Flight current, List<byte[]> outcomes) {
    Flight next;
    synchronized (this) {
      if (flight != current) {
        return;
      }
      flight = null;
      long now = System.nanoTime();
      long pauseNanos = queue.pauseAfter(outcomes.size(), now - current.lastAttemptNanos, now);
      if (pauseNanos > 0 && !closed) {
        timer.after(Duration.ofNanos(pauseNanos), this::endPause);
      }
      next = nextFlight();
    }
    attempt(next);
    current.answer(outcomes, callbacks);
  }

  private void endPause() {
    Flight next;
    synchronized (this) {
      queue.endPause(System.nanoTime());
      next = nextFlight();
    }
    attempt(next);
  }

  /**
   * Fails the commands whose callers have timed out, and proposes the batch in flight again if it
   * is stuck. Returns whether commands are left.
   */
  private boolean sweep() {
    long now = System.nanoTime();
    List<Waiting> late;
    List<Waiting> lateInFlight = List.of();
    ConsensusException why = Flight.NOT_TAKEN;
    Flight toAttempt = null;
    boolean hasCommands;
    synchronized (this) {
      late = queue.takeOverdue(now);
      if (flight != null) {
        lateInFlight = flight.takeOverdue(now);
        why = flight.whyUnanswered();
        toAttempt = batchToPropose(now);
      }
      hasCommands = flight != null || queue.size() > 0;
    }
    attempt(toAttempt);
    fail(late, Flight.NOT_TAKEN, callbacks);
    fail(lateInFlight, why, callbacks);
    return hasCommands;
  }

  /**
   * Returns the batch to propose now, or null. If the current batch has reached no log, the
   * returned one does not contain commands whose callers have timed out.
   */
  private Flight batchToPropose(long now) {
    if (flight.stillWaiting().isEmpty()) {
      flight = null;
      return nextFlight();
    }
    if (flight.attempts == 0 && flight.timedOut > 0) {
      flight = new Flight(++lastSequence, flight.stillWaiting());
      return flight;
    }
    return flight.isStuck(now, limits.attemptTimeout().toNanos()) ? flight : null;
  }

  private static void fail(List<Waiting> commands, ConsensusException why, Executor executor) {
    commands.forEach(waiting -> waiting.fail(why, executor));
  }

  /** Fails all commands. Commands in flight may still be applied. */
  @Override
  public void close() {
    List<Waiting> left;
    List<Waiting> inFlight = List.of();
    ConsensusException why = CLOSING;
    synchronized (this) {
      closed = true;
      left = queue.takeAll();
      if (flight != null) {
        inFlight = flight.stillWaiting();
        why = flight.whyUnanswered();
        flight = null;
      }
    }
    fail(left, CLOSING, Runnable::run);
    fail(inFlight, why, Runnable::run);
  }
}
