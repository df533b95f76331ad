package selaras.client.outbox;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import selaras.client.http.Names;
import selaras.client.http.Route;
import selaras.client.http.Target;
import selaras.client.http.wire.Payload;
import selaras.client.messaging.MessageOptions;
import selaras.content.Content;

/**
 * The columns that a transaction writes for one message.
 *
 * @param destination a prefix and the name of the queue or topic
 * @param key rows with the same destination and key are sent in order; may be null
 * @param messageId the job ID or deduplication ID
 * @param json the message as the HTTP API takes it in a batch
 */
record OutboxEntry(String destination, String key, String messageId, String json) {
  static final String QUEUE = "queue:";
  static final String TOPIC = "topic:";
  static final int MAX_BYTES = 1 << 20;

  private static final String PRIORITY = "{\"priority\":";

  /** How much of the JSON {@link #priorityOf} needs. */
  static final int PRIORITY_CHARS = PRIORITY.length() + 1;

  /** Rejects what it can now, while the caller can still roll back. */
  static OutboxEntry of(String prefix, String name, JsonElement body, MessageOptions options) {
    checkName("destination", name);
    if (name.contains("://temporary-")) {
      throw new IllegalArgumentException("destination: the outbox takes no JMS reply address");
    }
    options.key().ifPresent(it -> checkName("key", it));
    options.name().ifPresent(it -> checkName("name", it));
    String id = options.jobId().or(options::dedupId).orElseGet(Names::random);
    checkName("id", id);
    JsonObject members = priorityFirst(options.members());
    if (options.jobId().isEmpty()) {
      if (options.name().isPresent()) {
        throw new IllegalArgumentException(
            "name: a named message cannot be deduplicated; submit it as a job");
      }
      members.addProperty("dedup_id", id);
    }
    members.add("message", body);
    String json = members.toString();
    int bytes = json.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "message: " + bytes + " bytes; the outbox is limited to " + MAX_BYTES);
    }
    return new OutboxEntry(prefix + name, options.key().or(options::name).orElse(null), id, json);
  }

  /** Lets the relay find urgent rows without reading their bodies. */
  private static JsonObject priorityFirst(JsonObject members) {
    if (!members.has("priority")) {
      return members;
    }
    JsonObject sorted = new JsonObject();
    sorted.add("priority", members.remove("priority"));
    members.asMap().forEach(sorted::add);
    return sorted;
  }

  static int priorityOf(String json) {
    return json.startsWith(PRIORITY) && json.length() >= PRIORITY_CHARS
        ? Character.digit(json.charAt(PRIORITY.length()), 10)
        : MessageOptions.DEFAULT_PRIORITY;
  }

  static boolean isTopic(String destination) {
    return destination.startsWith(TOPIC);
  }

  static String nameOf(String destination) {
    return destination.substring(destination.indexOf(':') + 1);
  }

  private static void checkName(String what, String name) {
    if (!Names.accepted("", Objects.requireNonNull(name, what)).equals(name)) {
      throw new IllegalArgumentException(
          what + ": must have 1 to " + Names.MAX_LENGTH + " characters, and no control characters");
    }
  }

  Target target() {
    return (isTopic(destination) ? Route.PUBLISH : Route.PRODUCE).of(nameOf(destination));
  }

  /**
   * Returns the message, with the time that it spent in the table taken off its delay and its TTL.
   */
  Payload.Message message(long ageMillis) {
    JsonObject members = JsonParser.parseString(json).getAsJsonObject();
    Content body = Content.ofJson(members.remove("message").toString());
    long delay = members.has("delay_ms") ? members.remove("delay_ms").getAsLong() : 0;
    long ttl = members.has("ttl_ms") ? members.remove("ttl_ms").getAsLong() : 0;
    MessageOptions.addTimes(members, Duration.ofMillis(delay), Duration.ofMillis(ttl), ageMillis);
    return new Payload.Message(body, members);
  }
}
