package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import selaras.client.handler.ConsumerLabel;
import selaras.client.http.Answer;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageSource;
import selaras.testing.Pause;

/** Tests a queue over HTTP when only some of the nodes serve it. */
class HttpQueueIT {
  /** The next node is asked after a third of it, and the rest outlasts a pause of two seconds. */
  private static final Duration VISIBILITY = Duration.ofMillis(4_200);

  private static final Duration LONGER_THAN_THE_TEST = Duration.ofMinutes(1);

  /** The time after which the client calls a node again that has failed once. */
  private static final Duration FIRST_REST = Duration.ofMillis(4_100);

  private static final String MESSAGE =
      """
      {"success":true,"queue":"orders","message_id":"m","key":"k",\
      "message":{"a":[1.50,null]},"receipt":"r","deliveries":2}\
      """;

  private static final String NO_SUCH_PATH =
      problem("not-found").replaceFirst("}$", ",\"detail\":\"no such path\"}");

  private final InetAddress here = InetAddress.getLoopbackAddress();
  private final ClusterConnections connections = new ClusterConnections();
  private final List<HttpServer> nodes = new ArrayList<>();

  /** The paths of the requests to each node, by its port. */
  private final Map<Integer, List<String>> asked = new ConcurrentHashMap<>();

  @AfterEach
  void close() {
    connections.close();
    nodes.forEach(node -> node.stop(0));
  }

  /** Starts a node that responds to calls with a path, and returns its port. */
  private int node(String path, int status, String body) throws IOException {
    HttpServer node = HttpServer.create(new InetSocketAddress(here, 0), 10);
    node.createContext(
        path,
        exchange -> {
          asked
              .computeIfAbsent(
                  exchange.getLocalAddress().getPort(), port -> new CopyOnWriteArrayList<>())
              .add(exchange.getRequestURI().getPath());
          boolean isResult = status == 200 && exchange.getRequestURI().getPath().equals("/receive");
          respond(exchange, status, isResult ? GrantResults.of(exchange, body) : body);
        });
    node.createContext("/link", exchange -> respond(exchange, 404, NO_SUCH_PATH));
    node.start();
    nodes.add(node);
    return node.getAddress().getPort();
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    byte[] answer = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  @Test
  @Timeout(20)
  void extend_firstNodeIsSilent_asksTheNextWhileTheLeaseMayLast() throws Exception {
    int other = node("/queue/extend/orders", 200, "{\"success\":true,\"queue\":\"orders\"}");
    // accepts connections, but does not respond
    try (ServerSocket silent = new ServerSocket(0, 10, here)) {
      MessageSource source = source(settings(silent.getLocalPort(), other));
      JsonObject delivery = JsonParser.parseString(MESSAGE).getAsJsonObject();
      long now = connections.clock().getAsLong();
      MessageLease message =
          source.messages(new Answer(200, delivery, Duration.ZERO, now, now)).get(0);

      assertThat(message.begin(VISIBILITY).get()).isTrue();
    }
  }

  @Test
  @Timeout(20)
  void consume_firstNodeRefuses_asksTheNext() throws Exception {
    int busy = node("/receive", 429, problem("too many waiters"));
    int other = node("/receive", 200, MESSAGE);

    assertThat(polls(busy, other).next().message())
        .satisfies(message -> {
          assertThat(message.id()).isEqualTo("m");
          assertThat(message.key()).contains("k");
          assertThat(message.json()).isEqualTo("{\"a\":[1.50,null]}");
          assertThat(message.deliveries()).isEqualTo(2);
        });
  }

  @Test
  @Timeout(20)
  void ack_firstNodeHasRefusedToGiveMessages_isSentToTheOneThatGaveThem() throws Exception {
    int stranger = node("/", 401, problem("unauthorized"));
    int other = node("/", 200, MESSAGE);
    SinglePolls polls = polls(stranger, other);
    MessageLease message = polls.next().message();
    Pause.of(FIRST_REST);

    message.acknowledge();
    message.settled().get();
    polls.next();

    assertThat(asked.get(stranger))
        .filteredOn(path -> !path.equals("/role"))
        .containsExactly("/receive");
    assertThat(asked.get(other))
        .filteredOn(path -> !path.matches("/role|/queue/extend/orders"))
        .containsExactly("/receive", "/queue/ack/orders", "/receive");
  }

  @Test
  @Timeout(20)
  void consume_eachNodeRefuses_failsAtOnceAndSaysWhy() throws Exception {
    int one = node("/receive", 403, problem("forbidden"));
    int other = node("/receive", 403, problem("forbidden"));

    assertThat(polls(one, other).firstWarning()).contains("403 forbidden");
  }

  @Test
  @Timeout(20)
  void isUnknown_nodeKnowsNoSuchQueue_true() throws Exception {
    int node = node("/queue/orders", 404, problem("not found"));

    assertThat(source(settings(node)).isUnknown().get()).isTrue();
  }

  @Test
  @Timeout(20)
  void isUnknown_nodeKnowsNoSuchPath_false() throws Exception {
    String unknown = "{\"type\":\"urn:selaras:problem:not-found\",\"detail\":\"no such path\"}";
    assertThat(source(settings(node("/queue/orders", 404, unknown))).isUnknown().get()).isFalse();
  }

  private static String problem(String title) {
    return "{\"type\":\"urn:selaras:problem:%s\",\"title\":\"%s\"}"
        .formatted(title.replace(' ', '-'), title);
  }

  private SinglePolls polls(int... ports) {
    ActivationSettings settings = settings(ports);
    return new SinglePolls(source(settings), settings);
  }

  private MessageSource source(ActivationSettings settings) {
    return connections.queue(settings, ConsumerLabel.NONE, Optional.empty(), Optional.empty());
  }

  private static ActivationSettings settings(int... ports) {
    List<URI> nodes =
        IntStream.of(ports).mapToObj(port -> URI.create("http://127.0.0.1:" + port)).toList();
    return new ActivationSettings(
        "orders",
        nodes,
        1,
        VISIBILITY,
        1,
        Optional.of(Duration.ZERO),
        Duration.ZERO,
        LONGER_THAN_THE_TEST,
        Duration.ZERO);
  }
}
