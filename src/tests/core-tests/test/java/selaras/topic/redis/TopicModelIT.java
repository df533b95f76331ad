package selaras.topic.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.redis.TopicNode.TOPIC;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.queue.NewMessage;
import selaras.queue.ProduceOutcome;
import selaras.queue.property.MessageProperty;
import selaras.queue.redis.TopicNode;
import selaras.store.redis.ClusterSettings;
import selaras.store.redis.RedisSettings;
import selaras.testing.Seeds;
import selaras.testing.neighbour.RealRedis;
import selaras.testing.neighbour.RedisCluster;
import selaras.topic.TopicChange;

/**
 * Compares topics with a model, under random calls and with forwarders that die at random steps and
 * wake up much later.
 */
final class TopicModelIT {

  private static final int STEPS = 400;
  private static final List<String> QUEUES = List.of("billing", "export", "audit");
  private static final List<String> COLOURS = List.of("", "red", "green");

  @Test
  @Tag("smoke")
  void oneRedis_eachQueueGetsItsMessagesOnceAndInTheOrderOfTheirKey() {
    try (RealRedis redis = RealRedis.inMemory()) {
      runAll(new RedisSettings(redis.uri(), Duration.ofSeconds(10), 4));
    }
  }

  @Test
  void redisCluster_eachQueueGetsItsMessagesOnceAndInTheOrderOfTheirKey() {
    try (RedisCluster cluster = new RedisCluster()) {
      runAll(ClusterSettings.of(cluster));
    }
  }

  private static void runAll(RedisSettings settings) {
    try (TopicNode node = new TopicNode(settings)) {
      for (int i = 0; i < QUEUES.size(); i++) {
        node.defineQueue(QUEUES.get(i), 1 + 2 * i, 4);
      }
      Seeds.fixedAndFresh(1, 1).forEach(seed -> new Run(node, seed).run());
    }
  }

  private static final class Run {
    private final TopicNode node;
    private final Random random;
    private final InterruptedLog log;

    /** The colour that each subscribed queue wants, or the empty text for all. */
    private final Map<String, String> subscribed = new HashMap<>();

    /** The bodies by queue and key. */
    private final Map<String, List<String>> expected = new HashMap<>();

    private final Map<String, List<String>> received = new HashMap<>();

    Run(TopicNode node, long seed) {
      this.node = node;
      this.random = new Random(seed);
      this.log = new InterruptedLog(node.log);
    }

    void run() {
      for (int step = 0; step < STEPS; step++) {
        String queue = oneOf(QUEUES);
        switch (random.nextInt(20)) {
          case 0, 1 -> subscribe(queue, oneOf(COLOURS));
          case 2 ->
              assertThat(node.topics.unsubscribe(TOPIC, queue))
                  .isEqualTo(subscribed.remove(queue) != null);
          case 3, 4, 5 -> log.run(node.forwarder(log), random.nextInt(6));
          case 6, 7 -> runALateStep();
          case 8 -> consume(queue);
          default -> publish(step);
        }
        if (random.nextInt(150) == 0) {
          deleteTopic();
        }
      }
      deleteTopic();
      node.forward();
      log.lateSteps.forEach(Runnable::run);
      QUEUES.forEach(this::consume);
      // a queue that has left may exceed its depth by only one full topic, and the rest has waited
      node.forward();
      QUEUES.forEach(this::consume);
      assertThat(received).isNotEmpty().isEqualTo(expected);
      assertThat(node.log.names()).isEmpty();
    }

    private <T> T oneOf(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    private void deleteTopic() {
      node.topics.delete(TOPIC);
      subscribed.clear();
    }

    private void subscribe(String queue, String colour) {
      var change = node.subscribe(queue, colour.isEmpty() ? "" : "colour = '" + colour + "'");
      if (change instanceof TopicChange.Done) {
        subscribed.put(queue, colour);
      }
    }

    private void runALateStep() {
      if (!log.lateSteps.isEmpty()) {
        oneOf(log.lateSteps).run();
      }
    }

    private void publish(int number) {
      String key = "k" + random.nextInt(5);
      String colour = oneOf(COLOURS);
      NewMessage message =
          new NewMessage("" + number, Optional.of(key), Duration.ZERO, Optional.empty())
              .withProperties(Map.of("colour", MessageProperty.string(colour)));
      if (node.publish(message) instanceof ProduceOutcome.Produced) {
        subscribed.forEach((queue, wanted) -> {
          if (wanted.isEmpty() || wanted.equals(colour)) {
            add(expected, queue, key, message.body());
          }
        });
      }
    }

    private void consume(String queue) {
      node.drain(queue).forEach(it -> add(received, queue, it.key().orElseThrow(), it.body()));
    }

    private static void add(Map<String, List<String>> all, String queue, String key, String body) {
      all.computeIfAbsent(queue + " " + key, any -> new ArrayList<>()).add(body);
    }
  }
}
