package selaras.client.xa;

import static javax.transaction.xa.XAException.XAER_PROTO;
import static javax.transaction.xa.XAException.XA_RBROLLBACK;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAException;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.TransactedWork;
import selaras.client.messaging.TransactionalQueues;
import selaras.client.messaging.TransactionalQueues.Outgoing;

/**
 * The work of one branch of a transaction, and the state of the branch. Thread-safe, since several
 * connections can join a branch, and a timeout ends it from another thread.
 */
public final class Branch {
  private enum State {
    OPEN,
    /** It can only be rolled back, or it was. */
    FAILED,
    PREPARED,
    /** It is committed, and its messages have to be shown when the others have committed. */
    DECIDED
  }

  private final String id;
  private final TransactedWork work = new TransactedWork();
  private final Set<Runnable> beforeRedelivery = new LinkedHashSet<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private State state = State.OPEN;

  /** The number of connections that work in the branch or have suspended their work. */
  private int associations;

  private boolean isClosed;
  private boolean isStored;
  private boolean isWatched;
  private boolean hasTimedOut;

  public Branch(String id) {
    this.id = id;
  }

  /** Returns the id of the transaction in the service. */
  public String id() {
    return id;
  }

  public TransactedWork work() {
    return work;
  }

  /**
   * Adds a message to send. Returns whether it is the first work of the branch. May block.
   *
   * @throws XAException if the branch is full or takes no more work
   */
  public boolean add(Outgoing message, TransactionalQueues queues) throws XAException {
    int max = queues.entriesMax(work.messageCount());
    return add(() -> work.add(message, max));
  }

  /** Adds a received message in the same way. One that is refused is given back untried. */
  public boolean add(MessageLease message, TransactionalQueues queues) throws XAException {
    int max = queues.entriesMax(work.receivedCount());
    try {
      return add(() -> work.add(message, max));
    } catch (XAException e) {
      message.giveBackUntried();
      throw e;
    }
  }

  private synchronized boolean add(Runnable addition) throws XAException {
    if (state == State.FAILED) {
      throw XaErrors.of(XA_RBROLLBACK, "the transaction is rolled back");
    }
    if (state != State.OPEN || isClosed) {
      throw XaErrors.of(XAER_PROTO, "the commit of the transaction has begun");
    }
    boolean isFirst = work.isEmpty();
    try {
      addition.run();
    } catch (IllegalStateException e) {
      throw XaErrors.of(XAException.XAER_RMERR, e.getMessage());
    }
    return isFirst;
  }

  /** Adds a task that runs before the received messages are given back, once. */
  public synchronized void beforeRedelivery(Runnable task) {
    beforeRedelivery.add(task);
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
      CompletableFuture<Void> back = work.giveBack();
      back.whenComplete((done, failure) -> ended.complete(null));
      TransactedCalls.awaitSoon(back);
    }
  }

  /** Ends the branch in this process, since the service acknowledges the received messages. */
  public void leaveToService() {
    work.leaveToService();
    ended.complete(null);
  }

  /** Returns a future that is completed when this process has no more to do for the branch. */
  CompletableFuture<Void> ended() {
    return ended;
  }

  /** Fails the branch unless its commit has begun. Returns whether it did. */
  synchronized boolean timeOut() {
    if (state != State.OPEN || isClosed) {
      return false;
    }
    state = State.FAILED;
    hasTimedOut = true;
    return true;
  }

  /** Returns the error with which a failed branch refuses to go on. */
  synchronized XAException failure() {
    return hasTimedOut
        ? XaErrors.of(XAException.XA_RBTIMEOUT, id + " has timed out")
        : XaErrors.of(XA_RBROLLBACK, id + " has failed, and can only be rolled back");
  }

  /** Lets one more connection work in the branch. */
  public synchronized void associate() throws XAException {
    if (state == State.FAILED) {
      throw failure();
    }
    if (state != State.OPEN) {
      throw XaErrors.of(XAER_PROTO, "the branch is prepared");
    }
    associations++;
  }

  public synchronized void dissociate() {
    associations--;
  }

  /** Makes sure that the branch is not committed. */
  public synchronized void fail() {
    state = State.FAILED;
  }

  public synchronized boolean hasFailed() {
    return state == State.FAILED;
  }

  /** Throws an exception unless all work has ended and the branch has not been prepared. */
  public synchronized void requireIdle() throws XAException {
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

  /**
   * Prepares the work in the service, unless that was done before. If the service refuses, the
   * branch is rolled back.
   */
  public void store(TransactedCalls calls) throws XAException {
    synchronized (this) {
      if (isStored || !closeForWork()) {
        return;
      }
      isStored = true;
    }
    try {
      calls.prepare(id, work);
    } catch (XAException e) {
      refused();
      giveBack();
      throw e;
    }
  }

  /** Returns whether the service may have the messages. */
  public synchronized boolean isStored() {
    return isStored;
  }

  /** Records that the service has refused the messages, and is being told to drop them. */
  private synchronized void refused() {
    isStored = false;
    state = State.FAILED;
  }

  public synchronized void prepared() {
    state = State.PREPARED;
  }

  public synchronized boolean isPrepared() {
    return state == State.PREPARED || state == State.DECIDED;
  }

  public synchronized void decided() {
    state = State.DECIDED;
  }

  public synchronized boolean isDecided() {
    return state == State.DECIDED;
  }

  /** Records whether the container tells when all resources have committed. */
  public synchronized void setWatched(boolean value) {
    isWatched = value;
  }

  public synchronized boolean isWatched() {
    return isWatched;
  }
}
