package selaras.client.outbox;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import selaras.client.outbox.OutboxTable.Outline;

/**
 * Lets rows overtake the backlog of their destination. The relay alternates between the oldest rows
 * and an <em>express</em> shipment from the lanes that a survey has found behind them. A lane is a
 * key, or a row without one. The highest priority goes first, and then the newest lane, because a
 * bulk of many keys looks like many lanes.
 *
 * <p>Lanes are only hints. The database decides which rows are the oldest of their key, so a stale
 * or incomplete survey cannot break the order. For the relay's thread only.
 */
final class ExpressLanes {
  private static final int WINDOW = 4096;
  private static final int MAX_LANES = 1024;
  private static final int MAX_SHORT_LANES = 100;
  private static final int MAX_LONG_LANES = 4;
  private static final long SURVEY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int REST_PER_EFFORT = 9;

  private static final Comparator<Lane> BY_RANK =
      Comparator.<Lane>comparingInt(it -> it.priority).thenComparingLong(it -> it.turn).reversed();

  private static final class Lane {
    final String key;
    long lastId;
    int priority;

    /** The first row's ID, and a negative number that falls each time the lane is served. */
    long turn;

    boolean isLong;

    Lane(Outline first) {
      key = first.key();
      lastId = first.id();
      turn = first.id();
    }

    Object name() {
      return nameOf(key, lastId);
    }
  }

  private final OutboxTable table;
  private final String destination;
  private final Map<Object, Lane> lanes = new HashMap<>();

  /** The names of the lanes in the last shipment of the oldest rows, which need no help. */
  private final Set<Object> inFront = new HashSet<>();

  /** The priorities of its rows without a key. Further rows like those keep their place. */
  private final Set<Integer> keylessInFront = new HashSet<>();

  private long surveyedUpTo;
  private long resurveyedUpTo;
  private long resurveyAt = System.nanoTime();
  private long turns;
  private boolean isExpressDue;

  ExpressLanes(OutboxTable table, String destination) {
    this.table = table;
    this.destination = destination;
  }

  private static Object nameOf(String key, long id) {
    return key == null ? id : key;
  }

  /** Looks for lanes behind the oldest rows, while those are being sent. */
  void survey(List<OutboxRow> oldest) throws SQLException {
    inFront.clear();
    keylessInFront.clear();
    for (OutboxRow row : oldest) {
      inFront.add(nameOf(row.entry().key(), row.id()));
      if (row.entry().key() == null) {
        keylessInFront.add(OutboxEntry.priorityOf(row.entry().json()));
      }
    }
    isExpressDue = true;
    long front = oldest.get(oldest.size() - 1).id();
    long end = System.nanoTime() + SURVEY_NANOS;
    List<Outline> window;
    do {
      window = read(Math.max(front, surveyedUpTo));
      surveyedUpTo = window.isEmpty() ? surveyedUpTo : window.get(window.size() - 1).id();
    } while (window.size() == WINDOW && System.nanoTime() - end < 0);
    if (window.size() < WINDOW) {
      resurvey(front);
    }
  }

  /** Spends a tenth of the time on rows that committed late, or whose lanes were dropped. */
  private void resurvey(long front) throws SQLException {
    long begunAt = System.nanoTime();
    if (begunAt - resurveyAt >= 0) {
      List<Outline> window = read(Math.max(front, resurveyedUpTo));
      resurveyedUpTo = window.size() < WINDOW ? 0 : window.get(WINDOW - 1).id();
      resurveyAt = System.nanoTime() + REST_PER_EFFORT * (System.nanoTime() - begunAt);
    }
  }

  private List<Outline> read(long after) throws SQLException {
    List<Outline> window = table.outlines(destination, after, WINDOW);
    for (Outline row : window) {
      if (row.key() != null || !keylessInFront.contains(row.priority())) {
        Lane lane = lanes.computeIfAbsent(nameOf(row.key(), row.id()), any -> new Lane(row));
        lane.isLong |= lane.lastId != row.id();
        lane.lastId = Math.max(lane.lastId, row.id());
        lane.priority = Math.max(lane.priority, row.priority());
      }
    }
    if (lanes.size() > MAX_LANES) {
      lanes.values().stream().sorted(BY_RANK).skip(MAX_LANES).toList().forEach(this::drop);
    }
    return window;
  }

  /** Returns the rows of an express shipment, or none if it is the turn of the oldest rows. */
  List<OutboxRow> express() throws SQLException {
    if (!isExpressDue) {
      return List.of();
    }
    isExpressDue = false;
    List<Lane> ranked =
        lanes.values().stream().filter(it -> !inFront.contains(it.name())).sorted(BY_RANK).toList();
    List<Lane> top =
        ranked.stream().takeWhile(it -> it.priority == ranked.get(0).priority).toList();
    List<OutboxRow> rows =
        rowsOfShort(top.stream().filter(it -> !it.isLong).limit(MAX_SHORT_LANES).toList());
    List<Lane> longLanes = top.stream().filter(it -> it.isLong).limit(MAX_LONG_LANES).toList();
    for (Lane lane : longLanes) {
      List<OutboxRow> its =
          table.sendableOfKey(destination, lane.key, OutboxTable.PAGE / longLanes.size());
      served(lane, !its.isEmpty());
      rows.addAll(its);
    }
    return rows;
  }

  /** Reads many lanes at once. One that turns out to have an earlier row becomes a long lane. */
  private List<OutboxRow> rowsOfShort(List<Lane> chosen) throws SQLException {
    List<OutboxRow> rows = new ArrayList<>();
    if (chosen.isEmpty()) {
      return rows;
    }
    List<Long> ids = chosen.stream().map(it -> it.lastId).toList();
    Map<Long, OutboxRow> found = new HashMap<>();
    table.sendableWithIds(ids).forEach(row -> found.put(row.id(), row));
    // asked last, since a refused or held row can be released at any moment
    Set<String> withEarlierRows = table.keysWithEarlierRows(ids);
    for (Lane lane : chosen) {
      OutboxRow row = found.get(lane.lastId);
      // a database can reuse IDs after a failover
      boolean exists =
          row != null
              && row.destination().equals(destination)
              && lane.name().equals(nameOf(row.entry().key(), row.id()));
      lane.isLong = exists && withEarlierRows.contains(lane.key);
      if (!lane.isLong) {
        served(lane, exists);
        if (exists) {
          rows.add(row);
        }
      }
    }
    return rows;
  }

  private void served(Lane lane, boolean hasRows) {
    lane.turn = --turns;
    if (!hasRows) {
      drop(lane);
    }
  }

  private void drop(Lane lane) {
    lanes.remove(lane.name());
  }

  /** Drops the lanes whose last rows these are. */
  void forget(List<OutboxRow> sent) {
    for (OutboxRow row : sent) {
      lanes.computeIfPresent(
          nameOf(row.entry().key(), row.id()), (name, it) -> it.lastId > row.id() ? it : null);
    }
  }
}
