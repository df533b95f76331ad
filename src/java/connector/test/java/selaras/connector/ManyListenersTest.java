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
  private static final String PROBLEM =
      "{'type':'urn:selaras:problem:%s','may_have_been_applied':false}";

  private final ClusterConnections connections = new ClusterConnections();
  private final AtomicInteger sharedRefusals = new AtomicInteger();
  private final AtomicInteger queueCalls = new AtomicInteger();
  private final HttpServer node;
  private final List<URI> nodes;

  ManyListenersTest() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 100);
    node.createContext("/", it -> respond(it, 404, PROBLEM.formatted("not-found")));
    node.createContext("/receive", this::refuse);
    node.createContext("/queue/", this::count);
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
    if (QUEUES.stream().allMatch(it -> grants.contains('"' + it + '"'))) {
      sharedRefusals.incrementAndGet();
    }
    respond(call, 503, PROBLEM.formatted("node-stops"));
  }

  private void count(HttpExchange call) throws IOException {
    queueCalls.incrementAndGet();
    respond(call, 404, PROBLEM.formatted("not-found"));
  }

  private static void respond(HttpExchange call, int status, String json) throws IOException {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    call.sendResponseHeaders(status, body.length);
    call.getResponseBody().write(body);
    call.close();
  }

  private void assertThatTheyShareTheirCalls() {
    Eventually.holds("all are refused together", LONG, () -> sharedRefusals.get() > 2);
    assertThat(queueCalls).hasValue(0);
  }

  @Test
  void beans_retryTogether() {
    List<QueueConsumer> beans = QUEUES.stream().map(this::bean).toList();
    try {
      beans.forEach(QueueConsumer::start);
      assertThatTheyShareTheirCalls();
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
  void jmsListeners_retryTogether() {
    var client = connections.client(nodes, Optional.empty(), Optional.empty());
    try (JMSContext jms = new SelarasConnectionFactory(client).createContext()) {
      QUEUES.forEach(it -> jms.createConsumer(jms.createQueue(it)).setMessageListener(any -> {}));
      assertThatTheyShareTheirCalls();
    }
  }
}
