package selaras.connector;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import selaras.client.InMemoryCluster;
import selaras.client.ReceiveOverHttp;
import selaras.client.Selaras;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.EventReader;
import selaras.client.http.ServerEvent;
import selaras.client.http.Target;
import selaras.client.http.Transport;
import selaras.client.http.wire.Payload;

/** A node on the loopback interface that serves a cluster in memory, and fails calls at random. */
final class FlakyNode implements AutoCloseable {
  private static final CallTimeouts TIMEOUTS = CallTimeouts.of(Duration.ofMinutes(1));

  /** The members by which the client recognises a node, and which memory may leave out. */
  private static final List<String> MEMBERS =
      List.of("lock_id", "queue", "topic", "hit_rate", "transaction_id", "watch_id", "name");

  final InMemoryCluster cluster = new InMemoryCluster();

  /** Whether some calls get no response until the node is closed. */
  volatile boolean fallsSilent;

  private final Selaras inside = cluster.connect();
  private final Transport service = inside.messaging().transport();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private final Chance chance;

  FlakyNode(Chance chance) throws IOException {
    this.chance = chance;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 200);
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      ApiCall call = callOf(exchange);
      if (call.target().segments().contains("events")) {
        follow(exchange, call);
      } else if (fallsSilent && chance.of(0.003)) {
        TimeUnit.HOURS.sleep(1); // until the node is closed
      } else if (chance.of(0.02)) {
        respond(exchange, 429, problem("too-many-calls"));
      } else if (chance.of(0.02)) {
        respond(exchange, 503, problem("no-quorum"));
      } else {
        carryOut(exchange, call);
      }
    } catch (InterruptedException | ExecutionException closed) {
      // the round has ended
    }
  }

  private static ApiCall callOf(HttpExchange exchange) throws IOException {
    URI uri = exchange.getRequestURI();
    String[] segments = uri.getPath().substring(1).split("/");
    Target target = Target.of("/{}".repeat(segments.length), segments);
    for (String pair : uri.getRawQuery() == null ? new String[0] : uri.getRawQuery().split("&")) {
      target = target.with(pair.split("=")[0], URLDecoder.decode(pair.split("=")[1], UTF_8));
    }
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    return new ApiCall(
        exchange.getRequestMethod(), target, body.isEmpty() ? Payload.NONE : Payload.parse(body));
  }

  private void carryOut(HttpExchange exchange, ApiCall call)
      throws IOException, InterruptedException, ExecutionException {
    boolean receives = call.target().segments().equals(List.of("receive"));
    Answer answer =
        (receives ? ReceiveOverHttp.of(service, call) : service.send(call, TIMEOUTS)).get();
    JsonObject body = answer.body().deepCopy();
    MEMBERS.stream().filter(it -> !body.has(it)).forEach(it -> body.addProperty(it, "any"));
    if (body.has("results") && chance.of(0.03)) {
      body.add("results", new JsonArray());
    }
    if (!chance.of(0.02)) { // otherwise the connection ends without a response
      respond(exchange, answer.status(), body.toString());
    }
  }

  private void follow(HttpExchange exchange, ApiCall call)
      throws IOException, InterruptedException {
    BlockingQueue<ServerEvent> events = new LinkedBlockingQueue<>();
    exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    EventReader reader = service.follow(call, events::add);
    try (reader) {
      while (!chance.of(0.02)) {
        ServerEvent event = events.take();
        String text = "id: %s\nevent: %s\ndata: %s\n\n";
        OutputStream out = exchange.getResponseBody();
        out.write(text.formatted(event.id(), event.name(), event.data()).getBytes(UTF_8));
        out.flush();
      }
    }
  }

  private static String problem(String type) {
    return "{\"type\":\"urn:selaras:problem:" + type + "\"}";
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
    inside.close();
  }
}
