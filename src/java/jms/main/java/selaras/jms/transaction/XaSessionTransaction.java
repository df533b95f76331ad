package selaras.jms.transaction;

import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.TransactionRolledBackException;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.TransactionalQueues.Outgoing;
import selaras.client.xa.Branch;
import selaras.client.xa.ResourceManager.SessionResource;

/**
 * The transactions of an XA session, which a transaction manager begins and ends. Between them the
 * session works as one that acknowledges automatically.
 */
public final class XaSessionTransaction implements SessionTransaction {
  private static final String BEHIND_CALLER = "another thread has rolled the transaction back";

  private final SessionResource resource;
  private final Runnable beforeRedelivery;

  XaSessionTransaction(SessionResource resource, Runnable beforeRedelivery) {
    this.resource = resource;
    this.beforeRedelivery = beforeRedelivery;
  }

  public XAResource resource() {
    return resource;
  }

  @Override
  public boolean send(Outgoing message) throws JMSException {
    Branch branch = resource.branch();
    try {
      if (branch != null) {
        branch.send(message);
      } else if (resource.wasRolledBackBehindCaller()) {
        throw new TransactionRolledBackException(BEHIND_CALLER);
      }
      return branch != null;
    } catch (XAException e) {
      throw refusal(e);
    }
  }

  @Override
  public boolean receive(MessageLease message) throws JMSException {
    Branch branch = resource.branch();
    try {
      if (branch != null) {
        branch.receive(message, beforeRedelivery);
      } else if (resource.wasRolledBackBehindCaller()) {
        message.giveBackUntried();
        throw new TransactionRolledBackException(BEHIND_CALLER);
      }
      return branch != null;
    } catch (XAException e) {
      throw refusal(e);
    }
  }

  private static JMSException refusal(XAException e) {
    return switch (e.errorCode) {
      case XAException.XA_RBROLLBACK -> new TransactionRolledBackException(e.getMessage());
      case XAException.XAER_RMERR -> new ResourceAllocationException(e.getMessage());
      default -> new jakarta.jms.IllegalStateException(e.getMessage());
    };
  }

  @Override
  public void commit() throws JMSException {
    throw new TransactionInProgressException("the transaction manager commits an XA session");
  }

  @Override
  public void rollback() throws JMSException {
    throw new TransactionInProgressException("the transaction manager rolls an XA session back");
  }

  @Override
  public CompletableFuture<Void> close() {
    return resource.close();
  }
}
