package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.cli.NumberedMessages.range;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.RealBucket;
import selaras.testing.TestCluster;

/** Keeps a backlog that is larger than Redis in a bucket of S3. */
@Tag("release")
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
        var cluster = TestCluster.own("bucket-backlog", settingsFor(bucket))) {
      cluster.up();
      var messages = new NumberedMessages(cluster.api(Duration.ofMinutes(1)));
      messages.send("deep", 0, MESSAGES);
      assertThat(messages.take("deep", 2_000)).isEqualTo(range(0, 2_000));

      cluster.killAll();
      cluster.up();

      Cli.at(cluster.httpPort(1)).run("wait-ready").ok();
      TestCluster.NODES.forEach(node -> assertThat(cluster.pages(node).names()).isEmpty());
      assertThat(messages.drain("deep")).isEqualTo(range(2_000, MESSAGES));
    }
  }
}
