package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.util.JedisClusterCRC16;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Processes;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealBucket;
import selaras.testing.neighbour.RealRedis;

/**
 * Follows {@code docs/operating/scaling.md} with three nodes and paged backlogs. Each test goes on
 * where the one before has ended.
 */
@Tag("release")
@Tag("own-nodes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ScalingOutIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int BACKLOG = 600;

  /** The new master gets the slot of the first queue, and not those of the others. */
  private static final String MOVED = queueInSlots(0, 50);

  private static final String STUCK = queueInSlots(1_000, 2_000);
  private static final String STAYING = queueInSlots(15_000, 16_000);

  private final Path directory = Directories.fresh("scaling-files");
  private final Path backup = directory.resolve("backup");
  private final Map<String, String> settings = new HashMap<>(Map.of("PAGES_BUDGET_BYTES", "1mb"));
  private final GuideRedisCluster redis = new GuideRedisCluster();
  private RealBucket bucket;
  private ScriptedCluster cluster;
  private Api api;
  private Cli cli;

  @BeforeAll
  void startBucket() throws IOException {
    assumeTrue(Processes.onPath("redis-cli").isPresent(), "redis-cli is not on the PATH");
    bucket = new RealBucket(Directories.fresh("scaling-bucket"));
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(cluster).ifPresent(ScriptedCluster::close);
    redis.close();
    Optional.ofNullable(bucket).ifPresent(RealBucket::close);
  }

  private void use(String name) {
    cluster = ScriptedCluster.own(name, Map.copyOf(settings));
    api = cluster.api(PATIENCE);
    cli = Cli.at(cluster.httpPort(1));
  }

  @Test
  @Order(1)
  void oneMaster_isBackedUp() {
    use("scaling-before");
    try (ScriptedCluster before = cluster) {
      before.up();
      var messages = new NumberedMessages(api);
      for (String queue : List.of(MOVED, STAYING)) {
        messages.send(queue, 0, BACKLOG);
      }
      api.send(
              "PUT",
              1,
              "/queue/paced",
              "application/json",
              "{\"partitions\":4,\"ordering\":\"key\",\"rate\":1000}")
          .ok();
      messages.send("paced", 0, 20);
      messages.send(STUCK, 0, 1);
      Eventually.holds("pages", PATIENCE, () -> before.pages(1).names().size() >= 4);
      cli.run("backup", "save", backup.toString()).ok();
      cli.run("backup", "verify", backup.toString()).ok();
      assertNoTaskHasWarned();
    }
  }

  @Test
  @Order(2)
  void backup_isRestoredIntoRedisClusterAndABucket() {
    settings.putAll(
        Map.of(
            "REDIS_CLUSTER_NODES",
            redis.create(),
            "REDIS_WAIT_REPLICAS",
            "1",
            "PAGES_S3_URL",
            bucket.url(),
            "PAGES_S3_ACCESS_KEY",
            RealBucket.ACCESS_KEY,
            "PAGES_S3_SECRET_KEY",
            RealBucket.SECRET_KEY));
    use("scaling-after");
    cluster.restore(backup);
    cli.run("wait-ready").ok();

    assertThat(cluster.log(1)).anyMatch(it -> it.contains("the rate of paced is divided"));
    assertThat(served("/queue/stats/paced").number("depth")).isEqualTo(20);
    assertThat(NumberedMessages.numbersIn(served("/queue/consume/paced?request_id=first")))
        .hasSize(1);
    api.send("PATCH", 1, "/queue/paced", "application/json", "{\"max_deliveries\":9}").ok();
  }

  @Test
  @Order(3)
  void interruptedResharding_isNamed_andFixed() {
    String slot = "slot " + slotOf(STUCK);
    redis.interruptResharding(slotOf(STUCK));
    try {
      Eventually.holds(
          "doctor names the slot", PATIENCE, () -> cli.run("doctor").out().contains(slot));
      for (String list : List.of("/joins", "/job-list", "/job-list/errors", "/queues/limits")) {
        assertThat(served(list + "?partial=true").json().get("unavailable").toString())
            .contains(STUCK, slot);
        assertThat(api.get(2, list).problem(503).text()).contains(STUCK, slot);
      }
      assertThat(served("/topics?partial=true").json()).doesNotContainKey("unavailable");
      var listed = cli.run("queue", "list");
      assertThat(listed.out()).contains(MOVED, STUCK, STAYING);
      assertThat(listed.err()).contains("incomplete", STUCK, slot);
      assertThat(listed.status()).isEqualTo(69);
      assertThat(cli.run("job", "rerun", "--all", "--yes").status()).isEqualTo(69);
      assertThat(cli.run("backup", "save", backup.toString()).err()).contains(slot);
    } finally {
      redis.fix();
    }
    assertThat(served("/queue/stats/" + STUCK).number("depth")).isEqualTo(1);
    Eventually.holds("the warning ends", PATIENCE, () -> !served("/status").text().contains(slot));
  }

  @Test
  @Order(4)
  void master_isAddedUnderLoad_andFailsOver() {
    try (var moved = new SteadyTraffic(api, MOVED, BACKLOG);
        var staying = new SteadyTraffic(api, STAYING, BACKLOG)) {
      moved.awaitProgress();
      RealRedis added = redis.addMaster();
      moved.awaitProgress();
      long pages = GuideRedisCluster.at(added, it -> it.zcard("selaras:q:{" + MOVED + "/0}:pages"));
      assertThat(pages).isPositive();

      added.kill();
      staying.awaitProgress();
      moved.awaitProgress();
      Map<String, List<Integer>> left = Map.of(MOVED, moved.finish(), STAYING, staying.finish());
      cli.run("wait-ready").ok();
      left.forEach((queue, numbers) ->
          assertThat(new NumberedMessages(api).drain(queue)).isEqualTo(numbers));
    }
    assertThat(cluster.pages(1).names()).isEmpty();
    assertThat(served("/status").text()).doesNotContain("data-loss");
    Eventually.holds(
        "the end of the outage is logged",
        PATIENCE,
        () -> cluster.log(1).stream().anyMatch(it -> it.contains("Redis works again; calls")));
    assertNoTaskHasWarned();
  }

  private void assertNoTaskHasWarned() {
    for (int node : ScriptedCluster.NODES) {
      assertThat(cluster.log(node))
          .filteredOn(it -> it.matches(".*WARNING.*(will be retried|subscription|mirror).*Redis.*"))
          .isEmpty();
    }
  }

  private Answer served(String path) {
    return Eventually.found(
            path, PATIENCE, () -> Optional.of(api.get(2, path)).filter(it -> it.status() != 503))
        .ok();
  }

  private static int slotOf(String queue) {
    return JedisClusterCRC16.getSlot(queue + "/0");
  }

  private static String queueInSlots(int from, int to) {
    return IntStream.range(0, 100_000)
        .mapToObj(i -> "orders-" + i)
        .filter(it -> slotOf(it) >= from && slotOf(it) < to)
        .findFirst()
        .orElseThrow();
  }
}
