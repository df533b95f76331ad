package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.access.Owner;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageId;
import selaras.queue.MessageTerms;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;
import selaras.queue.property.MessageProperty;
import selaras.selector.Selector;

/** The groups of JMS in a queue that is not ordered by key. */
final class GroupsIT extends QueueOnOneNode {
  @BeforeEach
  void twoGroups() {
    queues.define(
        orders,
        new QueuePolicy(RetryPolicy.fixed(Duration.ofHours(1)), true, false, 0, PacePolicy.FREE));
    queues.produce(orders, RedisQueues.ofGroup("1", "a"));
    queues.produce(orders, RedisQueues.ofGroup("2", "a"));
    queues.produce(orders, RedisQueues.ofGroup("3", "b"));
    queues.produce(orders, RedisQueues.ofGroup("4", "a"));
  }

  private List<Delivery> follow(String consumer, int max, Delivery... held) {
    return queues.queue.consume(orders, command(consumer, max, held));
  }

  private List<Delivery> select(String selector, Delivery... held) {
    return queues.queue.consume(
        orders, command("p/1", 1, held).selecting(Optional.of(Selector.of(selector))));
  }

  private static Consume command(String consumer, int max, Delivery... held) {
    List<MessageId> behind = Stream.of(held).map(it -> it.receipt().messageId()).toList();
    var named = new Consume.Named(ConsumerName.of(Owner.NOBODY, consumer, true), true, behind);
    return new Consume(max, Optional.empty(), false, Optional.empty())
        .by(Consume.Caller.of(Owner.NOBODY, Optional.empty(), Optional.of(named)));
  }

  @Test
  void groups_areHandledOneAfterTheOther_butPlainKeysAreNot() {
    queues.produce(orders, RedisQueues.message("5", "c"));
    queues.produce(orders, RedisQueues.message("6", "c"));

    assertThat(queues.takeBodies(orders)).containsExactly("1", "3", "5", "6");
  }

  @Test
  void serialConsumer_getsAllInTheOrderOfTheQueue() {
    assertThat(RedisQueues.bodies(follow("p/1", 10))).containsExactly("1", "2", "3", "4");
  }

  @Test
  void onlyTheHolderOfAGroup_getsItsNextMessages() {
    Delivery held = follow("p/1", 1).get(0);

    assertThat(RedisQueues.bodies(follow("p/2", 10, held))).containsExactly("3");
    assertThat(RedisQueues.bodies(follow("p/1", 10, held))).containsExactly("2", "4");
  }

  @Test
  void selector_getsWhatAnotherConsumerHasMadeWait_onlyWhileNoOtherHoldsTheGroup() {
    queues.produce(
        orders, RedisQueues.ofGroup("5", "a").withTerms(MessageTerms.of(3, Duration.ZERO)));
    Delivery first = follow("p/1", 1).get(0);
    assertThat(queues.takeBodies(orders)).containsExactly("3");

    assertThat(select("JMSPriority = 3")).isEmpty();
    Delivery second = select("JMSXGroupID = 'a'", first).get(0);
    assertThat(second.message().body()).isEqualTo("2");
    queues.ack(orders, first);
    queues.ack(orders, second);

    Delivery overtaking = select("JMSPriority = 3").get(0);
    assertThat(overtaking.message().body()).isEqualTo("5");
    assertThat(queues.takeBodies(orders)).isEmpty();
    queues.ack(orders, overtaking);
    assertThat(queues.takeBodies(orders)).containsExactly("4");
  }

  @Test
  void severalOfAGroupFail_theyComeAgainInTheirOrder() {
    List<Delivery> all = follow("p/1", 10);
    queues.nack(orders, all.get(3), Duration.ZERO);
    queues.fail(orders, all.get(0));
    queues.nack(orders, all.get(1), Duration.ZERO);
    queues.fail(orders, all.get(2));
    assertThat(follow("p/1", 10)).isEmpty();

    queues.shortenDelays(orders, Duration.ofHours(1));

    assertThat(RedisQueues.bodies(follow("p/1", 10))).containsExactly("1", "2", "3", "4");
  }

  @Test
  void definitionOfAnEarlierRelease_ordersNoGroups() {
    queues.define("old", RedisQueues.DEFAULTS);
    queues.produce("old", RedisQueues.ofGroup("1", "a"));
    queues.produce("old", RedisQueues.ofGroup("2", "a"));

    assertThat(queues.takeBodies("old")).containsExactly("1", "2");
  }

  @Test
  void groupThatNobodyHasBegun_isReadyForSelectorsAndBrowsers() {
    var properties = new HashMap<>(RedisQueues.ofGroup("5", "a").properties());
    properties.put("kind", MessageProperty.string("reply"));
    queues.produce(orders, RedisQueues.message("5", "a").withProperties(properties));

    assertThat(queues.admin.stats(orders).depth()).isEqualTo(5);
    assertThat(RedisQueues.bodies(select("kind = 'reply'"))).containsExactly("5");
  }

  @Test
  void selectorOfAGroup_readsAllOfItInOneTransaction_alsoAfterARollback() {
    for (int round = 0; round < 2; round++) {
      List<Delivery> held = new ArrayList<>(select("JMSXGroupID = 'a'"));
      held.addAll(select("JMSXGroupID = 'a'", held.getLast()));
      held.addAll(select("JMSXGroupID = 'a'", held.getLast()));

      assertThat(RedisQueues.bodies(held)).containsExactly("1", "2", "4");
      held.forEach(delivery -> queues.nack(orders, delivery, Duration.ZERO));
    }
    assertThat(RedisQueues.bodies(follow("p/2", 10))).containsExactly("1", "2", "3", "4");
  }

  /** Consumers of both kinds take, acknowledge and fail messages at random. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void anyMixOfConsumers_handlesEachGroupInOrder(int seed) {
    Random random = new Random(seed);
    IntStream.rangeClosed(5, 40)
        .forEach(i -> queues.produce(orders, RedisQueues.ofGroup("" + i, "g" + random.nextInt(3))));
    Map<String, List<Integer>> handled = new HashMap<>();
    List<List<Delivery>> held = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

    for (int steps = 0; queues.admin.stats(orders).acknowledged() < 40; steps++) {
      assertThat(steps).as("steps without an end").isLessThan(5_000);
      int consumer = random.nextInt(held.size());
      List<Delivery> its = held.get(consumer);
      if (random.nextBoolean()) {
        int max = 1 + random.nextInt(4);
        Map<Optional<String>, Delivery> last = new HashMap<>();
        its.forEach(delivery -> last.put(delivery.message().key(), delivery));
        its.addAll(
            consumer == 0
                ? queues.consume(orders, max, Duration.ofHours(1))
                : follow("p/" + consumer, max, last.values().toArray(Delivery[]::new)));
      } else if (random.nextInt(5) == 0) {
        its.forEach(it ->
            queues.queue.settle(
                orders, new LeaseCommand.Excuse(it.receipt().toString(), "", Optional.empty())));
        its.clear();
      } else if (!its.isEmpty()) {
        Delivery next = its.removeFirst();
        handled
            .computeIfAbsent(next.message().key().orElseThrow(), any -> new ArrayList<>())
            .add(Integer.valueOf(next.message().body()));
        queues.ack(orders, next);
      }
    }

    assertThat(handled.values())
        .allSatisfy(group -> assertThat(group).isSorted().doesNotHaveDuplicates());
    Set<String> left = queues.store.call(redis -> redis.keys("*{" + orders + "/0}:*"));
    assertThat(left).noneMatch(key -> key.matches(".*:(tails|next|follows)"));
  }
}
