package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.client.outbox.TableOnH2.messageIdsOf;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The statements on which the order of a key and the survival of a row depend. */
final class OutboxTableTest {
  @AutoClose private final TableOnH2 database = new TableOnH2();
  private final OutboxTable table = database.table;

  private List<OutboxRow> sendable() throws SQLException {
    return table.sendable("", true);
  }

  @Test
  void insert_needsATransaction_andStoresTheWholeEntry() throws SQLException {
    var entry = new OutboxEntry("queue:q", "k", "id", "{}");
    try (Connection connection = DriverManager.getConnection(database.url)) {
      assertThatThrownBy(() -> OutboxTable.insert(connection, entry, null))
          .hasMessageContaining("not part of the transaction");

      connection.setAutoCommit(false);
      OutboxTable.insert(connection, entry, null);
      OutboxTable.insert(connection, new OutboxEntry("queue:q", null, "held", "{}"), "a mark");
      connection.commit();
    }

    assertThat(sendable()).map(OutboxRow::entry).containsExactly(entry);
    assertThat(table.refused(List.of())).map(RefusedMessage::error).containsExactly("a mark");
  }

  @Test
  void rowWhoseIdWasReused_isNeitherDeletedNorRefused() throws SQLException {
    database.insert("queue:q", null, "before the failover");
    List<OutboxRow> stale = sendable();
    database.sql.update("update selaras_outbox set message_id = 'after it'");

    table.refuse(stale.getFirst(), "too large");
    table.delete(stale);

    assertThat(messageIdsOf(sendable())).containsExactly("after it");
  }

  @Test
  void discardAndRetry_changeOnlyRefusedRows() throws SQLException {
    database.insert("queue:q", "k", "first");
    database.insert("queue:q", "k", "second");
    OutboxRow first = sendable().getFirst();
    assertThat(table.discard(first.id())).isFalse();
    assertThat(table.retry(first.id())).isFalse();

    table.refuse(first, "x".repeat(2000));
    assertThat(sendable()).isEmpty();
    assertThat(table.discard(first.id())).isTrue();
    assertThat(messageIdsOf(sendable())).containsExactly("second");
  }

  @Test
  void keysBehindACursor_wait_ifTheyHaveARowBeforeIt() throws SQLException {
    database.insert("queue:q", "waiting", "before");
    database.insert("queue:q", "waiting", "behind");
    database.insert("queue:q", "free", "one");
    database.insert("queue:q", "free", "two");
    long cursor = sendable().getFirst().id();

    List<OutboxRow> page = table.sendableAfter("queue:q", cursor);

    assertThat(messageIdsOf(page)).containsExactly("behind", "one", "two");
    assertThat(table.waitingKeys(page, cursor)).containsExactly("waiting");
  }

  @Test
  void largeRows_areLoadedInOrder_upToAboutAMegabyte() throws SQLException {
    List.of("a", "b", "c").forEach(id -> database.insert("queue:q", "k", id));
    database.sql.update("update selaras_outbox set entry = repeat(message_id, 600000)");

    List<OutboxRow> loaded = table.load(sendable());

    assertThat(messageIdsOf(loaded)).containsExactly("a", "b");
    assertThat(loaded.getLast().entry().json()).hasSize(600_000).startsWith("b");
  }
}
