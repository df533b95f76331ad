package selaras.lock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import selaras.access.Owner;
import selaras.cluster.NodeId;
import selaras.consensus.Consensus;
import selaras.consensus.ConsensusException;
import selaras.lock.table.Claim;
import selaras.lock.table.Holder;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;
import selaras.lock.table.LockOutcome;
import selaras.lock.table.LockTerms;
import selaras.lock.table.LockViews;
import selaras.lock.table.OutcomeCodec;
import selaras.lock.table.ResourcePage;
import selaras.lock.table.ResourceView;
import selaras.lock.table.SessionView;

/**
 * The lock service: each method submits a command and returns its outcome.
 *
 * <p>The caller has to scope holders and request ids by their owner, and to check that a lock or
 * session id belongs to the owner that sent it.
 *
 * <p>Leases are logged with a {@link LeaseGrace}. Thread-safe; blocks no thread. Futures complete
 * within the consensus timeout plus the requested wait, and fail with a {@link ConsensusException}
 * if no agreement was reached. A lease starts when the leader logs the command, so a careful caller
 * counts it from the moment when it sent the request.
 */
public final class Locks {
  private final LockIds ids;
  private final Consensus consensus;
  private final ReplicatedLocks copy;
  private final TableRoom room;
  private final PendingGrants pending;
  private final LeaseGrace grace;
  private final HolderWaitLimit waits = new HolderWaitLimit();

  public Locks(
      NodeId self,
      Consensus consensus,
      ReplicatedLocks copy,
      TableRoom room,
      PendingGrants pending,
      LeaseGrace grace) {
    this.ids = new LockIds(self);
    this.consensus = consensus;
    this.copy = copy;
    this.room = room;
    this.pending = pending;
    this.grace = grace;
  }

  /**
   * Acquires all wanted resources or none.
   *
   * @param owner the owner of the new lock
   * @param requestId the client's id for the request; empty if it has none
   * @param holderId the holder; empty for the holder of the session
   * @param terms the options, with the lease as the caller requested it
   * @return {@link LockOutcome.Granted} or a refusal. Cancelling the future ends the wait, unless
   *     the same request was sent again and waits instead.
   */
  public CompletableFuture<LockOutcome> acquire(
      Owner owner, String requestId, String holderId, List<Claim> wants, LockTerms terms) {
    LockTerms logged = terms.withLease(grace.addTo(terms.leaseMillis()));
    LockCommand.Acquire command =
        new LockCommand.Acquire(requestId, newId(owner, requestId), holderId, wants, logged);
    return withinShare(
        owner, command, () -> terms.waitMillis() == 0 ? acquireAtOnce(command) : await(command));
  }

  private CompletableFuture<LockOutcome> acquireAtOnce(LockCommand.Acquire command) {
    return submit(command).thenApply(outcome -> LockIds.markHeldBefore(command, outcome));
  }

  private CompletableFuture<LockOutcome> await(LockCommand.Acquire command) {
    String holder = command.holderId().isEmpty() ? command.terms().sessionId() : command.holderId();
    return waits.admit(
        holder,
        command.wants(),
        () -> queryLocally(views -> views.needsNoRoom(command)),
        () -> new LockWait(this, pending, command).outcome());
  }

  /** Releases a lock by its id. */
  public CompletableFuture<LockOutcome> release(String requestId, String lockId) {
    return submitForHolder(new LockCommand.Release(requestId, lockId));
  }

  /** Releases the lock by which a holder holds a resource. */
  public CompletableFuture<LockOutcome> release(
      String requestId, String resource, String holderId) {
    return submit(new LockCommand.ReleaseHeld(requestId, resource, holderId));
  }

  /** Takes a resource from all its holders. */
  public CompletableFuture<LockOutcome> force(String requestId, String resource) {
    return submit(new LockCommand.ForceRelease(requestId, resource));
  }

  /** Returns the resources that {@link #force} would free now, linearizably. */
  public CompletableFuture<List<String>> heldWith(String resource) {
    return query(views -> views.heldWith(resource));
  }

  /** Renews a lease. If the lease has expired, the renewal is refused. */
  public CompletableFuture<LockOutcome> renew(String requestId, String lockId, Duration lease) {
    return submitForHolder(new LockCommand.Renew(requestId, lockId, grace.addTo(lease.toMillis())));
  }

  /**
   * Opens a session, with which one heartbeat renews many locks. It ends by itself if no heartbeat
   * arrives for as long as its lease.
   */
  public CompletableFuture<LockOutcome> openSession(
      Owner owner, String requestId, String holderId, Duration lease) {
    long logged = grace.addTo(lease.toMillis());
    LockCommand command =
        new LockCommand.OpenSession(requestId, newId(owner, requestId), holderId, logged);
    return withinShare(owner, command, () -> submit(command));
  }

  /** Renews the lease of a session. If the session has ended, the heartbeat is refused. */
  public CompletableFuture<LockOutcome> heartbeat(String requestId, String sessionId) {
    return submitForHolder(new LockCommand.Heartbeat(requestId, sessionId));
  }

  /** Ends a session and releases its locks. */
  public CompletableFuture<LockOutcome> closeSession(String requestId, String sessionId) {
    return submitForHolder(new LockCommand.CloseSession(requestId, sessionId));
  }

  /** Returns the state of a session, linearizably; empty if it has ended. */
  public CompletableFuture<Optional<SessionView>> session(String sessionId) {
    return query(views -> views.session(sessionId)).thenApply(grace::takeFrom);
  }

  /** Returns the state of a resource. */
  public CompletableFuture<ResourceView> look(String resource, Consistency consistency) {
    return ask(consistency, views -> views.resource(resource))
        .thenApply(view -> grace.takeFrom(view.orElse(ResourceView.free(resource))));
  }

  /** Returns the states of several resources; see {@link LockViews#resources}. */
  public CompletableFuture<ResourcePage> list(
      String prefix, String after, int limit, Predicate<String> isShown, Consistency consistency) {
    return ask(consistency, views -> views.resources(prefix, after, limit, isShown))
        .thenApply(grace::takeFrom);
  }

  /** Returns what a lock or a session holds, as far as this node's copy knows. */
  public List<String> resourcesOf(String id) {
    return queryLocally(views -> views.resourcesOf(id));
  }

  /** Returns the holder with this fencing token, if it still holds the resource. */
  public CompletableFuture<Optional<Holder>> current(
      String resource, long token, Consistency consistency) {
    return ask(consistency, views -> views.current(resource, token))
        .thenApply(holder -> holder.map(grace::takeFrom));
  }

  private <T> CompletableFuture<T> ask(Consistency consistency, Function<LockViews, T> question) {
    return switch (consistency) {
      case LINEARIZABLE -> query(question);
      case LOCAL -> CompletableFuture.completedFuture(queryLocally(question));
    };
  }

  /**
   * Makes the call, unless it would take room that its owner may not have.
   *
   * @param command the command of the call, which requests a lock or opens a session
   */
  private CompletableFuture<LockOutcome> withinShare(
      Owner owner, LockCommand command, Supplier<CompletableFuture<LockOutcome>> call) {
    return room.overShare(owner, command)
        .<LockOutcome>map(LockOutcome.OverShare::new)
        .map(CompletableFuture::completedFuture)
        .orElseGet(call);
  }

  /**
   * Submits a command that keeps or frees what its caller holds. If the table cannot remember
   * another outcome, submits it again without its request id, so that no lock is lost or stuck.
   */
  private CompletableFuture<LockOutcome> submitForHolder(LockCommand command) {
    return submit(command)
        .thenCompose(outcome ->
            outcome instanceof LockOutcome.OverLimit over
                    && over.what().equals(LockOutcome.OverLimit.REQUESTS)
                ? room.withoutRequestId(command)
                    .map(this::log)
                    .orElseGet(() -> CompletableFuture.completedFuture(outcome))
                : CompletableFuture.completedFuture(outcome));
  }

  /** Submits a command to the replicated log, unless the table is full. */
  CompletableFuture<LockOutcome> submit(LockCommand command) {
    return room.admit(command)
        .map(this::log)
        .orElseGet(() -> CompletableFuture.completedFuture(room.refusal()));
  }

  /**
   * Submits a command without a check for room. If its outcome is remembered already, it needs
   * none.
   */
  CompletableFuture<LockOutcome> log(LockCommand command) {
    byte[] encoded = LockCodec.encode(command);
    return (isOfHolder(command) ? consensus.submitUrgent(encoded) : consensus.submit(encoded))
        .thenApply(answer -> grace.takeFrom(command, OutcomeCodec.decode(answer)));
  }

  /**
   * Returns whether a command keeps or ends a lease that its caller was granted. A release by
   * holder is no such command: it may be meant to undo a request that still waits, and must not
   * overtake it.
   */
  private static boolean isOfHolder(LockCommand command) {
    return command instanceof LockCommand.Renew
        || command instanceof LockCommand.Release
        || command instanceof LockCommand.Heartbeat
        || command instanceof LockCommand.CloseSession;
  }

  /**
   * Runs a query on this node's copy after everything that was committed before the call has been
   * applied to it.
   */
  <T> CompletableFuture<T> query(Function<LockViews, T> question) {
    return consensus.barrier().thenApply(caughtUp -> copy.look(question));
  }

  /** Runs a query on this node's copy as it is. */
  <T> T queryLocally(Function<LockViews, T> question) {
    return copy.look(question);
  }

  LeaseGrace grace() {
    return grace;
  }

  /**
   * Generates an id for a lock or session that nobody can guess and that shows its owner.
   *
   * @param requestId the id of the request for the lock or session; empty if it has none
   */
  private String newId(Owner owner, String requestId) {
    return owner.mark(ids.generate(requestId));
  }

  /** How recent the result of a query has to be. */
  public enum Consistency {
    /** The result includes everything that was committed before the query. */
    LINEARIZABLE,
    /** The result may lack what this node has not applied yet. */
    LOCAL
  }
}
