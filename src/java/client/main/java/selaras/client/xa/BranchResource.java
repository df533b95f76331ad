package selaras.client.xa;

import static javax.transaction.xa.XAException.XAER_DUPID;
import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAException.XAER_PROTO;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * The XA resource of a connection, a session or an endpoint. A branch keeps its work until the
 * transaction manager prepares it. From then on the service stores it, and any other instance can
 * commit the branch or roll it back, even after a restart. The connections of a pool are one
 * resource manager: they share their branches.
 *
 * <p>It departs from the specification in one point: a branch can be rolled back while a connection
 * still works in it, as transaction managers do after a timeout. That connection then refuses work.
 *
 * <p>The transaction manager may call it from any thread.
 */
public class BranchResource implements QueueXaResource {
  private static final Duration TIMED_OUT_KEPT = Duration.ofMinutes(10);

  /** The branches of the pool that have not ended, by their ids. */
  private final ConcurrentMap<String, Branch> branches;

  private final Supplier<TransactedCalls> calls;
  private final Container container;
  private final Map<String, Branch> suspended = new HashMap<>();

  /** The branches in which this connection has worked, until they end. */
  private final Set<Branch> unfinished = ConcurrentHashMap.newKeySet();

  private volatile Branch current;
  private volatile Branch latest;
  private volatile Thread worker;
  private volatile boolean isEndedByOther;
  private volatile int timeoutSeconds;

  public BranchResource(
      ConcurrentMap<String, Branch> branches,
      Supplier<TransactedCalls> calls,
      Container container) {
    this.branches = branches;
    this.calls = calls;
    this.container = container;
  }

  /** Returns whether the connection takes part in a transaction now. */
  public boolean isActive() {
    return current != null;
  }

  /** Returns the branch in which the connection works now, or null. */
  public Branch branch() {
    return current;
  }

  /** Returns whether the latest branch of this connection has failed or was rolled back. */
  public boolean hasFailed() {
    Branch branch = latest;
    return branch != null && branch.hasFailed();
  }

  /**
   * Returns whether another thread has rolled back the transaction of the calling thread, as after
   * a timeout. The caller may not know yet, so its work must not take effect at once instead.
   */
  public boolean wasRolledBackBehindCaller() {
    return isEndedByOther && hasFailed() && Thread.currentThread().equals(worker);
  }

  /** Returns a future that is completed when the branches of this connection have ended. */
  CompletableFuture<Void> whenBranchesEnd() {
    return CompletableFuture.allOf(
        unfinished.stream().map(Branch::ended).toArray(CompletableFuture<?>[]::new));
  }

  /** Prepares the connection for its next user. It leaves the branches that were rolled back. */
  public synchronized void reset() {
    latest = null;
    suspended.values().removeIf(this::isOver);
    if (current == null || isOver(current)) {
      current = null;
    }
  }

  private boolean isOver(Branch branch) {
    return branch.hasFailed() && !branches.containsKey(branch.id());
  }

  /** Returns the latest branch if it has this id and was rolled back, or else null. */
  protected final Branch latestIfOver(Xid xid) throws XAException {
    String id = XaErrors.requireId(xid);
    Branch last = latest;
    return last != null && last.id().equals(id) && isOver(last) ? last : null;
  }

  /** Creates the branch of a transaction that has no branch in this pool yet. */
  protected Branch newBranch(String id) {
    return new Branch(id, false, calls, this::watch);
  }

  private void watch(Branch branch) {
    branch.watch(task ->
        container.whenEnded(() -> {
          branches.remove(branch.id(), branch);
          task.run();
        }));
    container.onFirstWork(branch);
  }

  @Override
  public void start(Xid xid, int flags) throws XAException {
    Branch branch = enter(xid, flags);
    if (flags == TMNOFLAGS && timeoutSeconds > 0) {
      Future<?> timeout =
          calls.get().after(Duration.ofSeconds(timeoutSeconds), () -> timeOut(branch));
      branch.ended().thenRun(() -> timeout.cancel(false));
    }
  }

  private synchronized Branch enter(Xid xid, int flags) throws XAException {
    String id = XaErrors.requireId(xid);
    XaErrors.requireFlags(flags, TMNOFLAGS, TMJOIN, TMRESUME);
    if (container.isInLocalTransaction()) {
      throw XaErrors.of(XAException.XAER_OUTSIDE, "the connection has a local transaction");
    }
    if (current != null && !current.hasFailed()) {
      throw XaErrors.of(XAER_PROTO, "the connection still works in " + current.id());
    }
    Branch branch =
        switch (flags) {
          case TMJOIN -> join(id);
          case TMRESUME -> resume(id);
          default -> begin(id);
        };
    container.onStart();
    if (unfinished.add(branch)) {
      branch.ended().thenRun(() -> unfinished.remove(branch));
    }
    worker = Thread.currentThread();
    isEndedByOther = false;
    current = branch;
    latest = branch;
    return branch;
  }

  private Branch begin(String id) throws XAException {
    Branch branch = branches.containsKey(id) ? null : newBranch(id);
    if (branch == null || branches.putIfAbsent(id, branch) != null) {
      throw XaErrors.of(XAER_DUPID, id + " was started before");
    }
    branch.associate();
    return branch;
  }

  /** The branch stays known for a while, so that its transaction manager learns the reason. */
  final void timeOut(Branch branch) {
    if (branch.timeOut()) {
      calls.get().after(TIMED_OUT_KEPT, () -> branches.remove(branch.id(), branch));
      branch.giveBack();
    }
  }

  private Branch join(String id) throws XAException {
    if (suspended.containsKey(id)) {
      throw XaErrors.of(XAER_PROTO, id + " is suspended, and has to be resumed");
    }
    Branch branch = known(id);
    branch.associate();
    return branch;
  }

  private Branch resume(String id) throws XAException {
    Branch branch = suspended.remove(id);
    if (branch == null) {
      throw XaErrors.of(XAER_PROTO, known(id).id() + " is not suspended");
    }
    if (branch.hasFailed()) {
      branch.dissociate();
      throw branch.failure();
    }
    return branch;
  }

  private Branch known(String id) throws XAException {
    Branch branch = branches.get(id);
    if (branch == null) {
      throw XaErrors.of(XAER_NOTA, id + " is not known");
    }
    return branch;
  }

  @Override
  public synchronized void end(Xid xid, int flags) throws XAException {
    String id = XaErrors.requireId(xid);
    XaErrors.requireFlags(flags, TMSUCCESS, TMFAIL, TMSUSPEND);
    Branch branch;
    if (current != null && current.id().equals(id)) {
      branch = current;
      current = null;
      isEndedByOther = !Thread.currentThread().equals(worker);
    } else if (flags != TMSUSPEND && suspended.containsKey(id)) {
      branch = suspended.remove(id);
    } else {
      throw XaErrors.of(XAER_PROTO, "the connection does not work in " + known(id).id());
    }
    if (flags == TMSUSPEND) {
      suspended.put(id, branch);
      return;
    }
    if (flags == TMFAIL) {
      branch.fail();
    }
    branch.dissociate();
  }

  @Override
  public int prepare(Xid xid) throws XAException {
    Branch branch = takeForCommit(xid);
    if (branch.isReadOnly()) {
      branch.leaveToService();
      return XA_RDONLY;
    }
    branch.prepare();
    branches.put(branch.id(), branch);
    return XA_OK;
  }

  /** Removes a branch whose work has ended from the open ones. Rolls it back if it has failed. */
  private Branch takeForCommit(Xid xid) throws XAException {
    Branch over = latestIfOver(xid);
    if (over != null) {
      throw over.failure();
    }
    Branch branch = known(XaErrors.requireId(xid));
    branch.requireIdle();
    if (!branch.closeForWork()) {
      rollback(xid);
      throw branch.failure();
    }
    if (!branches.remove(branch.id(), branch)) {
      throw branch.failure(); // another thread has just rolled it back
    }
    return branch;
  }

  @Override
  public void commit(Xid xid, boolean onePhase) throws XAException {
    if (onePhase) {
      takeForCommit(xid).commitAlone();
    } else {
      commitPrepared(XaErrors.requireId(xid));
    }
  }

  private void commitPrepared(String id) throws XAException {
    Branch branch = branches.get(id);
    if (branch == null) {
      commitEarlier(id);
      return;
    }
    if (!branch.isPrepared()) {
      throw XaErrors.of(XAER_PROTO, id + " is not prepared");
    }
    branches.remove(id);
    branch.commit(container == Container.NONE);
  }

  /** Commits a branch that this pool does not have, as in a recovery. */
  protected void commitEarlier(String id) throws XAException {
    if (container == Container.NONE) {
      calls.get().commit(id, false);
    } else {
      calls.get().commitRecovered(id);
    }
  }

  @Override
  public void rollback(Xid xid) throws XAException {
    String id = XaErrors.requireId(xid);
    Branch branch = branches.remove(id);
    if (branch == null) {
      calls.get().rollBack(id);
    } else {
      branch.rollBack();
    }
  }

  @Override
  public void forget(Xid xid) throws XAException {
    calls.get().forget(XaErrors.requireId(xid));
  }

  @Override
  public Xid[] recover(int flags) throws XAException {
    return calls.get().recover(flags);
  }

  @Override
  public Xid[] recoverWithoutWaiting() throws XAException {
    return calls.get().listBranches();
  }

  @Override
  public void commitHidden(Xid xid) throws XAException {
    calls.get().commit(XaErrors.requireId(xid), true);
  }

  @Override
  public void commitVisible(Xid xid) throws XAException {
    calls.get().commit(XaErrors.requireId(xid), false);
  }

  /** Returns whether both belong to the same pool. */
  @Override
  public boolean isSameRM(XAResource other) {
    return other instanceof BranchResource that && that.branches == branches;
  }

  @Override
  public int getTransactionTimeout() {
    return timeoutSeconds;
  }

  /**
   * Sets the time after which the next branches are rolled back unless they are prepared; zero for
   * no limit. Returns false in a container, which watches the time itself.
   */
  @Override
  public boolean setTransactionTimeout(int seconds) throws XAException {
    if (seconds < 0) {
      throw XaErrors.of(XAException.XAER_INVAL, "the timeout is negative");
    }
    if (container == Container.NONE) {
      timeoutSeconds = seconds;
      return true;
    }
    return false;
  }
}
