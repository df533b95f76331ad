package selaras.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.link.RawLink.ask;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.content.Content;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;

/** The link of a real node, frame by frame. */
class LinkIT {
  private static final Duration BOUND = Duration.ofSeconds(60);
  private static final String ONE = "{\"messages\":[{\"message\":0}]}";

  private final Api node = TestCluster.shared().api();
  private final String name = "link-" + UUID.randomUUID();
  private final String produce = "/queue/produce/" + name;
  private final String consume = "/queue/consume/" + name;
  private final RawLink link = new RawLink(TestCluster.shared().httpPort(1), "");

  LinkIT() throws IOException {}

  @AfterEach
  void close() throws IOException {
    link.close();
    node.send("DELETE", 1, "/queue/" + name, "application/json", "");
  }

  @Test
  void waitingCall_delaysNoLaterOne_andGetsItsMessagePushed() throws IOException {
    link.send(ask(1, "GET", consume + "?wait_ms=60000", ""));
    assertThat(link.call(ask(2, "GET", consume + "-other", "")).id()).isEqualTo(2);

    link.send(ask(3, "POST", produce, ONE, "{ \"a\": \"\\u00e9\" }"));

    Frame.Push push = link.next(Frame.Push.class);
    assertThat(push.id()).isEqualTo(1);
    assertThat(push.message().content().json()).isEqualTo("{\"a\":\"é\"}");
  }

  @Test
  void credit_letsACallGetMoreThanABatch() throws IOException {
    String hundred =
        "{\"messages\":[" + String.join(",", Collections.nCopies(100, "{\"message\":1}")) + "]}";
    node.post(1, produce, hundred).ok();
    node.post(1, produce, hundred).ok();

    link.call(new Frame.Ask(1, "GET", consume + "?max=100", "", "", List.of(), 150, true));

    assertThat(node.get(1, "/queue/stats/" + name).json().getInt("in_flight")).isEqualTo(150);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\"a\",\"b\":\"c\"", "{", "\"a\nb\"", "1 2"})
  void contentThatIsNoJson_isRefused(String content) throws IOException {
    Frame.Reply reply = link.call(ask(1, "POST", produce, ONE, content));

    assertThat(reply.status()).isEqualTo(400);
    assertThat(reply.json()).contains("body: malformed JSON");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bytes_arePushedAsBytes_onlyToAClientThatKnowsThem(boolean knowsBytes) throws IOException {
    Content bytes = Content.ofBytes(new byte[100]);
    node.send("PUT", 1, "/topic/" + name + "/subscriptions/" + name, "application/json", "{}").ok();
    node.post(1, produce, "{\"message\":" + bytes.json() + "}").ok();
    link.call(new Frame.Ask(1, "POST", produce, "", ONE, List.of(bytes), 0, true));
    link.call(new Frame.Ask(1, "POST", "/topic/publish/" + name, "", ONE, List.of(bytes), 0, true));

    for (int id = 2; id < 5; id++) {
      link.send(
          new Frame.Ask(id, "GET", consume + "?wait_ms=30000", "", "", List.of(), 0, knowsBytes));
      Content pushed = link.next(Frame.Push.class).message().content();
      assertThat(pushed).isEqualTo(bytes);
      assertThat(pushed.bytes().isPresent()).isEqualTo(knowsBytes);
    }
    node.send("DELETE", 1, "/topic/" + name, "application/json", "").ok();
  }

  @Test
  void contentOfTwoMessages_isRefused() throws IOException {
    Frame.Reply reply =
        link.call(ask(1, "POST", produce, "{\"messages\":[{\"message\":0},{\"message\":0}]}", "1"));

    assertThat(reply.json()).contains("messages[1].message", "is the index of a content");
  }

  @Test
  void callOfAnotherOperation_isDeclined() throws IOException {
    assertThat(link.call(ask(1, "GET", "/status", "")).status()).isEqualTo(Frame.Reply.DECLINED);
  }

  @Test
  void endOfWait_answersAConsumeCall_whichTakesNoLaterMessage() throws IOException {
    link.send(ask(1, "GET", "/queue/consume/" + name + "?wait_ms=20000", ""));
    link.send(ask(2, "GET", "/queue/consume/" + name + "?wait_ms=10000", ""));
    link.send(new Frame.EndWait(1));

    Frame.Reply first = link.next(Frame.Reply.class);
    assertThat(first).extracting(Frame.Reply::id, Frame.Reply::status).containsExactly(1, 200);
    node.post(1, "/queue/produce/" + name, "{\"message\":1}");
    assertThat(link.next(Frame.Push.class).id()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void waitForALock_endsWithItsCallOrItsLink(boolean breaks) throws IOException {
    String lock = "{\"resource_id\":\"%s\",\"holder_id\":\"%s\",\"wait_ms\":120000}";
    assertThat(link.call(ask(1, "POST", "/lock", lock.formatted(name, "first"))).status())
        .isEqualTo(200);
    link.send(ask(2, "POST", "/lock", lock.formatted(name, "second")));
    Eventually.holds(
        "it waits", BOUND, () -> node.get(1, "/lock/" + name).text().contains("second"));

    if (breaks) {
      link.close();
    } else {
      link.send(new Frame.Cancel(2));
    }

    Eventually.holds(
        "it has left", BOUND, () -> !node.get(1, "/lock/" + name).text().contains("second"));
    assertThat(node.get(1, "/lock/" + name).text()).as("the holder").contains("first");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "82ff00000001000000000000",
        "8185000000000300000001",
        "8285000000006300000001",
        "82050300000001"
      })
  void wrongOrHugeFrame_endsOnlyItsLink(String hex) throws IOException {
    try (RawLink wrong = new RawLink(TestCluster.shared().httpPort(1), "")) {
      wrong.write(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));

      assertThatThrownBy(() -> wrong.next(Frame.Reply.class))
          .isInstanceOfAny(EOFException.class, SocketException.class);
      assertThat(wrong.closeStatus).isEqualTo(WebSockets.PROTOCOL_ERROR);
    }
    assertThat(link.call(ask(1, "POST", produce, ONE, "1")).status()).isEqualTo(200);
  }

  /** It leaves the node no room for cached values, so it must not run beside other tests. */
  @Test
  @Tag("faults")
  void clientThatReadsNothing_keepsNoOtherFromItsMessages() throws IOException {
    String value =
        "{\"key\":\"%s\",\"ttl_ms\":60000,\"value\":\"%s\"}".formatted(name, "-".repeat(1_000_000));
    node.post(1, "/cache", value).ok();
    try (RawLink deaf = new RawLink(TestCluster.shared().httpPort(1), "")) {
      deaf.send(
          IntStream.range(0, 1_000)
              .mapToObj(id -> ask(id, "GET", "/cache/" + name, ""))
              .toArray(Frame[]::new));

      for (int id = 0; id < 50; id++) {
        assertThat(link.call(ask(id, "POST", produce, ONE, "" + id)).status()).isEqualTo(200);
        link.send(ask(id, "GET", consume + "?ack=auto", ""));
        assertThat(link.next(Frame.Push.class).message().content().json()).isEqualTo("" + id);
        assertThat(link.next(Frame.Reply.class).status()).isEqualTo(200);
      }
    }
  }

  @Test
  @Tag("faults")
  void clientThatConsumesAndReadsNothing_holdsOnlyItsWindow_andLosesItsLink() throws IOException {
    String large = "{\"message\":\"%s\"}".formatted("-".repeat(1_000_000));
    try (RawLink deaf = new RawLink(TestCluster.shared().httpPort(1), "")) {
      deaf.send(
          IntStream.range(0, 90)
              .mapToObj(id -> ask(id, "GET", consume + "?wait_ms=60000", ""))
              .toArray(Frame[]::new));
      for (int i = 0; i < 90; i++) {
        node.post(1, produce, large).ok();
      }

      assertThat(link.call(ask(1, "POST", produce, ONE, "1")).status()).isEqualTo(200);
      assertThat(node.get(1, "/queue/stats/" + name).json().getInt("in_flight")).isLessThan(45);
      Eventually.holds("the node has hung up", BOUND, () -> !canWrite(deaf));
    }
  }

  /** Reading would let the node write again, and so keep the link. */
  private static boolean canWrite(RawLink link) {
    try {
      link.send(new Frame.EndWait(Integer.MAX_VALUE));
      return true;
    } catch (IOException closed) {
      return false;
    }
  }

  @Test
  @Tag("faults")
  void largeMessage_needsItsQueuesConsent_andArrivesWhole() throws IOException {
    byte[] bytes = new byte[16 << 20];
    new Random(1).nextBytes(bytes);
    String json = '"' + Base64.getEncoder().encodeToString(bytes) + '"';
    String three = '"' + json.substring(1, 1 + (4 << 20) - 400) + '"';
    assertThat(node.post(1, produce, "{\"message\":" + three + "}").status()).isEqualTo(413);
    node.send("PUT", 1, "/queue/" + name, "application/json", "{\"message_max_bytes\":16777216}")
        .ok();

    Api patient = TestCluster.shared().api(BOUND);
    patient.post(1, produce, "{\"messages\":[{\"message\":" + json + "}]}").ok();
    link.send(ask(1, "GET", consume + "?ack=auto", ""));

    assertThat(link.next(Frame.Push.class).message().content().json().equals(json)).isTrue();
  }

  @Test
  void largeMessage_overTheLimitOfItsQueue_isToldThatLimit() {
    node.send("PUT", 1, "/queue/" + name, "application/json", "{\"message_max_bytes\":2000000}")
        .ok();

    assertThat(node.post(1, produce, "{\"message\":\"" + "-".repeat(2_000_001) + "\"}").text())
        .contains("at most 2000000");
  }

  @Test
  void subprotocolsInSeveralLines_areAllRead() throws IOException {
    try (RawLink other =
        new RawLink(TestCluster.shared().httpPort(1), "Sec-WebSocket-Protocol: selaras.v2\r\n")) {
      assertThat(other.head).startsWith("HTTP/1.1 101");
    }
  }

  @Test
  void pageInABrowser_getsNoLink() throws IOException {
    try (RawLink page =
        new RawLink(TestCluster.shared().httpPort(1), "Origin: http://localhost\r\n")) {
      assertThat(page.head).startsWith("HTTP/1.1 403");
    }
  }

  @Test
  void webSocketOfTheJdk_isServedOverTls() throws Exception {
    CompletableFuture<Frame> reply = new CompletableFuture<>();
    CompletableFuture<Integer> closeCode = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean isLast) {
            try {
              if (FrameCodec.decode(ByteBuffer.allocate(data.remaining()).put(data).flip())
                  instanceof Frame.Reply it) {
                reply.complete(it);
              }
            } catch (IOException e) {
              reply.completeExceptionally(e);
            }
            socket.request(1);
            return null;
          }

          @Override
          public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closeCode.complete(code);
            return null;
          }
        };
    try (HttpClient client =
        HttpClient.newBuilder().sslContext(TestCluster.shared().credentials().tls()).build()) {
      WebSocket socket =
          client
              .newWebSocketBuilder()
              .subprotocols(Frame.PROTOCOL)
              .header("Authorization", TestCluster.shared().credentials().bearer())
              .buildAsync(
                  URI.create("wss://127.0.0.1:" + TestCluster.shared().httpsPort(1) + Frame.PATH),
                  listener)
              .get(60, TimeUnit.SECONDS);

      socket
          .sendBinary(
              FrameCodec.encode(ask(7, "POST", produce, ONE, '"' + "-".repeat(100_000) + '"')),
              true)
          .join();

      assertThat(((Frame.Reply) reply.get(60, TimeUnit.SECONDS)).status()).isEqualTo(200);
      socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
      assertThat(closeCode.get(60, TimeUnit.SECONDS)).isEqualTo(WebSocket.NORMAL_CLOSURE);
    }
  }
}
