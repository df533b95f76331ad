package selaras.lock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import selaras.async.Futures;
import selaras.consensus.ConsensusException;
import selaras.lock.table.LockCommand;
import selaras.lock.table.LockOutcome;

/**
 * One request for a lock that may wait for it. Thread-safe; blocks no thread.
 *
 * <p>The call registers for the end of its wait and then submits its command. If the client has
 * sent the request before, the first attempt may be in the queue under another lock id. The call
 * then registers for that id and submits the command once more, so that it cannot miss a grant in
 * between.
 *
 * <p>A node that was paused or cut off may learn of a grant long after it was logged. The age of
 * the grant has an upper bound: the duration of the call by this node's own clock, minus the log
 * time between the entry that queued the request and the grant, since log time never runs faster
 * than the clocks. If a grant may be older than the {@link LeaseGrace}, the rest of its lease is
 * looked up before the caller gets the outcome. The same is done if another call started the wait.
 */
final class LockWait {
  /**
   * How long the outcome may still arrive after the end of the wait. After that, the caller is told
   * that none has arrived.
   */
  private static final Duration SLACK = Duration.ofSeconds(5);

  private final Locks locks;
  private final PendingGrants pending;
  private final LockCommand.Acquire command;
  private final CompletableFuture<LockOutcome> outcome;
  private final CompletableFuture<Void> givenUp = new CompletableFuture<>();
  private final long sentNanos = System.nanoTime();
  private String queuedLockId;
  private boolean abandoned;

  LockWait(Locks locks, PendingGrants pending, LockCommand.Acquire command) {
    this.locks = locks;
    this.pending = pending;
    this.command = command;
    this.queuedLockId = command.lockId();
    // the caller may cancel this dependent future, but not the one that cleans up
    this.outcome =
        waiting(command.lockId(), locks::submit)
            .thenApply(end -> LockIds.markHeldBefore(command, end));
    outcome.whenComplete((end, failure) -> leave(failure));
  }

  /** See {@link Locks#acquire}. */
  CompletableFuture<LockOutcome> outcome() {
    return outcome;
  }

  /** Leaves the queue if the caller is gone or was told that the outcome is unknown. */
  private void leave(Throwable failure) {
    if (outcome.isCancelled()
        || Futures.causeOf(failure) instanceof ConsensusException.Indeterminate) {
      withdraw(abandon());
    }
  }

  private synchronized String abandon() {
    abandoned = true;
    return queuedLockId;
  }

  private CompletableFuture<LockOutcome> waiting(
      String lockId, Function<LockCommand, CompletableFuture<LockOutcome>> submit) {
    PendingGrants.Wait wait = pending.register(lockId);
    return submit
        .apply(command)
        .thenCompose(answer -> awaitEnd(lockId, wait, answer))
        .whenComplete((answer, failure) -> pending.forget(lockId, wait));
  }

  private CompletableFuture<LockOutcome> awaitEnd(
      String lockId, PendingGrants.Wait wait, LockOutcome answer) {
    if (!(answer instanceof LockOutcome.Queued queued)) {
      return CompletableFuture.completedFuture(answer);
    }
    if (setQueuedLockId(queued.lockId())) {
      withdraw(queued.lockId());
      return unknown("the caller no longer waits for the response");
    }
    if (!queued.lockId().equals(lockId)) {
      return waiting(queued.lockId(), this::submitAgain);
    }
    wait.stands().complete(null);
    return endOrTimeout(wait)
        .thenCompose(end -> withLeaseLeft(wait, end))
        .thenApply(locks.grace()::takeFrom);
  }

  /**
   * Submits a request that is already in the queue. Every failure is reported as an unknown
   * outcome, since the request may still get the lock.
   */
  private CompletableFuture<LockOutcome> submitAgain(LockCommand again) {
    return locks
        .log(again)
        .exceptionallyCompose(
            failure -> unknown("the call waits for the lock, but its progress is unknown"));
  }

  /**
   * Returns the end of a wait. If it is a grant that may be older than the grace, it gets the rest
   * of its lease.
   */
  private CompletableFuture<LockOutcome> withLeaseLeft(PendingGrants.Wait wait, LockOutcome end) {
    if (end instanceof LockOutcome.Granted granted
        && ageMillis(wait, granted) > locks.grace().millis()) {
      return leaseLeft(granted.lockId())
          .exceptionallyCompose(failure -> unknown("it is unknown whether the lock is still held"))
          .thenCompose(left -> withLease(left, granted));
    }
    return CompletableFuture.completedFuture(end);
  }

  /**
   * Returns a lower bound for the rest of a lease, in ms; 0 or less if the lock is gone. The log
   * time may have stood still since the last entry, so a new entry is written first.
   */
  private CompletableFuture<Long> leaseLeft(String lockId) {
    long asked = System.nanoTime();
    return locks
        .submit(new LockCommand.Tick())
        .thenCompose(logged -> locks.query(views -> views.leaseLeft(lockId)))
        .thenApply(left -> left - (System.nanoTime() - asked) / 1_000_000);
  }

  private CompletableFuture<LockOutcome> withLease(long left, LockOutcome.Granted granted) {
    return left > locks.grace().millis()
        ? CompletableFuture.completedFuture(granted.withLease(left))
        : unknown("the lease had ended before this node learned of the grant");
  }

  /** Returns an upper bound for the age of a grant, in ms. */
  private long ageMillis(PendingGrants.Wait wait, LockOutcome.Granted granted) {
    if (!wait.since().isDone() || !queuedLockId().equals(command.lockId())) {
      return Long.MAX_VALUE;
    }
    long tookMillis = (System.nanoTime() - sentNanos) / 1_000_000;
    return locks.queryLocally(views -> {
      long spent = granted.leaseMillis() - views.leaseLeft(granted.lockId());
      return tookMillis - (views.now() - wait.since().join()) + spent;
    });
  }

  /** Sets the lock id under which the request waits, and returns whether the caller is gone. */
  private synchronized boolean setQueuedLockId(String lockId) {
    queuedLockId = lockId;
    return abandoned;
  }

  /**
   * Takes the request out of the queue, so that the lock is not granted to a caller that is gone.
   * If that fails, this call no longer counts as known, and {@link AbandonedWaits} removes it.
   */
  private void withdraw(String lockId) {
    locks
        .submit(new LockCommand.Withdraw(lockId, command.lockId()))
        .exceptionally(failure -> {
          givenUp.completeExceptionally(failure);
          return null;
        });
  }

  private CompletableFuture<LockOutcome> endOrTimeout(PendingGrants.Wait wait) {
    return CompletableFuture.anyOf(wait.end(), wait.nodeStops(), givenUp)
        .orTimeout(command.terms().waitMillis() + SLACK.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(failure ->
            Futures.causeOf(failure) instanceof ConsensusException known
                ? CompletableFuture.failedFuture(known)
                : unknown("the result of the wait did not arrive"))
        .thenCompose(first -> wait.end().isDone() ? wait.end().copy() : endOnNodeStop(wait));
  }

  private static <T> CompletableFuture<T> unknown(String what) {
    return CompletableFuture.failedFuture(new ConsensusException.Indeterminate(what));
  }

  private static CompletableFuture<LockOutcome> stopped(String what, boolean mayHaveHappened) {
    return CompletableFuture.failedFuture(new ConsensusException.NodeStops(what, mayHaveHappened));
  }

  /**
   * Ends the call because this node stops. A request with an id keeps its place in the queue, so
   * that the client can send it again to another node. A request without an id leaves the queue.
   */
  private CompletableFuture<LockOutcome> endOnNodeStop(PendingGrants.Wait wait) {
    if (!command.requestId().isEmpty()) {
      return stopped("the same request_id now waits at another node", true);
    }
    return locks
        .submit(new LockCommand.Withdraw(queuedLockId(), command.lockId()))
        .exceptionallyCompose(failure -> stopped("the call may still wait for a moment", true))
        .thenCompose(left ->
            left instanceof LockOutcome.Done
                ? stopped("no longer waiting", false)
                : wait.end().copy());
  }

  private synchronized String queuedLockId() {
    return queuedLockId;
  }
}
