package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import selaras.cli.terminal.JsonFields;

/** Whether the Redis master syncs at the same time as its replicas. Only its own node knows. */
final class SyncOverlapReport {
  private static final String HELP = "docs/reference/redis.md#overlapping-syncs";

  private static final Map<String, String> REASONS =
      Map.of(
          "off", "redis.own.overlap_syncs is false",
          "upgrading", "not all nodes are known to run 0.11 or later",
          "untested_server", "overlapping is not tested with its version, or with io-threads",
          "pending", "its node has not been able to prepare it yet");

  private SyncOverlapReport() {}

  /** Returns the row for {@code doctor}, if the nodes choose a master that has replicas. */
  static List<JsonObject> checks(List<JsonObject> statuses) {
    return statuses.stream()
        .filter(status -> state(status).equals("on") || REASONS.containsKey(state(status)))
        .map(status -> check(JsonFields.text(status, "node_id"), state(status)))
        .toList();
  }

  private static String state(JsonObject status) {
    return JsonFields.text(JsonFields.object(status, "redis"), "sync_overlap");
  }

  private static JsonObject check(String node, String state) {
    String master = "The Redis master on " + node + " syncs ";
    return state.equals("on")
        ? row("ok", master + "at the same time as its replicas.")
        : row("note", master + "before its replicas, because " + REASONS.get(state) + ": " + HELP);
  }

  private static JsonObject row(String result, String finding) {
    return JsonFields.of("result", result, "check", "sync-overlap", "finding", finding);
  }
}
