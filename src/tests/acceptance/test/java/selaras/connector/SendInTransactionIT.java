package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/**
 * Tests an application that writes to a database and sends to a queue in one transaction. Either
 * both happen or none, even if the server is killed in the middle of the commit.
 */
@Tag("faults")
class SendInTransactionIT {
  /**
   * How often the server is killed. Each time, there are two transactions at every {@link
   * CommitPoint}. {@code -Dselaras.transaction.rounds=100} takes half an hour.
   */
  private static final int ROUNDS = Integer.getInteger("selaras.transaction.rounds", 1);

  private static final Duration RECOVERED = Duration.ofSeconds(60);

  private static final Api NODE = TestCluster.shared().api();
  private static List<String> ofOtherTests;
  private static HeldCalls calls;
  private static RecipeServer server;

  @BeforeAll
  static void start() throws IOException {
    ofOtherTests = openTransactions();
    calls = new HeldCalls(NODE);
    server = TransferServer.start(calls.address());
  }

  @AfterAll
  static void end() {
    server.close();
    calls.close();
  }

  private static Answer transfer(String id, String first, String end) {
    String path = "/transfers?id=%s&first=%s&end=%s".formatted(id, first, end);
    return server.api().send("POST", 1, path, "text/plain", "");
  }

  private static List<String> rows() {
    return List.of(server.api().get(1, "/transfers").ok().text().split(","));
  }

  private static List<String> openTransactions() {
    return NODE.get(1, "/transactions").ok().json().getJsonArray("transactions").stream()
        .map(it -> it.asJsonObject().getString("transaction_id"))
        .toList();
  }

  /** Consumes all messages of the queue. */
  private static List<String> messages() {
    List<String> messages = new ArrayList<>();
    while (true) {
      Answer answer = NODE.get(1, "/queue/consume/transfers?ack=auto").ok();
      if (!answer.json().containsKey("message_id")) {
        return messages;
      }
      messages.add(answer.string("message"));
    }
  }

  @Test
  void transaction_commits_rowAndMessageAreThere_orNone() {
    transfer("queue-first", "queue", "commit").ok();
    transfer("database-first", "database", "commit").ok();
    assertThat(transfer("rolled-back", "queue", "rollback").status()).isEqualTo(500);
    server.api().send("POST", 1, "/transfers/notes?id=note", "text/plain", "").ok();
    server.api().send("POST", 1, "/transfers/letters?id=letter", "text/plain", "").ok();

    assertThat(messages()).containsExactly("queue-first", "database-first", "note", "letter");
    assertThat(rows()).contains("queue-first", "database-first").doesNotContain("rolled-back");
  }

  @Test
  void publish_inATransaction_reachesTheSubscriberOnlyIfItCommits() {
    NODE.send("PUT", 1, "/topic/transferred/subscriptions/audit", "application/json", "{}").ok();

    assertThat(send("/transfers/published?id=dropped&end=rollback").status()).isEqualTo(500);
    send("/transfers/published?id=published&end=commit").ok();

    assertThat(NODE.get(1, "/queue/consume/audit?ack=auto&wait_ms=20000").ok().string("message"))
        .isEqualTo("published");
    assertThat(Questions.take(NODE, "audit")).isEmpty();
    assertThat(rows()).contains("published").doesNotContain("dropped");
  }

  @Test
  void server_killedInTheCommit_rowAndMessageAreThereOnce_orNone() {
    for (int round = 0; round < ROUNDS; round++) {
      List<String> transfers = new ArrayList<>();
      for (CommitPoint point : CommitPoint.values()) {
        for (String first : List.of("queue", "database")) {
          String id = point + "-" + first + "-" + UUID.randomUUID();
          transfers.add(id);
          Thread.startVirtualThread(() -> killedIn(id, first));
        }
      }
      Eventually.holds("all are at their points", () -> calls.held() == transfers.size());
      assertThat(rows())
          .as("a message is visible only after its row")
          .containsAll(transfers.stream().filter(id -> id.startsWith("BEFORE_SHOW")).toList());
      server.kill();
      calls.release();
      server.start();

      Eventually.holds(
          () -> "all have ended, but " + NODE.get(1, "/transactions").text(),
          RECOVERED,
          () -> ofOtherTests.containsAll(openTransactions()));
      Eventually.holds(
          () -> "the database has those that are decided, and has " + rows(),
          RECOVERED,
          () -> ofRound(rows(), transfers).equals(decided(transfers)));
      assertThat(messages()).containsExactlyInAnyOrderElementsOf(decided(transfers));
    }
  }

  @Test
  void transaction_isPartOfATrace_alsoTheWorkerThatGetsItsMessage() {
    String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    send("/transfers/traced?id=one&trace=" + trace).ok();
    CompletableFuture<String> got = new CompletableFuture<>();
    try (Selaras client = TestCluster.shared().connect()) {
      client.listen(
          "traced",
          1,
          String.class,
          text -> got.complete(text + " " + Span.current().getSpanContext().getTraceId()));
      assertThat(got).succeedsWithin(RECOVERED).isEqualTo("one " + trace);
    }
  }

  @Test
  void transactionOfTwoQueues_oneIsFull_nothingIsSent() {
    NODE.send("PUT", 1, "/queue/full", "application/json", "{\"depth_max\":1}").ok();
    NODE.post(1, "/queue/produce/full", "{\"message\":1}").ok();
    assertThat(send("/transfers/copies?id=two&queues=transfers,full").status()).isEqualTo(500);
    assertThat(rows()).doesNotContain("two");
    assertThat(messages()).isEmpty();
  }

  @Test
  void send_failsWithCheckedException_rowIsNotCommitted() {
    assertThat(send("/transfers/copies?id=unsent&queues=..").status()).isEqualTo(500);
    assertThat(rows()).doesNotContain("unsent");
  }

  private static Answer send(String path) {
    return server.api().send("POST", 1, path, "text/plain", "");
  }

  private static void killedIn(String id, String first) {
    try {
      transfer(id, first, "commit");
    } catch (UncheckedIOException expected) {
      // the server was killed
    }
  }

  private static Set<String> ofRound(List<String> rows, List<String> transfers) {
    Set<String> those = new TreeSet<>(rows);
    those.retainAll(transfers);
    return those;
  }

  private static Set<String> decided(List<String> transfers) {
    Set<String> decided = new TreeSet<>();
    Stream.of(CommitPoint.values())
        .filter(CommitPoint::isDecided)
        .forEach(point ->
            transfers.stream().filter(id -> id.startsWith(point + "-")).forEach(decided::add));
    return decided;
  }
}
