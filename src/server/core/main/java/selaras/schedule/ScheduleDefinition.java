package selaras.schedule;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.queue.HiddenQueue;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.property.MessageProperty;
import selaras.queue.property.PropertyType;

/**
 * All that is declared of a schedule.
 *
 * @param message the message of each time, without a delay or a deduplication id, and with a name
 *     only if it is a unique job
 * @param missed what becomes of times that are late by more than {@code missedAfter}
 * @param skipsWhileOpen whether a time is skipped while the latest message is still in its queue
 * @param startsJobs whether each message is a job
 */
public record ScheduleDefinition(
    Timing timing,
    Destination destination,
    NewMessage message,
    Missed missed,
    Duration missedAfter,
    boolean skipsWhileOpen,
    boolean startsJobs) {
  public static final Duration DEFAULT_MISSED_AFTER = Duration.ofMinutes(1);

  /** The limit of a message with its properties, since lists show all of them. */
  public static final int MAX_MESSAGE_BYTES = 64 << 10;

  /** The properties with the name of the schedule and the time, which each message gets. */
  public static final List<String> OWN_PROPERTIES =
      List.of("selaras_schedule", "selaras_scheduled_at");

  /** A queue or a topic. */
  public record Destination(String name, boolean isTopic) {
    /** Returns the queue to which the messages are produced. */
    public String queue() {
      return isTopic ? HiddenQueue.of(name) : name;
    }
  }

  /** How many messages the times give that were missed in a row. */
  public enum Missed {
    ONCE,
    ALL,
    SKIP
  }

  /** Returns a message whose runs join an unfinished job with this name, and can be joined. */
  public static NewMessage unique(NewMessage message, Optional<String> name) {
    var untilFinished = new MessageTerms.Uniqueness(false, false);
    return message.withTerms(message.terms().named(name).unique(name.map(any -> untilFinished)));
  }

  public Optional<String> uniqueName() {
    return message.terms().name();
  }

  /** Returns what selects the partition of each message. */
  public Optional<String> place() {
    return message.key().or(this::uniqueName);
  }

  /** Returns the message of one time. */
  public NewMessage messageAt(String schedule, long time) {
    Map<String, MessageProperty> properties = new LinkedHashMap<>(message.properties());
    properties.put(OWN_PROPERTIES.getFirst(), MessageProperty.string(schedule));
    properties.put(
        OWN_PROPERTIES.getLast(), new MessageProperty(PropertyType.LONG, Long.toString(time), ""));
    return message.withProperties(properties);
  }

  /**
   * Returns whether another definition has the same times and sends to the same partitions, which
   * know what has been sent. Only then may it take over a time that is due.
   */
  boolean continuesIn(ScheduleDefinition other) {
    return timing.equals(other.timing)
        && destination.equals(other.destination)
        && startsJobs == other.startsJobs
        && place().equals(other.place());
  }
}
