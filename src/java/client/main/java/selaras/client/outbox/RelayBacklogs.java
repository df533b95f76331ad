package selaras.client.outbox;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the {@link ExpressLanes} of each destination with a backlog. For the relay's thread only.
 */
final class RelayBacklogs {
  /** A busy relay that keeps up this well does not pay for surveys. */
  private static final long MIN_AGE_MILLIS = 500;

  private static final int MAX_BACKLOGS = 256;
  private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Known(ExpressLanes lanes, long surveyedAt) {}

  private final Map<String, Known> known = new HashMap<>();
  private final OutboxTable table;

  RelayBacklogs(OutboxTable table) {
    this.table = table;
  }

  /** See {@link ExpressLanes#express}. */
  List<OutboxRow> express(String destination) throws SQLException {
    Known its = known.get(destination);
    return its == null ? List.of() : its.lanes().express();
  }

  /**
   * Looks behind a shipment of a destination's oldest rows, if it leaves others waiting.
   *
   * @param found the number of rows from which the shipment was made
   */
  void survey(Shipment oldest, int found) throws SQLException {
    Known before = known.remove(oldest.destination);
    List<OutboxRow> rows = oldest.rows;
    boolean leavesRows = found == OutboxTable.PAGE || rows.size() < found;
    if (leavesRows
        && !rows.isEmpty()
        && rows.get(0).ageMillis() >= MIN_AGE_MILLIS
        && known.size() < MAX_BACKLOGS) {
      ExpressLanes lanes =
          before == null ? new ExpressLanes(table, oldest.destination) : before.lanes();
      known.put(oldest.destination, new Known(lanes, System.nanoTime()));
      lanes.survey(rows);
    }
  }

  void end(Shipment shipment) {
    Known its = known.get(shipment.destination);
    if (its != null) {
      its.lanes().forget(shipment.sent);
    }
  }

  /** Forgets the backlogs that have disappeared, for example through another instance. */
  void expire() {
    long now = System.nanoTime();
    known.values().removeIf(it -> now - it.surveyedAt() > FORGET_NANOS);
  }
}
