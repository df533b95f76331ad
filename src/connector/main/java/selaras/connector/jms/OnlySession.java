package selaras.connector.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import selaras.jms.session.SelarasConnection;

/** Opens the sessions of a connection in a container, which has one at a time. Thread-safe. */
final class OnlySession {
  private final SelarasConnection connection;
  private final CallerTransaction transaction;
  private Session open;

  OnlySession(SelarasConnection connection, CallerTransaction transaction) {
    this.connection = connection;
    this.transaction = transaction;
  }

  /** Opens a session that acknowledges by itself, unless its caller has a transaction. */
  synchronized Session open() throws JMSException {
    if (open != null) {
      throw new jakarta.jms.IllegalStateException(
          "a connection in a web or EJB container has only one session at a time");
    }
    open = connection.createSession(Session.AUTO_ACKNOWLEDGE, beforeRedelivery -> transaction);
    return open;
  }

  synchronized void closed(Session session) {
    if (open == session) {
      open = null;
    }
  }
}
