package selaras.client.queue;

import java.util.Map;
import java.util.Optional;

/**
 * Carries context, such as a tenant, from the sender of a message or job to its handler. The
 * context travels in ordinary properties, so anyone who may send to the queue can forge it.
 * Implementations must be thread-safe.
 */
public interface MessageInterceptor {
  /**
   * Returns properties to add to a message. Runs on the sending thread, even if a transaction or
   * the outbox sends the message later. Null values are skipped, and properties that the sender has
   * set itself take precedence. An exception fails the send.
   *
   * @param destination the name of the queue or topic
   */
  default Map<String, ?> onSend(String destination) {
    return Map.of();
  }

  /**
   * Wraps each attempt of a handler, on the handler's thread. It must either call {@link
   * Delivery#proceed} or throw, which has the same effect as an exception from the handler. Threads
   * are reused, so clear thread-local state in a {@code finally} block.
   */
  default void around(Delivery delivery) throws Exception {
    delivery.proceed();
  }

  /** One attempt to handle a message. */
  interface Delivery {
    /** Returns the queue that the message came from. */
    String queue();

    /** Returns the ID of the message. */
    String id();

    /** Returns the ID of the job, or empty for a plain message. */
    Optional<String> jobId();

    /** Returns how often the message has been delivered, including this time. */
    int deliveries();

    /** Returns all properties of the message. */
    Map<String, Object> properties();

    /**
     * Runs the remaining interceptors and the handler. If they throw, the attempt fails even if the
     * caller catches the exception.
     *
     * @throws IllegalStateException if called twice, on another thread, or outside {@link
     *     MessageInterceptor#around}
     */
    void proceed() throws Exception;
  }
}
