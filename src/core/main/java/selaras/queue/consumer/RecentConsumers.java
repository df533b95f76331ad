package selaras.queue.consumer;

import java.time.Duration;
import java.util.List;
import selaras.queue.policy.ConsumerName;

/**
 * Who has asked a queue for messages lately, at any node. This is for people who look for a missing
 * or an unexpected consumer; no delivery depends on it. Thread-safe.
 */
public interface RecentConsumers {
  /**
   * A caller that consumes. Several processes with the same values count as one.
   *
   * @param principal empty if the caller has no token
   * @param protocol {@code poll}, {@code subscribe} or {@code sqs}
   * @param name the name of its program, or an empty text
   * @param mark the mark with which the receipts of that program begin, or an empty text
   */
  record Identity(String principal, String address, String protocol, String name, String mark) {
    /** Returns the same caller with the name of one of its consumers. */
    public Identity named(ConsumerName consumer) {
      return new Identity(principal, address, protocol, consumer.label(), consumer.programMark());
    }
  }

  /** A consumer, and the time since it was last noted. */
  record Sighting(Identity consumer, Duration ago) {}

  /** Notes a consumer. Never blocks and never fails, and is cheap if it was noted just before. */
  void note(String queue, Identity consumer);

  /** Returns the consumers of the last five minutes, the latest first. */
  List<Sighting> of(String queue);
}
