package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The outbox on pools that are slow, do not reset their connections, or cannot connect. */
final class OutboxPoolTest {
  private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(4);

  private final AtomicLong clock = new AtomicLong();

  @AutoClose
  private final SingleConnectionDataSource pool =
      new SingleConnectionDataSource("jdbc:h2:mem:", true) {
        @Override
        public Connection getConnection() throws SQLException {
          clock.addAndGet(WAIT_NANOS);
          return super.getConnection();
        }
      };

  /** Without a background thread, no connection is reserved. */
  static SqlStatements statementsOn(DataSource database) {
    return new SqlStatements(new RelayConnections(database, task -> {}, () -> false));
  }

  @Test
  void waitForAConnection_doesNotUseUpTheLease() throws SQLException {
    new ResourceDatabasePopulator(new ClassPathResource("h2.sql", Outbox.class)).execute(pool);
    RelayLease lease = new RelayLease(statementsOn(pool), clock::get);

    assertThat(lease.acquire()).isTrue();
    assertThat(lease.isValid()).isTrue();
    clock.addAndGet(WAIT_NANOS);
    assertThat(lease.isValid()).isFalse();
    assertThat(lease.renew()).isTrue();
    assertThat(lease.isValid()).isTrue();
  }

  @Test
  void ownPool_reconnectsAfterAnyFailure_andFallsBackAtTheConnectionLimit() throws SQLException {
    AtomicBoolean isAtLimit = new AtomicBoolean();
    try (HikariDataSource application = new HikariDataSource()) {
      application.setMaximumPoolSize(1);
      application.setConnectionTimeout(3000);
      application.setDataSource(
          new DriverManagerDataSource("jdbc:h2:mem:limited") {
            @Override
            public Connection getConnection() throws SQLException {
              if (isAtLimit.get()) {
                throw new SQLException("too many connections", "53300");
              }
              return super.getConnection();
            }
          });
      new ResourceDatabasePopulator(new ClassPathResource("h2.sql", Outbox.class))
          .execute(application);
      SqlStatements sql = statementsOn(application);
      try {
        int first = session(sql);
        fail(sql);
        int second = session(sql);
        assertThat(second).isNotEqualTo(first);

        isAtLimit.set(true);
        fail(sql);
        assertThat(session(sql)).as("the application's session").isLessThan(first);
      } finally {
        sql.close();
      }
    }
  }

  /** Vault takes away the old user's rights, but leaves its sessions open. */
  @Test
  void ownPool_followsARotatedUser() throws SQLException {
    String url = "jdbc:h2:mem:rotated";
    try (Connection admin = DriverManager.getConnection(url);
        Statement rights = admin.createStatement();
        HikariDataSource application = new HikariDataSource()) {
      rights.execute("create table items (id int)");
      rights.execute("create user stale password 'a'; create user fresh password 'b'");
      rights.execute("grant select on items to stale; grant select on items to fresh");
      application.setJdbcUrl(url);
      application.setUsername("stale");
      application.setPassword("a");
      SqlStatements sql = statementsOn(application);
      try {
        String query = "select current_user, count(*) from items";
        assertThat(sql.<String>query(query, row -> row.getString(1))).containsExactly("STALE");

        application.setUsername("fresh");
        application.setPassword("b");
        rights.execute("revoke select on items from stale");
        assertThatThrownBy(() -> sql.query(query, row -> 0)).hasMessageContaining("rights");
        assertThat(sql.<String>query(query, row -> row.getString(1))).containsExactly("FRESH");
      } finally {
        sql.close();
      }
    }
  }

  /** At DEBUG, HikariCP lists the methods of a pool's class. Version 5 has no Credentials. */
  @Test
  void ownPool_namesNoClassThatHikari5Lacks() {
    assertThat(HikariSibling.class.getDeclaredMethods())
        .noneMatch(it -> it.toString().contains("Credentials"));
  }

  private static int session(SqlStatements sql) throws SQLException {
    return sql.query("select session_id()", row -> row.getInt(1)).get(0);
  }

  private static void fail(SqlStatements sql) {
    SqlStatements.RowReader<Void> failing =
        row -> {
          throw new SQLException("unheard of");
        };
    assertThatThrownBy(() -> sql.query("select 1", failing)).hasMessage("unheard of");
  }

  @Test
  void transaction_restoresAutoCommit() throws SQLException {
    JdbcTransactions transactions = new JdbcTransactions(pool);

    boolean inside = transactions.call(Connection::getAutoCommit);
    assertThat(inside).isFalse();
    assertThat(pool.getConnection().getAutoCommit()).isTrue();
    assertThatThrownBy(() -> transactions.call(it -> it.prepareStatement("invalid")))
        .isInstanceOf(SQLException.class);
    assertThat(pool.getConnection().getAutoCommit()).isTrue();
  }
}
