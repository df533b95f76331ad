package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Two instances must never relay at the same time, or a key's rows could overtake each other. */
final class RelayLeaseTest {
  private static final Duration VALIDITY = Duration.ofSeconds(3);
  private static final Duration TAKEOVER = Duration.ofSeconds(5);

  private final AtomicLong clock = new AtomicLong(Duration.ofHours(1).toNanos());

  @AutoClose
  private final SingleConnectionDataSource pool =
      new SingleConnectionDataSource("jdbc:h2:mem:", true);

  private final RelayLease holder = new RelayLease(OutboxPoolTest.statementsOn(pool), clock::get);
  private final RelayLease rival = new RelayLease(OutboxPoolTest.statementsOn(pool), clock::get);

  @BeforeEach
  void acquire() throws SQLException {
    new ResourceDatabasePopulator(new ClassPathResource("h2.sql", Outbox.class)).execute(pool);
    assertThat(holder.acquire()).isTrue();
    assertThat(rival.acquire()).isFalse();
  }

  private void pass(Duration time) {
    clock.addAndGet(time.toNanos());
  }

  @Test
  void holder_thatRenews_keepsTheLease() throws SQLException {
    for (int second = 0; second < 20; second++) {
      pass(Duration.ofSeconds(1));
      assertThat(holder.renew()).isTrue();
      assertThat(holder.isValid()).isTrue();
      assertThat(rival.acquire()).isFalse();
      assertThat(rival.isValid()).isFalse();
    }
  }

  @Test
  void silentHolder_stopsBeforeItsRivalTakesOver_andCannotRenew() throws SQLException {
    pass(VALIDITY);
    assertThat(holder.isValid()).isFalse();
    pass(TAKEOVER.minus(VALIDITY).minusNanos(1));
    assertThat(rival.acquire()).isFalse();

    pass(Duration.ofNanos(1));
    assertThat(rival.acquire()).isTrue();
    assertThat(holder.renew()).isFalse();
    assertThat(holder.isValid()).isFalse();
  }

  @Test
  void rival_afterAnOutageOfTheDatabase_watchesAgainBeforeItTakesOver() throws SQLException {
    pass(Duration.ofMinutes(2));
    assertThat(rival.acquire()).as("after a call that blocked").isFalse();

    pass(TAKEOVER);
    rival.restartWatch();
    assertThat(rival.acquire()).as("after a call that failed").isFalse();

    pass(TAKEOVER);
    assertThat(rival.acquire()).isTrue();
  }

  @Test
  void releasedLease_isFreeAtOnce() throws SQLException {
    holder.release();

    assertThat(holder.isValid()).isFalse();
    assertThat(holder.renew()).isFalse();
    assertThat(rival.acquire()).isTrue();
  }
}
