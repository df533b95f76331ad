package selaras.queue;

import java.util.List;
import selaras.queue.policy.TimeLimit;
import selaras.queue.property.MessageProperty;

/**
 * A message handed to a consumer.
 *
 * @param message the message as it was produced
 * @param receipt the proof of this delivery, with which the consumer settles the message; of no use
 *     if the message was consumed with {@code autoAck}
 * @param producedMillis when the message was produced, in milliseconds since 1970 by the clock of
 *     the store
 * @param firstMillis when it was delivered for the first time
 * @param isLast whether the queue is known to have had no other ready message then, for any
 *     consumer
 * @param timeLimit how long its handler may run
 * @param checkpoint what an earlier attempt of this job has saved, as JSON, or empty
 * @param position how many deliveries the queue has made, including this one. It shows the order of
 *     concurrent calls. Only the last message of a call can have one; it is 0 otherwise
 */
public record Delivery(
    Message message,
    Receipt receipt,
    long producedMillis,
    long firstMillis,
    boolean isLast,
    TimeLimit timeLimit,
    String checkpoint,
    long position) {
  public Delivery(Message message, Receipt receipt, long producedMillis, long firstMillis) {
    this(message, receipt, producedMillis, firstMillis, false, TimeLimit.NONE, "", 0);
  }

  /** Returns the last delivery of a call, with what that call has found out about the queue. */
  public Delivery endingCall(boolean leftNothing, long at) {
    return new Delivery(
        message, receipt, producedMillis, firstMillis, leftNothing, timeLimit, checkpoint, at);
  }

  public Delivery limitedBy(TimeLimit limit) {
    return limit.isSet()
        ? new Delivery(
            message, receipt, producedMillis, firstMillis, isLast, limit, checkpoint, position)
        : this;
  }

  public Delivery withCheckpoint(String json) {
    return json.isEmpty()
        ? this
        : new Delivery(
            message, receipt, producedMillis, firstMillis, isLast, timeLimit, json, position);
  }

  /** Returns how often the message has been delivered, including this delivery. */
  public int deliveries() {
    return receipt.delivery();
  }

  /** Returns the total length of the message bodies and their properties, in characters. */
  public static long chars(List<Delivery> deliveries) {
    return deliveries.stream()
        .map(Delivery::message)
        .mapToLong(it -> (long) it.content().length() + MessageProperty.chars(it.properties()))
        .sum();
  }

  /** Compares only what was delivered, since the store forgets the times with the message. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Delivery it && message.equals(it.message) && receipt.equals(it.receipt);
  }

  @Override
  public int hashCode() {
    return receipt.hashCode();
  }
}
