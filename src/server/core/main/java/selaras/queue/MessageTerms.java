package selaras.queue;

import java.time.Duration;
import java.util.Optional;

/**
 * The priority of a message, how long it lives, its name, and its job. The store turns a time to
 * live into the time of the expiry, which the message keeps unless it is moved or redriven.
 *
 * @param priority from 0 to 9; a message is delivered before all ready ones with a lower priority
 * @param timeToLive of a message that has not been stored yet; zero for no limit
 * @param expiresMillis when a stored message expires, in milliseconds since 1970 by the clock of
 *     the store; zero for never
 * @param name a later message with this name replaces this one, unless this one is leased
 * @param jobId the id of its record, if it is a job
 * @param uniqueness of a named job that has not been stored yet
 */
public record MessageTerms(
    int priority,
    Duration timeToLive,
    long expiresMillis,
    Optional<String> name,
    Optional<String> jobId,
    Optional<Uniqueness> uniqueness) {
  public static final int MAX_PRIORITY = 9;
  public static final MessageTerms DEFAULT = of(4, Duration.ZERO);

  /**
   * Makes a new job join the open job that has its name, instead of replacing it. This only affects
   * the submission, and is not stored with the message.
   *
   * @param endsAtStart whether it only joins a job that has not started
   * @param keepsRecord whether joining leaves a record under the new job's ID that names the other
   *     job, for a sender that does not see the response
   */
  public record Uniqueness(boolean endsAtStart, boolean keepsRecord) {
    public String until() {
      return endsAtStart ? "started" : "finished";
    }
  }

  public MessageTerms named(Optional<String> other) {
    return new MessageTerms(priority, timeToLive, expiresMillis, other, jobId, uniqueness);
  }

  public MessageTerms asJob(Optional<String> id) {
    return new MessageTerms(priority, timeToLive, expiresMillis, name, id, uniqueness);
  }

  public MessageTerms unique(Optional<Uniqueness> rule) {
    return new MessageTerms(priority, timeToLive, expiresMillis, name, jobId, rule);
  }

  /** Returns the terms of a stored message. */
  public static MessageTerms expiring(int priority, long expiresMillis) {
    return new MessageTerms(
        priority,
        Duration.ZERO,
        expiresMillis,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the terms of a new message. */
  public static MessageTerms of(int priority, Duration timeToLive) {
    return new MessageTerms(
        priority, timeToLive, 0, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public boolean hasDefaultPriority() {
    return priority == DEFAULT.priority;
  }
}
