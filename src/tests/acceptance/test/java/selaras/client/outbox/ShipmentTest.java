package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.client.outbox.TableOnH2.messageIdsOf;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.InMemoryCluster;
import selaras.client.InterceptedTransport;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.Answer;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.wire.Payload;

/** What a shipment makes of each response. The relay deletes the rows that it counts as sent. */
final class ShipmentTest {
  private final AtomicLong clock = new AtomicLong();
  private final List<Route> posts = new ArrayList<>();
  private InterceptedTransport.Hook hook = (call, passOn) -> respond(200, "{}");
  private InterceptedTransport.Hook lookups = (call, passOn) -> passOn.get();
  private long lastId;

  @AutoClose private final TableOnH2 database = new TableOnH2();

  @AutoClose
  private final Selaras selaras =
      InterceptedTransport.connect(
          new InMemoryCluster(),
          Options.defaults(),
          (call, passOn) -> {
            if (!call.method().equals("POST")) {
              return lookups.send(call, passOn);
            }
            posts.add(call.route());
            return hook.send(call, passOn);
          });

  @Test
  void shipment_whoseLeaseRunsOut_sendsNoFurtherBatch() throws SQLException {
    hook =
        (call, passOn) -> {
          clock.addAndGet(Duration.ofSeconds(3).toNanos());
          return respond(200, "{}");
        };

    Shipment shipment = run(shipment("queue:q", "k first", "k second"));

    assertThat(messageIdsOf(shipment.sent)).containsExactly("first");
    assertThat(shipment.isComplete()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 404, 413})
  void lastingRefusal_isNarrowedToItsRow_whichHoldsUpOnlyItsKey(int status) throws SQLException {
    refuse("poison", status, "{}");

    Shipment shipment = run(shipment("queue:q", "a one", "k poison", "k behind", "b two"));

    assertThat(messageIdsOf(shipment.sent)).containsExactly("one", "two");
    assertThat(messageIdsOf(List.copyOf(shipment.refused.keySet()))).containsExactly("poison");
    assertThat(shipment.isComplete()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 403, 429, 500, 503})
  void passingRefusal_keepsAllRowsForLater(int status) throws SQLException {
    refuse("first", status, "{}");

    Shipment shipment = run(shipment("queue:q", "k first", "k second"));

    assertThat(shipment.sent).isEmpty();
    assertThat(shipment.refused).isEmpty();
    assertThat(shipment.obstacle).startsWith(status + " ");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lostResponse_countsAsCutOff_onlyIfTheClusterIsUnreachable(boolean isReachable)
      throws SQLException {
    hook = (call, passOn) -> CompletableFuture.failedFuture(new NoAnswerException("lost", true));
    lookups = isReachable ? (call, passOn) -> respond(200, "{}") : hook;

    Shipment shipment = run(shipment("queue:q", "k first"));

    assertThat(shipment.sent).isEmpty();
    assertThat(shipment.obstacle).contains("lost");
    assertThat(shipment.isCutOff).isEqualTo(!isReachable);
  }

  @ParameterizedTest
  @CsvSource({"queue:q, queue", "topic:t, topic"})
  void manyRowsOfAKey_goInOneTransaction(String destination, String kind) throws SQLException {
    hook =
        (call, passOn) ->
            respond(call.payload().text().contains("\"" + kind + "\":") ? 200 : 400, "{}");

    Shipment shipment = run(shipment(destination, ofOneKey(8)));

    assertThat(posts).containsExactly(Route.TRANSACTION);
    assertThat(shipment.sent).isEqualTo(shipment.rows);
  }

  @Test
  void refusedTransaction_countsNothingAsSent_andIsNotRepeated() throws SQLException {
    refuse("row3", 400, "{}");

    Shipment shipment = run(shipment("queue:q", ofOneKey(8)));

    assertThat(posts).containsOnlyOnce(Route.TRANSACTION);
    assertThat(messageIdsOf(shipment.sent)).containsExactly("row0", "row1", "row2");
  }

  /** A transaction would drop them silently if the destination has ended. */
  @ParameterizedTest
  @ValueSource(strings = {"queue:temporary-queue-", "topic:temporary-topic-"})
  void rowsForATemporaryDestination_goInNoTransaction(String prefix) throws SQLException {
    run(shipment(prefix + "0".repeat(32), ofOneKey(8)));

    assertThat(posts).hasSize(8).doesNotContain(Route.TRANSACTION);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void fullQueue_isPassed_onlyIfItHasPartitions(int partitions, boolean isPassed)
      throws SQLException {
    refuse("first", 429, "{\"title\":\"queue full\"}");
    lookups = (call, passOn) -> respond(200, "{\"partitions\":" + partitions + "}");

    Shipment shipment = run(shipment("queue:q", "k first", "k second"));

    assertThat(shipment.sent).isEmpty();
    assertThat(shipment.hasFullPartition).isEqualTo(isPassed);
    assertThat(shipment.isComplete()).isEqualTo(isPassed);
  }

  @Test
  void bypass_leavesOutTheWaitingKeys() throws SQLException {
    Shipment shipment = shipment("queue:q", "k behind", "a free");
    shipment.bypass(Set.of("k"));

    assertThat(messageIdsOf(run(shipment).sent)).containsExactly("free");
  }

  private void refuse(String text, int status, String body) {
    hook =
        (call, passOn) ->
            call.payload().text().contains(text) ? respond(status, body) : respond(200, "{}");
  }

  private static String[] ofOneKey(int count) {
    return IntStream.range(0, count).mapToObj(it -> "k row" + it).toArray(String[]::new);
  }

  /** Each row is given as its key and its message. */
  private Shipment shipment(String destination, String... rows) {
    List<OutboxRow> all = new ArrayList<>();
    for (String row : rows) {
      String[] parts = row.split(" ");
      String json = "{\"message\":\"" + parts[1] + "\"}";
      all.add(new OutboxRow(++lastId, 0, new OutboxEntry(destination, parts[0], parts[1], json)));
    }
    return new Shipment(selaras, destination, all);
  }

  private Shipment run(Shipment shipment) throws SQLException {
    RelayLease lease = new RelayLease(database.statements, clock::get);
    assertThat(lease.acquire()).isTrue();
    shipment.run(lease);
    return shipment;
  }

  private static CompletableFuture<Answer> respond(int status, String body) {
    return CompletableFuture.completedFuture(
        new Answer(status, Payload.parse(body).members(), Duration.ZERO, 0, 0));
  }
}
