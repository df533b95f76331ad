package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import selaras.access.Owner;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageId;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.QueueStats;
import selaras.queue.pace.CancelOutcome;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.Rate;
import selaras.testing.Pause;

/**
 * Makes random calls at two nodes to a queue with rates, limits and turns of keys, pauses, holds,
 * names and cancellations, and compares each result with a list. The rates are so slow that they
 * are budgets, which keeps the clock out of the model.
 */
class PaceModelIT extends QueueOnOneNode {
  private static final int STEPS = 500;
  private static final int KEYS = 6;
  private static final int QUEUE_BUDGET = 230;
  private static final int KEY_BUDGET = 25;
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final String RED = "color = 'red'";

  /** A message of the model. */
  private static final class Held {
    MessageId id;
    String body;
    String key;
    boolean isRed;
    int priority;
    boolean isDelayed;
    Delivery lease;
  }

  private final List<Held> model = new ArrayList<>();
  private final Map<String, Held> names = new HashMap<>();
  private final Set<String> heldKeys = new HashSet<>();
  private final Map<String, Integer> spent = new HashMap<>();

  /** For each key that could deliver all the time, the keys that have had a turn since its last. */
  private final Map<String, Set<String>> overtakers = new HashMap<>();

  private Random random;
  private Ordering ordering;
  private PacePolicy pace;
  private boolean hasPriorities;
  private boolean isPaused;
  private int delivered;
  private int cancelled;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("selaras.pace.seeds", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomCalls_deliverAsTheModel(int seed) {
    random = new Random(seed);
    ordering = seed % 2 == 0 ? Ordering.FIFO : Ordering.KEY;
    hasPriorities = random.nextInt(3) == 0;
    Optional<Rate> keyRate = seed % 8 < 4 ? Paces.budget(KEY_BUDGET) : Optional.empty();
    pace = new PacePolicy(Paces.budget(QUEUE_BUDGET), keyRate, random.nextInt(3), seed % 4 >= 2);
    try (RedisQueues other = new RedisQueues(redis.uri())) {
      define(other);
      for (int step = 0; step < STEPS; step++) {
        RedisQueues node = random.nextBoolean() ? queues : other;
        switch (random.nextInt(20)) {
          case 0, 1, 2, 3, 4, 5, 6 -> produce(node, "" + step);
          case 7, 8, 9, 10 -> consume(node);
          case 11, 12, 13, 14, 15 -> settle(node);
          case 16, 17 -> cancel(node);
          case 18 -> control(node, other);
          default -> sweep();
        }
        forgetKeysThatWait();
      }
    }
    checkStatistics();
    checkThatNothingStays();
  }

  private void define(RedisQueues other) {
    queues.define(orders, Paces.paced(1, ordering, pace));
    other.catalog.latest(orders);
    overtakers.clear();
  }

  private void sweep() {
    queues.work.giveBack(new Partition(orders, 0));
  }

  private void produce(RedisQueues node, String body) {
    Held held = new Held();
    held.body = body;
    held.key = random.nextInt(6) == 0 ? "" : anyKey();
    held.isRed = random.nextBoolean();
    held.priority = hasPriorities ? 3 + random.nextInt(3) : 4;
    held.isDelayed = random.nextInt(25) == 0;
    NewMessage message =
        Sent.colored(body, held.key, held.isRed ? "red" : "blue")
            .withTerms(
                MessageTerms.of(held.priority, random.nextInt(5) == 0 ? Sent.HOUR : Duration.ZERO));
    if (random.nextInt(4) == 0) {
      String name = anyName();
      message = Paces.named(message, name);
      cancelInModel(names.put(name, held));
    }
    held.id =
        Paces.idOf(
            node.produce(orders, held.isDelayed ? Sent.delayed(message, Sent.HOUR) : message));
    model.add(held);
  }

  private String anyKey() {
    return "k" + random.nextInt(KEYS);
  }

  private String anyName() {
    return "n" + random.nextInt(5);
  }

  private CancelOutcome cancelInModel(Held held) {
    if (!model.contains(held)) {
      return CancelOutcome.NOT_FOUND;
    }
    if (held.lease != null) {
      return CancelOutcome.IN_FLIGHT;
    }
    model.remove(held);
    overtakers.remove(held.key);
    cancelled++;
    return CancelOutcome.CANCELLED;
  }

  private void cancel(RedisQueues node) {
    if (model.isEmpty() || random.nextInt(3) == 0) {
      String name = anyName();
      assertThat(node.controls.cancelNamed(orders, name, Optional.empty()))
          .isEqualTo(cancelInModel(names.get(name)));
      return;
    }
    Held held =
        model.stream()
            .filter(it -> it.isDelayed && random.nextBoolean())
            .findFirst()
            .orElse(model.get(random.nextInt(model.size())));
    assertThat(node.controls.cancel(orders, held.id, Optional.empty()))
        .isEqualTo(cancelInModel(held));
  }

  private void control(RedisQueues node, RedisQueues other) {
    String key = anyKey();
    if (isPaused) {
      node.controls.resume(orders, Optional.empty());
      isPaused = false;
    } else if (random.nextInt(8) == 0) {
      node.controls.pause(Owner.NOBODY, orders);
      isPaused = true;
    } else if (random.nextInt(4) == 0) {
      pace = new PacePolicy(pace.rate(), pace.keyRate(), random.nextInt(3), pace.keysTakeTurns());
      define(other);
    } else if (heldKeys.isEmpty() || (heldKeys.size() < 2 && random.nextBoolean())) {
      heldKeys.add(key);
      node.controls.hold(orders, Optional.of(key), Sent.HOUR);
    } else {
      heldKeys.forEach(it -> node.controls.resume(orders, Optional.of(it)));
      heldKeys.clear();
    }
  }

  /** Returns the messages that are ready, in the usual order. */
  private List<Held> ready() {
    Set<String> keys = new HashSet<>();
    return model.stream()
        .filter(it -> ordering == Ordering.FIFO || it.key.isEmpty() || keys.add(it.key))
        .filter(it -> it.lease == null && !it.isDelayed)
        .sorted(Comparator.comparingInt(it -> -it.priority))
        .toList();
  }

  private boolean isFree(String key) {
    long leases = model.stream().filter(it -> it.key.equals(key) && it.lease != null).count();
    return key.isEmpty()
        || (!heldKeys.contains(key)
            && (pace.keyInFlightMax() == 0 || leases < pace.keyInFlightMax())
            && (pace.keyRate().isEmpty() || spent.getOrDefault(key, 0) < KEY_BUDGET));
  }

  private List<Held> deliverable(boolean onlyRed) {
    return isPaused || delivered == QUEUE_BUDGET
        ? List.of()
        : ready().stream().filter(it -> isFree(it.key) && (it.isRed || !onlyRed)).toList();
  }

  private void consume(RedisQueues node) {
    boolean onlyRed = random.nextInt(4) == 0;
    int max = 1 + random.nextInt(4);
    List<Delivery> got = node.queue.consume(orders, Sent.selecting(max, onlyRed ? RED : ""));
    for (Delivery delivery : got) {
      Held held = expected(delivery, onlyRed);
      assertThat(delivery.message().body()).isEqualTo(held.body);
      held.lease = delivery;
      delivered++;
      spent.merge(held.key, 1, Integer::sum);
      if (pace.keysTakeTurns() && !hasPriorities) {
        checkTurn(held.key, onlyRed);
      }
    }
    // a selector may get less than it could, but never nothing
    if (got.size() < (onlyRed ? 1 : max)) {
      assertThat(deliverable(onlyRed).stream().map(it -> it.body)).isEmpty();
    }
  }

  /** With turns, the model leaves the choice among the keys of the highest priority to Redis. */
  private Held expected(Delivery delivery, boolean onlyRed) {
    List<Held> all = deliverable(onlyRed);
    assertThat(all).as("before %s", delivery).isNotEmpty();
    String key = delivery.message().key().orElse("");
    return all.stream()
        .filter(it -> pace.keysTakeTurns() && !onlyRed)
        .filter(it -> it.key.equals(key) && it.priority == all.getFirst().priority)
        .findFirst()
        .orElse(all.getFirst());
  }

  /** No key has two turns while another one waits for its own. */
  private void checkTurn(String key, boolean isOutOfTurn) {
    overtakers.remove(key);
    if (!isOutOfTurn) {
      overtakers.forEach(
          (waiting, keys) -> assertThat(keys.add(key)).as("%s before %s", key, waiting).isTrue());
    }
    forgetKeysThatWait();
  }

  private void forgetKeysThatWait() {
    Set<String> able =
        ready().stream().map(it -> it.key).filter(this::isFree).collect(Collectors.toSet());
    overtakers.keySet().retainAll(able);
    able.forEach(key -> overtakers.putIfAbsent(key, new HashSet<>()));
  }

  private void settle(RedisQueues node) {
    List<Held> leased = model.stream().filter(it -> it.lease != null).toList();
    if (leased.isEmpty()) {
      return;
    }
    Held held = leased.get(random.nextInt(leased.size()));
    int choice = random.nextInt(10);
    switch (choice) {
      case 0 -> node.nack(orders, held.lease, Duration.ZERO);
      case 1 -> node.nack(orders, held.lease, MOMENT);
      case 2 -> node.extend(orders, held.lease, MOMENT);
      case 3 ->
          node.queue.settle(
              orders, new LeaseCommand.HandBack(held.lease.receipt().toString(), Optional.empty()));
      case 4 -> node.reject(orders, held.lease);
      default -> node.ack(orders, held.lease);
    }
    held.lease = null;
    if (choice >= 4) {
      model.remove(held);
    } else {
      Pause.of(MOMENT.plusMillis(2));
      sweep();
    }
  }

  private void checkStatistics() {
    QueueStats stats = queues.admin.stats(orders);
    assertThat(delivered).as("the run has to deliver").isGreaterThan(20);
    assertThat(stats.delivered()).isEqualTo(delivered);
    assertThat(stats.pacing().cancelled()).isEqualTo(cancelled);
    assertThat(stats.pacing().isPaused()).isEqualTo(isPaused);
    assertThat(stats.depth()).isEqualTo(ready().size());
    assertThat(stats.depth() + stats.waiting() + stats.inFlight() + stats.delayed())
        .isEqualTo(model.size());
  }

  private void checkThatNothingStays() {
    for (Held held : model) {
      if (held.lease == null) {
        queues.controls.cancel(orders, held.id, Optional.empty());
      } else {
        queues.ack(orders, held.lease);
      }
    }
    assertThat(Paces.storedKeys(queues, orders))
        .isSubsetOf(
            "counts",
            "dead",
            "grave",
            "traces",
            "terms",
            "returns",
            "permits",
            "lanes",
            "lanes:clocks",
            "lanes:idle");
  }
}
