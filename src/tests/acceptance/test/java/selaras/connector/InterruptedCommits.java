package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.connector.ServerCases.START;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import selaras.connector.shop.CommitGate;
import selaras.connector.shop.HeldCommits;
import selaras.testing.Eventually;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealPostgres;

/** Interrupts the commits of {@link HeldCommits}, and checks that the server completes them. */
record InterruptedCommits(Api shop, Api node, RealPostgres database) {
  static final List<Class<?>> CLASSES = List.of(HeldCommits.class, CommitGate.class);

  void surviveACrash(Runnable killAndStart) {
    String gate = "crash.decided";
    holdAt(gate).exceptionally(killed -> null);
    killAndStart.run();
    messageFollowsItsRow(gate);
  }

  void surviveAnOutageOfTheDatabase() {
    String gate = "outage.prepared";
    CompletableFuture<Answer> call = holdAt(gate);
    database.stop();
    call("DELETE", gate).ok();
    assertThat(call.join().status()).isEqualTo(500);
    assertThat(Questions.take(node, HeldCommits.QUEUE)).isEmpty();

    database.start();
    messageFollowsItsRow(gate);
  }

  private CompletableFuture<Answer> holdAt(String gate) {
    call("PUT", gate).ok();
    var call = CompletableFuture.supplyAsync(() -> call("POST", gate), Thread::startVirtualThread);
    Eventually.holds(gate, START, () -> call("GET", gate).text().equals("true"));
    assertThat(database.number("select count(*) from pg_prepared_xacts")).isOne();
    return call;
  }

  private Answer call(String method, String gate) {
    return shop.send(method, 1, "/shop/held?" + gate, "text/plain", "");
  }

  private void messageFollowsItsRow(String text) {
    Eventually.holds(
        text + " is sent", START, () -> Questions.take(node, HeldCommits.QUEUE).contains(text));
    assertThat(database.number("select count(*) from note where subject = '" + text + "'")).isOne();
  }
}
