package selaras.acceptance.outbox;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** A connection pool that shows each prepared statement to a test first. */
final class OutboxDatabase extends HikariDataSource {
  volatile Consumer<String> beforeStatement = sql -> {};

  /** Whether queries outside a transaction go to a replica that has none of the rows yet. */
  volatile boolean splitsReads;

  /** How often a connection was lent while another was in use. */
  final AtomicInteger overlaps = new AtomicInteger();

  OutboxDatabase(String url, int connections) {
    setJdbcUrl(url);
    setMaximumPoolSize(connections);
    setMinimumIdle(0);
  }

  void createTables() {
    String script = "selaras/client/outbox/" + getJdbcUrl().split(":", 3)[1] + ".sql";
    new ResourceDatabasePopulator(new ClassPathResource(script)).execute(this);
  }

  static String xaDriver(String url) {
    return switch (url.split(":", 3)[1]) {
      case "postgresql" -> "org.postgresql.xa.PGXADataSource";
      case "mariadb" -> "org.mariadb.jdbc.MariaDbDataSource";
      default -> "com.mysql.cj.jdbc.MysqlXADataSource";
    };
  }

  /** Keeps the relay from making a pool of its own. */
  @Override
  public boolean isWrapperFor(Class<?> type) {
    return false;
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection real = super.getConnection();
    if (getHikariPoolMXBean().getActiveConnections() > 1) {
      overlaps.incrementAndGet();
    }
    // like ProxySQL, which knows a transaction only by its first statement
    boolean needsStart = getJdbcUrl().matches("jdbc:(mysql|mariadb):.*");
    var isStarted = new AtomicBoolean();
    return proxy(
        Connection.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("createStatement")) {
            return notingTransactions((Statement) invoke(real, method, arguments), isStarted);
          }
          if (method.getName().equals("prepareStatement")) {
            String sql = (String) arguments[0];
            beforeStatement.accept(sql);
            boolean isInTransaction = needsStart ? isStarted.get() : !real.getAutoCommit();
            if (splitsReads && !isInTransaction && !sql.matches("(?s).*(update|delete) .*")) {
              arguments[0] =
                  sql.replaceFirst(
                      "from selaras_outbox (o\\s)?",
                      "from (select * from selaras_outbox where 1 = 0) o ");
            }
          }
          return invoke(real, method, arguments);
        });
  }

  private static Statement notingTransactions(Statement real, AtomicBoolean isStarted) {
    return proxy(
        Statement.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("execute")) {
            isStarted.set(arguments[0].equals("start transaction"));
          }
          return invoke(real, method, arguments);
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    ClassLoader loader = OutboxDatabase.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
  }

  private static Object invoke(Object real, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
