package selaras.schedule;

/** Computes the times of schedules. Thread-safe. */
@FunctionalInterface
public interface Timetables {
  /**
   * @throws IllegalArgumentException if a cron expression is invalid or has no times; its message
   *     says why
   */
  Timetable of(Timing timing);
}
