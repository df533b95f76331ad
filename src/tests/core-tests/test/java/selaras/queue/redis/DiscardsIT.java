package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.discard.DiscardCause.DROPPED;
import static selaras.queue.discard.DiscardCause.NO_QUEUE;
import static selaras.queue.discard.DiscardCause.NO_SUBSCRIPTION;
import static selaras.queue.discard.DiscardCause.RETENTION;
import static selaras.queue.discard.DiscardCause.TTL;
import static selaras.queue.redis.TopicNode.TOPIC;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.discard.DiscardCause;
import selaras.queue.discard.Discards;
import selaras.queue.policy.JobPolicy;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;
import selaras.queue.policy.TimeLimit;
import selaras.store.redis.RedisSettings;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicDefinition;

/** Each way in which a message leaves unhandled is counted under its cause, and no other is. */
class DiscardsIT {
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final RealRedis redis = RealRedis.inMemory();
  private final RedisQueues queues = new RedisQueues(redis.uri());
  private final TopicNode node =
      new TopicNode(new RedisSettings(redis.uri(), Duration.ofSeconds(10), 4));

  @AfterEach
  void close() {
    node.close();
    queues.close();
    redis.close();
  }

  @Test
  void expiredMessages_count_unlessTheyAreKept() {
    queues.define("ttl", expiring(Duration.ZERO, false));
    queues.define("retention", expiring(MOMENT, false));
    queues.define("kept", expiring(Duration.ZERO, true));

    for (int i = 1; i <= 2; i++) {
      expire("ttl", MOMENT, i);
      expire("retention", Duration.ZERO, i);
      expire("kept", MOMENT, i);
    }

    assertThat(ofQueue("ttl")).isEqualTo(Map.of(TTL, 2L));
    assertThat(ofQueue("retention")).isEqualTo(Map.of(RETENTION, 2L));
    assertThat(ofQueue("kept")).isEmpty();
    queues.delete("ttl");
    queues.produce("ttl", "1");
    assertThat(ofQueue("ttl")).isEmpty();
  }

  @Test
  void droppedCopies_countInTheirQueue() {
    node.defineQueue("prices", 1, 2);
    var dropping = new SubscriptionDefinition("prices", "").droppingOldest(true);
    node.topics.subscribe(Owner.NOBODY, TOPIC, "prices", true, any -> dropping);

    publishAndForward(5);

    assertThat(ofQueue("prices")).isEqualTo(Map.of(DROPPED, 3L));
    assertThat(ofTopic()).isEmpty();
  }

  @Test
  void topic_countsMessagesWithoutSubscriptionOrQueue_butNotFilteredOnes() {
    node.topics.define(Owner.NOBODY, TOPIC, any -> TopicDefinition.DEFAULT);
    publishAndForward(2);
    node.subscribe("choosy", "color = 'red'");
    publishAndForward(1);
    assertThat(ofTopic()).isEqualTo(Map.of(NO_SUBSCRIPTION, 2L));

    node.subscribe("billing", "");
    node.catalog.delete("billing", Optional.empty());
    publishAndForward(3);
    node.publish(TopicNode.message("after the subscriber has left"));
    node.topics.unsubscribe(TOPIC, "billing");
    node.forward();

    assertThat(ofTopic()).isEqualTo(Map.of(NO_SUBSCRIPTION, 2L, NO_QUEUE, 3L));
  }

  private static QueueDefinition expiring(Duration retention, boolean keepsExpired) {
    var policy =
        new QueuePolicy(
            RetryPolicy.DEFAULT,
            false,
            false,
            0,
            PacePolicy.FREE,
            JobPolicy.DEFAULT,
            TimeLimit.NONE,
            keepsExpired);
    return new QueueDefinition(
        1,
        Ordering.FIFO,
        5,
        Sent.HOUR,
        100,
        100,
        2_000,
        Sent.HOUR,
        retention,
        Optional.empty(),
        Map.of(),
        policy);
  }

  private void expire(String queue, Duration timeToLive, long total) {
    queues.produce(queue, Sent.with("1", "", 4, timeToLive));
    Eventually.holds(
        "it has expired",
        () -> {
          queues.work.sweep(new Partition(queue, 0));
          return queues.admin.stats(queue).expired() == total;
        });
  }

  private void publishAndForward(int count) {
    IntStream.range(0, count).forEach(it -> node.publish(TopicNode.message(it)));
    node.forward();
  }

  private Map<DiscardCause, Long> ofQueue(String queue) {
    return recentCounts(queues.admin.stats(queue).discards());
  }

  private Map<DiscardCause, Long> ofTopic() {
    return recentCounts(node.topics.stats(TOPIC).orElseThrow().discards());
  }

  private static Map<DiscardCause, Long> recentCounts(Discards discards) {
    Map<DiscardCause, Long> counts = new TreeMap<>();
    discards.recent().byCause().forEach((cause, it) -> counts.put(cause, it.count()));
    return counts;
  }
}
