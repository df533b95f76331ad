package selaras.acceptance.sick;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import selaras.acceptance.PersistentClient;
import selaras.testing.Eventually;
import selaras.testing.http.Answer;

/** Data of every kind that nothing touches during a fault, and that is compared afterwards. */
final class Deposit {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final int LOCKS = 5;
  private static final int MESSAGES = 12;

  private final String name;
  private final String queue;
  private final String marker = UUID.randomUUID().toString();
  private final Map<String, Long> tokens = new LinkedHashMap<>();
  private final List<String> bodies =
      IntStream.range(0, MESSAGES)
          .mapToObj(it -> messageMarker() + (" " + it).repeat(400))
          .toList();

  /**
   * @param queue an empty queue, which {@link #consumeMessages} leaves empty again
   */
  Deposit(String name, String queue) {
    this.name = name;
    this.queue = queue;
  }

  /**
   * Returns a text that is in the holder of each lock and in all values, so that damage can be
   * aimed at them.
   */
  String marker() {
    return marker;
  }

  /** Returns a text that is only in the message bodies. */
  String messageMarker() {
    return "pay 100 to " + marker;
  }

  void write(PersistentClient client) {
    for (int i = 0; i < LOCKS; i++) {
      tokens.put(
          name + "-" + i,
          lock(client, name + "-" + i, marker, 24 * HOUR_MILLIS).ok().number("fencing_token"));
    }
    writeFenced(client, marker, highestToken()).ok();
    finishJob(client);
    var messages = Json.createArrayBuilder();
    bodies.forEach(it ->
        messages.add(
            Json.createObjectBuilder().add("message", it).add("ttl_ms", 7 * 24 * HOUR_MILLIS)));
    Answer sent =
        client.post("/queue/produce/" + queue, request(Map.of("messages", messages.build())));
    assertThat(sent.ok().flag("success")).as(sent.text()).isTrue();
  }

  private void finishJob(PersistentClient client) {
    client
        .post("/queue/produce/deposited-jobs", request(Map.of("job_id", name, "message", 1)))
        .ok();
    String receipt =
        Eventually.found(
                "the job is delivered",
                Health.PATIENCE,
                () -> consume(client, "deposited-jobs").stream().findAny())
            .getString("receipt");
    client
        .post("/queue/ack/deposited-jobs", request(Map.of("receipt", receipt, "result", marker)))
        .ok();
  }

  /** Checks everything but the messages, and can be repeated. */
  void verify(PersistentClient client) {
    tokens.forEach((resource, token) -> {
      Answer lock = client.get("/lock/" + resource).ok();
      assertThat(
              objects(lock, "holders").stream()
                  .map(it -> it.getString("holder_id") + " " + it.get("fencing_token")))
          .as("holder and token of lock %s", resource)
          .containsExactly(marker + " " + token);
    });
    assertThat(lock(client, "" + UUID.randomUUID(), "next", 1_000).ok().number("fencing_token"))
        .as("the next fencing token")
        .isGreaterThan(highestToken());
    assertThat(writeFenced(client, "stale", highestToken() - 1).status())
        .as("the status of a write to %s with a stale token", name)
        .isEqualTo(409);
    assertThat(client.get("/cache/" + name + "?consistency=strict").ok().string("value"))
        .as("the cached value %s", name)
        .isEqualTo(marker);
    assertThat(client.get("/job/deposited-jobs/" + name).ok().string("result"))
        .as("the result of job %s", name)
        .isEqualTo(marker);
  }

  /** Checks that each message arrives once, with its body unchanged. */
  void consumeMessages(PersistentClient client) {
    List<JsonObject> received = new ArrayList<>();
    Eventually.holds(
        () ->
            "only %d of %d messages of %s have arrived".formatted(received.size(), MESSAGES, name),
        Duration.ofMinutes(1),
        () -> {
          received.addAll(consume(client, queue));
          return received.size() >= MESSAGES;
        });
    assertThat(received.stream().map(it -> it.getString("message")))
        .as("the bodies of %s", name)
        .containsExactlyInAnyOrderElementsOf(bodies);
    List<String> receipts = received.stream().map(it -> it.getString("receipt")).toList();
    client.post("/queue/ack/" + queue, request(Map.of("receipts", receipts))).ok();
  }

  private long highestToken() {
    return Collections.max(tokens.values());
  }

  private Answer writeFenced(PersistentClient client, String value, long token) {
    Map<String, Object> fence = Map.of("resource_id", name, "fencing_token", token);
    return client.post("/cache", request(Map.of("key", name, "value", value, "fence", fence)));
  }

  private static Answer lock(PersistentClient client, String resource, String holder, long millis) {
    return client.post(
        "/lock", request(Map.of("resource_id", resource, "holder_id", holder, "ttl_ms", millis)));
  }

  private static List<JsonObject> consume(PersistentClient client, String queue) {
    String query = "?max=100&visibility_ms=" + HOUR_MILLIS + "&request_id=" + UUID.randomUUID();
    return objects(client.get("/queue/consume/" + queue + query).ok(), "messages");
  }

  private static List<JsonObject> objects(Answer answer, String field) {
    return answer.json().getJsonArray(field).getValuesAs(JsonObject.class);
  }

  /** Returns a JSON body with a new request ID, so that it is safe to retry. */
  static String request(Map<String, Object> fields) {
    return Json.createObjectBuilder(fields)
        .add("request_id", "" + UUID.randomUUID())
        .build()
        .toString();
  }
}
