package selaras.client.messaging;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import selaras.client.http.CallTimeouts;

/**
 * The options with which a message is sent. The public options of the client and of the adapter are
 * faces of this record, which alone knows how the API names them.
 *
 * @param delay the time before the message can be delivered
 * @param trace the trace context; if it is empty, that of the thread that creates the options
 * @param priority from 0 to 9
 * @param timeToLive the time after which the message is no longer delivered; zero for no limit
 * @param countedFrom the {@link System#nanoTime} from which the delay and the time to live count;
 *     if it is empty, they count from the arrival at a node
 * @param name a later message with this name replaces this one while it waits
 * @param jobId makes the message a job
 * @param uniqueness of a job with a name
 */
public record MessageOptions(
    Optional<String> key,
    Duration delay,
    Optional<String> dedupId,
    Map<String, String> trace,
    Map<String, Object> properties,
    int priority,
    Duration timeToLive,
    OptionalLong countedFrom,
    Optional<String> name,
    Optional<String> jobId,
    Optional<Uniqueness> uniqueness) {
  public static final int DEFAULT_PRIORITY = 4;
  public static final int MAX_PRIORITY = 9;

  /** The longest time to live that a node takes. No message outlives a longer one either. */
  private static final Duration MAX_TIME_TO_LIVE = Duration.ofDays(36_500);

  /** Takes the trace context now, since a transaction may send the message from another thread. */
  public MessageOptions {
    trace = CurrentTrace.givenOrCurrent(trace);
    check(priority, timeToLive);
  }

  /** Creates the options of a plain message. */
  public MessageOptions(
      Optional<String> key,
      Duration delay,
      Optional<String> dedupId,
      Map<String, String> trace,
      Map<String, Object> properties,
      int priority,
      Duration timeToLive,
      OptionalLong countedFrom,
      Optional<String> name) {
    this(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        countedFrom,
        name,
        Optional.empty(),
        Optional.empty());
  }

  /** Returns options with nothing but the trace context of the calling thread. */
  public static MessageOptions defaults() {
    Optional<String> none = Optional.empty();
    return new MessageOptions(
        none,
        Duration.ZERO,
        none,
        Map.of(),
        Map.of(),
        DEFAULT_PRIORITY,
        Duration.ZERO,
        OptionalLong.empty(),
        none);
  }

  public MessageOptions withJobId(String id) {
    return new MessageOptions(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        countedFrom,
        name,
        Optional.of(id),
        uniqueness);
  }

  public MessageOptions withProperties(Map<String, Object> all) {
    return new MessageOptions(
        key,
        delay,
        dedupId,
        trace,
        all,
        priority,
        timeToLive,
        countedFrom,
        name,
        jobId,
        uniqueness);
  }

  public MessageOptions withUniqueName(String unique, Uniqueness rule) {
    if (!name.orElse(unique).equals(unique)) {
      throw new IllegalArgumentException("name: a unique job cannot have a second name");
    }
    return new MessageOptions(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        countedFrom,
        Optional.of(unique),
        jobId,
        Optional.of(rule));
  }

  /** Returns these options for a job whose ID the application gets before the job is sent. */
  public MessageOptions deferred() {
    return uniqueness
        .map(it -> withUniqueName(name.orElseThrow(), new Uniqueness(it.endsAtStart(), true)))
        .orElse(this);
  }

  /** Throws an {@link IllegalArgumentException} if a value is out of its range. */
  public static void check(int priority, Duration timeToLive) {
    if (priority < 0 || priority > MAX_PRIORITY) {
      throw new IllegalArgumentException("the priority must be from 0 to 9, not " + priority);
    }
    if (timeToLive.isNegative()) {
      throw new IllegalArgumentException("the time to live must not be negative");
    }
  }

  /** Returns the members of a message other than its content. */
  public JsonObject members() {
    JsonObject message = new JsonObject();
    trace.forEach(message::addProperty);
    TypedProperties.addTo(message, properties);
    key.ifPresent(its -> message.addProperty("key", its));
    dedupId.ifPresent(its -> message.addProperty("dedup_id", its));
    name.ifPresent(its -> message.addProperty("name", its));
    uniqueness.ifPresent(its -> message.add("name", its.json(name.orElseThrow())));
    jobId.ifPresent(its -> message.addProperty("job_id", its));
    if (priority != DEFAULT_PRIORITY) {
      message.addProperty("priority", priority);
    }
    long age =
        countedFrom.isEmpty() ? 0 : (System.nanoTime() - countedFrom.getAsLong()) / 1_000_000;
    addTimes(message, delay, timeToLive, age);
    return message;
  }

  /** Adds what is left of a delay and a time to live after {@code age} milliseconds. */
  public static void addTimes(JsonObject message, Duration delay, Duration timeToLive, long age) {
    if (!delay.isZero() && (age == 0 || delay.toMillis() > age)) {
      message.addProperty("delay_ms", delay.toMillis() - age);
    }
    if (!timeToLive.isZero()) {
      long left = CallTimeouts.shorter(timeToLive, MAX_TIME_TO_LIVE).toMillis() - age;
      message.addProperty("ttl_ms", Math.max(1, left));
      if (age > 0 && left <= 0) {
        message.addProperty("delay_ms", 2); // outlasts the shortest ttl_ms, so nobody gets it
      }
    }
  }

  /** Returns the priority of a message as the API takes or shows it. */
  public static int priorityOf(JsonObject message) {
    return message.has("priority") ? message.get("priority").getAsInt() : DEFAULT_PRIORITY;
  }
}
