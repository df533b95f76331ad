package selaras.client.memory;

import java.util.List;
import java.util.Optional;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.subscription.InMemorySubscription;
import selaras.selector.Selector;

/**
 * What a consumer asks for.
 *
 * @param leaseMillis zero if the messages are removed at once
 * @param poll the id by which the consumer can return the messages untried
 * @param perKey how many messages of one key it takes from a queue that is ordered by key
 * @param backAfter the deliveries after which a message loses its place; zero for never
 */
record ConsumeRequest(
    int most,
    long leaseMillis,
    Optional<String> poll,
    Optional<Selector> selector,
    Optional<Consumer> consumer,
    int perKey,
    int backAfter) {
  static final int LARGEST_BATCH = InMemorySubscription.LARGEST_BATCH;
  static final long HALF_A_DAY = 43_200_000;

  /**
   * A consumer with a name.
   *
   * @param followsGroups whether it may hold several messages of a group
   * @param behind the id of the last message that it holds of each group
   */
  record Consumer(String name, boolean allowsTakeover, boolean followsGroups, List<String> behind) {
    static Optional<Consumer> of(CallArguments call) {
      List<String> behind = call.texts("behind");
      return call.optionalName("consumer")
          .map(it -> new Consumer(it, call.flag("takeover"), call.flag("follow_groups"), behind));
    }

    String program() {
      return name.split("/", 2)[0];
    }
  }

  static ConsumeRequest of(CallArguments call, QueueTerms terms) {
    boolean removesAtOnce = call.optionalName("ack").equals(Optional.of("auto"));
    return new ConsumeRequest(
        (int) call.number("max", 1, 1, LARGEST_BATCH),
        removesAtOnce ? 0 : lease(call, terms),
        call.optionalName("poll_id"),
        call.selector(),
        Consumer.of(call),
        (int) call.number("per_key", 1, 1, LARGEST_BATCH),
        (int) call.number("back_after", 0, 0, Integer.MAX_VALUE));
  }

  static long lease(CallArguments call, QueueTerms terms) {
    return call.number("visibility_ms", terms.leaseMillis(), 1, HALF_A_DAY);
  }

  ConsumeRequest atMost(int messages) {
    return new ConsumeRequest(messages, leaseMillis, poll, selector, consumer, perKey, backAfter);
  }

  boolean removesAtOnce() {
    return leaseMillis == 0;
  }

  boolean followsGroups() {
    return !removesAtOnce() && consumer.filter(Consumer::followsGroups).isPresent();
  }
}
