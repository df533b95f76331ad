package selaras.client.outbox;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/**
 * The connections for the outbox's own statements. Callers that wait for a job may hold every
 * connection of the application's pool, so these come from a copy of that pool where one can be
 * made. Otherwise, one of its connections is reserved. Thread-safe.
 *
 * <p>Any failure replaces the copy's connections. They may still validate after a failover or a
 * rotation of credentials, and the application resets only its own pool.
 */
final class RelayConnections {
  private static final System.Logger LOG = System.getLogger("selaras.client");

  /** How long the application's pool stands in for a copy that can no longer connect. */
  private static final long FALLBACK_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final DataSource database;
  private final ReservedConnection reserved;
  private volatile DataSource chosen;
  private volatile long chosenAt;
  private volatile boolean hasLostOwnPool;
  private volatile boolean isClosed;

  /** A copy of the application's pool. */
  interface OwnPool extends DataSource {
    /** Returns false if a wrapper or a subclass may prepare the application's connections. */
    boolean isExactCopy();

    /** Returns whether the application has closed or replaced its pool. */
    boolean isOutdated();

    /** Replaces the connections, each as soon as it is idle. */
    void reconnect();

    void close();
  }

  RelayConnections(DataSource database, Executor background, BooleanSupplier hasWaiters) {
    this.database = database;
    this.reserved = new ReservedConnection(database, background, hasWaiters);
  }

  <T> T use(OutboxTransactions.Work<T> work) throws SQLException {
    try (Connection own = borrowOwn()) {
      if (own == null) {
        return reserved.use(work);
      }
      reserved.release(); // it may have stood in for the copy
      return work.run(own);
    } catch (SQLException | RuntimeException e) {
      if (chosen instanceof OwnPool own) {
        own.reconnect();
      }
      throw e;
    }
  }

  /** Returns null if there is no usable copy. */
  private Connection borrowOwn() throws SQLException {
    DataSource known = chosen;
    DataSource source = known == null || isOutdated(known) ? choose() : known;
    if (!(source instanceof OwnPool own)) {
      return null;
    }
    try {
      return own.getConnection();
    } catch (SQLException e) {
      if (isClosed) {
        throw e;
      }
      discard(own); // the application's pool may have all the connections that the database allows
      return choose() instanceof OwnPool another ? another.getConnection() : null;
    }
  }

  private boolean isOutdated(DataSource source) {
    return source instanceof OwnPool own
        ? own.isOutdated()
        : hasLostOwnPool && System.nanoTime() - chosenAt > FALLBACK_NANOS;
  }

  private synchronized void discard(OwnPool own) {
    if (own.equals(chosen)) {
      chosen = null;
      hasLostOwnPool = true;
      own.close();
    }
  }

  private synchronized DataSource choose() throws SQLException {
    if (chosen == null || isOutdated(chosen)) {
      closeOwnPool();
      chosen = null;
      chosenAt = System.nanoTime();
      chosen = openOwnPool();
      if (isClosed) {
        closeOwnPool();
      }
    }
    return chosen;
  }

  /** Returns the application's pool if it has no usable copy, and throws if neither works. */
  private DataSource openOwnPool() throws SQLException {
    OwnPool own = isClosed ? null : copy();
    if (own == null) {
      return database;
    }
    boolean isUsable = false;
    try {
      isUsable =
          (own.isExactCopy() && connects(own))
              || reaches(own, reserved.use(RelayConnections::locate));
      return isUsable ? own : database;
    } finally {
      if (!isUsable) {
        own.close();
      }
    }
  }

  private OwnPool copy() {
    try {
      return HikariSibling.of(database);
    } catch (LinkageError withoutHikari) {
      return null;
    }
  }

  private static boolean connects(OwnPool own) {
    try {
      own.getConnection().close();
      return true;
    } catch (SQLException | RuntimeException | LinkageError e) {
      return false;
    }
  }

  private static boolean reaches(OwnPool own, List<String> expected) {
    String problem;
    try (Connection connection = own.getConnection()) {
      List<String> found = locate(connection);
      if (found.equals(expected)) {
        return true;
      }
      problem = "they lead to " + found + " instead of " + expected;
    } catch (SQLException | RuntimeException | LinkageError e) {
      problem = e.toString();
    }
    LOG.log(
        Level.WARNING,
        "The outbox cannot open connections of its own, and uses one of the application's: "
            + problem);
    return false;
  }

  /** Returns the catalog and the schema in which a connection finds the tables. */
  private static List<String> locate(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      SqlDialect.of(connection); // an unsupported database is the more useful error
      statement.execute("select id from selaras_outbox_relay");
      return Arrays.asList(connection.getCatalog(), connection.getSchema());
    } finally {
      if (!connection.isClosed() && !connection.getAutoCommit()) {
        connection.rollback();
      }
    }
  }

  private void closeOwnPool() {
    if (chosen instanceof OwnPool own) {
      own.close();
    }
  }

  void close() {
    isClosed = true;
    reserved.close();
    closeOwnPool();
  }
}
