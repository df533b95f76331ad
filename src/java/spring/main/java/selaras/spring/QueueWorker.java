package selaras.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a method of a bean that handles the messages of a queue. Its first parameter has the type
 * of the messages, or is a {@link selaras.client.queue.ReceivedMessage} of this type:
 *
 * <pre>{@code
 * @QueueWorker(queue = "mails", threads = 4)
 * void send(Mail mail) { ... }
 * }</pre>
 *
 * <p>A message is acknowledged when the method returns, and delivered again later when it throws.
 * It can throw {@link selaras.client.queue.RejectException} to give up, or {@link
 * selaras.client.queue.RetryLaterException} to choose the delay. If it returns a future or a
 * reactive type, the end of that decides, and the message counts among the {@link #threads} until
 * then. When the application stops, running methods may end their work for {@code
 * selaras.workers.stop-timeout}, and are then interrupted.
 *
 * <p>If the message is a job, the return value is its result: of a future its value, and of a
 * reactive type its last element. A second parameter of the type {@link
 * selaras.client.job.RunningJob} reports progress, tells of a cancellation, and leads to joins:
 *
 * <pre>{@code
 * @QueueWorker(queue = "reports")
 * Report render(Month month, RunningJob job) { ... }
 * }</pre>
 */
@Documented
@Reflective(WorkerHints.class)
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface QueueWorker {
  /**
   * The name of the queue. It may contain placeholders like <code>${mails.queue}</code> and
   * expressions like <code>#{names.mails}</code>.
   */
  String queue();

  /**
   * A topic to which the queue is subscribed when the application starts; empty for none. The
   * application does not start if that fails. The subscription outlasts it, so that no message is
   * missed while it is down. The name may contain placeholders.
   */
  String topic() default "";

  /**
   * A selector of JMS for the messages of the {@link #topic} that the queue gets; empty for all.
   */
  String filter() default "";

  /**
   * The maximum number of messages that the method handles at the same time. If it is not set, that
   * is one, or the whole pool of {@code selaras.workers.max-concurrency}.
   */
  int threads() default Integer.MAX_VALUE;

  /** In a pool, a free slot goes to the highest priority that has a message; from 0 to 1,000. */
  int priority() default 0;

  /** In a pool, busy queues of equal priority get messages in this proportion; from 1 to 1,000. */
  int weight() default 1;

  /**
   * The number of attempts after which a message becomes a dead letter. This and the following
   * attributes change the queue's settings at startup, unless they are empty. They may contain
   * placeholders.
   */
  String maxDeliveries() default "";

  /** The delay before the first retry, such as {@code 30s}. */
  String retryDelay() default "";

  /** The whole number by which each further delay is multiplied. */
  String retryFactor() default "";

  /** The longest delay. With a {@link #retryDelay}, the default is five minutes or that delay. */
  String maxRetryDelay() default "";

  /** How long an attempt may run before it is interrupted and fails; {@code 0} for no limit. */
  String timeLimit() default "";
}
