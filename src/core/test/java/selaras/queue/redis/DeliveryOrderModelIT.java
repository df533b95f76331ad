package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.selector.Selector;

/**
 * Makes random calls with priorities, times to live, delays, keys and selectors at two nodes, and
 * compares each result with a list.
 */
class DeliveryOrderModelIT extends QueueOnOneNode {
  private static final int STEPS = 400;
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final List<String> COLORS = List.of("red", "green", "blue");
  private static final Map<String, Predicate<Held>> SELECTORS =
      new TreeMap<>(
          Map.of(
              "", any -> true,
              "color = 'red'", it -> it.color.equals("red"),
              "color <> 'red' AND JMSPriority < 5",
                  it -> !it.color.equals("red") && it.priority < 5,
              "JMSPriority >= 4", it -> it.priority >= 4));

  /** A message of the model. */
  private static final class Held {
    String body;
    String key;
    String color;
    int priority;
    Delivery lease;
  }

  private final List<Held> model = new ArrayList<>();
  private Random random;
  private boolean isByKey;
  private int expired;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("selaras.order.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomCalls_deliverAsTheModel(int seed) throws InterruptedException {
    random = new Random(seed);
    isByKey = seed % 2 == 1;
    queues.define(orders, Sent.roomy(1, isByKey ? Ordering.KEY : Ordering.FIFO));
    try (RedisQueues other = new RedisQueues(redis.uri())) {
      for (int step = 0; step < STEPS; step++) {
        RedisQueues node = random.nextBoolean() ? queues : other;
        switch (random.nextInt(10)) {
          case 0, 1, 2, 3 -> produce(node, "" + step);
          case 4, 5 -> consume(node);
          case 6, 7, 8 -> settle(node);
          default -> browse(node);
        }
      }
    }
    sweep();
    var stats = queues.admin.stats(orders);
    assertThat(stats.expired()).isEqualTo(expired);
    assertThat(stats.depth()).isEqualTo(ready("").size());
    assertThat(stats.depth() + stats.waiting() + stats.inFlight()).isEqualTo(model.size());
  }

  private void sweep() {
    queues.work.giveBack(new Partition(orders, 0));
  }

  private void produce(RedisQueues node, String body) throws InterruptedException {
    Held held = new Held();
    held.body = body;
    held.key = random.nextInt(3) == 0 ? "" : "k" + random.nextInt(8);
    held.color = COLORS.get(random.nextInt(COLORS.size()));
    held.priority = random.nextBoolean() ? 4 : random.nextInt(10);
    int life = random.nextInt(8);
    Duration timeToLive = life == 0 ? MOMENT : life < 3 ? Sent.HOUR : Duration.ZERO;
    NewMessage message =
        Sent.colored(body, held.key, held.color)
            .withTerms(MessageTerms.of(held.priority, timeToLive));
    boolean isDelayed = random.nextInt(8) == 0;
    node.produce(orders, isDelayed ? Sent.delayed(message, MOMENT) : message);
    if (isDelayed || life == 0) {
      letAMomentPass();
    }
    if (life > 0) {
      model.add(held);
      return;
    }
    expired++;
    if (isByKey || random.nextBoolean()) {
      sweep(); // until then an expired message holds up its key
    }
  }

  private static void letAMomentPass() throws InterruptedException {
    Thread.sleep(MOMENT.plusMillis(2));
  }

  private List<Held> ready(String selector) {
    Set<String> keys = new HashSet<>();
    return model.stream()
        .filter(it -> !isByKey || it.key.isEmpty() || keys.add(it.key))
        .filter(it -> it.lease == null)
        .filter(SELECTORS.get(selector))
        .sorted(Comparator.comparingInt(it -> -it.priority))
        .toList();
  }

  private String anySelector() {
    return List.copyOf(SELECTORS.keySet()).get(random.nextInt(SELECTORS.size()));
  }

  private void consume(RedisQueues node) {
    String selector = anySelector();
    int max = 1 + random.nextInt(4);
    List<Held> expected = ready(selector).stream().limit(max).toList();
    // a new long selector begins with what the node knows from earlier ones
    boolean isNew = !selector.isEmpty() && random.nextBoolean();
    String padding = isNew ? " ".repeat(Selector.MAX_FILTER_CHARS + random.nextInt(1_000)) : "";
    List<Delivery> got = node.queue.consume(orders, Sent.selecting(max, selector + padding));
    // a selector may get less than it could, but never nothing
    int count = selector.isEmpty() ? max : Math.max(1, got.size());
    assertThat(RedisQueues.bodies(got))
        .as(selector)
        .isEqualTo(expected.stream().limit(count).map(it -> it.body).toList());
    for (int i = 0; i < got.size(); i++) {
      assertThat(got.get(i).message().terms().priority()).isEqualTo(expected.get(i).priority);
      expected.get(i).lease = got.get(i);
    }
  }

  private void settle(RedisQueues node) throws InterruptedException {
    List<Held> leased = model.stream().filter(it -> it.lease != null).toList();
    if (leased.isEmpty()) {
      return;
    }
    Held held = leased.get(random.nextInt(leased.size()));
    switch (random.nextInt(7)) {
      case 0 -> node.nack(orders, held.lease, Duration.ZERO);
      case 1 -> node.nack(orders, held.lease, MOMENT);
      case 2 -> node.extend(orders, held.lease, MOMENT);
      case 3 ->
          node.queue.settle(
              orders, new LeaseCommand.HandBack(held.lease.receipt().toString(), Optional.empty()));
      default -> {
        node.ack(orders, held.lease);
        model.remove(held);
        return;
      }
    }
    held.lease = null;
    letAMomentPass();
  }

  private void browse(RedisQueues node) {
    String selector = anySelector();
    assertThat(Sent.browse(node, orders, 1 + random.nextInt(20), selector))
        .as(selector)
        .isEqualTo(ready(selector).stream().map(it -> it.body).toList());
  }
}
