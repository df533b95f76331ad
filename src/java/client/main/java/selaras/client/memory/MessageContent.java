package selaras.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.messaging.CurrentTrace;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TypedProperties;
import selaras.selector.Selector;

/** A message as its producer has sent it, wherever it is. Immutable. */
final class MessageContent {
  static final long LONGEST_DELAY = 366 * 86_400_000L;
  static final long LONGEST_LIFE = 36_500 * 86_400_000L;
  static final int MOST_PROPERTIES = 128;
  private static final int MEBIBYTE = 1 << 20;
  private static final int FREE_PROPERTY_BYTES = 64 << 10;

  /** About what Redis needs for a message besides its text and its properties. */
  private static final long OVERHEAD_BYTES = 133;

  private static final String ORIGIN = "selaras_origin";
  private static final List<String> HISTORY =
      List.of(
          ORIGIN,
          "selaras_error",
          "selaras_reason",
          "selaras_deliveries",
          "selaras_produced_at",
          "selaras_job_id");

  private final CallArguments sent;
  private final Map<String, Object> properties;
  private final int size;
  private final int priority;
  private final long delayMillis;
  private final long expires;
  private final Optional<String> origin;

  /** The same for all messages that moves, redrives and reruns make of one that was sent. */
  final String lineage;

  private MessageContent(
      CallArguments sent, long expires, Optional<String> origin, String lineage) {
    this.lineage = lineage;
    if (!sent.members().has("message")) {
      throw Refusal.badMember("message", "is required");
    }
    this.sent = sent;
    this.size = body().toString().getBytes(UTF_8).length + checkedPropertyBytes();
    this.properties = TypedProperties.of(sent.members());
    this.priority =
        (int)
            sent.number(
                "priority", MessageOptions.DEFAULT_PRIORITY, 0, MessageOptions.MAX_PRIORITY);
    this.delayMillis = sent.number("delay_ms", 0, 0, LONGEST_DELAY);
    this.expires = expires;
    this.origin = origin;
  }

  /** Reads and checks the message of a call. Its time to live counts from now. */
  static MessageContent of(CallArguments call, QueueTerms terms, long now) {
    MessageContent content = ofAnySize(call, now);
    if (content.size > terms.messageBytes() && !content.fitsDecoded(terms.messageBytes())) {
      throw Refusal.tooLarge("message", content.size, terms.messageBytes());
    }
    return content;
  }

  static MessageContent ofAnySize(CallArguments call, long now) {
    return ofAnySize(call, now, StoredMessage.randomDigits());
  }

  private static MessageContent ofAnySize(CallArguments call, long now, String lineage) {
    long life = call.number("ttl_ms", 0, 0, LONGEST_LIFE);
    var content =
        new MessageContent(
            call, life == 0 ? Long.MAX_VALUE : now + life, Optional.empty(), lineage);
    var unused = content.key();
    if (content.dedupId().isPresent() && content.name().isPresent()) {
      throw Refusal.badMember(
          "name", "cannot be combined with dedup_id, which keeps the earlier message");
    }
    if (content.jobId().isEmpty() && content.uniqueName().isPresent()) {
      throw Refusal.badMember("name", "only a job can be unique, so it needs a job_id");
    }
    if (content.jobId().isPresent() && content.dedupId().isPresent()) {
      throw Refusal.badMember(
          "job_id", "cannot be combined with dedup_id, since it keeps duplicates out itself");
    }
    return content;
  }

  JsonElement body() {
    return sent.members().get("message");
  }

  Optional<String> key() {
    return sent.optionalName("key");
  }

  Optional<String> dedupId() {
    return sent.optionalName("dedup_id");
  }

  Optional<String> name() {
    return uniqueName().map(UniqueName::name).or(() -> sent.optionalName("name"));
  }

  Optional<UniqueName> uniqueName() {
    return UniqueName.of(sent);
  }

  Optional<String> jobId() {
    return sent.optionalName("job_id");
  }

  int priority() {
    return priority;
  }

  long delayMillis() {
    return delayMillis;
  }

  /** Returns the end of the time to live, or the greatest long if there is none. */
  long expires() {
    return expires;
  }

  /** Returns the queue in which it has become a dead letter, if it has moved from there. */
  Optional<String> origin() {
    return origin;
  }

  /** Returns what it counts towards the limit of a queue in bytes. */
  long bytes() {
    return OVERHEAD_BYTES + size;
  }

  Map<String, Object> properties() {
    return properties;
  }

  boolean matches(Selector selector) {
    return selector.matches(properties::get, priority);
  }

  /** Returns this message after so much of its delay has passed elsewhere. */
  MessageContent after(long millis) {
    JsonObject members = sent.members().deepCopy();
    members.addProperty("delay_ms", Math.max(0, delayMillis - millis));
    return new MessageContent(sent.with(members), expires, origin, lineage);
  }

  /** Returns this message as if it were sent now, with further properties. */
  MessageContent sentAt(long now, JsonObject further) {
    JsonObject members = sent.members().deepCopy();
    JsonObject all = sentProperties().deepCopy();
    all.asMap().putAll(further.asMap());
    members.add("properties", all);
    return ofAnySize(sent.with(members), now, lineage);
  }

  /** Returns what a dead letter is as a new message: without name, job, delay and time to live. */
  MessageContent revived() {
    return revived(sentProperties(), origin);
  }

  /** Returns the same for another queue, with as much of its history as it has room for. */
  MessageContent revivedAwayFrom(String queue, JsonObject history) {
    JsonObject all = withoutHistory();
    if (all.size() < MOST_PROPERTIES) {
      all.addProperty(ORIGIN, queue);
    }
    history.entrySet().stream()
        .limit(MOST_PROPERTIES - all.size())
        .forEach(it -> all.add(it.getKey(), it.getValue()));
    return revived(all, Optional.of(queue).filter(any -> all.has(ORIGIN)));
  }

  MessageContent asJob(String id) {
    JsonObject members = sent.members().deepCopy();
    members.addProperty("job_id", id);
    return new MessageContent(sent.with(members), expires, origin, lineage);
  }

  /** Returns the id that it had as a job in its origin. */
  Optional<String> formerJobId() {
    return origin.map(any -> (String) properties.get("selaras_job_id"));
  }

  MessageContent revivedAtOrigin() {
    return revived(withoutHistory(), Optional.empty());
  }

  private MessageContent revived(JsonObject others, Optional<String> from) {
    JsonObject members = sent.members().deepCopy();
    List.of("name", "job_id", "dedup_id", "delay_ms").forEach(members::remove);
    members.add("properties", others);
    return new MessageContent(sent.with(members), Long.MAX_VALUE, from, lineage);
  }

  private JsonObject withoutHistory() {
    JsonObject own = sentProperties().deepCopy();
    HISTORY.forEach(own::remove);
    return own;
  }

  private JsonObject sentProperties() {
    return sent.members().get("properties") instanceof JsonObject all ? all : new JsonObject();
  }

  /** A limit of 1 MiB also takes a string with so much text or so many bytes in Base64. */
  private boolean fitsDecoded(long limit) {
    if (limit < MEBIBYTE
        || checkedPropertyBytes() > FREE_PROPERTY_BYTES
        || !body().isJsonPrimitive()) {
      return false;
    }
    String text = body().getAsString();
    try {
      return text.getBytes(UTF_8).length <= limit
          || (text.length() % 4 == 0 && Base64.getDecoder().decode(text).length <= limit);
    } catch (IllegalArgumentException noBase64) {
      return false;
    }
  }

  /** Checks the number and the names of properties, and returns the size of names and values. */
  private int checkedPropertyBytes() {
    if (sentProperties().size() > MOST_PROPERTIES) {
      throw Refusal.badMember("properties", "must have at most " + MOST_PROPERTIES + " members");
    }
    int bytes = 0;
    for (Map.Entry<String, JsonElement> each : sentProperties().entrySet()) {
      JsonElement value =
          each.getValue() instanceof JsonObject typed ? typed.get("value") : each.getValue();
      String text = CallArguments.checked("properties", each.getKey()) + value.getAsString();
      bytes += text.getBytes(UTF_8).length;
    }
    return bytes;
  }

  /** Returns the members of a delivery that the producer has chosen. */
  JsonObject json() {
    JsonObject json = new JsonObject();
    json.add("message", body());
    key().ifPresent(its -> json.addProperty("key", its));
    jobId().ifPresent(its -> json.addProperty("job_id", its));
    CurrentTrace.of(sent.members()).forEach(json::addProperty);
    if (!properties.isEmpty()) {
      json.add("properties", sentProperties());
    }
    if (priority != MessageOptions.DEFAULT_PRIORITY) {
      json.addProperty("priority", priority);
    }
    return json;
  }
}
