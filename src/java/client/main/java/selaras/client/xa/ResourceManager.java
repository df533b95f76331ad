package selaras.client.xa;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import selaras.client.http.Answer;
import selaras.client.messaging.TransactionalQueues;

/**
 * The XA resources that share their branches outside of a container. Thread-safe.
 *
 * <p>An open branch keeps its leases, its messages and its client, and nobody reports that it has
 * been given up. So a branch is rolled back a long time after all its sessions have ended their
 * work or were closed, unless it is prepared or has a timeout of its own. Suspended work has not
 * ended. A prepared branch is dropped once the cluster no longer lists it as open, since recovery
 * or an operator has then ended it.
 */
public final class ResourceManager {
  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(5);
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final ConcurrentMap<String, Branch> branches = new ConcurrentHashMap<>();
  private final ConcurrentMap<Branch, Attendance> withoutTimeout = new ConcurrentHashMap<>();
  private final AtomicBoolean isChecking = new AtomicBoolean();
  private final TransactedCalls calls;
  private final Duration patience;

  public ResourceManager(TransactedCalls calls) {
    this(calls, PATIENCE);
  }

  /**
   * @param patience how long an abandoned branch, or an unanswered call, may keep the client
   */
  public ResourceManager(TransactedCalls calls, Duration patience) {
    this.calls = calls;
    this.patience = patience;
  }

  /** Returns the resource for a new session. */
  public SessionResource newResource() {
    return new SessionResource();
  }

  /** The XA resource of one session. */
  public final class SessionResource extends BranchResource {
    private volatile boolean isClosed;

    private SessionResource() {
      super(ResourceManager.this.branches, () -> ResourceManager.this.calls, Container.NONE);
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
      Branch failed = branch();
      super.start(xid, flags);
      leave(failed);
      Branch branch = branch();
      if (branch != null && flags == TMNOFLAGS && getTransactionTimeout() == 0) {
        Attendance attendance = new Attendance(calls, patience, () -> timeOut(branch));
        withoutTimeout.put(branch, attendance);
        branch.ended().thenRun(() -> withoutTimeout.remove(branch).end());
      }
      attendanceOf(branch).ifPresent(it -> it.enter(this));
    }

    @Override
    public synchronized void end(Xid xid, int flags) throws XAException {
      super.end(xid, flags);
      if (flags != TMSUSPEND || isClosed) {
        leave(ResourceManager.this.branches.get(XaErrors.requireId(xid)));
      }
    }

    @Override
    public int prepare(Xid xid) throws XAException {
      int vote = super.prepare(xid);
      scheduleCheck();
      return vote;
    }

    /** Returns a future that is completed when the closed session no longer needs its client. */
    public CompletableFuture<Void> close() {
      isClosed = true;
      withoutTimeout.values().forEach(it -> it.leave(this));
      return whenBranchesEnd().thenCompose(any -> whenCallsAreOver());
    }

    private void leave(Branch branch) {
      attendanceOf(branch).ifPresent(it -> it.leave(this));
    }
  }

  private Optional<Attendance> attendanceOf(Branch branch) {
    return Optional.ofNullable(branch).map(withoutTimeout::get);
  }

  private CompletableFuture<Void> whenCallsAreOver() {
    return calls.whenRepetitionsAreOver(patience);
  }

  private void scheduleCheck() {
    if (isChecking.compareAndSet(false, true)) {
      List<String> ids =
          branches.values().stream().filter(Branch::isPrepared).map(Branch::id).toList();
      calls.after(BETWEEN_CHECKS, () -> check(ids));
    }
  }

  private void check(List<String> ids) {
    // chosen before the call, whose response may lack a branch that is prepared in the meantime
    List<Branch> waiting =
        ids.stream().map(branches::get).filter(it -> it != null && it.isPrepared()).toList();
    if (waiting.isEmpty()) {
      finishCheck();
    } else {
      CompletableFuture.completedFuture(calls.queues())
          .thenCompose(TransactionalQueues::list)
          .thenAccept(listed -> dropEnded(waiting, listed))
          .whenComplete((done, failure) -> finishCheck());
    }
  }

  private void dropEnded(List<Branch> waiting, Answer listed) {
    if (!listed.isSuccess()) {
      return;
    }
    Set<String> known = Set.copyOf(TransactionalQueues.openIds(listed));
    for (Branch branch : waiting) {
      if (!known.contains(branch.id()) && branches.remove(branch.id(), branch)) {
        branch.leaveToService();
      }
    }
  }

  private void finishCheck() {
    isChecking.set(false);
    if (branches.values().stream().anyMatch(Branch::isPrepared)) {
      scheduleCheck();
    }
  }
}
