package selaras.client.http;

import static java.util.Map.entry;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Map;
import selaras.client.json.PlainJson;

/**
 * Tells the responses of Selaras from those of a gateway, a proxy or another service at the same
 * address. It relies only on members that the nodes of all releases send.
 */
final class OwnResponses {
  static final String PROBLEM = "urn:selaras:problem:";

  /**
   * The members of which a success has at least one, by the first segment of the path. Many
   * services send {@code "success": true}, so that alone proves too little. A test compares this
   * table with each route of {@code openapi.yaml}.
   */
  private static final Map<String, List<String>> MEMBERS =
      Map.ofEntries(
          entry("lock", List.of("lock_id", "resource_id", "released")),
          entry("locks", List.of("lock_id", "locks", "results")),
          entry("unlock", List.of("lock_id")),
          entry("semaphore", List.of("lock_id", "resource_id")),
          entry("session", List.of("session_id")),
          entry("queue", List.of("queue")),
          entry("queues", List.of("queues", "queue", "options", "pools", "discards")),
          entry("receive", List.of("results")),
          entry("job", List.of("job_id")),
          entry("jobs", List.of("jobs", "sampled", "rerun")),
          entry("job-list", List.of("jobs", "groups")),
          entry("join", List.of("job_id")),
          entry("joins", List.of("joins")),
          entry("topic", List.of("topic")),
          entry("temporaries", List.of("name", "ended")),
          entry("subscriptions", List.of("subscription", "subscriptions")),
          entry("topics", List.of("topics")),
          entry("cache", List.of("key", "entries", "results", "hit_rate")),
          entry("cache-keys", List.of("keys", "deleted")),
          entry("cache-watch", List.of("watch_id")),
          entry("transactions", List.of("transaction_id", "transactions")),
          entry("schedule", List.of("schedule")),
          entry("schedules", List.of("schedules")),
          entry("events", List.of("events")),
          entry("definitions", List.of("yaml", "changes")),
          entry("access", List.of("rules", "revoked")),
          entry("role", List.of("role")),
          entry("status", List.of("node_id", "lacking", "accounts")),
          entry("cluster", List.of("members", "node_id", "possible_loss", "topics", "dismissed")));

  private OwnResponses() {}

  static boolean includes(ApiCall call, int status, JsonObject body) {
    if (status / 100 == 2) {
      return body.get("success") instanceof JsonPrimitive it && it.isBoolean() && fits(call, body);
    }
    return PlainJson.member(body, "type").startsWith(PROBLEM);
  }

  private static boolean fits(ApiCall call, JsonObject body) {
    List<String> members = MEMBERS.get(call.target().resource());
    // the check for jobs has no other member
    boolean isCheck = call.target().template().equals("/jobs");
    return members == null || isCheck || members.stream().anyMatch(body::has);
  }
}
