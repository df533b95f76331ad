package selaras.client.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs statements that each borrow a connection and commit by themselves. A query runs as an
 * explicit transaction, which proxies that split reads from writes send to the primary.
 * Thread-safe.
 */
final class SqlStatements {
  private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

  private final RelayConnections connections;
  private volatile SqlDialect dialect;

  /** Whether a query in a transaction would lock rows, and wait for uncommitted ones. */
  private volatile boolean locksReads;

  interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  SqlStatements(RelayConnections connections) {
    this.connections = connections;
  }

  SqlDialect dialect() throws SQLException {
    if (dialect == null) {
      dialect = connections.use(this::examine);
    }
    return dialect;
  }

  private SqlDialect examine(Connection connection) throws SQLException {
    int isolation = connection.getTransactionIsolation();
    if (isolation == Connection.TRANSACTION_READ_UNCOMMITTED) {
      throw new SQLFeatureNotSupportedException(
          "the outbox cannot use a pool whose default isolation is READ UNCOMMITTED");
    }
    SqlDialect found = SqlDialect.of(connection);
    locksReads = found.usesInnoDb() && isolation == Connection.TRANSACTION_SERIALIZABLE;
    return found;
  }

  int update(String sql, Object... parameters) throws SQLException {
    return update(() -> {}, sql, parameters);
  }

  /** Runs {@code onConnected} between the wait for the pool and the statement. */
  int update(Runnable onConnected, String sql, Object... parameters) throws SQLException {
    return run(
        onConnected,
        true,
        connection -> {
          try (PreparedStatement statement = connection.prepareStatement(sql)) {
            execute(statement, sql, parameters);
            return statement.getUpdateCount();
          }
        });
  }

  <T> List<T> query(String sql, RowReader<T> reader, Object... parameters) throws SQLException {
    SqlDialect known = dialect();
    OutboxTransactions.Work<List<T>> read =
        connection -> {
          List<T> all = new ArrayList<>();
          try (PreparedStatement statement = connection.prepareStatement(known.onPrimary(sql))) {
            statement.setFetchSize(0); // a cursor would not survive the commit
            execute(statement, sql, parameters);
            try (ResultSet rows = statement.getResultSet()) {
              while (rows.next()) {
                all.add(reader.read(rows));
              }
            }
          }
          return all;
        };
    return known.usesInnoDb()
        ? run(() -> {}, true, connection -> inStartedTransaction(connection, read))
        : run(() -> {}, false, read);
  }

  /** MySQL's drivers only turn auto-commit off, which ProxySQL does not take for a transaction. */
  private <T> T inStartedTransaction(Connection connection, OutboxTransactions.Work<T> work)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (locksReads) {
        statement.execute("set transaction isolation level repeatable read"); // only the next one
      }
      statement.execute("start transaction");
      try {
        return work.run(connection);
      } finally {
        if (!connection.isClosed()) {
          statement.execute("rollback");
        }
      }
    }
  }

  private static void execute(PreparedStatement statement, String sql, Object[] parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    statement.execute();
    if (sql.contains(";")) {
      statement.getMoreResults(); // skips the settings that the dialect has put in front
    }
  }

  private <T> T run(Runnable onConnected, boolean autoCommit, OutboxTransactions.Work<T> work)
      throws SQLException {
    return connections.use(connection -> {
      onConnected.run();
      boolean wasAutoCommit = connection.getAutoCommit();
      int timeout = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
      connection.setAutoCommit(autoCommit);
      try {
        return work.run(connection);
      } finally {
        if (!connection.isClosed()) {
          if (!autoCommit) {
            connection.rollback(); // ends the query's transaction, even if it has failed
          }
          connection.setAutoCommit(wasAutoCommit);
          connection.setNetworkTimeout(Runnable::run, timeout);
        }
      }
    });
  }

  void close() {
    connections.close();
  }
}
