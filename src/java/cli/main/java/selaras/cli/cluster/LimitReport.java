package selaras.cli.cluster;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import selaras.cli.terminal.JsonFields;

/**
 * What a node says about the queues and topics that are full, or soon will be.
 *
 * @param findings the most urgent first
 * @param omitted how many more the node has found
 * @param obstacle why some or all queues were not checked, or empty
 */
record LimitReport(List<JsonObject> findings, long omitted, String obstacle) {
  private static final String CHECK = "limits";
  private static final String PARTIAL = "some are unavailable";
  private static final int MAX_STATUS_LINES = 10;

  /** Asks one node after the other, until one tells. */
  static LimitReport ask(List<RedisSetupChecks.Reader> nodes) {
    return RedisReaders.askInTurn(
        nodes,
        node -> of(RedisReaders.read(node, "/queues/limits?partial=true")),
        why -> new LimitReport(List.of(), 0, why));
  }

  private static LimitReport of(JsonObject body) {
    return new LimitReport(
        JsonFields.objects(body, "findings"),
        JsonFields.number(body, "omitted"),
        body.has("unavailable") ? PARTIAL : "");
  }

  private static boolean has(JsonObject finding, String state) {
    return JsonFields.text(finding, "state").equals(state);
  }

  /** Returns a few words for the state of a ready node, or nothing while all take messages. */
  String refusals() {
    List<JsonObject> full = findings.stream().filter(it -> has(it, "full")).toList();
    if (full.stream().anyMatch(it -> !it.has("queue") && !it.has("topic") && !it.has("master"))) {
      return "all queues refuse messages";
    }
    return full.isEmpty() ? "" : "a queue or topic refuses messages";
  }

  /** Returns the lines for {@code status}, which has said already if Redis is away. */
  List<String> lines() {
    if (!List.of("", RedisReaders.NO_NODE, PARTIAL).contains(obstacle)) {
      return List.of(unchecked());
    }
    List<String> all =
        findings.stream()
            .filter(it -> !has(it, "too_high"))
            .map(it -> JsonFields.text(it, "detail"))
            .toList();
    List<String> lines = new ArrayList<>(all.stream().limit(MAX_STATUS_LINES).toList());
    if (all.size() > MAX_STATUS_LINES) {
      lines.add("There are more; see: selaras doctor");
    }
    return lines;
  }

  JsonArray json() {
    JsonArray all = new JsonArray();
    findings.forEach(all::add);
    return all;
  }

  /** Returns the rows for {@code doctor}. */
  List<JsonObject> checks() {
    if (!obstacle.isEmpty() && findings.isEmpty()) {
      return List.of(check("note", unchecked()));
    } else if (findings.isEmpty()) {
      return List.of(check("ok", "No queue or topic is near a limit."));
    }
    List<JsonObject> rows = new ArrayList<>();
    for (JsonObject it : findings) {
      String result = has(it, "too_high") ? "note" : ProductionChecks.CHANGE;
      rows.add(check(result, JsonFields.text(it, "detail")));
    }
    if (omitted > 0) {
      rows.add(check("note", "There are " + omitted + " more; see: selaras queue list"));
    }
    return rows;
  }

  private String unchecked() {
    return obstacle.equals(PARTIAL)
        ? "No available queue or topic is near a limit; see the others with: selaras queue list"
        : "The limits of the queues were not checked (" + obstacle + ").";
  }

  private static JsonObject check(String result, String finding) {
    return JsonFields.of("result", result, "check", CHECK, "finding", finding);
  }
}
