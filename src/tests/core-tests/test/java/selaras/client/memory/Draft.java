package selaras.client.memory;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.queue.Message;
import selaras.queue.MessageTerms;
import selaras.queue.MessageTerms.Uniqueness;
import selaras.queue.NewMessage;
import selaras.queue.property.MessageProperty;

/**
 * A message that a step sends. An empty text and zero mean that it has no such member.
 *
 * @param delay in ticks, as is {@code life}
 */
record Draft(
    int number,
    boolean isLarge,
    String key,
    boolean isOfGroup,
    String color,
    int priority,
    int delay,
    int life,
    String name,
    String dedupId,
    String jobId,
    Optional<Uniqueness> uniqueness) {
  /**
   * Two large messages and any number of small ones are below the limit, and three are not. So it
   * does not matter what exactly a message counts.
   */
  static final int BYTES_MAX = 110_000;

  private static final int LARGE_CHARS = 40_000;

  String body() {
    return "m" + number + (isLarge ? " ".repeat(LARGE_CHARS) : "");
  }

  private Map<String, String> properties() {
    Map<String, String> all =
        new TreeMap<>(Map.of("color", color, "JMSXGroupID", isOfGroup ? key : ""));
    all.values().removeIf(String::isEmpty);
    return all;
  }

  NewMessage forRedis() {
    Map<String, MessageProperty> typed = new TreeMap<>();
    properties().forEach((its, value) -> typed.put(its, MessageProperty.string(value)));
    return new NewMessage(
            '"' + body() + '"',
            optional(key),
            Duration.ofMillis(delay * Trial.TICK),
            optional(dedupId))
        .withProperties(typed)
        .withTerms(
            MessageTerms.of(priority, Duration.ofMillis(life * Trial.TICK))
                .named(optional(name))
                .unique(uniqueness)
                .asJob(optional(jobId)));
  }

  JsonObject forModel() {
    return Trial.json(
        "message",
        body(),
        "key",
        key,
        "properties",
        properties(),
        "priority",
        priority,
        "delay_ms",
        delay * Trial.TICK,
        "ttl_ms",
        life * Trial.TICK,
        "name",
        uniqueness
            .<Object>map(
                it -> Map.of("unique", name, "until", it.until(), "record", it.keepsRecord()))
            .orElse(name),
        "dedup_id",
        dedupId,
        "job_id",
        jobId);
  }

  static Optional<String> optional(String text) {
    return Optional.of(text).filter(it -> !it.isEmpty());
  }

  /** Returns a message of Redis in a form in which it can be compared with one of the model. */
  static String shown(Message it, int deliveries) {
    Map<String, Object> properties = new TreeMap<>();
    it.properties().forEach((name, property) -> properties.put(name, property.value()));
    return shown(
        Trial.sequenceOf(it.id()),
        it.body(),
        it.key(),
        it.terms().jobId(),
        it.terms().priority(),
        properties,
        deliveries);
  }

  static String shown(StoredMessage it) {
    MessageContent content = it.content;
    return shown(
        it.sequence,
        content.body().toString(),
        it.key,
        content.jobId(),
        content.priority(),
        new TreeMap<>(content.properties()),
        it.deliveries);
  }

  private static String shown(
      long sequence,
      String body,
      Optional<String> key,
      Optional<String> jobId,
      int priority,
      Map<String, Object> properties,
      int deliveries) {
    properties.remove("selaras_produced_at"); // the model takes it from the real clock
    // the model has a queue for each partition, and a redrive shows whether the origin is right
    properties.replace("selaras_origin", "some");
    return "#"
        + sequence
        + " "
        + MessageFacts.nameOf(body)
        + " of "
        + body.length()
        + " key="
        + key.orElse("")
        + jobId.map(id -> " job=" + id).orElse("")
        + " priority="
        + priority
        + " "
        + properties
        + " deliveries="
        + deliveries;
  }

  @Override
  public String toString() {
    return Stream.of(
            "m" + number,
            isLarge ? "large" : "",
            key.isEmpty() ? "" : "key=" + key,
            isOfGroup ? "group" : "",
            color,
            priority == 4 ? "" : "priority=" + priority,
            delay == 0 ? "" : "delay=" + delay,
            life == 0 ? "" : "life=" + life,
            name.isEmpty() ? "" : "name=" + name,
            uniqueness.map(Uniqueness::toString).orElse(""),
            dedupId.isEmpty() ? "" : "dedup=" + dedupId,
            jobId.isEmpty() ? "" : "job=" + jobId)
        .filter(it -> !it.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
