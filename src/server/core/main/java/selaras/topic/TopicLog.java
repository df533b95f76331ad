package selaras.topic;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import selaras.queue.TopicCopy;

/**
 * The steps of forwarding. Each is atomic, and may be repeated by any node at any later time. All
 * block, and throw if the store fails.
 */
public interface TopicLog {
  /**
   * How far a subscription has got.
   *
   * @param passed the last message that it has stored or filtered out; empty for no new one
   * @param state unless it is OK, no messages are read for the subscription in this step
   * @param discarded how many of the passed messages were not copied, because the queue is missing
   */
  record Progress(
      String subscriptionId,
      Optional<PublishedMessage> passed,
      SubscriptionState state,
      int discarded) {
    public Progress(
        String subscriptionId, Optional<PublishedMessage> passed, SubscriptionState state) {
      this(subscriptionId, passed, state, 0);
    }
  }

  /**
   * The next messages of a subscription, at least one.
   *
   * @param overflow by how many messages its queue may exceed its maximum depth. It is zero unless
   *     the queue is no longer subscribed, and then the maximum depth of the topic
   * @param isLast whether the topic has no later message
   */
  record Pending(
      String subscriptionId, int overflow, List<PublishedMessage> messages, boolean isLast) {}

  /**
   * Copies for one queue.
   *
   * @param subscriber the queue of the subscription, which is the target unless that is a fallback
   */
  record Shipment(
      String subscriber,
      String target,
      List<TopicCopy> copies,
      int overflow,
      boolean dropsOldest) {}

  /**
   * Where a subscription is.
   *
   * @param passed the number of the last message that it has passed
   * @param last the number of the last message that it gets
   */
  record Position(String subscriptionId, long passed, long last) {
    boolean hasAhead(long number) {
      return passed < number && number <= last;
    }
  }

  /** The positions of all subscriptions, and some messages of the topic, at one moment. */
  record Excerpt(List<Position> positions, List<PublishedMessage> messages) {}

  /** Returns a view whose steps may wait briefly, to share a round trip with a publisher. */
  default TopicLog unhurried() {
    return this;
  }

  /** Returns the names of all topics, including deleted ones that still have messages. */
  Set<String> names();

  /**
   * Records progress, removes the messages that all subscriptions have passed, and returns the next
   * ones. If there are none, the next message causes a notification.
   */
  List<Pending> advance(String topic, Collection<Progress> progress);

  /**
   * Removes messages that no subscription wants, and reads others.
   *
   * @param after the sequence after which messages are read; empty to read none
   */
  Excerpt sift(String topic, List<PublishedMessage> unwanted, Optional<String> after);

  /** Returns a subscription, or empty if it has ended and passed its last message. */
  Optional<SubscriptionDefinition> subscriptionById(String topic, String id);

  /**
   * Stores copies in queues, except those that they have got before. The shipments share round
   * trips, but each is a step of its own, and reports its failure by its future.
   *
   * @return for each, how many of the first copies the queue has now; empty if it does not exist
   */
  List<CompletableFuture<OptionalInt>> store(String topic, List<Shipment> shipments);
}
