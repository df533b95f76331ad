package selaras.client.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Set;

/** The SQL that differs between the supported databases. */
enum SqlDialect {
  POSTGRESQL("floor(extract(epoch from clock_timestamp() - created_at) * 1000)"),
  MARIADB("timestampdiff(microsecond, created_at, utc_timestamp(3)) div 1000"),
  MYSQL(MARIADB.age),
  H2("datediff(millisecond, created_at, current_timestamp)");

  private static final Set<String> NO_SUCH_TABLE = Set.of("42P01", "42S02", "42S03", "42S04");
  private static final int NO_SUCH_SAVEPOINT = 1305;

  /** A row's age in milliseconds, by the database's clock. */
  final String age;

  SqlDialect(String age) {
    this.age = age;
  }

  static SqlDialect of(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return switch (product) {
      case "PostgreSQL" -> POSTGRESQL;
      case "MariaDB" -> MARIADB;
      case "MySQL" -> // MySQL's driver reports MariaDB under this name too
          connection.getMetaData().getDatabaseProductVersion().contains("MariaDB")
              ? MARIADB
              : MYSQL;
      case "H2" -> H2;
      default ->
          throw new SQLFeatureNotSupportedException(
              "the outbox supports PostgreSQL, MySQL, MariaDB and H2, but not " + product);
    };
  }

  static boolean isMissingTable(Throwable failure) {
    return failure instanceof SQLException e
        && NO_SUCH_TABLE.contains(String.valueOf(e.getSQLState()));
  }

  /** Returns a query for the database and schema in which a connection finds the table. */
  String tableLocation() {
    return switch (this) {
      case POSTGRESQL ->
          "select current_database() || '.' || relnamespace::regnamespace from pg_class"
              + " where oid = to_regclass('selaras_outbox')";
      case MARIADB, MYSQL -> "select database()";
      case H2 -> "select database() || '.' || current_schema";
    };
  }

  boolean usesInnoDb() {
    return this == MARIADB || this == MYSQL;
  }

  /**
   * Returns whether a connection has an open transaction. XA drivers leave auto-commit on during
   * one, so the database is then asked for a savepoint, which can exist only in a transaction.
   */
  boolean isInTransaction(Connection connection) throws SQLException {
    if (!connection.getAutoCommit()) {
      return true;
    }
    if (this == H2) {
      return false;
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("savepoint selaras_outbox");
      statement.execute("release savepoint selaras_outbox");
      return true;
    } catch (SQLException e) {
      if ("25P01".equals(e.getSQLState()) || e.getErrorCode() == NO_SUCH_SAVEPOINT) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Adapts a query that runs as a transaction. Pgpool-II sends even those to a replica unless they
   * have this comment. With the commit attached, PostgreSQL needs only one round trip.
   */
  String onPrimary(String query) {
    String hint = "/*NO LOAD BALANCE*/ ";
    return this != POSTGRESQL ? query : hint + query.replace("; ", "; " + hint) + "; commit";
  }

  /**
   * Returns a query for the IDs of a key's rows, in order. After a bulk of one key, planners expect
   * that key everywhere and would walk the primary key, so this leaves them only the key's index.
   * PostgreSQL needs a range for that, since it ignores the order of a column with one value.
   *
   * @param key an SQL expression, which can refer to the outer table {@code o}
   */
  String idsOfKey(String key, String destination) {
    String query =
        this == POSTGRESQL
            ? """
            select e.id from selaras_outbox e, lateral (select %s as name) k
            where e.ordering_key between k.name and k.name and e.destination = %s
              and e.refused is not true order by e.ordering_key, e.id
            """
            : """
            select e.id from selaras_outbox e use index (selaras_outbox_held)
            where e.ordering_key = %s and e.destination = %s and e.refused = false order by e.id
            """;
    return query.formatted(key, destination);
  }

  /**
   * Keeps PostgreSQL on the indexes. Its statistics usually say that the table is empty, even
   * during a backlog.
   */
  String byIndex(String statement) {
    return this != POSTGRESQL
        ? statement
        : "select set_config('enable_seqscan', 'off', true), set_config('enable_sort', 'off', true),"
            + " set_config('enable_bitmapscan', 'off', true), set_config('jit', 'off', true); "
            + statement;
  }

  /** Skips the wait for the disk where possible, for a change that may be lost in a crash. */
  String withoutSync(String statement) {
    return this != POSTGRESQL
        ? statement
        : "select set_config('synchronous_commit', 'off', true); " + statement;
  }

  /** InnoDB would scan a small table, which locks its gaps and waits for uncommitted inserts. */
  String deleteByIds(String condition) {
    return usesInnoDb()
        ? "delete o from selaras_outbox o force index (primary) where " + condition
        : byIndex("delete from selaras_outbox where " + condition);
  }

  /** See {@link #deleteByIds}. */
  String updateByIds(String assignments, String condition) {
    String table = usesInnoDb() ? "selaras_outbox force index (primary)" : "selaras_outbox";
    return byIndex("update " + table + " set " + assignments + " where " + condition);
  }
}
