package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.client.handler.ConsumerLabel;
import selaras.testing.Eventually;

/** Tests a bean whose only node refuses its calls. */
class OutageTest {
  private static final Duration VISIBILITY = Duration.ofMinutes(10);
  private static final Duration STOP = Duration.ofSeconds(1);
  private static final Duration LONGEST_STOP = Duration.ofSeconds(10);
  private static final Logger LOG = Logger.getLogger(Receiver.class.getName());
  private static final Logger CLIENT_LOG = Logger.getLogger("selaras.client");

  private final Chance nothingGoesWrong = new Chance(0);
  private final ContainerInMemory container = new ContainerInMemory(nothingGoesWrong);
  private final ClusterConnections connections = new ClusterConnections();
  private final List<Level> lines = new CopyOnWriteArrayList<>();
  private final AtomicInteger refused = new AtomicInteger();
  private final AtomicInteger given = new AtomicInteger();
  private final HttpServer node;
  private volatile Predicate<String> refuses = path -> true;

  OutageTest() throws IOException {
    nothingGoesWrong.end();
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    node.createContext("/", this::answer);
    node.start();
  }

  @BeforeEach
  void listen() {
    CLIENT_LOG.setLevel(Level.SEVERE);
    LOG.setLevel(Level.INFO);
    LOG.setFilter(line -> !lines.add(line.getLevel()));
  }

  @AfterEach
  void close() {
    LOG.setFilter(null);
    LOG.setLevel(null);
    connections.close();
    node.stop(0);
    CLIENT_LOG.setLevel(null);
  }

  /** Responds with a new message each time, unless the call is to be refused. */
  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (path.equals("/link")) {
      byte[] unknown =
          "{\"type\":\"urn:selaras:problem:not-found\",\"detail\":\"no such path\"}"
              .getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(404, unknown.length);
      exchange.getResponseBody().write(unknown);
      exchange.close();
      return;
    }
    boolean isServed = !refuses.test(path);
    String answer = "{\"type\":\"urn:selaras:problem:no-store\",\"title\":\"no store\"}";
    if (isServed) {
      String message =
          """
          {"success":true,"queue":"orders","message_id":"%d","receipt":"r","deliveries":1,\
          "message":0}
          """;
      answer =
          path.equals("/receive")
              ? GrantResults.of(exchange, message.formatted(given.incrementAndGet()))
              : message.formatted(0);
    } else {
      refused.incrementAndGet();
    }
    byte[] text = answer.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(isServed ? 200 : 503, text.length);
    exchange.getResponseBody().write(text);
    exchange.close();
  }

  private QueueConsumer start() {
    ActivationSettings settings =
        new ActivationSettings(
            "orders",
            List.of(URI.create("http://127.0.0.1:" + node.getAddress().getPort())),
            1,
            VISIBILITY,
            1,
            Optional.of(Duration.ZERO),
            Duration.ZERO,
            Duration.ofSeconds(1),
            STOP);
    QueueConsumer consumer =
        new QueueConsumer(
            container,
            container,
            BeanMethod.of(container),
            connections.queue(settings, ConsumerLabel.NONE, Optional.empty(), Optional.empty()),
            connections.transactions(
                settings.nodes(), Optional.empty(), Optional.empty(), settings.requestTimeout()),
            settings);
    consumer.start();
    return consumer;
  }

  @Test
  void consume_outageBeginsAndEnds_isLoggedOnceEach() {
    QueueConsumer consumer = start();
    Eventually.holds("it is logged", () -> !lines.isEmpty());
    int soFar = refused.get();
    Eventually.holds("asked again", () -> refused.get() > soFar + 3);
    assertThat(lines).containsExactly(Level.WARNING);

    refuses = path -> false;
    Eventually.holds("goes on", () -> container.committed.size() > 3);
    consumer.stop();

    assertThat(lines).containsExactly(Level.WARNING, Level.INFO);
  }

  @Test
  void stop_acknowledgementFindsNoNode_isBounded() {
    refuses = path -> path.startsWith("/queue/ack/");
    QueueConsumer consumer = start();
    Eventually.holds("sent again", () -> refused.get() > 1);

    long begun = System.nanoTime();
    consumer.stop();

    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(LONGEST_STOP);
    assertThat(given).as("no other message before this one is settled").hasValue(1);
  }
}
