package selaras.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Pause;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.RawClient;

/** Checks that request bodies that arrive slowly hold neither a connection nor memory for long. */
@Tag("faults")
final class SlowBodiesIT {
  private static final Executor THREADS = task -> Thread.ofVirtual().start(task);

  private final TestCluster cluster = TestCluster.shared();

  @Test
  void body_tooSlow_endsWithATimeout() {
    try (RawClient silent = new RawClient(cluster.httpPort(1));
        RawClient slow = new RawClient(cluster.httpPort(1))) {
      silent.post("/lock", "", 100);
      slow.post("/lock", "{", 100);
      for (int i = 0; i < 11; i++) {
        Pause.of(Duration.ofSeconds(1));
        slow.send(" ");
      }
      assertThat(silent.answer()).startsWith("HTTP/1.1 408 ").contains("too slow");
      assertThat(slow.answer()).startsWith("HTTP/1.1 408 ").contains("too slow");
    }
  }

  @Test
  void bodies_manyIncomplete_leaveRoomForOthers() {
    List<RawClient> clients = new ArrayList<>();
    try {
      for (int i = 0; i < 40; i++) {
        clients.add(new RawClient(cluster.httpPort(1)));
        clients.getLast().post("/cache/get", "{" + " ".repeat(600_000), 1_000_000);
      }
      Object first =
          CompletableFuture.anyOf(
                  clients.stream()
                      .map(client -> CompletableFuture.supplyAsync(client::answer, THREADS))
                      .toArray(CompletableFuture[]::new))
              .join();
      assertThat(first.toString()).startsWith("HTTP/1.1 429 ").contains("too many large bodies");
      String lock =
          "{\"resource_id\":\"%s\",\"holder_id\":\"holder\",\"ttl_ms\":1000}"
              .formatted(UUID.randomUUID());
      cluster.api().post(1, "/lock", lock).ok();
    } finally {
      clients.forEach(RawClient::close);
    }
  }
}
