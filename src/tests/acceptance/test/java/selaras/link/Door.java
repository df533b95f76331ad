package selaras.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import selaras.client.http.Target;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;
import selaras.client.messaging.TypedProperties;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** Makes calls by HTTP or over a link, and notes their answers without ids and times. */
final class Door {
  private static final Pattern CHANGING =
      Pattern.compile(".*(_ms|_at|token|version|position|since|percent)");
  private static final List<String> OF_MESSAGE =
      List.of(
          "message",
          "message_id",
          "receipt",
          "deliveries",
          "key",
          "name",
          "job_id",
          "priority",
          "expires_at",
          "traceparent",
          "tracestate",
          "properties");

  /** The name of this door's queue, topic, lock and key. */
  final String name = "door-" + UUID.randomUUID().toString().replace("-", "");

  final List<String> answers = new ArrayList<>();

  /** The operations that have had a success, and those that have had a refusal. */
  final Set<String> succeeded = new TreeSet<>();

  final Set<String> refused = new TreeSet<>();

  private final Api node;
  private final RawLink link;

  /**
   * @param link null for HTTP
   */
  Door(Api node, RawLink link) {
    this.node = node;
    this.link = link;
  }

  /** Makes a call whose body has apostrophes for quotation marks, and $ for the name. */
  JsonObject call(int status, String method, Target target, String json) throws IOException {
    return call(status, method, target, body(json));
  }

  /** Returns the answer. The messages of a consume call are its member {@code delivered}. */
  JsonObject call(int status, String method, Target target, Payload body) throws IOException {
    Request request = new Request(method, target.toString(), Map.of(), body);
    JsonObject answer = link == null ? byHttp(request) : byLink(request);
    assertThat(answer.get("http_status").getAsInt())
        .as("%s, link: %s, %s", request, link != null, answer)
        .isEqualTo(status);
    String operation = method + " " + target.template().replace("{}", "");
    (status == 200 ? succeeded : refused).add(operation);
    answers.add(operation + " " + masked("", answer));
    return answer;
  }

  Payload body(String json) {
    return Payload.parse(json.replace('\'', '"').replace("$", name));
  }

  private JsonObject byHttp(Request request) {
    Answer answer =
        node.send(request.method(), 1, request.path(), "application/json", request.body().text());
    JsonObject body =
        answer(
            answer.status(), answer.headers().firstValue("Retry-After").orElse(""), answer.text());
    if (body.has("deliveries") && body.has("message")) {
      JsonArray all = new JsonArray();
      (body.remove("messages") instanceof JsonArray batch ? batch.asList() : List.of(body))
          .forEach(message -> all.add(delivered(message.getAsJsonObject())));
      OF_MESSAGE.forEach(body::remove);
      body.add("delivered", all);
    }
    return body;
  }

  private JsonObject byLink(Request request) throws IOException {
    link.send(request.asFrame(1, true));
    JsonArray all = new JsonArray();
    Frame frame;
    while (!((frame = link.next(Frame.class)) instanceof Frame.Reply)) {
      all.add(delivered(json(((Frame.Push) frame).message())));
    }
    Frame.Reply reply = (Frame.Reply) frame;
    assertThat(reply.status()).as("%s is served", request).isNotEqualTo(Frame.Reply.DECLINED);
    JsonObject body = answer(reply.status(), reply.retryAfter(), reply.json());
    if (!all.isEmpty()) {
      body.add("delivered", all);
    }
    return body;
  }

  private static JsonObject answer(int status, String retryAfter, String json) {
    JsonObject body = JsonParser.parseString(json).getAsJsonObject();
    body.addProperty("http_status", status);
    body.addProperty("retry_after", retryAfter);
    return body;
  }

  /** Returns a pushed message as HTTP has it, which leaves out the usual values. */
  private static JsonObject json(PushedMessage pushed) {
    JsonObject json = new JsonObject();
    json.addProperty("message_id", pushed.id());
    json.addProperty("receipt", pushed.receipt());
    json.addProperty("key", pushed.key());
    json.addProperty("name", pushed.name());
    json.addProperty("job_id", pushed.jobId());
    json.addProperty("traceparent", pushed.traceparent());
    json.addProperty("tracestate", pushed.tracestate());
    json.addProperty("priority", pushed.priority() == 4 ? null : pushed.priority());
    json.addProperty("expires_at", pushed.expiresAt() == 0 ? null : pushed.expiresAt());
    json.asMap().values().removeIf(it -> it.isJsonNull() || it.getAsString().isEmpty());
    json.addProperty("deliveries", pushed.deliveries());
    json.add("message", JsonParser.parseString(pushed.content().json()));
    JsonObject properties = new JsonObject();
    for (PushedMessage.Property property : pushed.properties()) {
      JsonObject typed = new JsonObject();
      typed.addProperty("type", property.type());
      typed.addProperty("value", property.text());
      properties.add(property.name(), typed);
    }
    json.add("properties", properties);
    return json;
  }

  /** Returns all members of a message, with its properties as a Java program gets them. */
  private static JsonObject delivered(JsonObject message) {
    JsonObject all = message.deepCopy();
    List.of("success", "queue", "heartbeat_ms", "active", "http_status", "retry_after")
        .forEach(all::remove);
    JsonObject properties = new JsonObject();
    TypedProperties.of(message)
        .forEach((name, value) ->
            properties.addProperty(
                name,
                value instanceof byte[] bytes
                    ? Arrays.toString(bytes)
                    : value.getClass().getSimpleName() + " " + value));
    all.add("properties", properties);
    return all;
  }

  private String masked(String member, JsonElement json) {
    if (member.equals("message")) {
      return json.toString();
    } else if (json instanceof JsonObject object) {
      Map<String, String> members = new TreeMap<>();
      object
          .asMap()
          .forEach((key, value) -> members.put(key.replace(name, "NAME"), masked(key, value)));
      return members.toString();
    } else if (json instanceof JsonArray array) {
      return array.asList().stream().map(item -> masked(member, item)).toList().toString();
    } else if (json instanceof JsonPrimitive it
        && it.isNumber()
        && CHANGING.matcher(member).matches()) {
      return "a number";
    }
    String text = json.toString().replace(name, "NAME").replaceAll("[0-9a-f]{8,}", "ID");
    return member.endsWith("_id") || member.equals("detail") ? text.replaceAll("\\d+", "N") : text;
  }
}
