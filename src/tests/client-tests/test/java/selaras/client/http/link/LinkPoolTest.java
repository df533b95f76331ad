package selaras.client.http.link;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.client.http.link.LinkNode.Upgrade;
import selaras.client.http.socket.Address;
import selaras.client.http.socket.Counterpart;
import selaras.client.http.socket.Dialer;
import selaras.client.http.socket.Network;
import selaras.client.http.socket.SocketWatch;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;
import selaras.link.Frame;
import selaras.testing.Eventually;

/** How an old link is replaced. Only the test sweeps. */
final class LinkPoolTest {
  private final LinkNode node = new LinkNode();
  private final SocketWatch watch = new SocketWatch();
  private final LinkPool pool;
  private final CompletableFuture<Upgrade> second = new CompletableFuture<>();

  LinkPoolTest() throws IOException {
    Address address = Address.of(node.uri());
    Dialer dialer = new Dialer(address, new Network(Optional.empty()));
    pool = new LinkPool(new Counterpart(address, false, dialer, watch, Thread::new));
  }

  @BeforeEach
  void ageALinkThatIsInUse() {
    watch.start(Thread::new, now -> {});
    node.upgrades = number -> number == 2 ? second.join() : Upgrade.ACCEPT;
    node.script = (connection, frame) -> {};
    var open = send();
    Eventually.holds(
        "it is sent",
        () -> !node.connections.isEmpty() && !node.connections.getFirst().frames.isEmpty());
    pool.sweep(System.nanoTime() + MINUTES.toNanos(6));
    node.script = LinkNode.Connection::succeed;
    Frame call = node.connections.getFirst().frames.getFirst();
    node.connections.getFirst().succeed(call);
    open.join();
  }

  @AfterEach
  void close() throws IOException {
    second.complete(Upgrade.REFUSE);
    pool.close();
    watch.close();
    node.close();
  }

  @Test
  void oldLink_servesUntilItsSuccessorDoes() {
    Eventually.holds(
        "a successor is requested", () -> callOverALink() == 1 && node.connections.size() == 2);
    assertThat(callOverALink()).isOne();

    second.complete(Upgrade.ACCEPT);

    Eventually.holds("the successor is used", () -> callOverALink() == 2);
    Eventually.holds(
        "the old link is closed",
        () -> {
          pool.sweep(System.nanoTime());
          return node.connections.getFirst().socket.isClosed();
        });
  }

  @Test
  void oldLink_isLeftIfItsSuccessorIsRefused_andALaterOneIsUsed() {
    second.complete(Upgrade.REFUSE);

    Eventually.holds("HTTP is used", () -> !send().join().get("link").getAsBoolean());
    Eventually.holds("a link is used", () -> send().join().get("link").getAsBoolean());
  }

  private int callOverALink() {
    JsonObject response = send().join();
    assertThat(response.get("link").getAsBoolean()).isTrue();
    return response.get("connection").getAsInt();
  }

  private CompletableFuture<JsonObject> send() {
    var request =
        new Request("POST", "/queue/produce/a", Map.of(), Payload.NONE, "/queue/produce/{}");
    var exchange = Exchange.of(request, "sends");
    pool.send(exchange);
    return exchange
        .response()
        .orTimeout(30, SECONDS)
        .thenApply(it -> JsonParser.parseString(it.body()).getAsJsonObject());
  }
}
