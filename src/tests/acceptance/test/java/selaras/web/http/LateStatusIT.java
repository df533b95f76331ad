package selaras.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Api;

/**
 * A refusal keeps its status if the thread that received the request loses its processor while
 * another thread writes the response.
 */
@Tag("release")
@Tag("own-nodes")
final class LateStatusIT {
  @Test
  void refusal_writtenWhileTheReceivingThreadIsStalled_keepsItsStatus() throws Exception {
    int port = Ports.free(1);
    String options = String.join(" ", Processes.jvmOptions()) + " " + StatusStalls.option(port);
    try (OwnNode node = new OwnNode(Map.of("java.opts", options))) {
      Api api = node.api();
      String lock =
          "{\"resource_id\":\"r\",\"holder_id\":\"%s\",\"wait_ms\":200,\"ttl_ms\":120000}";
      api.post(1, "/lock", lock.formatted("first")).ok();

      for (String types : List.of("application/json", Api.ONLY_JAX_RS)) {
        api.accepting(types).post(1, "/lock", lock.formatted("warm-up")).problem(409);
        try (StatusStalls stalls = new StatusStalls(port, Duration.ofSeconds(2))) {
          api.accepting(types).post(1, "/lock", lock.formatted("second")).problem(409);
          assertThat(stalls.count()).as("stalled threads").isPositive();
        }
      }
    }
  }
}
