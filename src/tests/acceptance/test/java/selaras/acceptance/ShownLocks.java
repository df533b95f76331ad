package selaras.acceptance;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.StringReader;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import redis.clients.jedis.Jedis;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Answer;

/**
 * Reads all resources in use by name, as a node lists them and as the mirror in Redis has them.
 * Times are left out, since they differ from one read to the next.
 */
record ShownLocks(ScriptedCluster cluster) {
  private static final String MIRROR = "selaras:locks";
  private static final String STATE = "{selaras:locks}:state";
  private static final Set<String> CHANGING_MEMBERS =
      Set.of(
          "success",
          "expires_in_ms",
          "expires_at_ms",
          "wait_ends_in_ms",
          "wait_ends_at_ms",
          "delayed_for_ms",
          "delayed_until_ms");

  Map<String, JsonObject> listed(int node) {
    Map<String, JsonObject> all = new TreeMap<>();
    String after = "";
    do {
      Answer page = cluster.api().get(node, "/locks?limit=1000" + after).ok();
      for (JsonObject lock : page.json().getJsonArray("locks").getValuesAs(JsonObject.class)) {
        all.put(lock.getString("resource_id"), withoutChangingMembers(lock));
      }
      after = page.json().containsKey("next") ? "&after=" + page.string("next") : "";
    } while (!after.isEmpty());
    return all;
  }

  Map<String, JsonObject> mirrored() {
    Map<String, JsonObject> all = new TreeMap<>();
    onMaster(redis -> redis.hgetAll(MIRROR))
        .forEach((name, json) -> all.put(name, withoutChangingMembers(parse(json))));
    return all;
  }

  /** Returns the state that the mirror stores about itself. */
  Map<String, String> state() {
    return onMaster(redis -> redis.hgetAll(STATE));
  }

  void deleteMirror() {
    onMaster(redis -> redis.del(MIRROR, STATE));
  }

  private <T> T onMaster(Function<Jedis, T> call) {
    try (Jedis redis = new Jedis(cluster.redisUri())) {
      return call.apply(redis);
    }
  }

  private static JsonObject parse(String json) {
    try (var reader = Json.createReader(new StringReader(json))) {
      return reader.readObject();
    }
  }

  private static JsonObject withoutChangingMembers(JsonObject object) {
    JsonObjectBuilder kept = Json.createObjectBuilder();
    object.forEach((name, value) -> {
      if (!CHANGING_MEMBERS.contains(name)) {
        kept.add(name, value instanceof JsonArray array ? withoutChangingMembers(array) : value);
      }
    });
    return kept.build();
  }

  private static JsonArray withoutChangingMembers(JsonArray array) {
    JsonArrayBuilder kept = Json.createArrayBuilder();
    array.getValuesAs(JsonObject.class).forEach(object -> kept.add(withoutChangingMembers(object)));
    return kept.build();
  }
}
