package selaras.client.outbox;

import java.util.List;
import java.util.UUID;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The tables of an outbox in a database of their own, without a relay. */
final class TableOnH2 implements AutoCloseable {
  final String url = "jdbc:h2:mem:" + UUID.randomUUID();
  private final SingleConnectionDataSource pool = new SingleConnectionDataSource(url, true);
  final JdbcTemplate sql = new JdbcTemplate(pool);
  final SqlStatements statements = OutboxPoolTest.statementsOn(pool);
  final OutboxTable table = new OutboxTable(statements);

  TableOnH2() {
    new ResourceDatabasePopulator(new ClassPathResource("h2.sql", Outbox.class)).execute(pool);
  }

  /** Commits a row whose message is its ID. The key may be null. */
  void insert(String destination, String key, String messageId) {
    sql.update(
        "insert into selaras_outbox (destination, ordering_key, message_id, entry)"
            + " values (?, ?, ?, ?)",
        destination,
        key,
        messageId,
        "{\"message\":\"" + messageId + "\"}");
  }

  void insertMany(String destination, int count) {
    sql.update(
        "insert into selaras_outbox (destination, message_id, entry)"
            + " select ?, x, '{}' from system_range(1, ?)",
        destination,
        count);
  }

  List<String> messageIds() {
    return sql.queryForList("select message_id from selaras_outbox order by id", String.class);
  }

  static List<String> messageIdsOf(List<OutboxRow> rows) {
    return rows.stream().map(it -> it.entry().messageId()).toList();
  }

  @Override
  public void close() {
    pool.close();
  }
}
