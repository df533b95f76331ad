package selaras.topic;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import selaras.access.Owner;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.store.outage.Gaps;

/**
 * The topics and their subscriptions. A message reaches each queue once that was subscribed when it
 * was published, and no other. That also holds if the subscription is changed or ended, or the
 * topic deleted, before the message has arrived.
 *
 * <p>Thread-safe. All calls but {@link #publish} block. They throw {@link
 * selaras.store.StoreUnavailableException} if the store fails. A call that is not possible for a
 * temporary queue or topic throws {@link selaras.temporary.TemporaryRefusedException}.
 */
public interface Topics {
  /**
   * Publishes messages, with the request id, deduplication ids, delays and fence of a queue. It
   * does not create the topic. Without subscriptions it succeeds and stores nothing.
   */
  CompletableFuture<List<ProduceOutcome>> publish(String topic, Produce command);

  /**
   * Creates a topic or changes its settings, atomically.
   *
   * @param change returns the new definition for the present one, which is empty for a new topic;
   *     it may be called several times, and may throw to refuse the change
   */
  TopicChange<TopicDefinition> define(
      Owner creator, String topic, Function<Optional<TopicDefinition>, TopicDefinition> change);

  Optional<TopicDefinition> definition(String topic);

  /** Deletes a topic and ends its subscriptions. Returns false if there was no such topic. */
  boolean delete(String topic);

  /**
   * Subscribes a queue or changes its subscription, atomically. Creates the topic if it does not
   * exist. While the queue does not exist, its copies are dropped.
   *
   * @param createsQueue whether the queue is created if it does not exist
   * @param change as for {@link #define}; the definition must have this queue
   */
  TopicChange<SubscriptionDefinition> subscribe(
      Owner creator,
      String topic,
      String queue,
      boolean createsQueue,
      Function<Optional<SubscriptionDefinition>, SubscriptionDefinition> change);

  Optional<SubscriptionDefinition> subscription(String topic, String queue);

  /**
   * Ends a subscription. The queue still gets the messages that were published before, and may
   * exceed its maximum depth by that of the topic for them. Returns false if it was not subscribed.
   */
  boolean unsubscribe(String topic, String queue);

  /**
   * Ends a subscription and discards its backlog, even if it has ended before. Returns false if
   * there was neither.
   */
  boolean evict(String topic, String queue);

  /**
   * Waits until a subscribed queue has its copies of all that was published before this call.
   * Returns false if the time is over before that, or the queue does not take them.
   */
  boolean awaitCopies(String topic, String queue, Duration atMost);

  Optional<TopicStats> stats(String topic);

  /** Does the same for many topics in few round trips, and leaves out those that do not exist. */
  List<TopicStats> stats(List<String> topics, Gaps gaps);

  /** Returns the topics whose names follow the given one, in order, at most {@code max}. */
  default List<TopicStats> list(String after, int max) {
    return list(after, max, Gaps.REFUSED);
  }

  /** Does the same, and notes a topic that is left out under the name of its hidden queue. */
  List<TopicStats> list(String after, int max, Gaps gaps);
}
