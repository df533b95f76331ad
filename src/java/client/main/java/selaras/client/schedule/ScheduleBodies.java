package selaras.client.schedule;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import selaras.client.messaging.TypedProperties;

/** Writes and reads schedules as the API has them. */
final class ScheduleBodies {
  /** The members of a schedule that {@link ScheduleSpec#members} has. */
  private static final List<String> DECLARED =
      List.of(
          "cron",
          "zone",
          "every_ms",
          "queue",
          "topic",
          "key",
          "priority",
          "ttl_ms",
          "missed",
          "missed_after_ms",
          "skip_while_open",
          "job",
          "unique_name");

  private static final Gson STRICT = new GsonBuilder().setStrictness(Strictness.STRICT).create();

  private ScheduleBodies() {}

  /**
   * @param format converts an object of the program
   */
  static JsonObject body(ScheduleSpec spec, Function<Object, JsonElement> format) {
    JsonObject body = STRICT.toJsonTree(spec.members()).getAsJsonObject();
    body.add(
        "message",
        spec.message() instanceof ScheduleSpec.JsonText json
            ? parse(json.text())
            : format.apply(spec.message()));
    TypedProperties.addTo(body, spec.properties());
    return body;
  }

  private static JsonElement parse(String text) {
    try {
      return STRICT.fromJson(text, JsonElement.class);
    } catch (JsonParseException e) {
      throw new IllegalArgumentException("message: " + text + " is no JSON", e);
    }
  }

  static ScheduleStatus status(JsonObject json) {
    return new ScheduleStatus(
        json.get("schedule").getAsString(),
        spec(json),
        json.get("paused").getAsBoolean(),
        time(json, "next_at"),
        time(json, "last_at"),
        json.get("sent").getAsLong(),
        Duration.ofMillis(json.get("late_ms").getAsLong()),
        text(json, "error"),
        Optional.ofNullable(json.getAsJsonObject("last_job")).map(ScheduleBodies::lastRun));
  }

  private static ScheduleStatus.LastRun lastRun(JsonObject job) {
    return new ScheduleStatus.LastRun(
        job.get("queue").getAsString(),
        job.get("job_id").getAsString(),
        job.get("state").getAsString(),
        text(job, "reason"),
        text(job, "error"),
        time(job, "ended_at"));
  }

  private static Optional<String> text(JsonObject json, String field) {
    return Optional.ofNullable(json.get(field)).map(JsonElement::getAsString);
  }

  private static ScheduleSpec spec(JsonObject json) {
    Map<String, Object> members = new HashMap<>();
    for (String member : DECLARED) {
      if (json.get(member) instanceof JsonPrimitive value) {
        members.put(member, plain(value));
      }
    }
    var message = new ScheduleSpec.JsonText(String.valueOf(json.get("message")));
    return new ScheduleSpec(members, message, TypedProperties.of(json));
  }

  private static Object plain(JsonPrimitive value) {
    if (value.isBoolean()) {
      return value.getAsBoolean();
    }
    return value.isNumber() ? (Object) value.getAsLong() : value.getAsString();
  }

  private static Optional<Instant> time(JsonObject json, String member) {
    return Optional.ofNullable(json.get(member)).map(it -> Instant.ofEpochMilli(it.getAsLong()));
  }
}
