package selaras.connector;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import selaras.client.job.JobOptions;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TypedProperties;
import selaras.client.messaging.Uniqueness;

/**
 * The options for sending a message. Immutable: each {@code with} method returns a changed copy.
 *
 * @param key messages with the same key are delivered in order, if the queue orders by key
 * @param delay the time before the message can be delivered
 * @param dedupId the deduplication id: of several messages with the same id and key that are sent
 *     within some minutes, only the first is stored
 * @param trace the trace context with the members {@code traceparent} and {@code tracestate}; if it
 *     is empty, the message gets that of the sending thread, as OpenTelemetry knows it
 * @param properties the typed properties, which filters of topics read and the consumer gets
 * @param priority from 0 to 9; a message overtakes all waiting ones with a lower priority
 * @param timeToLive the time after which the message is no longer delivered; zero for no limit
 * @param name a later message with this name replaces this one while it waits
 * @param jobId makes the message a job with this ID
 * @param uniqueUntil makes a job join the one with its name, instead of replacing it
 */
public record DeliveryOptions(
    Optional<String> key,
    Duration delay,
    Optional<String> dedupId,
    Map<String, String> trace,
    Map<String, Object> properties,
    int priority,
    Duration timeToLive,
    Optional<String> name,
    Optional<String> jobId,
    Optional<UniqueUntil> uniqueUntil) {
  private static final DeliveryOptions DEFAULTS =
      new DeliveryOptions(Optional.empty(), Duration.ZERO, Optional.empty());

  /** How long a unique job keeps out others with its name. */
  public enum UniqueUntil {
    STARTED,
    FINISHED
  }

  /** Checks the options. */
  public DeliveryOptions {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(dedupId, "dedupId");
    Objects.requireNonNull(jobId, "jobId");
    if (uniqueUntil.isPresent() && name.isEmpty()) {
      throw new IllegalArgumentException("uniqueUntil: needs a name");
    }
    trace = Map.copyOf(trace);
    properties = TypedProperties.copyOf(properties);
    MessageOptions.check(priority, timeToLive);
    if (delay.isNegative()) {
      throw new IllegalArgumentException("delay: " + delay + "; must not be negative");
    }
  }

  /** Creates options for a message that is not unique. */
  public DeliveryOptions(
      Optional<String> key,
      Duration delay,
      Optional<String> dedupId,
      Map<String, String> trace,
      Map<String, Object> properties,
      int priority,
      Duration timeToLive,
      Optional<String> name,
      Optional<String> jobId) {
    this(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        name,
        jobId,
        Optional.empty());
  }

  /** Creates options without a job ID. */
  public DeliveryOptions(
      Optional<String> key,
      Duration delay,
      Optional<String> dedupId,
      Map<String, String> trace,
      Map<String, Object> properties,
      int priority,
      Duration timeToLive,
      Optional<String> name) {
    this(key, delay, dedupId, trace, properties, priority, timeToLive, name, Optional.empty());
  }

  /** Creates options without a name. */
  public DeliveryOptions(
      Optional<String> key,
      Duration delay,
      Optional<String> dedupId,
      Map<String, String> trace,
      Map<String, Object> properties,
      int priority,
      Duration timeToLive) {
    this(key, delay, dedupId, trace, properties, priority, timeToLive, Optional.empty());
  }

  /** Creates options without properties and a time to live, and with the default priority. */
  public DeliveryOptions(
      Optional<String> key, Duration delay, Optional<String> dedupId, Map<String, String> trace) {
    this(key, delay, dedupId, trace, Map.of(), MessageOptions.DEFAULT_PRIORITY, Duration.ZERO);
  }

  /** Creates options without a trace context. */
  public DeliveryOptions(Optional<String> key, Duration delay, Optional<String> dedupId) {
    this(key, delay, dedupId, Map.of());
  }

  /** Returns the default options: no key, no delay and no deduplication id. */
  public static DeliveryOptions defaults() {
    return DEFAULTS;
  }

  /** Returns a copy with a key. */
  public DeliveryOptions withKey(String key) {
    return new DeliveryOptions(
        Optional.of(key),
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        name,
        jobId,
        uniqueUntil);
  }

  /** Returns a copy with a delay. */
  public DeliveryOptions withDelay(Duration delay) {
    return new DeliveryOptions(
        key, delay, dedupId, trace, properties, priority, timeToLive, name, jobId, uniqueUntil);
  }

  /** Returns a copy with a deduplication id. */
  public DeliveryOptions withDedupId(String dedupId) {
    return new DeliveryOptions(
        key,
        delay,
        Optional.of(dedupId),
        trace,
        properties,
        priority,
        timeToLive,
        name,
        jobId,
        uniqueUntil);
  }

  /**
   * Returns a copy with a trace context, which a propagator of OpenTelemetry can write. Without it,
   * the message gets the context of the sending thread.
   */
  public DeliveryOptions withTrace(Map<String, String> trace) {
    return new DeliveryOptions(
        key, delay, dedupId, trace, properties, priority, timeToLive, name, jobId, uniqueUntil);
  }

  /**
   * Returns a copy with one more property.
   *
   * @param value a String, Boolean, Byte, Short, Integer, Long, Float, Double or byte array
   * @throws IllegalArgumentException if it is anything else
   */
  public DeliveryOptions withProperty(String name, Object value) {
    return withProperties(Collections.singletonMap(name, value));
  }

  /** Returns a copy with more properties; see {@link #withProperty}. */
  public DeliveryOptions withProperties(Map<String, ?> more) {
    return new DeliveryOptions(
        key,
        delay,
        dedupId,
        trace,
        TypedProperties.merged(properties, more),
        priority,
        timeToLive,
        name,
        jobId,
        uniqueUntil);
  }

  /**
   * Returns a copy with a priority. The default is 4, and 9 is the most urgent.
   *
   * @throws IllegalArgumentException if it is not from 0 to 9
   */
  public DeliveryOptions withPriority(int priority) {
    return new DeliveryOptions(
        key, delay, dedupId, trace, properties, priority, timeToLive, name, jobId, uniqueUntil);
  }

  /**
   * Returns a copy with a time to live, after which the message is removed unless a consumer has
   * it. Zero means no limit.
   *
   * @throws IllegalArgumentException if it is negative
   */
  public DeliveryOptions withTimeToLive(Duration timeToLive) {
    return new DeliveryOptions(
        key, delay, dedupId, trace, properties, priority, timeToLive, name, jobId, uniqueUntil);
  }

  /**
   * Returns a copy with a name. The message replaces an earlier one with this name, unless a
   * consumer is handling that one, and can be cancelled by it. It cannot have a deduplication id.
   */
  public DeliveryOptions withName(String name) {
    return new DeliveryOptions(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        Optional.of(name),
        jobId,
        uniqueUntil);
  }

  /**
   * Returns a copy with a job ID of your choice. If the queue already has a job with this ID, the
   * new one is discarded, and the rest of its transaction still commits.
   */
  public DeliveryOptions withJobId(String id) {
    return new DeliveryOptions(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        name,
        Optional.of(id),
        uniqueUntil);
  }

  /**
   * Returns a copy for a job that is {@linkplain JobOptions#uniqueUntilFinished unique until
   * finished}.
   */
  public DeliveryOptions withUniqueUntilFinished(String name) {
    return withName(name).unique(UniqueUntil.FINISHED);
  }

  /**
   * Returns a copy for a job that is {@linkplain JobOptions#uniqueUntilStarted unique until
   * started}.
   */
  public DeliveryOptions withUniqueUntilStarted(String name) {
    return withName(name).unique(UniqueUntil.STARTED);
  }

  private DeliveryOptions unique(UniqueUntil until) {
    return new DeliveryOptions(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        name,
        jobId,
        Optional.of(until));
  }

  /** Returns the job ID, or a new one that suits the key and the name. */
  String jobIdOrRandom() {
    return new JobOptions(jobId, this::toMessageOptions, Optional.empty())
        .toMessageOptions()
        .jobId()
        .orElseThrow();
  }

  MessageOptions toMessageOptions() {
    return new MessageOptions(
        key,
        delay,
        dedupId,
        trace,
        properties,
        priority,
        timeToLive,
        OptionalLong.empty(),
        name,
        jobId,
        uniqueUntil.map(it -> new Uniqueness(it == UniqueUntil.STARTED, true)));
  }
}
