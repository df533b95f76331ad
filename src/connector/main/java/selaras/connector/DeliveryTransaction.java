package selaras.connector;

import java.util.concurrent.atomic.AtomicReference;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import selaras.client.messaging.MessageLease;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.XaErrors;

/**
 * The XA resource of a delivery in the transaction of the container. With other resources, such as
 * a database, the acknowledgement of the message is part of the transaction. The service then holds
 * the message from the prepare to the end, also while this server is down.
 *
 * <p>If the container does not recover transactions, the message would be held for ever after a
 * crash. Then this resource only learns whether the transaction was committed, since the end of
 * {@code afterDelivery} alone does not tell, and a crash before the acknowledgement has the message
 * delivered again. The same is done in a transaction without other resources.
 *
 * <p>In both cases it votes against a commit if the lease of the message has ended, since another
 * consumer may be handling the message by then.
 *
 * <p>A message with a key is acknowledged only when the other resources have committed, since the
 * acknowledgement releases the next message with that key.
 *
 * <p>Used for one delivery after the other; the container may call it from any thread. It can also
 * complete earlier transactions, even of a server that has crashed.
 */
final class DeliveryTransaction implements XAResource {
  private final TransactedCalls calls;
  private final ThreadTransaction caller;
  private volatile MessageLease message;

  /** The id of the transaction in which the latest message was delivered. */
  private volatile String current = "";

  private volatile boolean committed;
  private volatile boolean isHeld;
  private volatile boolean hasFailed;
  private volatile boolean isPrepared;

  /**
   * Takes the id of the transaction when it is decided, for the task that runs at its end. Null if
   * there is no such task.
   */
  private volatile AtomicReference<String> decided;

  /**
   * @param calls makes the calls to the nodes of the bean
   */
  DeliveryTransaction(TransactedCalls calls, ThreadTransaction caller) {
    this.caller = caller;
    this.calls = calls;
  }

  void begin(MessageLease delivered) {
    committed = false;
    isHeld = false;
    hasFailed = false;
    isPrepared = false;
    decided = null;
    current = "";
    message = delivered;
  }

  /** To be called on the thread of the delivery, when the container has begun the transaction. */
  void hasBegun() {
    AtomicReference<String> id = new AtomicReference<>();
    if (message.key().isPresent()
        && calls.isRecovered()
        && caller.whenEnded(() -> ended(id.get()))) {
      decided = id;
    }
  }

  private void ended(String decidedId) {
    if (decidedId != null) {
      calls.show(decidedId);
    }
  }

  boolean isCommitted() {
    return committed;
  }

  /**
   * Returns whether the message is left to the transaction, which acknowledges it in the service or
   * has yet to be completed by the container.
   */
  boolean isHeld() {
    return isHeld;
  }

  @Override
  public void start(Xid xid, int flags) throws XAException {
    String id = XaErrors.requireId(xid);
    XaErrors.requireFlags(flags, TMNOFLAGS, TMJOIN, TMRESUME);
    if (flags != TMNOFLAGS) {
      requireCurrent(id);
    } else if (id.equals(current)) {
      throw XaErrors.of(XAException.XAER_DUPID, id + " was started before");
    }
    current = id;
  }

  @Override
  public void end(Xid xid, int flags) throws XAException {
    XaErrors.requireFlags(flags, TMSUCCESS, TMFAIL, TMSUSPEND);
    requireCurrent(XaErrors.requireId(xid));
    if (flags == TMFAIL) {
      hasFailed = true;
    }
  }

  private void requireCurrent(String id) throws XAException {
    if (!id.equals(current)) {
      throw XaErrors.of(XAException.XAER_NOTA, id + " is not the transaction of this delivery");
    }
  }

  @Override
  public int prepare(Xid xid) throws XAException {
    requireCurrent(XaErrors.requireId(xid));
    requireCommittable();
    if (calls.isRecovered()) {
      message.stopExtending();
      isHeld = calls.prepare(current, message);
    }
    isPrepared = true;
    return XA_OK;
  }

  @Override
  public void commit(Xid xid, boolean onePhase) throws XAException {
    String id = XaErrors.requireId(xid);
    if (onePhase) {
      requireCurrent(id);
      requireCommittable();
    } else if (!id.equals(current)) {
      commitEarlier(id);
      return;
    } else if (!isPrepared) {
      throw XaErrors.of(XAException.XAER_PROTO, id + " is not prepared");
    }
    committed = true;
    if (isHeld) {
      acknowledge(id);
    }
  }

  private void acknowledge(String id) throws XAException {
    AtomicReference<String> atTheEnd = decided;
    if (atTheEnd == null) {
      calls.commit(id);
    } else {
      calls.decide(id);
      atTheEnd.set(id);
    }
  }

  /** Commits an earlier transaction, unless the service had no part in it. */
  private void commitEarlier(String id) throws XAException {
    try {
      calls.commitRecovered(id);
    } catch (XAException e) {
      if (e.errorCode != XAException.XAER_NOTA) {
        throw e;
      }
    }
  }

  @Override
  public void rollback(Xid xid) throws XAException {
    String id = XaErrors.requireId(xid);
    boolean wasHeld = isHeld;
    if (id.equals(current)) {
      committed = false;
      isHeld = false;
      isPrepared = false;
      hasFailed = true;
      if (!wasHeld) {
        return;
      }
    }
    calls.rollBack(id);
  }

  private void requireCommittable() throws XAException {
    if (isPrepared) {
      throw XaErrors.of(XAException.XAER_PROTO, current + " is prepared");
    }
    if (hasFailed) {
      throw XaErrors.of(XAException.XA_RBROLLBACK, "the delivery of " + message + " has failed");
    }
    if (!message.lease().isHeld()) {
      throw XaErrors.of(XAException.XA_RBTIMEOUT, "the lease of " + message + " has ended");
    }
  }

  @Override
  public void forget(Xid xid) throws XAException {
    calls.forget(XaErrors.requireId(xid));
  }

  @Override
  public Xid[] recover(int flags) throws XAException {
    return calls.recover(flags);
  }

  /** Returns whether both are the same object, since each delivery needs a branch of its own. */
  @Override
  public boolean isSameRM(XAResource other) {
    return other == this;
  }

  @Override
  public int getTransactionTimeout() {
    return 0;
  }

  @Override
  public boolean setTransactionTimeout(int seconds) throws XAException {
    XaErrors.requireTimeout(seconds);
    return false;
  }
}
