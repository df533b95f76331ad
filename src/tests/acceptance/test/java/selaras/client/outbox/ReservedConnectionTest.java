package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

/** When the relay keeps one of a pool's two connections, and when it gives it back. */
final class ReservedConnectionTest {
  @AutoClose private final HikariDataSource pool = new HikariDataSource();
  private final AtomicBoolean hasWaiters = new AtomicBoolean(true);

  /** Exchanges run in the caller's thread, and soon give up on an exhausted pool. */
  private final ReservedConnection reserved =
      new ReservedConnection(pool, Runnable::run, hasWaiters::get);

  @BeforeEach
  void reserve() {
    pool.setJdbcUrl("jdbc:h2:mem:");
    pool.setMaximumPoolSize(2);
    pollUntil(any -> borrowed() == 1);
    pool.setConnectionTimeout(250);
  }

  @Test
  void connection_isExchanged_andReturnedAtTheEnd() throws SQLException {
    Connection first = reserved.use(it -> it);
    pollUntil(it -> !it.equals(first));
    assertThat(borrowed()).isOne();

    reserved.close();
    assertThat(borrowed()).isZero();
  }

  @Test
  void exhaustedPool_getsItBack_onlyWhileNobodyWaitsForAJob() throws SQLException {
    try (Connection other = pool.getConnection()) {
      hasWaiters.set(false);
      pollUntil(any -> borrowed() == 1);

      hasWaiters.set(true);
      assertThat(reserved.<Connection>use(it -> it)).isNotSameAs(other);
      assertThat(borrowed()).isEqualTo(2);
    }
  }

  @Test
  void connection_isGivenBack_whenItFailsASecondTime() throws SQLException {
    OutboxTransactions.Work<?> failing = it -> it.prepareStatement("invalid");
    try (Connection other = pool.getConnection()) { // prevents an exchange
      assertThatThrownBy(() -> reserved.use(failing)).isInstanceOf(SQLException.class);
      assertThat(reserved.<Connection>use(it -> it)).isNotSameAs(other);
      assertThat(borrowed()).isEqualTo(2);

      assertThatThrownBy(() -> reserved.use(failing)).isInstanceOf(SQLException.class);
      assertThat(borrowed()).isOne();
    }
  }

  private int borrowed() {
    return pool.getHikariPoolMXBean().getActiveConnections();
  }

  private void pollUntil(Predicate<Connection> condition) {
    Eventually.holds(
        "the reservation changes",
        Duration.ofMinutes(1),
        () -> condition.test(assertDoesNotThrow(() -> reserved.use(it -> it))));
  }
}
