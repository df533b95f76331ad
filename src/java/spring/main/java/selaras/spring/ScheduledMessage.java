package selaras.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import selaras.client.schedule.MissedTimes;

/**
 * Declares a schedule that sends to the queue of a {@link QueueWorker}, when the application
 * starts. Each time gives one message, however many instances of the application run, and also
 * while none does.
 *
 * <pre>{@code
 * @QueueWorker(queue = "reports")
 * @ScheduledMessage(cron = "30 2 * * *", zone = "Europe/Berlin", message = "\"daily\"")
 * void report(String kind) { ... }
 * }</pre>
 *
 * <p>All texts may contain placeholders. The client needs the role operator. The application does
 * not start if a value is refused. The schedule outlasts the application and this annotation.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ScheduledMessage {
  /** The name of the schedule; empty for that of the queue. */
  String name() default "";

  /**
   * A cron expression with five fields, or six with the seconds first; {@code -} declares nothing.
   */
  String cron() default "";

  /** The time zone of the expression. */
  String zone() default "UTC";

  /** An interval instead of the expression, such as {@code 10m}; {@code -} declares nothing. */
  String every() default "";

  /** The content of each message, as JSON. */
  String message() default "{}";

  /** What becomes of times that were missed. */
  MissedTimes missed() default MissedTimes.ONCE;

  /** Whether a time is skipped while the latest message is still in the queue. */
  boolean skipWhileOpen() default false;

  /** Whether each run is a job, whose result is the method's return value. Requires 0.8 nodes. */
  boolean job() default false;

  /**
   * Makes each run a unique job with this name, so that it does not overlap one that is submitted
   * with the same name. Requires 0.11 nodes.
   */
  String uniqueName() default "";
}
