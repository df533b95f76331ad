package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import java.util.Optional;
import javax.transaction.xa.XAException;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.TransactionalQueues.Outgoing;
import selaras.connector.ManagedQueueConnection.Joined;

/**
 * Adds messages to the transaction of the calling thread. It borrows a connection from the pool for
 * the first message of each transaction, which the container enlists. A pool that is not shareable
 * would need another one for each further message, so these go straight to that branch. It does not
 * matter when an application has opened its own connection, or how long it keeps it. If a message
 * cannot be added, the transaction cannot be committed any more. Thread-safe.
 *
 * @hidden This class is internal. It is public for the container and for the package of JMS.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class Enlistment {
  private final ManagedFactory factory;
  private final ConnectionManager pool;
  private final Optional<String> login;

  /**
   * @param login the token to use instead of that of the pool
   */
  public Enlistment(ManagedFactory factory, ConnectionManager pool, Optional<String> login) {
    this.factory = factory;
    this.pool = pool;
    this.login = login;
  }

  /** Returns false if the caller has no transaction, or the pool takes no part in transactions. */
  public boolean send(Outgoing message) throws ResourceException {
    if (!factory.caller().exists()) {
      return false;
    }
    if (factory.caller().kept(this) instanceof Joined joined) {
      addLater(() -> joined.branch().add(message, joined.queues()));
      return true;
    }
    try (ConnectionHandle borrowed = borrow()) {
      return addFirst(borrowed.connection(), connection -> connection.add(message));
    }
  }

  /**
   * Like {@link #send}, for the acknowledgement of a message.
   *
   * @param beforeRedelivery runs before a rollback gives the message back
   * @throws ResourceException after the message was given back
   */
  public boolean receive(MessageLease message, Runnable beforeRedelivery) throws ResourceException {
    boolean isAdded = factory.caller().exists() && add(message);
    if (isAdded && factory.caller().kept(this) instanceof Joined joined) {
      joined.branch().beforeRedelivery(beforeRedelivery);
    }
    return isAdded;
  }

  private boolean add(MessageLease message) throws ResourceException {
    if (factory.caller().kept(this) instanceof Joined joined) {
      addLater(() -> joined.branch().add(message, joined.queues()));
      return true;
    }
    ConnectionHandle borrowed;
    try {
      borrowed = borrow();
    } catch (ResourceException | RuntimeException e) {
      message.giveBackUntried();
      throw e;
    }
    try (borrowed) {
      ManagedQueueConnection connection = borrowed.connection();
      if (connection == null) {
        message.giveBackUntried();
      }
      return addFirst(connection, its -> its.add(message));
    }
  }

  private interface FirstAddition {
    boolean addTo(ManagedQueueConnection connection) throws ResourceException;
  }

  private boolean addFirst(ManagedQueueConnection connection, FirstAddition addition)
      throws ResourceException {
    if (connection == null) { // the container has taken it back, as after a timeout
      throw new ResourceException("the transaction is rolled back");
    }
    try {
      boolean isAdded = connection.isTransactional() && addition.addTo(connection);
      if (isAdded) {
        factory.caller().keep(this, connection.joined());
      }
      return isAdded;
    } catch (ResourceException | RuntimeException e) {
      connection.rollBackOnly();
      throw e;
    }
  }

  private interface LaterAddition {
    void add() throws XAException;
  }

  private void addLater(LaterAddition addition) throws ResourceException {
    try {
      addition.add();
    } catch (XAException | RuntimeException e) {
      factory.caller().rollBackOnly();
      throw new ResourceException(e.getMessage(), e);
    }
  }

  private ConnectionHandle borrow() throws ResourceException {
    try {
      factory.adapter(); // the pool would return a connection of other classes if there is none
      return (ConnectionHandle)
          pool.allocateConnection(factory, login.map(ManagedFactory.Login::new).orElse(null));
    } catch (ResourceException | RuntimeException e) {
      factory.caller().rollBackOnly();
      throw e;
    }
  }
}
