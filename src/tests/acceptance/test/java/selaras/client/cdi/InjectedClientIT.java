package selaras.client.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Api;

/** Tests the injected client and the annotations of methods in an application on two servers. */
@Tag("release")
class InjectedClientIT {
  private static final int CALLERS = 10;

  /**
   * The number of deposits by all callers together. {@code -Dselaras.deposits=10000} takes half a
   * minute longer.
   */
  private static final int DEPOSITS = Integer.getInteger("selaras.deposits", 300);

  private static final Duration TWO_MORE_RUNS = Duration.ofMillis(2_500);

  private static ScriptedCluster cluster;
  private static SampleServer server;
  private static Api bank;

  @BeforeAll
  static void start() throws IOException {
    cluster = ScriptedCluster.shared();
    server =
        new SampleServer(
            "/bank/reports",
            List.of("Accounts", "Bank", "Bank$Root", "Report", "Teller", "Teller$1"),
            List.of(),
            Map.of("SELARAS_NODES", cluster.addresses(), "SELARAS_CACHE_LOCAL_COPIES", "100"));
    bank = server.api();
    post("");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String get(String path) {
    return bank.get(1, "/bank/" + path).text();
  }

  private static String post(String path) {
    return bank.send("POST", 1, "/bank/" + path, "text/plain", "").text();
  }

  @Test
  void readsAndWritesOfOneRow_locked_noneIsLost() {
    CompletableFuture<?>[] callers =
        IntStream.range(0, CALLERS)
            .mapToObj(
                i -> CompletableFuture.runAsync(() -> post("deposits?times=" + DEPOSITS / CALLERS)))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(callers).join();

    assertThat(get("balance")).isEqualTo("" + DEPOSITS);
  }

  @Test
  void transactionOfTheCaller_locked_keepsTheLockUntilItHasEnded() {
    assertThat(post("joined")).isEqualTo("true false");
    assertThat(post("teller")).isEqualTo("true false");
  }

  @Test
  void transactionOfTheCaller_lockLostBeforeTheCommit_isRolledBack() {
    var commit = CompletableFuture.supplyAsync(() -> post("disowned"));
    Api nodes = cluster.api();
    Eventually.holds(
        "removed",
        () ->
            nodes.send("DELETE", 1, "/lock/account/disowned", "application/json", "").status()
                == 200);
    assertThat(commit.join()).isEqualTo("rolled back");
  }

  @Test
  void cache_inTransactions_givesOnlyCommittedRows() {
    assertThat(post("prices")).isEqualTo("200 100 300");
  }

  @Test
  void job_dueEverySecond_isDoneOnceInItsTime() {
    Eventually.holds("done", () -> get("reports").equals("1"));
    Pause.of(TWO_MORE_RUNS);
    assertThat(get("reports")).isEqualTo("1");
  }

  @Test
  void lock_takenByAnOperator_isAnEvent() {
    assertThat(post("locks?name=taken-away")).isNotEmpty();

    cluster.api().send("DELETE", 1, "/lock/taken-away", "application/json", "").ok();

    Eventually.holds("told", () -> get("lost").contains("taken-away"));
  }

  @Test
  void health_namesTheService() {
    assertThat(bank.get(1, "/health/ready").text()).contains("selaras-client", "UP");
  }
}
