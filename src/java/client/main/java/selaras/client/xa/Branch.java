package selaras.client.xa;

import static javax.transaction.xa.XAException.XAER_PROTO;
import static javax.transaction.xa.XAException.XA_RBROLLBACK;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.TransactedWork;
import selaras.client.messaging.TransactionalQueues.Outgoing;

/**
 * One branch of a transaction: its work, its state, and the steps that end it. It is committed
 * either by {@link #commitAlone}, or by {@link #prepare} and {@link #commit}. Thread-safe, since
 * several connections can join a branch, and a timeout ends it from another thread.
 */
public sealed class Branch permits DeliveryBranch {
  private enum State {
    OPEN,
    /** It can only be rolled back, or it was. */
    FAILED,
    PREPARED,
    /** It is committed, and its messages have to be shown when the others have committed. */
    DECIDED,
    COMMITTED
  }

  private final String id;
  private final boolean isLocal;
  private final Supplier<TransactedCalls> calls;
  private final Consumer<Branch> onFirstWork;
  private final TransactedWork work = new TransactedWork();
  private final Set<Runnable> beforeRedelivery = new LinkedHashSet<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile State state = State.OPEN;

  /** The number of connections that work in the branch or have suspended their work. */
  private int associations;

  private boolean isClosed;
  private boolean hasTimedOut;

  /** Whether the service may have the work. */
  private volatile boolean isStored;

  /** Whether the container tells when all resources have committed. */
  private volatile boolean isWatched;

  Branch(
      String id, boolean isLocal, Supplier<TransactedCalls> calls, Consumer<Branch> onFirstWork) {
    this.id = id;
    this.isLocal = isLocal;
    this.calls = calls;
    this.onFirstWork = onFirstWork;
  }

  /**
   * Returns the only branch of a local transaction, which no container recovers.
   *
   * @param whenEnded see {@link Container#whenEnded}
   */
  public static Branch local(Supplier<TransactedCalls> calls, Predicate<Runnable> whenEnded) {
    return new Branch("local-" + UUID.randomUUID(), true, calls, it -> it.watch(whenEnded));
  }

  /** Returns the id of the transaction in the service. */
  String id() {
    return id;
  }

  public TransactedWork work() {
    return work;
  }

  /**
   * Adds a message to send. May block.
   *
   * @throws XAException if the branch is full or takes no more work
   */
  public void send(Outgoing message) throws XAException {
    int max = calls.get().queues().entriesMax(work.messageCount());
    add(() -> work.add(message, max));
  }

  /**
   * Adds a received message in the same way. One that is refused is given back untried.
   *
   * @param task runs once before a rollback gives the messages back
   */
  public void receive(MessageLease message, Runnable task) throws XAException {
    int max = calls.get().queues().entriesMax(work.receivedCount());
    try {
      add(() -> {
        work.add(message, max);
        beforeRedelivery.add(task);
      });
    } catch (XAException e) {
      message.giveBackUntried();
      throw e;
    }
  }

  private void add(Runnable addition) throws XAException {
    boolean isFirst;
    synchronized (this) {
      if (state == State.FAILED) {
        throw XaErrors.of(XA_RBROLLBACK, "the transaction is rolled back");
      }
      if (isClosed) {
        throw XaErrors.of(XAER_PROTO, "the commit of the transaction has begun");
      }
      isFirst = work.isEmpty();
      try {
        addition.run();
      } catch (IllegalStateException e) {
        throw XaErrors.of(XAException.XAER_RMERR, e.getMessage());
      }
    }
    if (isFirst) {
      onFirstWork.accept(this);
    }
  }

  /**
   * Keeps the commit hidden from consumers until all resources have committed, if the container
   * tells that. Also ends the leases of a branch that the container has dropped.
   *
   * @param whenEnded see {@link Container#whenEnded}
   */
  public void watch(Predicate<Runnable> whenEnded) {
    isWatched = whenEnded.test(this::transactionHasEnded);
  }

  private void transactionHasEnded() {
    if (state == State.DECIDED) {
      calls.get().show(id);
    } else if (isStored || isCommitted()) {
      leaveToService();
    } else {
      giveBack();
    }
  }

  /**
   * Stores the work in the service, unless that was done before. If the service refuses, the branch
   * is rolled back.
   */
  public void store() throws XAException {
    synchronized (this) {
      if (isStored || !closeForWork()) {
        return;
      }
      isStored = true;
    }
    try {
      isStored = storeWith(calls.get());
    } catch (XAException | RuntimeException e) {
      isStored = false; // the service is being told to drop the work
      fail();
      giveBack();
      throw e;
    }
  }

  /** Makes the call of the first phase, and returns whether the service keeps anything. */
  boolean storeWith(TransactedCalls its) throws XAException {
    its.prepare(id, isLocal, work);
    return true;
  }

  /** Returns whether the outcome does not matter to the branch, which needs no second phase. */
  boolean isReadOnly() {
    return work.isEmpty();
  }

  /** Runs the first of two phases. */
  void prepare() throws XAException {
    store();
    state = State.PREPARED;
  }

  /**
   * Runs the second phase. If it fails, the transaction manager repeats it by the id alone.
   *
   * @param repeats whether this process also repeats it in the background
   */
  void commit(boolean repeats) throws XAException {
    boolean hides = isStored && isWatched;
    try {
      if (isStored) {
        calls.get().commit(id, hides);
      }
      state = hides ? State.DECIDED : State.COMMITTED;
    } catch (XAException e) {
      if (repeats && e.errorCode == XAException.XAER_RMFAIL) {
        calls.get().keepCommitting(id);
      }
      throw e;
    } finally {
      leaveToService();
    }
  }

  /**
   * Commits a branch whose outcome no transaction manager records. That is one call, unless the
   * work was stored ahead or has to stay hidden: a container commits a local transaction before its
   * databases. If this fails, nothing is sent; if no node responds, all messages or none.
   */
  public void commitAlone() throws XAException {
    boolean hides = isLocal && isWatched;
    if (hides) {
      store();
    }
    try {
      if (isStored) {
        calls.get().commitOrRollBack(id, hides);
      } else {
        calls.get().commitAtOnce(id, work);
      }
    } catch (XAException | RuntimeException e) {
      giveBack();
      throw e;
    }
    state = hides ? State.DECIDED : State.COMMITTED;
    leaveToService();
  }

  void rollBack() throws XAException {
    fail();
    try {
      if (isStored) {
        calls.get().rollBack(id);
      }
    } finally {
      giveBack();
    }
  }

  /**
   * Ends the branch in this process without a commit, and gives the received messages back. Waits a
   * few seconds for that, so that they are in their places for the next receive.
   */
  public void giveBack() {
    List<Runnable> tasks;
    synchronized (this) {
      tasks = List.copyOf(beforeRedelivery);
      beforeRedelivery.clear();
    }
    try {
      tasks.forEach(Runnable::run);
    } finally {
      CompletableFuture<Void> back =
          CompletableFuture.completedFuture(work).thenCompose(TransactedWork::giveBack);
      back.whenComplete((done, failure) -> ended.complete(null));
      TransactedCalls.awaitSoon(back);
    }
  }

  /** Ends the branch in this process, since the service acknowledges the received messages. */
  void leaveToService() {
    work.leaveToService();
    ended.complete(null);
  }

  /** Returns a future that is completed when this process has no more to do for the branch. */
  CompletableFuture<Void> ended() {
    return ended;
  }

  /** Fails the branch unless its commit has begun. Returns whether it did. */
  synchronized boolean timeOut() {
    if (isClosed) {
      return false;
    }
    hasTimedOut = state == State.OPEN; // an earlier failure stays the reason
    state = State.FAILED;
    return true;
  }

  /** Returns the error with which a failed branch refuses to go on. */
  synchronized XAException failure() {
    return hasTimedOut
        ? XaErrors.of(XAException.XA_RBTIMEOUT, this + " has timed out")
        : XaErrors.of(XA_RBROLLBACK, this + " has failed, and can only be rolled back");
  }

  /** Lets one more connection work in the branch. */
  synchronized void associate() throws XAException {
    if (state == State.FAILED) {
      throw failure();
    }
    if (state != State.OPEN) {
      throw XaErrors.of(XAER_PROTO, "the branch is prepared");
    }
    associations++;
  }

  synchronized void dissociate() {
    associations--;
  }

  /** Throws an exception unless all work has ended and the branch has not been prepared. */
  synchronized void requireIdle() throws XAException {
    if (associations > 0) {
      throw XaErrors.of(XAER_PROTO, "the work in the branch has not ended");
    }
    if (isPrepared()) {
      throw XaErrors.of(XAER_PROTO, "the branch is prepared");
    }
  }

  /** Closes the branch for further work, as its commit begins. Returns false if it has failed. */
  public synchronized boolean closeForWork() {
    isClosed = true;
    return state != State.FAILED;
  }

  /** Makes sure that the branch is not committed. */
  public synchronized void fail() {
    state = State.FAILED;
  }

  boolean hasFailed() {
    return state == State.FAILED;
  }

  boolean isPrepared() {
    return state == State.PREPARED;
  }

  public boolean isCommitted() {
    return state == State.DECIDED || state == State.COMMITTED;
  }

  /** Returns whether the service has the work, and has not been told to drop it. */
  public boolean isHeld() {
    return isStored && !hasFailed();
  }

  @Override
  public String toString() {
    return id;
  }
}
