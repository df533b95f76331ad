package selaras.client.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import selaras.client.exceptions.OutboxException;
import selaras.client.job.UnsentJobs;

/** The statements on the table {@code selaras_outbox}. Thread-safe. */
final class OutboxTable {
  static final int PAGE = 256;
  private static final int MAX_ERROR_CHARS = 1000;

  private static final String INSERT =
      "insert into selaras_outbox (destination, ordering_key, message_id, entry, refused, error)"
          + " values (?, ?, ?, ?, ?, ?)";

  /** Leaves out large entries, which bounds the size of a page. */
  private static final String SENDABLE =
      """
      select id, %s, destination, ordering_key, message_id,
        case when octet_length(entry) <= 8192 then entry end
      from selaras_outbox o
      where %s and (ordering_key is null or not exists (
        select 1 from selaras_outbox r where r.refused = true
          and r.destination = o.destination and r.ordering_key = o.ordering_key and r.id < o.id))
      %s
      """;

  private static final String WAITING_KEYS =
      """
      select ordering_key from selaras_outbox o
      where refused = false and destination = ? and id > ? and id <= ? and exists (
        select 1 from selaras_outbox e where e.refused is not true and e.id <= ?
          and e.destination = o.destination and e.ordering_key = o.ordering_key and e.id < o.id)
      """;

  private static final String FIRST_PAGE = "order by refused, destination, id limit " + PAGE;

  private static final String WITH_EARLIER_ROWS =
      "select ordering_key, (%s limit 1) < id from selaras_outbox o where id in %s";

  private static final String OUTLINES =
      """
      select id, ordering_key, left(entry, %s) from selaras_outbox
      where refused = false and destination = ? and id > ? order by refused, destination, id limit %s
      """;

  /** What decides whether a row may overtake others. */
  record Outline(long id, String key, int priority) {}

  private final SqlStatements sql;

  OutboxTable(SqlStatements sql) {
    this.sql = sql;
  }

  /**
   * @param mark null, or the error with which the row is {@linkplain HeldRows held}
   */
  static void insert(Connection connection, OutboxEntry entry, String mark) throws SQLException {
    SqlDialect dialect = SqlDialect.of(connection);
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      // not earlier, since some pools enlist a connection when it prepares a statement
      if (!dialect.isInTransaction(connection)) {
        throw new IllegalStateException("the outbox's connection is not part of the transaction");
      }
      insert.setString(1, entry.destination());
      insert.setString(2, entry.key());
      insert.setString(3, entry.messageId());
      insert.setString(4, entry.json());
      insert.setBoolean(5, mark != null);
      insert.setString(6, mark);
      insert.executeUpdate();
    } catch (SQLException e) {
      if (SqlDialect.isMissingTable(e)) {
        throw new OutboxException(
            "the table selaras_outbox is missing; create it with classpath:selaras/client/outbox/"
                + dialect.name().toLowerCase(Locale.ROOT)
                + ".sql",
            e);
      }
      throw e;
    }
  }

  /** Returns a page of rows that wait for no refused row, ordered by destination and then by ID. */
  List<OutboxRow> sendable(String from, boolean isInclusive) throws SQLException {
    return select(
        "refused = false and destination " + (isInclusive ? ">= ?" : "> ?"), FIRST_PAGE, from);
  }

  /** Returns a page of one destination's sendable rows, starting behind an ID. */
  List<OutboxRow> sendableAfter(String destination, long id) throws SQLException {
    return select("refused = false and destination = ? and id > ?", FIRST_PAGE, destination, id);
  }

  /** Returns those keys of such a page that also have a row up to that ID. */
  Set<String> waitingKeys(List<OutboxRow> page, long id) throws SQLException {
    OutboxRow last = page.get(page.size() - 1);
    return Set.copyOf(
        sql.query(
            sql.dialect().byIndex(WAITING_KEYS),
            row -> row.getString(1),
            last.destination(),
            id,
            last.id(),
            id));
  }

  /** Returns the oldest sendable rows of a key. */
  List<OutboxRow> sendableOfKey(String destination, String key, int max) throws SQLException {
    List<Long> ids = idsOfKey(destination, key, max);
    if (ids.isEmpty()) {
      return List.of();
    }
    List<OutboxRow> rows = sendableWithIds(ids);
    // an earlier row that was refused or held may have been released between the two queries
    List<Long> oldest = idsOfKey(destination, key, max);
    int count = 0;
    while (count < Math.min(rows.size(), oldest.size())
        && rows.get(count).id() == oldest.get(count)) {
      count++;
    }
    return rows.subList(0, count);
  }

  private List<Long> idsOfKey(String destination, String key, int max) throws SQLException {
    SqlDialect dialect = sql.dialect();
    return sql.query(
        dialect.byIndex(dialect.idsOfKey("?", "?") + "limit " + max),
        row -> row.getLong(1),
        key,
        destination);
  }

  /** Returns those of the rows that wait for no refused row. They may have to wait for others. */
  List<OutboxRow> sendableWithIds(List<Long> ids) throws SQLException {
    SqlList list = new SqlList(ids);
    return select("refused is not true and id in " + list.sql(), "order by id", list.after());
  }

  /** Returns the keys of those rows that are not the first of their key. */
  Set<String> keysWithEarlierRows(List<Long> ids) throws SQLException {
    SqlList list = new SqlList(ids);
    SqlDialect dialect = sql.dialect();
    Set<String> keys =
        new HashSet<>(
            sql.query(
                dialect.byIndex(
                    WITH_EARLIER_ROWS.formatted(
                        dialect.idsOfKey("o.ordering_key", "o.destination"), list.sql())),
                row -> row.getBoolean(2) ? row.getString(1) : null,
                list.after()));
    keys.remove(null);
    return keys;
  }

  List<Outline> outlines(String destination, long after, int max) throws SQLException {
    return sql.query(
        sql.dialect().byIndex(OUTLINES.formatted(OutboxEntry.PRIORITY_CHARS, max)),
        row ->
            new Outline(row.getLong(1), row.getString(2), OutboxEntry.priorityOf(row.getString(3))),
        destination,
        after);
  }

  private List<OutboxRow> select(String condition, String order, Object... parameters)
      throws SQLException {
    SqlDialect dialect = sql.dialect();
    return sql.query(
        dialect.byIndex(SENDABLE.formatted(dialect.age, condition, order)),
        row ->
            new OutboxRow(
                row.getLong(1),
                Math.max(0, row.getLong(2)),
                new OutboxEntry(
                    row.getString(3), row.getString(4), row.getString(5), row.getString(6))),
        parameters);
  }

  /** Returns the first rows with their JSON, up to about one megabyte. */
  List<OutboxRow> load(List<OutboxRow> rows) throws SQLException {
    List<OutboxRow> loaded = new ArrayList<>();
    long chars = 0;
    for (int i = 0; i < rows.size() && chars < OutboxEntry.MAX_BYTES; i++) {
      for (OutboxRow whole : withJson(rows.get(i))) {
        loaded.add(whole);
        chars += whole.entry().json().length();
      }
    }
    return loaded;
  }

  private List<OutboxRow> withJson(OutboxRow row) throws SQLException {
    OutboxEntry entry = row.entry();
    return entry.json() != null
        ? List.of(row)
        : sql.query(
            "select entry from selaras_outbox where id = ?",
            found ->
                new OutboxRow(
                    row.id(),
                    row.ageMillis(),
                    new OutboxEntry(
                        entry.destination(), entry.key(), entry.messageId(), found.getString(1))),
            row.id());
  }

  /** Matches the message IDs too, because a database can reuse row IDs after a failover. */
  void delete(List<OutboxRow> rows) throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    SqlList ids = new SqlList(rows.stream().map(OutboxRow::id).toList());
    SqlList messageIds = new SqlList(rows.stream().map(it -> it.entry().messageId()).toList());
    sql.update(
        sql.dialect().deleteByIds("id in " + ids.sql() + " and message_id in " + messageIds.sql()),
        messageIds.after(ids.after()));
  }

  void refuse(OutboxRow row, String error) throws SQLException {
    String storable =
        error.substring(0, Math.min(error.length(), MAX_ERROR_CHARS)).replace('\0', ' ');
    sql.update(
        "update selaras_outbox set refused = true, error = ? where id = ? and message_id = ?",
        storable,
        row.id(),
        row.entry().messageId());
  }

  boolean retry(long id) throws SQLException {
    return sql.update(
            "update selaras_outbox set refused = false, error = null where id = ? and refused", id)
        > 0;
  }

  boolean discard(long id) throws SQLException {
    return sql.update("delete from selaras_outbox where id = ? and refused", id) > 0;
  }

  /** Returns the condition for rows that must be retried or discarded. */
  private static String isRefused(List<String> orphans) {
    String isOrphan = orphans.stream().map(any -> " or error = ?").collect(Collectors.joining());
    return "refused = true and (not " + HeldRows.IS_HELD + isOrphan + ")";
  }

  /** Lists the refused rows, including the held ones with these {@link HeldRows#orphans errors}. */
  List<RefusedMessage> refused(List<String> orphans) throws SQLException {
    return sql.query(
        "select id, destination, message_id, error from selaras_outbox"
            + " where "
            + isRefused(orphans)
            + " order by id limit 1000",
        row ->
            new RefusedMessage(
                row.getLong(1), row.getString(2), row.getString(3), row.getString(4)),
        orphans.toArray());
  }

  OutboxStatus status(List<String> orphans) throws SQLException {
    String query =
        "select count(*), count(case when %1$s then 1 end), max(case when not (%1$s) then %2$s end) from selaras_outbox"
            .formatted(isRefused(orphans), sql.dialect().age);
    return sql.query(
            query,
            row ->
                new OutboxStatus(
                    row.getLong(1) - row.getLong(2),
                    row.getLong(2),
                    Duration.ofMillis(Math.max(0, row.getLong(3)))),
            Collections.nCopies(2, orphans).stream().flatMap(List::stream).toArray())
        .get(0);
  }

  Optional<UnsentJobs.Unsent> find(String destination, String messageId) throws SQLException {
    String query =
        "select "
            + sql.dialect().age
            + ", error from selaras_outbox where message_id = ? and destination = ? limit 1";
    return sql
        .query(
            query,
            row ->
                new UnsentJobs.Unsent(
                    row.getLong(1),
                    Optional.ofNullable(row.getString(2)).filter(it -> !HeldRows.isMark(it))),
            messageId,
            destination)
        .stream()
        .findFirst();
  }
}
