package selaras.topic;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import selaras.queue.discard.Discards;

/**
 * A topic at one moment.
 *
 * @param depth the number of messages that some subscription has not got yet
 * @param published the number of messages since the topic was created
 * @param subscriptions the subscriptions that have not ended, by the names of their queues
 * @param leaving the queues that are no longer subscribed, and do not take their last messages
 */
public record TopicStats(
    String topic,
    TopicDefinition definition,
    long depth,
    long published,
    List<Subscribed> subscriptions,
    List<Subscribed> leaving,
    Discards discards) {
  /**
   * Returns these statistics with only the subscriptions of some queues.
   *
   * @param shownAs returns the name under which a queue is shown, or empty to hide it
   */
  public TopicStats withQueues(Function<String, Optional<String>> shownAs) {
    Function<Subscribed, Stream<Subscribed>> shown =
        it -> shownAs.apply(it.definition().queue()).map(it::named).stream();
    return new TopicStats(
        topic,
        definition,
        depth,
        published,
        subscriptions.stream().flatMap(shown).toList(),
        leaving.stream().flatMap(shown).toList(),
        discards);
  }

  /**
   * A subscription, and how far it is behind.
   *
   * @param backlog the number of messages that wait for it, including those that it will filter out
   * @param oldestAgeMs the time since the first of these was published
   */
  public record Subscribed(
      SubscriptionDefinition definition, SubscriptionState state, long backlog, long oldestAgeMs) {
    private Subscribed named(String queue) {
      return new Subscribed(
          new SubscriptionDefinition(queue, definition.filter(), definition.attributes()),
          state,
          backlog,
          oldestAgeMs);
    }

    /** Returns this subscription with the backlog of an earlier one of its queue. */
    public Subscribed behind(Subscribed earlier) {
      return new Subscribed(
          definition,
          earlier.state == SubscriptionState.OK ? state : earlier.state,
          backlog + earlier.backlog,
          Math.max(oldestAgeMs, earlier.oldestAgeMs));
    }
  }
}
