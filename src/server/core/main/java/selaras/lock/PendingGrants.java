package selaras.lock;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import selaras.consensus.ConsensusException;
import selaras.lock.table.LockEvent;
import selaras.lock.table.LockOutcome;
import selaras.lock.table.LockViews;

/**
 * The calls on this node that wait in a queue. When this node applies a grant, it completes the
 * call itself, so no message between nodes is needed.
 *
 * <p>Thread-safe.
 */
public final class PendingGrants implements LockListener {
  private final ConcurrentHashMap<String, Wait> byLockId = new ConcurrentHashMap<>();
  private final Executor callbacks;
  private final Runnable waitedElsewhere;
  private volatile boolean stopping;

  /**
   * A request that waits.
   *
   * @param stands completes when the request is known to be in the queue
   * @param since completes with the log time at which the request entered the queue, if this node
   *     applies that log entry while the call is registered
   * @param end completes with the outcome of the wait, when this node applies its end
   * @param nodeStops completes when no call can wait on this node any longer
   * @param callers the number of registered calls; a request may be sent again while it waits
   */
  record Wait(
      CompletableFuture<Void> stands,
      CompletableFuture<Long> since,
      CompletableFuture<LockOutcome> end,
      CompletableFuture<Void> nodeStops,
      AtomicInteger callers) {
    Wait() {
      this(
          new CompletableFuture<>(),
          new CompletableFuture<>(),
          new CompletableFuture<>(),
          new CompletableFuture<>(),
          new AtomicInteger());
    }
  }

  /**
   * @param callbacks runs what callers do next, so that they do not delay the log
   * @param waitedElsewhere runs at the end of each wait for which no call is registered on this
   *     node
   */
  public PendingGrants(Executor callbacks, Runnable waitedElsewhere) {
    this.callbacks = callbacks;
    this.waitedElsewhere = waitedElsewhere;
  }

  /**
   * Registers a call for the end of a wait. This has to be done before the command is submitted,
   * since the grant may arrive before the response.
   */
  Wait register(String lockId) {
    Wait wait =
        byLockId.compute(
            lockId,
            (id, known) -> {
              Wait one = known == null ? new Wait() : known;
              one.callers().incrementAndGet();
              return one;
            });
    if (stopping) {
      wait.nodeStops().complete(null);
    }
    return wait;
  }

  /** Tells all calls that wait on this node, and all later ones, that the node stops. */
  public void stop() {
    stopping = true;
    byLockId.values().forEach(wait -> wait.nodeStops().complete(null));
  }

  /**
   * Ends the waits that are known to be in a queue. Their outcome is unknown, since this node does
   * not learn of grants for now. The callers have to try another node.
   */
  void failWaits() {
    byLockId.forEach((lockId, wait) -> {
      if (wait.stands().isDone()) {
        fail(lockId, "this node knows no leader; retry at another node with the same request_id");
      }
    });
  }

  /**
   * Returns whether a call with this id waits here. Once the node stops, this is true for every id,
   * since the call may have waited here until then.
   */
  boolean isKnown(String lockId) {
    return stopping || byLockId.containsKey(lockId);
  }

  /** Removes the registration of a call. Each registered call has to do this once. */
  void forget(String lockId, Wait wait) {
    byLockId.computeIfPresent(
        lockId,
        (id, known) -> known == wait && wait.callers().decrementAndGet() == 0 ? null : known);
  }

  @Override
  public void happened(EventId id, LockEvent event) {
    switch (event) {
      case LockEvent.Granted granted -> {
        if (!granted.waiterId().isEmpty()) {
          complete(granted.waiterId(), granted.grant());
        }
      }
      case LockEvent.WaitEnded ended -> {
        if (ended.isWithdrawn()) {
          fail(
              ended.lockId(),
              "no longer waiting: this node was silent, or the call was retried at another node");
        } else {
          complete(ended.lockId(), ended.outcome());
        }
      }
      case LockEvent.Queued queued -> {
        Wait wait = byLockId.get(queued.lockId());
        if (wait != null) {
          wait.since().complete(queued.millis());
        }
      }
      case LockEvent.Freed freed -> {}
    }
  }

  /**
   * Ends the waits whose end is in the snapshot, so that this node did not apply it as a log entry.
   * If the lock was granted, the caller gets the grant. Otherwise the outcome is unknown.
   */
  @Override
  public void restored(long index, LockViews copy) {
    byLockId.forEach((lockId, wait) -> {
      Optional<LockOutcome.Granted> grant = copy.grant(lockId);
      if (grant.isPresent()) {
        complete(lockId, grant.get());
      } else if (wait.stands().isDone() && !copy.isWaiting(lockId)) {
        fail(lockId, "the wait ended while this node was behind");
      }
    });
  }

  private void complete(String lockId, LockOutcome outcome) {
    end(lockId, end -> end.complete(outcome));
  }

  private void fail(String lockId, String why) {
    end(lockId, end -> end.completeExceptionally(new ConsensusException.Indeterminate(why)));
  }

  private void end(String lockId, Consumer<CompletableFuture<LockOutcome>> how) {
    Wait wait = byLockId.remove(lockId);
    if (wait == null) {
      waitedElsewhere.run();
    } else {
      callbacks.execute(() -> how.accept(wait.end()));
    }
  }
}
