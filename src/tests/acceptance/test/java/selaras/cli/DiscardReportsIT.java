package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.cluster.SingleNode;
import selaras.testing.http.Api;

/** Discarded messages reach the operator through the doctor and the metrics. */
@Tag("faults")
final class DiscardReportsIT {
  private final Api api = SingleNode.api();
  private final Cli cli = new Cli("127.0.0.1:" + SingleNode.httpPort());
  private final String name = "0-" + UUID.randomUUID();

  @Test
  void expiredMessage_andOneForAMissingTopic_areNotesAndMetrics() {
    api.post(1, "/queue/produce/" + name, "{\"message\":1,\"ttl_ms\":1}").ok();
    api.post(1, "/topic/publish/" + name, "{\"messages\":[{\"message\":1},{\"message\":2}]}").ok();
    String expired = "The queue " + name + " has discarded 1 message whose time to live";
    String unrouted = "The topic " + name + " has discarded 2 messages because it had no";

    await("/queues/discards", expired);
    await("/queues/discards", unrouted);

    assertThat(cli.run("doctor").out()).containsPattern("note +discards +" + expired);
    await("/metrics", "queue_last_discard_seconds{cause=\"ttl\",queue=\"" + name);
    await("/metrics", "topic_last_discard_seconds{cause=\"no_subscription\",topic=\"" + name);
    api.send("DELETE", 1, "/queue/" + name, "application/json", "").ok();
  }

  private void await(String path, String text) {
    Eventually.holds(path + " has " + text, () -> api.get(1, path).text().contains(text));
  }
}
