package selaras.schedule;

import java.time.Duration;
import java.util.UUID;
import selaras.access.Owner;

/**
 * How far a schedule has come. Its JSON is stored, so the names of the components must stay.
 *
 * @param series random; it names the request ids of this schedule, and of no later one with its
 *     name
 * @param principal who has declared it last, and owns a queue that its message creates
 * @param revision rises with each declaration that changes something
 * @param next the next time; {@link Timetable#NEVER} while it is paused
 * @param error why the message of that time was refused, or an empty text
 */
public record ScheduleState(
    String series,
    String principal,
    long revision,
    boolean isPaused,
    long next,
    String error,
    History history) {
  /**
   * What a schedule has done.
   *
   * @param sent the number of its messages
   * @param lastAt the time of the latest message, or 0
   * @param lastMessageId the id of that message, or an empty text
   * @param skippedAt the latest time that gave no message, or the first of several in a row; or 0
   */
  public record History(long sent, long lastAt, String lastMessageId, long skippedAt) {}

  static ScheduleState fresh() {
    String series = UUID.randomUUID().toString();
    return new ScheduleState(series, "", 0, false, Timetable.NEVER, "", new History(0, 0, "", 0));
  }

  /** Returns for how long the next time has been due. */
  public Duration lateness(long now) {
    return Duration.ofMillis(next == Timetable.NEVER ? 0 : Math.max(0, now - next));
  }

  /** Returns the request id under which the message of a time is produced. */
  String requestId(long time) {
    return "series~" + series + "~" + time;
  }

  ScheduleState declaredBy(Owner owner) {
    return new ScheduleState(series, owner.principal(), revision + 1, isPaused, next, "", history);
  }

  ScheduleState paused() {
    return new ScheduleState(series, principal, revision, true, Timetable.NEVER, "", history);
  }

  ScheduleState runningFrom(long time) {
    return new ScheduleState(series, principal, revision, false, time, "", history);
  }

  ScheduleState refused(String why) {
    return new ScheduleState(series, principal, revision, isPaused, next, why, history);
  }

  ScheduleState withSent(long time, String messageId) {
    return messageId.equals(history.lastMessageId)
        ? this
        : with(new History(history.sent + 1, time, messageId, history.skippedAt));
  }

  ScheduleState withSkipped(long time) {
    return with(new History(history.sent, history.lastAt, history.lastMessageId, time));
  }

  private ScheduleState with(History other) {
    return new ScheduleState(series, principal, revision, isPaused, next, error, other);
  }
}
