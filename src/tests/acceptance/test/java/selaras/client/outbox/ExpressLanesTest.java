package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The order of a key whose first row is released while an express shipment is being read. */
final class ExpressLanesTest {
  private final AtomicInteger queriesUntilRelease = new AtomicInteger(-1);

  @AutoClose
  private final SingleConnectionDataSource pool =
      new SingleConnectionDataSource("jdbc:h2:mem:", true) {
        @Override
        public Connection getConnection() throws SQLException {
          Connection connection = super.getConnection();
          if (queriesUntilRelease.getAndDecrement() == 0) {
            try (Statement statement = connection.createStatement()) {
              statement.execute("update selaras_outbox set refused = false");
            }
          }
          return connection;
        }
      };

  private void insert(String key, String messageId, boolean isRefused) {
    new JdbcTemplate(pool)
        .update(
            "insert into selaras_outbox (destination, ordering_key, message_id, entry, refused)"
                + " values ('queue:q', ?, ?, '{}', ?)",
            key,
            messageId,
            isRefused);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 1", "2, 0", "2, 1", "2, 2"})
  void releasedRow_isNotOvertaken(int laterRows, int queries) throws SQLException {
    new ResourceDatabasePopulator(new ClassPathResource("h2.sql", Outbox.class)).execute(pool);
    insert("bulk", "front", false);
    insert("k", "first", true);
    for (int i = 0; i < laterRows; i++) {
      insert("k", "later" + i, false);
    }
    // without background tasks, no connection is reserved, so each query borrows one
    var connections = new RelayConnections(pool, task -> {}, () -> false);
    OutboxTable table = new OutboxTable(new SqlStatements(connections));
    ExpressLanes lanes = new ExpressLanes(table, "queue:q");
    lanes.survey(table.sendable("", true));

    queriesUntilRelease.set(queries);
    List<String> sent = lanes.express().stream().map(it -> it.entry().messageId()).toList();

    assertThat(queriesUntilRelease).hasNegativeValue();
    assertThat(sent).isEqualTo(List.of("first", "later0", "later1").subList(0, sent.size()));
  }
}
