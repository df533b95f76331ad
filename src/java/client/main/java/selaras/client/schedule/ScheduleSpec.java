package selaras.client.schedule;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import selaras.client.messaging.TypedProperties;

/**
 * The definition of a schedule. Immutable: each method but the accessors returns a changed copy.
 *
 * <pre>{@code
 * ScheduleSpec.cron("30 2 * * *", ZoneId.of("Europe/Berlin")).toQueue("reports").withMessage(report)
 * }</pre>
 *
 * @param members the other members of {@code PUT /schedule/{schedule}}: numbers, booleans and texts
 * @param message the content of each message, as an object of the program or as {@link JsonText}
 * @param properties the typed properties of each message
 */
public record ScheduleSpec(
    Map<String, Object> members, Object message, Map<String, Object> properties) {
  /** A content that is JSON already. */
  public record JsonText(String text) {}

  /** Copies the members and checks the properties. */
  public ScheduleSpec {
    members = Map.copyOf(members);
    properties = TypedProperties.copyOf(properties);
  }

  /**
   * Begins a schedule with the times of a cron expression. Its message is an empty JSON object.
   *
   * @param expression five fields, or six with the seconds first
   */
  public static ScheduleSpec cron(String expression, ZoneId zone) {
    return of(Map.of("cron", expression, "zone", zone.getId()));
  }

  /** Begins a schedule whose times are the multiples of an interval since 1970. */
  public static ScheduleSpec every(Duration interval) {
    return of(Map.of("every_ms", interval.toMillis()));
  }

  private static ScheduleSpec of(Map<String, Object> times) {
    return new ScheduleSpec(times, new JsonText("{}"), Map.of());
  }

  /** Sets the queue that gets the messages. */
  public ScheduleSpec toQueue(String queue) {
    return with("queue", queue);
  }

  /** Sets the topic that gets the messages. */
  public ScheduleSpec toTopic(String topic) {
    return with("topic", topic);
  }

  /** Sets the content of each message, which is converted to JSON when the schedule is declared. */
  public ScheduleSpec withMessage(Object content) {
    return new ScheduleSpec(members, content, properties);
  }

  /** Sets the key of each message. */
  public ScheduleSpec withKey(String key) {
    return with("key", key);
  }

  /** Sets the priority of each message, from 0 to 9. */
  public ScheduleSpec withPriority(int priority) {
    return with("priority", priority);
  }

  /** Sets the time after which a message that no consumer has got is removed. */
  public ScheduleSpec withTimeToLive(Duration timeToLive) {
    return with("ttl_ms", timeToLive.toMillis());
  }

  /** Gives each message one more property. */
  public ScheduleSpec withProperty(String name, Object value) {
    return new ScheduleSpec(
        members,
        message,
        TypedProperties.merged(properties, Collections.singletonMap(name, value)));
  }

  /** Sets what becomes of missed times. By default they give one message together. */
  public ScheduleSpec withMissed(MissedTimes policy) {
    return with("missed", policy.name().toLowerCase(Locale.ROOT));
  }

  /** Sets by how much a time must be late to count as missed. The default is a minute. */
  public ScheduleSpec withMissedAfter(Duration lateness) {
    return with("missed_after_ms", lateness.toMillis());
  }

  /** Sets whether a time is skipped while the latest message is still in its queue. */
  public ScheduleSpec withSkipWhileOpen(boolean skips) {
    return with("skip_while_open", skips);
  }

  /** Makes each run a job, with a state and a result. Requires a queue, and 0.8 nodes. */
  public ScheduleSpec asJob() {
    return with("job", true);
  }

  /**
   * Makes each run a unique job with this name. A run is skipped while another job holds the name,
   * and a job that is submitted with it joins a run. Requires a queue, and 0.11 nodes.
   */
  public ScheduleSpec asUniqueJob(String name) {
    return asJob().with("unique_name", name);
  }

  private ScheduleSpec with(String member, Object value) {
    Map<String, Object> changed = new HashMap<>(members);
    changed.put(member, value);
    return new ScheduleSpec(changed, message, properties);
  }
}
