package selaras.connector;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** A proxy in front of a node that delays or loses the responses that contain messages. */
final class FaultyGateway implements AutoCloseable {
  /** The number of responses with messages that the node has sent. */
  final AtomicInteger responses = new AtomicInteger();

  /** How many of the first responses are replaced by a timeout of the gateway. */
  volatile int loses;

  volatile Duration delay = Duration.ZERO;

  private final Api node;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  FaultyGateway(Api node) throws IOException {
    this.node = node;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().toString();
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      Answer answer = node.send(exchange.getRequestMethod(), 1, path, "application/json", body);
      boolean isConsuming = path.startsWith("/queue/consume/") || path.equals("/receive");
      if (isConsuming && answer.text().contains("\"receipt\"")) {
        if (responses.incrementAndGet() <= loses) {
          exchange.sendResponseHeaders(504, -1);
          return;
        }
        Thread.sleep(delay);
      }
      byte[] bytes = answer.text().getBytes(UTF_8);
      exchange.getResponseHeaders().add("Content-Type", answer.contentType());
      exchange.sendResponseHeaders(answer.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
