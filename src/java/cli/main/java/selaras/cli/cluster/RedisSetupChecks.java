package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import selaras.cli.connection.NodeCalls.NodeResponse;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.JsonFields;
import selaras.client.http.Target;

/** The checks of {@code doctor} for the machines of Redis, and for an upgrade of Redis. */
final class RedisSetupChecks {
  private static final String UNPORTABLE = "/cluster/redis/unportable";
  private static final String UPGRADE = "redis-upgrade";
  private static final String HELP =
      ": docs/reference/redis.md#messages-that-a-newer-redis-cannot-read";
  private static final int MAX_STEPS = 2_000;
  private static final int MAX_NAMED_TOPICS = 10;

  /** Sends a GET to one node. */
  interface Reader {
    NodeResponse get(String path) throws IOException;
  }

  private RedisSetupChecks() {}

  /**
   * @param statuses the answers to {@code /status}
   * @param nodes the nodes that reach Redis, of which the first that can do so searches it
   */
  static List<JsonObject> findings(List<JsonObject> statuses, List<Reader> nodes) {
    List<JsonObject> findings = new ArrayList<>();
    String strict =
        statuses.stream()
            .filter(RedisSetupChecks::mayRefuseFork)
            .map(status -> JsonFields.text(status, "node_id"))
            .collect(Collectors.joining(", "));
    if (!strict.isEmpty()) {
      findings.add(
          finding(
              "note",
              "overcommit",
              "At "
                  + strict
                  + ", Linux may refuse Redis the memory to write a copy. Set vm.overcommit_memory=1: docs/operating/sizing.md"));
    }
    if (statuses.stream().anyMatch(RedisSetupChecks::usesExternalRedis)) {
      findings.add(
          finding(
              "note",
              "checksums",
              "Selaras keeps no checksums of an external Redis's files, so a damaged disk can lose or change data unnoticed. Use storage with checksums: docs/concepts/guarantees.md#a-faulty-disk-or-clock"));
    }
    findings.add(upgrade(nodes));
    return findings;
  }

  private static boolean usesExternalRedis(JsonObject status) {
    JsonObject redis = JsonFields.object(status, "redis");
    return redis.has("form") && !JsonFields.text(redis, "form").equals("raft");
  }

  private static boolean mayRefuseFork(JsonObject status) {
    JsonObject setup = JsonFields.object(status, "setup");
    return JsonFields.object(status, "redis").has("failover")
        && setup.has("overcommit_memory")
        && JsonFields.number(setup, "overcommit_memory") != 1;
  }

  private static JsonObject upgrade(List<Reader> nodes) {
    String text = "Topics were not searched for messages that a newer Redis cannot read (%s)%s";
    return RedisReaders.askInTurn(
        nodes,
        node -> upgrade(unportableByTopic(node)),
        why -> finding("note", UPGRADE, text.formatted(why, HELP)));
  }

  private static JsonObject upgrade(Map<String, Long> counts) {
    if (counts.isEmpty()) {
      return finding("ok", UPGRADE, "No topic has a message that a newer Redis cannot read.");
    }
    String topics =
        counts.entrySet().stream()
            .limit(MAX_NAMED_TOPICS)
            .map(it -> Counts.of(it.getValue(), "message") + " in the topic " + it.getKey())
            .collect(Collectors.joining(", ", "", counts.size() > MAX_NAMED_TOPICS ? ", ..." : ""));
    return finding(
        ProductionChecks.CHANGE,
        UPGRADE,
        "A newer Redis would abort on %s. Let the subscriptions take them before you upgrade Redis%s"
            .formatted(topics, HELP));
  }

  private static Map<String, Long> unportableByTopic(Reader node) throws IOException {
    Map<String, Long> counts = new TreeMap<>();
    String query = "";
    for (int step = 0; step < MAX_STEPS; step++) {
      JsonObject body = RedisReaders.read(node, UNPORTABLE + query);
      for (JsonObject it : JsonFields.objects(body, "topics")) {
        counts.merge(JsonFields.text(it, "topic"), JsonFields.number(it, "count"), Long::sum);
      }
      if (!body.has("next")) {
        return counts;
      }
      query = "?after=" + Target.encoded(JsonFields.text(body, "next"));
    }
    throw new IOException("they have too many messages");
  }

  private static JsonObject finding(String result, String check, String finding) {
    return JsonFields.of("result", result, "check", check, "finding", finding);
  }
}
