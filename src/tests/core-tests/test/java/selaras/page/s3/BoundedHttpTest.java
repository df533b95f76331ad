package selaras.page.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.neighbour.StandIn;

@Tag("faults")
final class BoundedHttpTest {
  private static final Duration BEYOND_THE_TIMEOUT = Duration.ofSeconds(6);

  /** The HTTP client is built under the object's monitor, so holding that delays it. */
  @Test
  void fetch_slowStartOfTheClient_isNotBlamedOnTheServer() throws Exception {
    BoundedHttp http = BoundedHttp.toLocal("the server");
    try (StandIn server = StandIn.http(exchange -> StandIn.answer(exchange, 200, ""))) {
      var fetch =
          new FutureTask<>(() -> http.fetch(HttpRequest.newBuilder(URI.create(server.url()))));
      synchronized (http) {
        Thread caller = Thread.ofPlatform().start(fetch);
        Eventually.holds("it needs the client", () -> caller.getState() == Thread.State.BLOCKED);
        Pause.of(BEYOND_THE_TIMEOUT);
      }

      assertThat(fetch.get().status()).isEqualTo(200);
    }
  }
}
