package selaras.client.outbox;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;
import selaras.client.http.LogLimit;

/**
 * Warns of rows that go to another table than the relay's, as with a schema per tenant. The check
 * costs a query, so it samples about one insert a second. Thread-safe.
 */
final class StrayRows {
  private static final System.Logger LOG = System.getLogger("selaras.client");
  private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LogLimit warnings = new LogLimit();
  private final SqlStatements sql;
  private final OutboxQueries queries;
  private volatile List<String> relayed = List.of();
  private volatile long sampleAt = System.nanoTime();

  StrayRows(SqlStatements sql, OutboxQueries queries) {
    this.sql = sql;
    this.queries = queries;
  }

  /** Takes the application's connection after an insert. */
  void sample(Connection connection) throws SQLException {
    long now = System.nanoTime();
    if (now - sampleAt < 0) {
      return;
    }
    sampleAt = now + SAMPLE_NANOS;
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(SqlDialect.of(connection).tableLocation())) {
      String written = row.next() ? row.getString(1) : null;
      if (written != null && !relayed.contains(written)) {
        queries
            .begin(() -> sql.query(sql.dialect().tableLocation(), it -> it.getString(1)))
            .thenAccept(found -> compare(written, found));
      }
    }
  }

  private void compare(String written, List<String> found) {
    relayed = found;
    if (!found.contains(written) && warnings.allows(System.nanoTime())) {
      LOG.log(
          Level.WARNING,
          "The outbox has stored a message in {0}, which its relay does not read. Such messages are"
              + " never sent unless that database or schema has an outbox of its own",
          written);
    }
  }
}
