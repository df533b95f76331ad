package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static selaras.acceptance.Calls.fresh;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealPrometheus;

/**
 * Tests that every query of the dashboard returns a number, and that every metric used by an alert
 * exists, while a real Prometheus scrapes real nodes under load. Skipped without Prometheus.
 */
@Tag("release")
final class DashboardIT {
  private static final Path DASHBOARD = Path.of("docker", "grafana", "dashboards", "selaras.json");
  private static final Path ALERTS = Path.of("docker", "prometheus", "alerts.yml");
  private static final Pattern METRIC = Pattern.compile("\\bselaras_[a-z0-9_]+\\b|\\bup\\b");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void queriesOfDashboardAndAlerts_underLoad_haveAnswers() throws IOException {
    assumeTrue(RealPrometheus.isInstalled(), "prometheus is not on the PATH");
    ScriptedCluster cluster = ScriptedCluster.shared();
    Set<String> open = new TreeSet<>(dashboardQueries());
    open.addAll(metricsOfAlerts());
    open.removeIf(it -> it.startsWith("selaras_certificate_")); // these nodes have no certificate
    open.remove("selaras_cluster_full_ratio"); // nor a maxmemory; see FullQueuesIT
    open.removeIf(query -> query.contains("selaras_redis_failover_")); // see RedisRecoveryIT
    assertThat(open).hasSizeGreaterThan(70);
    String withinReach = "{\"depth_max\":1000000}"; // so that it has a time until it is full
    cluster.api().send("PUT", 1, "/queue/seen-growing", "application/json", withinReach).ok();
    List<Integer> ports = ScriptedCluster.NODES.stream().map(cluster::httpPort).toList();
    try (RealPrometheus prometheus = new RealPrometheus(ports);
        Load load = new Load()) {
      for (int node : ScriptedCluster.NODES) {
        load.start("all-" + node, () -> everything(cluster.api(), node));
      }
      prometheus.awaitTargets(2 * ports.size());
      Eventually.holds(
          () -> "every query has an answer, also: " + open,
          TIMEOUT,
          () -> {
            open.removeIf(prometheus::answers);
            return open.isEmpty();
          });
      assertThat(
              prometheus
                  .query(dashboardQueries().getFirst())
                  .getJsonObject(0)
                  .getJsonArray("value")
                  .getString(1))
          .as("the nodes that are up, without those of the other cluster")
          .isEqualTo("3");
      assertThat(prometheus.ruleErrors()).isEmpty();
      load.check();
    }
  }

  @Test
  void queriesOfDashboard_readOnlyTheChosenCluster() throws IOException {
    String chosen = "\\w+\\{job=\"selaras\",cluster=\"one\",namespace=\"\",env=\"\"";
    assertThat(dashboardQueries())
        .allSatisfy(query -> assertThat(query).containsPattern(chosen))
        .allSatisfy(
            query -> assertThat(query.replaceAll(chosen, "")).doesNotContainPattern(METRIC));
  }

  private static List<String> dashboardQueries() throws IOException {
    try (var reader = Json.createReader(Files.newBufferedReader(DASHBOARD))) {
      return reader.readObject().getJsonArray("panels").getValuesAs(JsonObject.class).stream()
          .filter(panel -> panel.containsKey("targets"))
          .flatMap(panel -> panel.getJsonArray("targets").getValuesAs(JsonObject.class).stream())
          .map(target -> target.getString("expr"))
          .map(expr -> expr.replace("$job", "selaras").replace("$cluster", "one"))
          .map(expr -> expr.replace("$namespace", "").replace("$env", ""))
          .map(expr -> expr.replace("$node", ".*").replace("$__rate_interval", "10s"))
          .toList();
    }
  }

  /**
   * Returns the metrics that the alerts use. Each metric is queried separately, because the
   * expression of an alert has no result while the cluster is healthy.
   */
  private static Set<String> metricsOfAlerts() throws IOException {
    try (Stream<String> lines = Files.lines(ALERTS)) {
      return lines
          .filter(line -> !line.contains("{{"))
          .flatMap(line -> METRIC.matcher(line).results().map(MatchResult::group))
          .collect(Collectors.toSet());
    }
  }

  /** Sends one request of each kind. Other tests check the responses. */
  private static void everything(Api api, int node) {
    String name = fresh("seen");
    Answer lock = post(api, node, "/lock", "{'resource_id':'%s','holder_id':'c'}", name);
    if (lock.status() == 200) {
      post(api, node, "/unlock", "{'lock_id':'%s'}", lock.string("lock_id"));
    }
    String queue = "seen-" + node;
    api.send("PUT", node, "/topic/seen/subscriptions/" + queue, "application/json", "{}");
    String schedule = "{\"cron\":\"@yearly\",\"queue\":\"seen-1\",\"message\":1}";
    api.send("PUT", node, "/schedule/seen", "application/json", schedule);
    api.send("PUT", node, "/join/seen-1/seen", "application/json", "{}");
    post(api, node, "/queue/produce/" + queue, "{'message':1}");
    api.get(node, "/queue/consume/" + queue + "?ack=auto");
    post(api, node, "/queue/produce/seen-growing", "{'message':1}");
    post(api, node, "/queue/produce/seen-expiring", "{'message':1,'ttl_ms':1}");
    post(api, node, "/topic/publish/seen-unrouted", "{'messages':[{'message':1}]}");
    post(api, node, "/cache", "{'key':'seen-%d','value':1}", node % 3);
    for (int key = 0; key < 3; key++) {
      api.get(node, "/cache/seen-" + key);
    }
  }

  private static Answer post(Api api, int node, String path, String json, Object... values) {
    return api.post(node, path, json.formatted(values).replace('\'', '"'));
  }
}
