package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import selaras.client.http.DelayedTasks;
import selaras.client.outage.Declarations;

/** Who may release a row whose writer has yet to make its declarations. */
final class HeldRowsTest {
  private final AtomicLong clock = new AtomicLong();
  @AutoClose private final DelayedTasks tasks = new DelayedTasks(Optional.empty());

  @AutoClose
  private final SingleConnectionDataSource pool =
      new SingleConnectionDataSource("jdbc:h2:mem:", true);

  private final JdbcTemplate sql = new JdbcTemplate(pool);
  private final Declarations ofWriter = newDeclarations();
  private final Declarations.Pending pendingOfWriter = ofWriter.begin((isTopic, name) -> true);
  private final HeldRows writer = instance(ofWriter);
  private final HeldRows older = instance(newDeclarations());

  @BeforeEach
  void writeRow() {
    new ResourceDatabasePopulator(new ClassPathResource("h2.sql", Outbox.class)).execute(pool);
    clock.addAndGet(TimeUnit.HOURS.toNanos(1));
    sql.update(
        "insert into selaras_outbox (destination, message_id, entry, refused, error)"
            + " values ('topic:t', 'a', '{}', true, ?)",
        writer.mark());
  }

  private Declarations newDeclarations() {
    return new Declarations(tasks, Duration.ofSeconds(10));
  }

  private HeldRows instance(Declarations declarations) {
    return new HeldRows(OutboxPoolTest.statementsOn(pool), declarations, clock::get);
  }

  /** Lets the instances run for a minute. */
  private boolean isHeldAfterRunning(HeldRows... instances) throws SQLException {
    for (int second = 0; second < 60; second++) {
      clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
      sql.update("update selaras_outbox set created_at = created_at - interval '1' second");
      for (HeldRows instance : instances) {
        instance.review();
      }
    }
    return sql.queryForObject("select refused from selaras_outbox", Boolean.class);
  }

  @Test
  void livingWriter_keepsItsRowsFromEverybody() throws SQLException {
    assertThat(isHeldAfterRunning(writer, older)).isTrue();
    assertThat(isHeldAfterRunning(writer, older, instance(newDeclarations()))).isTrue();
  }

  @Test
  void rowsOfADeadWriter_countAsRefused_andCanBeRetried() throws SQLException {
    OutboxTable table = new OutboxTable(OutboxPoolTest.statementsOn(pool));
    assertThat(isHeldAfterRunning(writer, older)).isTrue();
    assertThat(table.refused(older.orphans())).isEmpty();
    assertThat(table.status(older.orphans()).waiting()).isEqualTo(1);

    assertThat(isHeldAfterRunning(older)).isTrue();
    assertThat(table.status(older.orphans())).isEqualTo(new OutboxStatus(0, 1, Duration.ZERO));
    assertThat(table.retry(table.refused(older.orphans()).get(0).id())).isTrue();
    assertThat(isHeldAfterRunning(older)).isFalse();
    assertThat(older.orphans()).isEmpty();
  }

  @Test
  void deadWriter_leavesItsRowsToASuccessorThatHasDeclared() throws SQLException {
    assertThat(isHeldAfterRunning(older)).isTrue();
    Declarations declarations = newDeclarations();
    Declarations.Pending pending = declarations.begin((isTopic, name) -> name.equals("t"));
    HeldRows successor = instance(declarations);
    assertThat(isHeldAfterRunning(older, successor)).isTrue();

    pending.end();
    assertThat(isHeldAfterRunning(older, successor)).isFalse();
  }

  @Test
  void writer_releasesItsRowsAsSoonAsItHasDeclared() throws SQLException {
    assertThat(writer.review()).isFalse();

    pendingOfWriter.end();
    assertThat(writer.review()).as("before the next review is due").isFalse();
    writer.noteDeclarations();
    assertThat(writer.review()).isTrue();
    assertThat(countHeld()).isZero();
  }

  @Test
  void transaction_thatOutlastsTheDeclarations_hasItsRowsReleasedAtItsEnd() throws SQLException {
    assertThat(writer.review()).isFalse();

    pendingOfWriter.end();
    writer.noteTransaction("topic:t");
    assertThat(writer.review()).isTrue();
  }

  @Test
  void manyRows_areReleasedOverConsecutiveReviews() throws SQLException {
    sql.update(
        "insert into selaras_outbox (destination, message_id, entry, refused, error)"
            + " select 'topic:t', x, '{}', true, ? from system_range(1, ?)",
        writer.mark(),
        20 * OutboxTable.PAGE);
    pendingOfWriter.end();

    assertThat(writer.review()).isTrue();
    assertThat(countHeld()).isOne();
    assertThat(writer.review()).isTrue();
    assertThat(countHeld()).isZero();
  }

  @Test
  void outageOfTheDatabase_doesNotCountAsTheSilenceOfTheWriter() throws SQLException {
    older.review();
    clock.addAndGet(TimeUnit.MINUTES.toNanos(1));
    older.review();
    assertThat(older.orphans()).as("after a call that blocked").isEmpty();

    clock.addAndGet(TimeUnit.SECONDS.toNanos(10));
    older.restartWatch();
    older.review();
    assertThat(older.orphans()).as("after a call that failed").isEmpty();

    clock.addAndGet(TimeUnit.SECONDS.toNanos(10));
    older.review();
    assertThat(older.orphans()).containsExactly(writer.mark());
  }

  private int countHeld() {
    return sql.queryForObject("select count(*) from selaras_outbox where refused", Integer.class);
  }
}
