package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.cli.NumberedMessages.range;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import selaras.testing.Eventually;
import selaras.testing.cluster.OwnNode;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealBucket;
import selaras.testing.neighbour.RealRedis;

/** Keeps a backlog that is larger than Redis in a bucket of S3. */
@Tag("release")
@Tag("own-nodes")
final class BucketBacklogIT {
  private static final int MESSAGES = 10_000;

  private static Map<String, String> settingsFor(RealBucket bucket) {
    return Map.of(
        "REDIS_OPTS",
        "--maxmemory 48mb",
        "PAGES_S3_URL",
        bucket.url(),
        "PAGES_S3_ACCESS_KEY",
        RealBucket.ACCESS_KEY,
        "PAGES_S3_SECRET_KEY",
        RealBucket.SECRET_KEY);
  }

  @Test
  void backlog_outlivesAllProcesses_andTakesNoDiskOfANode(@TempDir Path directory)
      throws IOException {
    try (var bucket = new RealBucket(directory);
        var cluster = ScriptedCluster.own("bucket-backlog", settingsFor(bucket))) {
      cluster.up();
      var messages = new NumberedMessages(cluster.api(Duration.ofMinutes(1)));
      messages.send("deep", 0, MESSAGES);
      assertThat(messages.take("deep", 2_000)).isEqualTo(range(0, 2_000));

      cluster.killAll();
      cluster.up();

      Cli.at(cluster.httpPort(1)).run("wait-ready").ok();
      ScriptedCluster.NODES.forEach(node -> assertThat(cluster.pages(node).names()).isEmpty());
      assertThat(messages.drain("deep")).isEqualTo(range(2_000, MESSAGES));
    }
  }

  /** This is the backup of a managed Redis, which gives no snapshot to a node. */
  @Test
  void snapshotOfRedis_bringsBackItsBacklog_whileThePagesAreKept(@TempDir Path directory)
      throws IOException {
    try (var bucket = new RealBucket(directory)) {
      Map<String, String> settings = new HashMap<>(settingsFor(bucket));
      settings.putAll(Map.of("PAGES_KEEP_MS", "3d", "PAGES_BUDGET_BYTES", "1mb"));
      byte[] snapshot;
      try (var node = new OwnNode(settings);
          var redis = new Jedis(node.redis().uri())) {
        messagesAt(node).send("deep", 0, 1_000);
        Eventually.holds(
            "most texts are in pages",
            Duration.ofMinutes(1),
            () -> redis.hlen("selaras:q:{deep/0}:body") < 500);
        redis.save();
        snapshot = Files.readAllBytes(Path.of(redis.configGet("dir").get("dir"), "dump.rdb"));
        assertThat(messagesAt(node).drain("deep")).isEqualTo(range(0, 1_000));
      }
      assertThat(snapshot.length).isLessThan(500 * NumberedMessages.BYTES * 11 / 10);

      try (var node = new OwnNode(settings, RealRedis.holding(snapshot), any -> {})) {
        assertThat(messagesAt(node).drain("deep")).isEqualTo(range(0, 1_000));
      }
    }
  }

  private static NumberedMessages messagesAt(OwnNode node) {
    return new NumberedMessages(
        new Api(any -> "127.0.0.1:" + node.httpPort(), Duration.ofMinutes(1)));
  }
}
