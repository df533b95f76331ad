package selaras.client.outbox;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * A small HikariCP pool with the settings of the application's. The only class that needs HikariCP,
 * so loading it fails with a {@link LinkageError} in applications without it.
 */
class HikariSibling extends HikariDataSource implements RelayConnections.OwnPool {
  /** One for the relay, and one for {@link OutboxQueries}. */
  private static final int SIZE = 2;

  private final DataSource database;
  private final HikariDataSource original;

  private HikariSibling(DataSource database, HikariDataSource original) {
    this.database = database;
    this.original = original;
    original.copyStateTo(this);
    setPoolName("selaras-outbox");
    setMinimumIdle(0);
    setMaximumPoolSize(SIZE);
    setAutoCommit(true);
    setInitializationFailTimeout(1);
    setRegisterMbeans(false);
    if (getMetricRegistry() != null) { // each of the two setters throws if the other was used
      setMetricRegistry(null);
    }
    setMetricsTrackerFactory(null);
    setHealthCheckRegistry(null);
  }

  /** Returns a pool that has not connected yet, or null if there is no open one to copy. */
  static RelayConnections.OwnPool of(DataSource database) {
    HikariDataSource original = behind(database);
    if (original == null || original.isClosed()) {
      return null;
    }
    try {
      HikariDataSource.class.getMethod("getCredentials");
      return new SinceVersion6(database, original);
    } catch (NoSuchMethodException older) {
      return new HikariSibling(database, original);
    }
  }

  private static HikariDataSource behind(DataSource database) {
    try {
      return database.isWrapperFor(HikariDataSource.class)
          ? database.unwrap(HikariDataSource.class)
          : null;
    } catch (SQLException | RuntimeException cannotUnwrap) {
      return null;
    }
  }

  @Override
  public boolean isExactCopy() {
    return database.getClass() == HikariDataSource.class;
  }

  @Override
  public boolean isOutdated() {
    return original.isClosed() || !original.equals(behind(database));
  }

  @Override
  public void reconnect() {
    getHikariPoolMXBean().softEvictConnections();
  }

  /** Follows credentials that the application rotates. */
  @Override
  public String getUsername() {
    return original.getUsername();
  }

  @Override
  public String getPassword() {
    return original.getPassword();
  }

  /** HikariCP reflects on a pool's methods, which fails if one names a class that it lacks. */
  private static final class SinceVersion6 extends HikariSibling {
    SinceVersion6(DataSource database, HikariDataSource original) {
      super(database, original);
    }

    @Override
    public Credentials getCredentials() {
      return super.original.getCredentials();
    }
  }
}
