package selaras.spring.outbox;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import selaras.client.Selaras;
import selaras.client.exceptions.OutboxException;
import selaras.client.outbox.Outbox;
import selaras.client.outbox.OutboxTransactions;

/**
 * Creates an {@link Outbox} that takes part in Spring's JDBC and JPA transactions. The starter does
 * this for the primary data source; define your own beans to use others.
 */
public final class SpringOutbox {
  private static final System.Logger LOG = System.getLogger("selaras.spring.outbox");

  private SpringOutbox() {}

  /** Starts an outbox whose table is in the given database. */
  public static Outbox start(Selaras selaras, DataSource database) {
    return start(selaras, database, database);
  }

  /**
   * Starts an outbox whose relay has a separate pool for the same database. Use this with a routing
   * data source, or if the application's pool cannot spare a connection.
   */
  public static Outbox start(Selaras selaras, DataSource database, DataSource relayPool) {
    if (isRouting(relayPool)) {
      LOG.log(
          Level.WARNING,
          "The outbox has a routing DataSource, and relays only from its default target. Messages"
              + " in any other database are never sent. Start one outbox per database with"
              + " SpringOutbox.start(selaras, routingDataSource, target)");
    }
    return Outbox.start(selaras, relayPool, new Participation(database));
  }

  private static boolean isRouting(DataSource pool) {
    try {
      return pool.isWrapperFor(AbstractRoutingDataSource.class);
    } catch (SQLException | RuntimeException cannotUnwrap) {
      return false;
    }
  }

  /** Extends the manager only to ask whether a bound connection has a transaction. */
  private static final class Participation extends DataSourceTransactionManager
      implements OutboxTransactions {
    private static final long serialVersionUID = 1;

    Participation(DataSource database) {
      super(database);
    }

    @Override
    public void join(Work<?> insert, Runnable afterEnd) throws SQLException {
      if (EndedTransactions.include(
          TransactionSynchronizationManager.getResource(obtainDataSource()))) {
        throw new IllegalStateException(
            "the transaction has already ended; call the outbox before the commit, for example in a"
                + " plain @EventListener, or use @Transactional(propagation = REQUIRES_NEW)");
      }
      if (!TransactionSynchronizationManager.isSynchronizationActive()
          || !TransactionSynchronizationManager.isActualTransactionActive()) {
        throw new IllegalStateException(
            "the outbox needs an open transaction; add @Transactional, or use Selaras directly");
      }
      if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
        throw new IllegalStateException("the outbox cannot write in a read-only transaction");
      }
      Connection connection = transactionalConnection().getConnection();
      TransactionSynchronizationManager.registerSynchronization(new AfterEnd(connection, afterEnd));
      insert.run(connection);
    }

    /**
     * JdbcTemplate also binds a connection during another database's transaction, and nobody
     * commits that one. It is marked as synchronized, unlike the connection of a JPA transaction.
     */
    private ConnectionHolder transactionalConnection() {
      if (TransactionSynchronizationManager.getResource(obtainDataSource())
              instanceof ConnectionHolder holder
          && (!holder.isSynchronizedWithTransaction()
              || isExistingTransaction(doGetTransaction()))) {
        return holder;
      }
      throw new IllegalStateException(
          "the current transaction is not a JDBC or JPA transaction on the outbox's DataSource;"
              + " define an outbox for it with SpringOutbox.start or JtaOutbox.start");
    }
  }

  private static final class AfterEnd implements TransactionSynchronization {
    private final Connection connection;
    private final Runnable action;
    private boolean isInTime;

    AfterEnd(Connection connection, Runnable action) {
      this.connection = connection;
      this.action = action;
    }

    /** Follows the cache's evictions, and precedes callbacks that may wait for a job. */
    @Override
    public int getOrder() {
      return Ordered.HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public void beforeCompletion() {
      isInTime = true;
    }

    @Override
    public void afterCommit() {
      isInTime = true; // a JPA entity listener can send after beforeCompletion
      action.run();
    }

    /** Commits a late row, which gets this far only if the transaction manager is not a bean. */
    @Override
    public void afterCompletion(int status) {
      try {
        if (status == STATUS_COMMITTED && !isInTime) {
          connection.commit();
        }
      } catch (SQLException e) {
        throw new OutboxException("a message that was sent after the commit may be lost", e);
      } finally {
        action.run();
      }
    }
  }
}
