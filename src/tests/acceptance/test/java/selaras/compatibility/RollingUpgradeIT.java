package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.cli.Cli;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.NodeProcess;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/**
 * Tests a rolling upgrade from the release to this build. All nodes are replaced one after the
 * other by nodes of this build, which continue with the files of the replaced nodes. After each
 * step every node must share locks, messages and cached values with the next one. There are two
 * nodes by default, so that both have to write every log entry; {@code -Dselaras.upgrade.nodes=3}
 * adds a third one.
 */
@Tag("faults")
@Tag("own-nodes")
class RollingUpgradeIT {
  private static final Path HOME = Path.of("target", "rolling-upgrade-it").toAbsolutePath();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<Integer> NODES =
      IntStream.range(0, Integer.getInteger("selaras.upgrade.nodes", 2)).boxed().toList();

  private static final String TRACE =
      "\"traceparent\":\"00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01\"";

  private static final String ONCE = ",\"dedup_id\":\"once\"";
  private static final String UNIQUE = ",\"job_id\":\"%s\",\"name\":{\"unique\":\"n\"}";
  private static final String SERIES = "series~0123456789abcdef~";

  private static final Map<String, String> EAGER_PAGES =
      Map.of("pages.mode", "on", "pages.budget.bytes", "1024");

  private final int port = Ports.free(2 * NODES.size());
  private final RealRedis redis = RealRedis.inMemory();
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final AtomicInteger number = new AtomicInteger();
  private long token;

  @Test
  void cluster_worksWhileItsNodesAreOfTwoBuilds() throws Exception {
    Path release = ReleaseBuild.LAST.build();
    Directories.delete(HOME);
    NODES.forEach(node -> nodes.add(start(node, release)));
    NodeProcess.awaitReady(nodes);
    String kept = lock(0, "kept").string("lock_id");
    numberedIdsAreSeries();
    api(0).send("PUT", 1, "/topic/news", "application/json", "{}").ok();
    api(0).send("PUT", 1, "/topic/news/subscriptions/readers", "application/json", "{}").ok();
    post(
        0, "/queue/produce/kept", "{\"message\":1,\"priority\":7,\"properties\":{\"by\":\"old\"}}");
    api(0).send("PUT", 1, "/queue/deep", "application/json", "{\"partitions\":16}").ok();
    List<String> deep = new ArrayList<>(Cli.at(port).fill("deep", 1_000));
    Eventually.holds("the release writes pages", TIMEOUT, () -> hasPages("deep"));
    var ofRelease = new StoredWork(1, api(0), redis);

    for (int node : NODES) {
      assertThat(hasOpenedGate("0.11")).as("beside a node of the release").isFalse();
      nodes.get(node).close();
      nodes.set(node, start(node, Path.of("")));
      NodeProcess.awaitReady(nodes);

      NODES.forEach(this::worksWithTheOthers);
      Answer renewed =
          post(node, "/lock/renew", "{\"lock_id\":\"" + kept + "\",\"ttl_ms\":600000}");
      assertThat(renewed.number("fencing_token")).isEqualTo(1);
      numberedIdsAreSeries();
      if (node == 0) {
        bothBuildsDeliverFromPages(deep);
        operatorFreesAMessage();
        strictWritesOfTheReleaseReachPrograms();
        featuresOfTheReleaseWorkAtBothBuilds();
        jobsAndJoinsWork("mixed");
        ofRelease.isReadBy(api(0));
        new StoredWork(2, api(0), redis).isFinishedBy(api(1));
        changedDefinitionsApplyAtOnce();
        bothBuildsRecognizeADuplicate();
        bothBuildsRecognizeAUniqueJob();
        MessagesOfTwoBuilds.exchange(release, port, port + 2);
      }
    }
    Eventually.holds("the gate of this build opens", TIMEOUT, () -> hasOpenedGate("0.11"));
    Eventually.holds(
        "the members report this release",
        TIMEOUT,
        () -> api(0).get(1, "/cluster/members").ok().string("release").equals("0.11"));
    jobsAndJoinsWork("upgraded");
    assertThat(send(1, "unique", UNIQUE.formatted("c")).ok().string("job_id")).isEqualTo("a");
    ofRelease.isFinishedBy(api(1));
    assertThat(send(1, "once", ONCE).json()).containsKey("duplicate");
    assertThat(api(0).get(1, "/job/mixed/early").ok().number("result")).isEqualTo(7);
    assertThat(Cli.at(port).texts("deep")).containsExactlyInAnyOrderElementsOf(deep);
    take(0, deep, deep.size());
    List<String> later = Cli.at(port).fill("later", 1_000);
    Eventually.holds("this build writes pages", TIMEOUT, () -> hasPages("later"));
    assertThat(Cli.at(port).texts("later")).isEqualTo(later);
    assertThat(api(0).get(1, "/queue/consume/kept").ok().text()).contains("\"by\":\"old\"");
    assertThat(api(0).get(1, "/status").ok().text()).doesNotContain("data-loss");
  }

  /** Only the first node is new. */
  private void bothBuildsDeliverFromPages(List<String> waiting) {
    for (int node : List.of(0, 1)) {
      Cli cli = Cli.at(port + 2 * node);
      cli.run("wait-ready").ok();
      assertThat(cli.texts("deep")).containsExactlyInAnyOrderElementsOf(waiting);
      take(node, waiting, 200);
    }
  }

  /** Consumes messages of the deep queue, and removes them from those that wait. */
  private void take(int node, List<String> waiting, int count) {
    String output =
        Cli.at(port + 2 * node)
            .run("queue", "receive", "deep", "--count", "" + count, "--wait", "30s")
            .ok();
    List<String> taken = output.lines().toList();
    assertThat(taken).hasSize(count).doesNotHaveDuplicates().isSubsetOf(waiting);
    waiting.removeAll(taken);
  }

  /** Only the first node is new. */
  private void featuresOfTheReleaseWorkAtBothBuilds() {
    String schedule = "{\"cron\":\"@yearly\",\"queue\":\"paced\",\"message\":1}";
    for (int node : List.of(0, 1)) {
      Api api = api(node);
      api.post(1, "/queue/produce/paced", "{\"message\":1,\"name\":\"n\"}").ok();
      api.post(1, "/queue/pace/paced", "{\"rate\":1}").ok();
      api(1 - node).post(1, "/queue/cancel/paced", "{\"name\":\"n\"}").ok();
      api.send("PUT", 1, "/schedule/paced", "application/json", schedule).ok();
      assertThat(api.get(1, "/cluster/members").ok().string("release")).isEqualTo("0.10");

      Cli cli = Cli.at(port + 2 * node);
      assertThat(cli.run("backup", "save", HOME.resolve("backup-" + node).toString()).ok())
          .contains("messages")
          .doesNotContain("the locks alone");
    }
  }

  /** Only the first node is new. */
  private void changedDefinitionsApplyAtOnce() {
    for (int node : List.of(0, 1)) {
      String queue = "changed-" + node;
      put(node, "/queue/" + queue, "{}").ok();
      send(1 - node, queue, "").ok();
      api(node).send("PATCH", 1, "/queue/" + queue, "application/json", "{\"depth_max\":1}").ok();
      assertThat(send(1 - node, queue, "").string("title")).isEqualTo("queue full");
      assertThat(api(1 - node).get(1, "/queue/" + queue).ok().number("depth_max")).isOne();
    }
  }

  /** Only the first node is new. */
  private void bothBuildsRecognizeADuplicate() {
    put(0, "/queue/once", "{\"dedup_window_ms\":3600000}").ok();
    send(0, "once", ONCE).ok();
    assertThat(send(1, "once", ONCE).json()).containsKey("duplicate");
  }

  /** Only the first node is new. */
  private void bothBuildsRecognizeAUniqueJob() {
    assertThat(send(0, "unique", UNIQUE.formatted("a")).ok().json()).doesNotContainKey("duplicate");
    assertThat(send(1, "unique", UNIQUE.formatted("b")).ok().string("job_id")).isEqualTo("a");
  }

  private Answer send(int node, String queue, String members) {
    return api(node).post(1, "/queue/produce/" + queue, "{\"message\":1" + members + "}");
  }

  private void jobsAndJoinsWork(String queue) {
    String join = "/join/" + queue + "/all";
    put(0, join, "{\"message\":\"last\"}").ok();
    String part = "{\"parts\":[{\"queue\":\"%s\",\"job_id\":\"early\",\"message\":1}]}";
    assertThat(post(1, join + "/parts", part.formatted(queue)).text()).doesNotContain("duplicate");
    post(0, join + "/seal", "{}");
    String receipt = api(0).get(1, "/queue/consume/" + queue).ok().string("receipt");
    post(1, "/queue/ack/" + queue, "{\"receipt\":\"" + receipt + "\",\"result\":7}");
    assertThat(api(0).get(1, "/job/" + queue + "/early").ok().number("result")).isEqualTo(7);
    assertThat(api(1).get(1, "/queue/consume/" + queue + "?wait_ms=20000").ok().text())
        .contains("\"last\"", "\"selaras_join_succeeded\":1");
  }

  private Answer put(int node, String path, String body) {
    return api(node).send("PUT", 1, path, "application/json", body);
  }

  private boolean hasOpenedGate(String release) {
    try (Jedis client = new Jedis(redis.uri())) {
      return client.exists("selaras:q:upgraded:" + release);
    }
  }

  private boolean hasPages(String queue) {
    try (Jedis client = new Jedis(redis.uri())) {
      return !client.keys("selaras:q:{" + queue + "/*}:pages").isEmpty();
    }
  }

  /** Only the first node is new. */
  private void operatorFreesAMessage() {
    String id = post(1, "/queue/produce/stuck", "{\"message\":1}").string("message_id");
    api(1).get(1, "/queue/consume/stuck?consumer=mail").ok().string("receipt");
    String messages = "/queues/stuck/messages";
    assertThat(api(0).get(1, messages).ok().text()).contains(id);
    post(0, messages + "/give-back", "{\"message_id\":\"" + id + "\"}");
    assertThat(api(1).get(1, "/queue/consume/stuck").ok().string("message_id")).isEqualTo(id);
  }

  /** Only the first node is new. The programs at both nodes keep copies. */
  private void strictWritesOfTheReleaseReachPrograms() {
    Options copies = Options.defaults().withLocalCache(10);
    try (Selaras atNew = Selaras.connect("http://127.0.0.1:" + port, copies);
        Selaras atOld = Selaras.connect("http://127.0.0.1:" + (port + 2), copies)) {
      for (int value = 1; value <= 5; value++) {
        atOld.values().put("copied", value, TIMEOUT);
        Optional<Integer> expected = Optional.of(value);
        long hits = atNew.localCacheStatistics().orElseThrow().hits();
        Eventually.holds(
            "a hit",
            TIMEOUT,
            () -> {
              assertThat(atNew.values().get("copied", Integer.class).value()).isEqualTo(expected);
              return atNew.localCacheStatistics().orElseThrow().hits() > hits;
            });
        assertThat(atOld.values().get("copied", Integer.class).value()).isEqualTo(expected);
      }
    }
  }

  private void numberedIdsAreSeries() {
    Eventually.holds(
        "delayed calls are refused",
        TIMEOUT,
        () -> {
          int later = number.addAndGet(2);
          numberedLock(0, later);
          numberedProduce(0, later);
          return Stream.of(numberedLock(1, later - 1), numberedProduce(1, later - 1))
              .allMatch(
                  it -> it.status() == 409 && it.string("title").equals("request superseded"));
        });
  }

  private Answer numberedLock(int node, int number) {
    String body = "{\"resource_id\":\"numbered\",\"holder_id\":\"h\",\"request_id\":\"%s\"}";
    return api(node).post(1, "/lock", body.formatted(SERIES + number));
  }

  private Answer numberedProduce(int node, int number) {
    String body = "{\"message\":1,\"key\":\"k\",\"request_id\":\"%s\"}";
    return api(node).post(1, "/queue/produce/numbered", body.formatted(SERIES + number));
  }

  /** Checks that a lock, a message and a cached value can pass from this node to the next one. */
  private void worksWithTheOthers(int node) {
    int next = (node + 1) % NODES.size();
    Answer lock = lock(node, "file");
    assertThat(lock.number("fencing_token")).isGreaterThan(token);
    token = lock.number("fencing_token");
    CompletableFuture<Answer> waiting = CompletableFuture.supplyAsync(() -> lock(next, "file"));
    Eventually.holds(
        "the other one waits",
        TIMEOUT,
        () -> api(node).get(1, "/lock/file").ok().number("waiting") == 1);
    post(next, "/unlock", "{\"lock_id\":\"" + lock.string("lock_id") + "\"}");
    Answer granted = waiting.join();
    post(node, "/unlock", "{\"lock_id\":\"" + granted.string("lock_id") + "\"}");

    post(node, "/queue/produce/letters", "{\"message\":" + token + "," + TRACE + "}");
    Answer letter = api(next).get(1, "/queue/consume/letters?wait_ms=5000").ok();
    assertThat(letter.number("message")).isEqualTo(token);
    post(node, "/queue/ack/letters", "{\"receipt\":\"" + letter.string("receipt") + "\"}");

    api(node).post(1, "/topic/publish/news", "{\"message\":" + token + "}").ok();
    Answer copy = api(next).get(1, "/queue/consume/readers?wait_ms=30000").ok();
    assertThat(copy.number("message")).isEqualTo(token);
    post(next, "/queue/ack/readers", "{\"receipt\":\"" + copy.string("receipt") + "\"}");

    post(node, "/cache", "{\"key\":\"token\",\"value\":" + token + ",\"consistency\":\"strict\"}");
    NODES.forEach(
        reader -> assertThat(api(reader).get(1, "/cache/token").number("value")).isEqualTo(token));
  }

  private Answer lock(int node, String resource) {
    String body =
        "{\"resource_id\":\"%s\",\"holder_id\":\"h%d\",\"ttl_ms\":600000,\"wait_ms\":10000,\"request_id\":\"%s\"}";
    return post(node, "/lock", body.formatted(resource, node, UUID.randomUUID()));
  }

  /** Sends a request until it succeeds, since a new leader may have to be elected first. */
  private Answer post(int node, String path, String body) {
    return Eventually.found(
        "node-" + (node + 1) + " answers " + path,
        TIMEOUT,
        () -> {
          Answer answer = api(node).post(1, path, body);
          return answer.status() == 503 ? Optional.empty() : Optional.of(answer.ok());
        });
  }

  private Api api(int node) {
    return nodes.get(node).api();
  }

  private NodeProcess start(int node, Path build) {
    String members =
        String.join(
            ",",
            IntStream.range(0, NODES.size())
                .mapToObj(
                    n -> "node-%d=127.0.0.1:%d:%d".formatted(n + 1, port + 2 * n, port + 2 * n + 1))
                .toList());
    String id = "node-" + (node + 1);
    return new NodeProcess(
        build, HOME.resolve(id), id, port + 2 * node, members, redis.uri(), EAGER_PAGES);
  }

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::close);
    redis.close();
  }
}
