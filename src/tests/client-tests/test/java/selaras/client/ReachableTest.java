package selaras.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.testing.Eventually;

/** A node that refuses the token of a client is of no use to it. */
final class ReachableTest {
  @ParameterizedTest
  @CsvSource({"200, true", "401, false", "403, true", "429, true"})
  void isReachable_dependsOnTheToken(int status, boolean isReachable) throws IOException {
    AtomicInteger current = new AtomicInteger(200);
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/locks", exchange -> respond(exchange, current.get()));
    node.start();
    try (Selaras selaras =
        Selaras.connect("http://127.0.0.1:" + node.getAddress().getPort(), Options.defaults())) {
      // in a cold JVM on a busy machine, the first call can outlast the two seconds of the check
      Eventually.holds("the client has connected", selaras::isReachable);
      current.set(status);

      assertThat(selaras.isReachable()).isEqualTo(isReachable);
    } finally {
      node.stop(0);
    }
  }

  private static void respond(HttpExchange exchange, int status) throws IOException {
    byte[] body =
        (status == 200 ? "{\"success\":true,\"locks\":[]}" : "{\"type\":\"urn:selaras:problem:a\"}")
            .getBytes(UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
