package selaras.topic;

import java.time.Duration;
import java.util.Optional;
import selaras.queue.NewMessage;
import selaras.queue.QueueDefinition;
import selaras.queue.property.MessageProperty;
import selaras.selector.Selector;

/**
 * Decides what the queue of one subscription gets for each message. It must decide alike on every
 * node and at every attempt.
 */
@FunctionalInterface
public interface CopyRule {
  /**
   * Returns the copy, or empty if the queue gets none. Its delay counts from when the message was
   * published. Its deduplication id is ignored, since the topic has deduplicated.
   */
  Optional<NewMessage> copyOf(PublishedMessage published);

  /**
   * Returns the delay of a copy that has none of its own, given the current settings of its queue.
   */
  default Duration defaultDelay(QueueDefinition queue) {
    return Duration.ZERO;
  }

  /** Returns the random part of the id of a copy, from that of the published message. */
  default String randomOfCopy(String original) {
    return original;
  }

  /** Returns the queue that gets the copies while that of the subscription does not exist. */
  default Optional<String> fallbackQueue() {
    return Optional.empty();
  }

  /** Makes the rule of a subscription. It is asked once for each, and again after a change. */
  @FunctionalInterface
  interface Factory {
    /** Copies the messages unchanged that match the filter. */
    Factory BY_FILTER =
        (topic, subscription) -> {
          if (subscription.filter().isEmpty()) {
            return published -> Optional.of(published.copy());
          }
          Selector selector = Selector.of(subscription.filter());
          return published ->
              Optional.of(published.copy())
                  .filter(copy ->
                      selector.matches(
                          name -> MessageProperty.valueOf(copy.properties(), name),
                          copy.terms().priority()));
        };

    CopyRule ruleOf(String topic, SubscriptionDefinition subscription);
  }
}
