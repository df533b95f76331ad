package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.NodeProcess;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/** Opens the data of a 0.7 node whose finished jobs have filled the quota of their queue. */
@Tag("release")
@Tag("own-nodes")
final class HistoryUpgradeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Path home = Directories.fresh("history-upgrade");
  private final int port = Ports.free(2);
  private final Api api = new Api(port);
  private final RealRedis redis = RealRedis.with("--maxmemory", "32mb", "--save", "");
  private final List<NodeProcess> nodes = new ArrayList<>();

  @Test
  void fullQueue_recovers_andKeepsItsHistory() throws Exception {
    start(ReleaseBuild.WITHOUT_PAGED_HISTORY.build());
    api.send("PUT", 1, "/join/work/j", "application/json", "{}").ok();
    String parts = "{\"parts\":[{\"queue\":\"work\",\"job_id\":\"0\",\"message\":1}]}";
    api.post(1, "/join/work/j/parts", parts).ok();
    api.post(1, "/join/work/j/seal", "{}").ok();
    int jobs = 0;
    while (submit(jobs).status() == 200) {
      finish(jobs++);
    }
    assertThat(submit(jobs).text()).contains("results of its jobs");
    List<JsonObject> before = oldestHistory();

    nodes.removeLast().close();
    start(Path.of(""));
    try (Jedis client = new Jedis(redis.uri())) {
      Eventually.holds(
          "the join is in a page", PATIENCE, () -> !client.exists("selaras:q:{work/0}:joins"));
    }

    assertThat(oldestHistory()).isEqualTo(before);
    assertThat(api.get(1, "/job-list?queue=work&id_prefix=j").ok().json().getJsonArray("jobs"))
        .hasSize(1);
    for (int id = 0; id < jobs; id++) {
      submit(jobs + id).ok();
      finish(jobs + id);
      assertThat(submit(id).ok().json().getBoolean("duplicate")).isTrue();
      assertThat(api.get(1, "/job/work/" + id).ok().string("result")).isEqualTo(resultOf(id));
    }
    assertThat(api.get(1, "/queue/stats/work").number("finished_jobs")).isEqualTo(2L * jobs + 1);
  }

  private List<JsonObject> oldestHistory() {
    return Stream.of("/job/work/0", "/job/work/j", "/join/work/j/parts")
        .map(it -> api.get(1, it).ok().json())
        .toList();
  }

  private Answer submit(int id) {
    return api.post(1, "/queue/produce/work", "{\"message\":1,\"job_id\":\"" + id + "\"}");
  }

  private void finish(int id) {
    String receipt = api.get(1, "/queue/consume/work").ok().string("receipt");
    api.post(
            1,
            "/queue/ack/work",
            "{\"receipt\":\"%s\",\"result\":\"%s\"}".formatted(receipt, resultOf(id)))
        .ok();
  }

  private static String resultOf(int id) {
    return id + "r".repeat(60_000);
  }

  private void start(Path build) {
    String members = "node-1=127.0.0.1:%d:%d".formatted(port, port + 1);
    nodes.add(
        new NodeProcess(
            build, home, "node-1", port, members, redis.uri(), Map.of("pages.mode", "on")));
    NodeProcess.awaitReady(nodes);
  }

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::close);
    redis.close();
  }
}
