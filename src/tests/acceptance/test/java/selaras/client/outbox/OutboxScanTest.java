package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.client.outbox.OutboxTable.PAGE;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A scan must reach every destination once, wherever its pages end. */
final class OutboxScanTest {
  @AutoClose private final TableOnH2 database = new TableOnH2();

  /** Returns each destination with the number of its rows. */
  private List<String> scan(String after, Predicate<String> isWanted) throws SQLException {
    OutboxScan scan = new OutboxScan(database.table, new PartitionBypasses(), after);
    List<String> found = new ArrayList<>();
    for (var rows = scan.next(isWanted); !rows.isEmpty(); rows = scan.next(isWanted)) {
      found.add(rows.getFirst().destination() + " " + rows.size());
      assertThat(found).doesNotHaveDuplicates();
    }
    return found;
  }

  @Test
  void destination_thatTheEndOfAPageCutsShort_comesOnceWithAllItsRows() throws SQLException {
    database.insertMany("a", PAGE - 1);
    database.insertMany("b", 5);
    database.insertMany("c", 1);

    assertThat(scan("", any -> true)).containsExactly("a " + (PAGE - 1), "b 5", "c 1");
  }

  @Test
  void backlogs_yieldOnePageEach_andHideNoOtherDestination() throws SQLException {
    database.insertMany("a", PAGE + 1);
    database.insertMany("b", 1);
    database.insertMany("c", PAGE + 1);
    database.insertMany("d", 1);

    assertThat(scan("", any -> true)).containsExactly("a " + PAGE, "b 1", "c " + PAGE, "d 1");
  }

  @Test
  void resumedScan_beginsBehindItsDestination_andSkipsUnwantedOnes() throws SQLException {
    List.of("a", "b", "c", "d").forEach(destination -> database.insertMany(destination, 1));

    assertThat(scan("a", it -> !it.equals("c"))).containsExactly("b 1", "d 1");
  }
}
