package selaras.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.connection.LocalSettings;
import selaras.cli.terminal.Terminal;

/** Runs {@code status} against a node that serves locks, and has trouble with its status. */
final class StatusCommandTest {
  private static final String HEALTH =
      "{'status':'UP','checks':[{'name':'raft','status':'UP','data':{'role':'leader'}}]}";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private HttpServer node;

  @BeforeEach
  void start() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    node.createContext("/health/locks", call -> answer(call, 200, HEALTH));
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private static void answer(HttpExchange call, int status, String json) throws IOException {
    try (call) {
      call.sendResponseHeaders(status, 0);
      call.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
    }
  }

  private int status() {
    Map<String, String> environment =
        Map.of("SELARAS_NODES", "127.0.0.1:" + node.getAddress().getPort());
    return new StatusCommand(
            new Terminal(InputStream.nullInputStream(), output, output, () -> false),
            new ConnectionOptions(environment, new LocalSettings(new Properties())))
        .call();
  }

  @Test
  void slowNode_isReady() {
    node.createContext(
        "/status",
        call -> {
          ClusterCalls.pause(Duration.ofMillis(700));
          answer(call, 200, "{'node_id':'node-1','peers':[],'version':'1.2.3'}");
        });
    assertThat(status()).isZero();
    assertThat(output.toString(UTF_8)).contains("node-1", "1.2.3", "ready");
  }

  @Test
  void nodeWhoseStatusFails_isNotReady() {
    node.createContext("/status", call -> answer(call, 500, "{}"));
    assertThat(status()).isOne();
    assertThat(output.toString(UTF_8)).contains("has not told its status");
  }
}
