package selaras.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import selaras.client.messaging.CurrentTrace;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TypedProperties;
import selaras.selector.Selector;

/** A message of a queue, until it is acknowledged. */
final class StoredMessage {
  static final long LONGEST_DELAY = 366 * 86_400_000L;
  static final long LONGEST_LIFE = 36_500 * 86_400_000L;
  private static final int MOST_PROPERTIES = 128;
  private static final int MEBIBYTE = 1 << 20;
  private static final int FREE_PROPERTY_BYTES = 64 << 10;

  /** The member that has the time from which the time to live of a prepared message counts. */
  private static final String PREPARED = "prepared_at";

  final String id;
  final Optional<String> key;
  final Optional<String> dedupId;
  final Optional<String> name;
  private final JsonElement body;

  /** The properties as they were sent; null if there are none. */
  private final JsonObject properties;

  private final Map<String, String> trace;
  final long sent;
  final int priority;

  /** The time at which the time to live ends; the greatest long if there is none. */
  final long expires;

  /** The same in milliseconds since 1970. */
  private final long expiresAt;

  int deliveries;

  /** How many of the deliveries do not count towards a dead letter. */
  int excused;

  /** Its place among the messages of its priority. */
  long sequence;

  /** Why it is a dead letter; empty if it is none. */
  String reason = "";

  /** The latest error that a consumer has reported; empty if there is none. */
  String error = "";

  /**
   * The receipt by which the consumer of the latest delivery settles the message; empty if no
   * receipt is valid.
   */
  String receipt = "";

  /** The id of the poll of the latest delivery, if it had one. */
  Optional<String> poll = Optional.empty();

  /** The consumer of the latest delivery, if it may hold several messages of a group. */
  Optional<String> holder = Optional.empty();

  boolean isLeased;

  /** The time at which the lease or the delay ends; zero if there is neither. */
  long due;

  /** The time from which the retention counts. */
  long waitsSince;

  StoredMessage(CallArguments call, QueueTerms terms, long sequence, long now) {
    if (!call.members().has("message")) {
      throw Refusal.badMember("message", "is required");
    }
    this.body = call.members().get("message");
    this.properties = call.members().getAsJsonObject("properties");
    int propertyBytes = checkedBytes(properties);
    int bytes = body.toString().getBytes(UTF_8).length + propertyBytes;
    if (bytes > terms.messageBytes() && !contentFits(body, propertyBytes, terms.messageBytes())) {
      String detail = "message: " + bytes + " bytes; at most " + terms.messageBytes();
      throw new Refusal(413, "too large", detail);
    }
    this.sent = now;
    this.key = call.optionalName("key");
    this.dedupId = call.optionalName("dedup_id");
    this.name = call.optionalName("name");
    if (name.isPresent() && dedupId.isPresent()) {
      throw Refusal.badMember("name", "does not go with dedup_id, which keeps the earlier message");
    }
    this.trace = CurrentTrace.of(call.members());
    long delay = call.number("delay_ms", 0, 0, LONGEST_DELAY);
    this.due = delay == 0 ? 0 : now + delay;
    this.waitsSince = now + delay;
    this.priority =
        (int)
            call.number(
                "priority", MessageOptions.DEFAULT_PRIORITY, 0, MessageOptions.MAX_PRIORITY);
    long life = call.number("ttl_ms", 0, 0, LONGEST_LIFE);
    this.expires = life == 0 ? Long.MAX_VALUE : call.number(PREPARED, now, 0, now) + life;
    this.expiresAt = life == 0 ? 0 : System.currentTimeMillis() + expires - now;
    this.sequence = sequence;
    this.id = idOf(sequence);
  }

  /** Creates the message that a dead letter is in another queue. */
  StoredMessage(StoredMessage letter, String origin, long sequence, long now) {
    this.body = letter.body;
    this.properties = letter.propertiesWithHistory(origin, now);
    this.sent = now;
    this.key = letter.key;
    this.dedupId = Optional.empty();
    this.name = Optional.empty();
    this.trace = letter.trace;
    this.waitsSince = now;
    this.priority = letter.priority;
    this.expires = letter.expires;
    this.expiresAt = letter.expiresAt;
    this.sequence = sequence;
    this.id = idOf(sequence);
  }

  private static String idOf(long sequence) {
    return "0-" + sequence + "-" + UUID.randomUUID().toString().substring(24);
  }

  private JsonObject propertiesWithHistory(String origin, long now) {
    JsonObject all = properties == null ? new JsonObject() : properties.deepCopy();
    all.addProperty("selaras_origin", origin);
    if (!error.isEmpty()) {
      all.addProperty("selaras_error", error);
    }
    all.addProperty("selaras_reason", reason);
    all.addProperty("selaras_deliveries", deliveries);
    all.addProperty("selaras_produced_at", System.currentTimeMillis() - (now - sent));
    return all;
  }

  /** Lets the time to live of a message of a transaction count from now. */
  static void startLife(CallArguments message, long now) {
    message.members().addProperty(PREPARED, now);
  }

  Optional<String> group() {
    return key.filter(any -> properties != null && properties.has("JMSXGroupID"));
  }

  /** Returns the number of its deliveries that count. */
  int failures() {
    return deliveries - excused;
  }

  boolean matches(Optional<Selector> selector) {
    return selector.isEmpty() || selector.get().matches(TypedProperties.of(json())::get, priority);
  }

  /** Returns its place in the order of delivery; the lowest comes first. */
  long rank() {
    return ((long) (MessageOptions.MAX_PRIORITY - priority) << 48) + sequence;
  }

  /** A limit of 1 MiB also takes a string with so much text or so many bytes in Base64. */
  private static boolean contentFits(JsonElement body, int propertyBytes, long limit) {
    if (limit < MEBIBYTE || propertyBytes > FREE_PROPERTY_BYTES || !body.isJsonPrimitive()) {
      return false;
    }
    String text = body.getAsString();
    try {
      return text.getBytes(UTF_8).length <= limit
          || (text.length() % 4 == 0 && Base64.getDecoder().decode(text).length <= limit);
    } catch (IllegalArgumentException noBase64) {
      return false;
    }
  }

  /** Checks the number and the names of properties, and returns the size of names and values. */
  private static int checkedBytes(JsonObject properties) {
    if (properties == null) {
      return 0;
    }
    if (properties.size() > MOST_PROPERTIES) {
      throw Refusal.badMember("properties", "must have at most " + MOST_PROPERTIES + " members");
    }
    int bytes = 0;
    for (Map.Entry<String, JsonElement> each : properties.entrySet()) {
      JsonElement value =
          each.getValue() instanceof JsonObject typed ? typed.get("value") : each.getValue();
      bytes +=
          (CallArguments.checked("properties", each.getKey()) + value.getAsString())
              .getBytes(UTF_8)
              .length;
    }
    return bytes;
  }

  void deliver(long leaseEnd, Optional<String> pollId) {
    poll = pollId;
    deliveries++;
    receipt = id + "." + deliveries + "." + UUID.randomUUID().toString().substring(24);
    isLeased = true;
    due = leaseEnd;
  }

  /** Ends the lease and makes the message available from the given time on. */
  void giveBack(long time) {
    isLeased = false;
    due = time;
  }

  JsonObject json() {
    JsonObject json = new JsonObject();
    json.add("message", body);
    json.addProperty("message_id", id);
    key.ifPresent(its -> json.addProperty("key", its));
    trace.forEach(json::addProperty);
    if (properties != null) {
      json.add("properties", properties);
    }
    if (priority != MessageOptions.DEFAULT_PRIORITY) {
      json.addProperty("priority", priority);
    }
    if (expiresAt > 0) {
      json.addProperty("expires_at", expiresAt);
    }
    json.addProperty("receipt", receipt);
    json.addProperty("deliveries", deliveries);
    if (!reason.isEmpty()) {
      json.addProperty("reason", reason);
      if (!error.isEmpty()) {
        json.addProperty("error", error);
      }
    }
    return json;
  }
}
