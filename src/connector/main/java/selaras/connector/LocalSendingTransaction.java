package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.LocalTransactionException;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.TransactionalQueues.Outgoing;
import selaras.client.xa.Branch;
import selaras.client.xa.TransactedCalls;

/**
 * The local transaction of a connection, which does all its work or none, without a two-phase
 * commit. Only the container begins and ends it, so it fires no events. The container may call it
 * from any thread.
 */
final class LocalSendingTransaction implements LocalTransaction {
  private final Supplier<TransactedCalls> calls;
  private final ThreadTransaction caller;
  private final BooleanSupplier isInXaTransaction;
  private volatile Branch current;
  private volatile ThreadTransaction.Association begunBy;

  LocalSendingTransaction(
      Supplier<TransactedCalls> calls,
      ThreadTransaction caller,
      BooleanSupplier isInXaTransaction) {
    this.calls = calls;
    this.caller = caller;
    this.isInXaTransaction = isInXaTransaction;
  }

  boolean isActive() {
    return current != null;
  }

  /** Returns the branch of the transaction, or null if none has begun. */
  Branch branch() {
    return current;
  }

  /** Returns whether this transaction belongs to one that is not the caller's. */
  boolean isOfAnotherTransaction() {
    return isActive() && caller.hasLeft(begunBy);
  }

  /** Adds a message to the transaction. Returns false if none has begun. */
  boolean add(Outgoing message) throws ResourceException {
    return add(branch -> branch.add(message, calls.get().queues()));
  }

  /** Adds a received message, which the transaction settles. Returns false if none has begun. */
  boolean add(MessageLease message) throws ResourceException {
    return add(branch -> branch.add(message, calls.get().queues()));
  }

  private interface Addition {
    /** Returns whether it is the first work of the branch. */
    boolean addTo(Branch branch) throws XAException;
  }

  private boolean add(Addition addition) throws ResourceException {
    Branch branch = current;
    try {
      if (branch != null && addition.addTo(branch)) {
        branch.setWatched(caller.whenEnded(() -> ended(branch)));
      }
    } catch (XAException e) {
      throw new ResourceException(e.getMessage());
    }
    return branch != null;
  }

  /** Shows the messages, after the container has committed the databases of its transaction. */
  private void ended(Branch branch) {
    if (branch.isDecided()) {
      calls.get().show(branch.id());
    }
  }

  /** Makes sure that the transaction, if it is the caller's, is not committed. */
  void fail() {
    Branch branch = current;
    if (branch != null && !isOfAnotherTransaction()) {
      branch.fail();
    }
  }

  /** Drops the transaction, if there is one. */
  void discard() {
    Branch branch = current;
    begunBy = null;
    current = null;
    if (branch != null) {
      branch.giveBack();
    }
  }

  @Override
  public synchronized void begin() throws ResourceException {
    if (current != null || isInXaTransaction.getAsBoolean()) {
      throw new LocalTransactionException("the connection has a transaction already");
    }
    begunBy = caller.association();
    current = new Branch("local-" + UUID.randomUUID());
  }

  @Override
  public void commit() throws ResourceException {
    Branch branch = take();
    if (!branch.closeForWork()) {
      branch.giveBack();
      throw new LocalTransactionException("no message was sent, since one of them has failed");
    }
    if (branch.work().isEmpty()) {
      return;
    }
    try {
      if (branch.isWatched()) {
        calls.get().commitHidden(branch.id(), branch.work());
      } else {
        calls.get().commitAtOnce(branch.id(), branch.work());
      }
    } catch (XAException e) {
      branch.giveBack();
      String outcome =
          e.errorCode == XAException.XA_HEURHAZ
              ? "all messages or none were sent: "
              : "no message was sent: ";
      throw new LocalTransactionException(outcome + e.getMessage(), e);
    }
    branch.leaveToService();
    branch.decided();
  }

  @Override
  public void rollback() throws ResourceException {
    Branch branch = take();
    branch.fail();
    branch.giveBack();
  }

  private synchronized Branch take() throws ResourceException {
    Branch branch = current;
    if (branch == null) {
      throw new LocalTransactionException("no local transaction has begun");
    }
    current = null;
    return branch;
  }
}
