package selaras.client.messaging;

import java.time.Duration;
import java.util.Optional;
import selaras.client.http.Answer;

/**
 * Receives the messages of a {@link ConsumeLoop}: the handlers of a worker, the instances of a
 * message-driven bean, or a consumer of Jakarta Messaging. The loop calls one method at a time. The
 * recipient calls {@link ConsumeLoop#wake} when it may have more room than before.
 */
public interface Recipient {
  /**
   * Returns how many messages the loop may request now. It must not block, and the room must still
   * be there when the messages arrive.
   *
   * @param unsettled the number of messages that were started and are not settled yet
   * @throws RuntimeException if the recipient cannot work now; the loop asks again after a pause
   */
  int room(int unsettled);

  /**
   * Returns whether the credit of the next poll may stand after its first messages. The rest may
   * then arrive when the recipient has less room than it had.
   */
  default boolean letsCreditStand() {
    return false;
  }

  /** Is asked instead of {@link #room} while such messages wait. With 0, they go on waiting. */
  default int roomForArrivals(int unsettled) {
    return Math.max(1, room(unsettled));
  }

  /** Returns when somebody needs the response to the next poll, or empty if there is no hurry. */
  default Optional<Duration> timeLeft() {
    return Optional.empty();
  }

  /** Returns whether it handles its messages one after the other, although it holds several. */
  default boolean isSerial() {
    return false;
  }

  /** Returns whether the messages of other queues have all the threads that it shares. */
  default boolean isBusyElsewhere() {
    return false;
  }

  /** Returns whether its methods may block or run code of the application after a delivery. */
  default boolean mayBlock() {
    return true;
  }

  /**
   * Passes a message to a thread, which calls {@link Handover#run}.
   *
   * @throws Exception if there is no thread; the loop returns the message to the queue
   */
  void start(Handover handover) throws Exception;

  /**
   * Is told that a poll has ended, after its messages were started.
   *
   * @param answer the response, which may be a refusal; null if there is none
   * @param failure why there is no response, or null
   */
  default void polled(Answer answer, Throwable failure) {}
}
