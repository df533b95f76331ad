package selaras.connector;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.handler.ConsumerLabel;
import selaras.jms.SelarasConnectionFactory;
import selaras.testing.Eventually;

/** When their subscription is refused, beans and JMS listeners must not each call the node. */
final class ManyListenersTest {
  private static final List<String> QUEUES = IntStream.range(0, 10).mapToObj(i -> "q" + i).toList();
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String PROBLEM = "{'type':'urn:selaras:problem:%s'}";

  private final ClusterConnections connections = new ClusterConnections();
  private final Set<String> started = ConcurrentHashMap.newKeySet();
  private final Set<String> probing = ConcurrentHashMap.newKeySet();
  private final AtomicInteger refusalsSinceStart = new AtomicInteger();
  private final HttpServer node;
  private final List<URI> nodes;

  ManyListenersTest() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 100);
    node.createContext("/", it -> respond(it, 404, PROBLEM.formatted("not-found")));
    node.createContext("/receive", this::refuse);
    node.createContext("/queue/consume/", this::consume);
    node.start();
    nodes = List.of(URI.create("http://127.0.0.1:" + node.getAddress().getPort()));
  }

  @AfterEach
  void close() {
    connections.close();
    node.stop(0);
  }

  private void refuse(HttpExchange call) throws IOException {
    String grants = new String(call.getRequestBody().readAllBytes(), UTF_8);
    QUEUES.stream()
        .filter(it -> grants.matches(".*\"wait_ms\":\\d{2,},\"queues\":\\[[^\\]]*\"" + it + "\".*"))
        .forEach(started::add);
    if (started.size() == QUEUES.size()) {
      refusalsSinceStart.incrementAndGet();
    }
    respond(call, 503, PROBLEM.formatted("node-stops"));
  }

  /** Serves a consumer until it has asked to wait. Its later calls get no response. */
  private void consume(HttpExchange call) throws IOException {
    String queue = call.getRequestURI().getPath().replace("/queue/consume/", "");
    if (started.contains(queue)) {
      probing.add(queue);
    } else {
      respond(call, 200, "{'success':true,'queue':'" + queue + "','status':'empty'}");
    }
  }

  private static void respond(HttpExchange call, int status, String json) throws IOException {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    call.sendResponseHeaders(status, body.length);
    call.getResponseBody().write(body);
    call.close();
  }

  private void assertThatFewProbe() {
    Eventually.holds(
        "all were refused repeatedly",
        LONG,
        () ->
            (refusalsSinceStart.get() > 4 && !probing.isEmpty())
                || probing.size() == QUEUES.size());
    assertThat(probing).hasSizeLessThan(QUEUES.size());
  }

  @Test
  void beans_takeTurnsToFindTheCause() {
    List<QueueConsumer> beans = QUEUES.stream().map(this::bean).toList();
    try {
      beans.forEach(QueueConsumer::start);
      assertThatFewProbe();
    } finally {
      beans.forEach(QueueConsumer::stop);
    }
  }

  private QueueConsumer bean(String queue) {
    Chance nothingGoesWrong = new Chance(0);
    nothingGoesWrong.end();
    var container = new ContainerInMemory(nothingGoesWrong);
    Duration pollWait = Duration.ofSeconds(2);
    var settings =
        new ActivationSettings(queue, nodes, 1, LONG, 1, Optional.empty(), pollWait, LONG, LONG);
    return new QueueConsumer(
        container,
        container,
        BeanMethod.of(container),
        connections.queue(settings, ConsumerLabel.NONE, Optional.empty(), Optional.empty()),
        connections.transactions(nodes, Optional.empty(), Optional.empty(), LONG),
        settings);
  }

  @Test
  void jmsListeners_takeTurnsToFindTheCause() {
    var client = connections.client(nodes, Optional.empty(), Optional.empty());
    try (JMSContext jms = new SelarasConnectionFactory(client).createContext()) {
      QUEUES.forEach(it -> jms.createConsumer(jms.createQueue(it)).setMessageListener(any -> {}));
      assertThatFewProbe();
    }
  }
}
