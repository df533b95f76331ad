package selaras.client.outbox;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import selaras.client.http.LogLimit;
import selaras.client.http.Names;
import selaras.client.outage.Declarations;

/**
 * Keeps rows from all relays until the instance that wrote them has declared its queues and
 * subscriptions. Such a row is inserted as refused, with the writer's name in its error. Every
 * version of the relay skips it, and the later rows with its key.
 *
 * <p>The writer releases its rows, and keeps changing one of their errors until then. If that
 * stops, they are released by a successor: an instance that has completed its own declarations
 * since they were written. One that was running before may be an older version of the application,
 * so it only reports them as <em>orphans</em>.
 *
 * <p>Only {@link #review} is limited to the relay's thread.
 */
final class HeldRows {
  private static final System.Logger LOG = System.getLogger("selaras.client");
  private static final String MARK = "waits for the declarations of instance ";

  /** The SQL condition for a held row. */
  static final String IS_HELD = "(refused = true and coalesce(error, '') like '" + MARK + "%')";

  private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int PAGES_PER_REVIEW = 20;
  private static final int MAX_ORPHANS = 100;

  /** The rows of one destination that have the same error. */
  private record Group(String destination, String error, long firstId, long ageMillis) {
    String writer() {
      return error.substring(MARK.length()).split(" ", 2)[0];
    }
  }

  private record Watch(Set<String> errors, long since) {}

  private final String name = Names.random();
  private final AtomicBoolean isDue = new AtomicBoolean(true);
  private final LogLimit warnings = new LogLimit();
  private final SqlStatements sql;
  private final Declarations declarations;
  private final LongSupplier clock;
  private Map<String, Watch> watches = Map.of();
  private volatile List<String> orphans = List.of();
  private volatile long declaredAt;
  private long reviewedAt;
  private long heartbeats;

  HeldRows(SqlStatements sql, Declarations declarations, LongSupplier clock) {
    this.sql = sql;
    this.declarations = declarations;
    this.clock = clock;
    this.declaredAt = clock.getAsLong();
  }

  boolean mustWait(String destination) {
    return declarations.arePendingFor(
        OutboxEntry.isTopic(destination), OutboxEntry.nameOf(destination));
  }

  /** Returns the error with which this instance inserts a row that must wait. */
  String mark() {
    return MARK + name;
  }

  /**
   * Returns the errors of the rows whose writer has stopped, and which this instance leaves held.
   */
  List<String> orphans() {
    return orphans;
  }

  void noteDeclarations() {
    declaredAt = clock.getAsLong();
    isDue.set(true);
  }

  /** Reports the end of a transaction with a held row, which may have outlasted the reason. */
  void noteTransaction(String destination) {
    if (!mustWait(destination)) {
      isDue.set(true);
    }
  }

  /** Gives the writers time to show that they have survived an outage of the database. */
  void restartWatch() {
    watches = Map.of();
  }

  /** Releases the rows that no longer have to wait. Returns whether there were any. */
  boolean review() throws SQLException {
    if (!isDue.getAndSet(false) && clock.getAsLong() - reviewedAt < REVIEW_NANOS) {
      return false;
    }
    List<Group> groups = groups();
    watch(groups);
    boolean hasReleased = false;
    Group ownWaiting = null;
    List<Group> orphaned = new ArrayList<>();
    for (Group group : groups) {
      boolean isOwn = group.writer().equals(name);
      if (mustWait(group.destination())) {
        ownWaiting = isOwn ? group : ownWaiting;
      } else if (isOwn || isInherited(group)) {
        hasReleased |= release(group);
      } else if (isSilent(group)) {
        orphaned.add(group);
      }
    }
    report(orphaned);
    if (ownWaiting != null) {
      heartbeats++;
      update("error = ?", List.of(ownWaiting.firstId()), mark() + " " + heartbeats);
    }
    return hasReleased;
  }

  private List<Group> groups() throws SQLException {
    SqlDialect dialect = sql.dialect();
    return sql.query(
        dialect.byIndex(
            "select destination, error, min(id), max(%s) from selaras_outbox where %s group by destination, error"
                .formatted(dialect.age, IS_HELD)),
        row -> new Group(row.getString(1), row.getString(2), row.getLong(3), row.getLong(4)));
  }

  private void watch(List<Group> groups) {
    long now = clock.getAsLong();
    if (now - reviewedAt > SILENCE_NANOS) {
      restartWatch(); // the database may have been hanging for the writers too
    }
    reviewedAt = now;
    Map<String, Watch> current = new HashMap<>();
    groups.stream()
        .collect(
            Collectors.groupingBy(
                Group::writer, Collectors.mapping(Group::error, Collectors.toSet())))
        .forEach((writer, errors) -> {
          Watch before = watches.get(writer);
          boolean isSilent = before != null && before.errors().containsAll(errors);
          current.put(writer, isSilent ? before : new Watch(errors, now));
        });
    watches = current;
  }

  private void report(List<Group> orphaned) {
    orphans = orphaned.stream().map(Group::error).distinct().limit(MAX_ORPHANS).toList();
    if (!orphaned.isEmpty() && warnings.allows(reviewedAt)) {
      LOG.log(
          Level.WARNING,
          "The outbox holds messages for {0} from an instance that stopped before it had made its"
              + " declarations. Start an instance, or retry the refused messages",
          orphaned.get(0).destination());
    }
  }

  private boolean isSilent(Group group) {
    return reviewedAt - watches.get(group.writer()).since() >= SILENCE_NANOS;
  }

  private boolean isInherited(Group group) {
    return isSilent(group)
        && TimeUnit.MILLISECONDS.toNanos(group.ageMillis()) >= reviewedAt - declaredAt;
  }

  private boolean release(Group group) throws SQLException {
    String query =
        "select id from selaras_outbox where refused = true and destination = ? and error like ?"
            + " order by refused, destination, id limit "
            + OutboxTable.PAGE;
    for (int page = 0; page < PAGES_PER_REVIEW; page++) {
      List<Long> ids =
          sql.query(
              sql.dialect().byIndex(query),
              row -> row.getLong(1),
              group.destination(),
              MARK + group.writer() + "%");
      if (ids.isEmpty() || mustWait(group.destination())) {
        return page > 0;
      }
      update("refused = false, error = null", ids);
    }
    isDue.set(true);
    return true;
  }

  private void update(String assignments, List<Long> ids, Object... values) throws SQLException {
    SqlList list = new SqlList(ids);
    sql.update(
        sql.dialect().updateByIds(assignments, "id in " + list.sql() + " and " + IS_HELD),
        list.after(values));
  }

  static boolean isMark(String error) {
    return error.startsWith(MARK);
  }
}
