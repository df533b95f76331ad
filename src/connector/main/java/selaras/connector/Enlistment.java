package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import java.util.Optional;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.TransactionalQueues.Outgoing;

/**
 * Adds messages to the transaction of the calling thread. It borrows a connection from the pool for
 * each message, which the container enlists. So it does not matter when an application has opened
 * its own connection, or how long it keeps it. If a message cannot be added, the transaction cannot
 * be committed any more. Thread-safe.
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
    try (ConnectionHandle borrowed = borrow()) {
      return add(borrowed.connection(), connection -> connection.add(message));
    }
  }

  /**
   * Like {@link #send}, for the acknowledgement of a message.
   *
   * @throws ResourceException after the message was given back
   */
  public boolean receive(MessageLease message) throws ResourceException {
    if (!factory.caller().exists()) {
      return false;
    }
    ConnectionHandle borrowed;
    try {
      borrowed = borrow();
    } catch (ResourceException | RuntimeException e) {
      message.giveBackUntried();
      throw e;
    }
    try (borrowed) {
      return add(borrowed.connection(), connection -> connection.add(message));
    }
  }

  private interface Addition {
    boolean addTo(ManagedQueueConnection connection) throws ResourceException;
  }

  private static boolean add(ManagedQueueConnection connection, Addition addition)
      throws ResourceException {
    if (connection == null) { // the container has taken it back, as after a timeout
      throw new ResourceException("the transaction is rolled back");
    }
    try {
      return addition.addTo(connection);
    } catch (ResourceException | RuntimeException e) {
      connection.rollBackOnly();
      throw e;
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
