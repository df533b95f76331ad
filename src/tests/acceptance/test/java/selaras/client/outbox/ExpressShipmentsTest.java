package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.client.outbox.TableOnH2.messageIdsOf;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rows {@link ExpressLanes} lets overtake a backlog. */
final class ExpressShipmentsTest {
  @AutoClose private final TableOnH2 database = new TableOnH2();
  private final ExpressLanes lanes = new ExpressLanes(database.table, "queue:q");

  @BeforeEach
  void insertFront() {
    database.insert("queue:q", "bulk", "front");
  }

  /** Takes the first row for the shipment of the oldest rows. */
  private void survey() throws SQLException {
    lanes.survey(database.table.sendable("", true).subList(0, 1));
  }

  @Test
  void expressShipments_haveOtherKeysInOrder_andAlternateWithTheOldestRows() throws SQLException {
    database.insert("queue:q", "bulk", "backlog");
    database.insert("queue:q", "k", "first");
    database.insert("queue:q", "k", "second");
    database.insert("queue:q", "single", "alone");
    database.insert("queue:q", null, "keyless");
    survey();

    assertThat(messageIdsOf(lanes.express()))
        .containsExactlyInAnyOrder("first", "second", "alone", "keyless")
        .containsSubsequence("first", "second");
    assertThat(lanes.express()).isEmpty();
  }

  @Test
  void rowThatCommitsAfterTheSurvey_isNotOvertakenByItsKey() throws SQLException {
    database.insert("queue:elsewhere", "k", "first");
    database.insert("queue:q", "k", "second");
    lanes.survey(database.table.sendableAfter("queue:q", 0).subList(0, 1));
    database.sql.update("update selaras_outbox set destination = 'queue:q'");

    assertThat(messageIdsOf(lanes.express())).containsExactly("first", "second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"destination = 'queue:other'", "ordering_key = 'bulk'"})
  void rowWhoseIdWasReused_isLeftOut(String change) throws SQLException {
    database.insert("queue:q", "k", "replaced");
    survey();
    database.sql.update("update selaras_outbox set " + change + " where ordering_key = 'k'");

    assertThat(lanes.express()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void urgentLane_whoseRowsAreGone_givesWayToTheOthers(int rows) throws SQLException {
    database.insert("queue:q", "k", "plain");
    List.of("a", "b").subList(0, rows).forEach(id -> database.insert("queue:q", "urgent", id));
    database.sql.update(
        "update selaras_outbox set entry = '{\"priority\":9}' where ordering_key = 'urgent'");
    survey();
    database.sql.update("delete from selaras_outbox where ordering_key = 'urgent'");
    assertThat(lanes.express()).isEmpty();

    survey();
    assertThat(messageIdsOf(lanes.express())).containsExactly("plain");
  }
}
