package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Produce;
import selaras.queue.QueueLimits;
import selaras.queue.QueueStats;
import selaras.store.Fence;
import selaras.testing.Pause;
import selaras.testing.neighbour.RealRedis;

/**
 * Random calls that share a script must have the same answers as when each has its own, and must
 * leave the queue in the same state.
 */
class OneScriptIT {
  private static final int ROUNDS = Integer.getInteger("selaras.queue.rounds", 3);
  private static final int GROUPS = 60;
  private static final int CALLS_MAX = 12;
  private static final Duration LONG = Duration.ofMinutes(30);
  private static final Duration INSTANT = Duration.ofMillis(1);
  private static final String[] KEYS = {"", "", "a", "b", "c:1", "\u00e9\u20ac\ud83d\ude00"};

  /** The limits of the other tests, except that definitions are never read again. */
  private static final QueueLimits LIMITS =
      new QueueLimits(
          RedisQueues.DEFAULTS,
          RedisQueues.LIMITS.visibilityMax(),
          RedisQueues.LIMITS.partitionsMax(),
          RedisQueues.LIMITS.batchMax(),
          RedisQueues.LIMITS.batchBytes(),
          RedisQueues.LIMITS.redriveMax(),
          1_000,
          RedisQueues.LIMITS.rememberFor(),
          Duration.ofHours(1));

  /** A call on a queue. */
  private interface Call extends Function<Side, CompletableFuture<?>> {}

  /** One of the two queues that receive the same calls, with the messages consumed from it. */
  private record Side(RedisQueues queues, String name, List<Delivery> taken) {
    String receipt(int back) {
      return taken.isEmpty()
          ? "0-1-aa.1.aa"
          : taken.get(Math.max(0, taken.size() - 1 - back)).receipt().toString();
    }

    /** Returns the answer to a call, without its random parts. */
    String read(CompletableFuture<?> answer) {
      Object result = answer.handle((given, failure) -> failure == null ? given : "busy").join();
      if (result instanceof List<?> all && !all.isEmpty() && all.get(0) instanceof Delivery) {
        all.forEach(one -> taken.add((Delivery) one));
      }
      return shown(result);
    }
  }

  private final RealRedis redis = RealRedis.inMemory();
  private final RedisQueues alone = new RedisQueues(redis.uri(), LIMITS);

  /**
   * Queues with one connection for calls, so that calls share a script if they come while the
   * connection is in use.
   */
  private final RedisQueues together = new RedisQueues(redis.uri(), LIMITS, 2);

  private SplittableRandom random;
  private int drawn;

  @AfterEach
  void stop() {
    alone.close();
    together.close();
    redis.close();
  }

  @Test
  void calls_together_answeredAsOneByOne() {
    compare(ROUNDS);
  }

  @Test
  @Tag("release")
  void calls_togetherInManyRounds_answeredAsOneByOne() {
    compare(12);
  }

  private void compare(int rounds) {
    long seed = Long.getLong("selaras.seed", System.nanoTime());
    long calls = 0;
    long scripts = 0;
    for (int round = 0; round < rounds; round++) {
      random = new SplittableRandom(seed + round);
      Side one = side(alone, "one-" + round, round);
      Side all = side(together, "all-" + round, round);
      for (int i = 0; i < GROUPS; i++) {
        List<Call> group = group();
        String where = "seed %d, round %d, group %d".formatted(seed, round, i);
        List<String> expected = group.stream().map(call -> one.read(call.apply(one))).toList();
        long before = CommandCounts.scripts(redis);
        assertThat(atOnce(group, all)).as(where).isEqualTo(expected);
        scripts += CommandCounts.scripts(redis) - before;
        calls += group.size();
        Pause.of(INSTANT.multipliedBy(3)); // after this, all short leases and delays have ended
        assertThat(state(all)).as(where).isEqualTo(state(one));
      }
    }
    assertThat(scripts).as("scripts for %d calls", calls).isLessThan(calls / 2);
  }

  private static Side side(RedisQueues queues, String name, int round) {
    queues.define(
        name, RedisQueues.DEFAULTS.placed(1, round % 3 == 0 ? Ordering.FIFO : Ordering.KEY));
    queues.takeBodies(name); // now the node knows the queue
    return new Side(queues, name, new ArrayList<>());
  }

  /** Starts the calls while the only connection is blocked by another command. */
  private List<String> atOnce(List<Call> group, Side side) {
    var gate =
        CompletableFuture.runAsync(
            () -> side.queues.store.call(client -> client.blpop(0.4, "gate")));
    while (alone.store.call(client -> client.info("clients")).contains("blocked_clients:0")) {
      Thread.onSpinWait();
    }
    List<CompletableFuture<?>> answers = new ArrayList<>();
    group.forEach(call -> answers.add(call.apply(side)));
    alone.store.call(client -> client.lpush("gate", "open"));
    gate.join();
    return answers.stream().map(side::read).toList();
  }

  /** Returns calls of one operation that are similar enough to share a script. */
  private List<Call> group() {
    Supplier<Call> verb =
        switch (random.nextInt(8)) {
          case 0, 1, 2 -> produces();
          case 3, 4 -> consumes();
          case 5, 6 -> acks();
          default -> settles();
        };
    List<Call> calls = new ArrayList<>();
    for (int left = 1 + random.nextInt(CALLS_MAX); left > 0; left--) {
      boolean isAgain = !calls.isEmpty() && random.nextInt(6) == 0;
      calls.add(isAgain ? calls.get(random.nextInt(calls.size())) : verb.get());
    }
    return calls;
  }

  private Supplier<Optional<String>> requestIds() {
    boolean areSent = random.nextBoolean();
    return () -> areSent ? Optional.of("r" + drawn++) : Optional.empty();
  }

  private Supplier<Call> produces() {
    int size = 1 + random.nextInt(2);
    boolean arePlain = random.nextBoolean();
    Supplier<Optional<String>> requestId = requestIds();
    Optional<Fence> fence =
        random.nextInt(4) == 0
            ? Optional.of(new Fence("file", 1 + random.nextInt(1 + drawn)))
            : Optional.empty();
    return () -> {
      List<NewMessage> messages =
          IntStream.range(0, size).mapToObj(i -> message(arePlain, i == 0)).toList();
      Produce command = new Produce(messages, requestId.get(), fence);
      return side -> side.queues.work.produce(side.name, command);
    };
  }

  /**
   * @param isFirst whether the message is the first one of its call; unless it is plain, it then
   *     has a deduplication id, so that all calls of the group have the same form
   */
  private NewMessage message(boolean isPlain, boolean isFirst) {
    var key = Optional.of(KEYS[random.nextInt(KEYS.length)]).filter(it -> !it.isEmpty());
    boolean isDelayed = !isPlain && random.nextInt(4) == 0;
    boolean hasDedupId = !isPlain && (isFirst || random.nextBoolean());
    Optional<String> dedupId =
        hasDedupId ? Optional.of("d" + random.nextInt(40)) : Optional.empty();
    return new NewMessage("\"" + drawn++ + "\"", key, isDelayed ? INSTANT : Duration.ZERO, dedupId);
  }

  private Supplier<Call> consumes() {
    int max = 1 + random.nextInt(3);
    boolean auto = random.nextInt(4) == 0;
    boolean waits = random.nextInt(4) == 0;
    Supplier<Optional<String>> requestId = requestIds();
    return () -> {
      var command =
          new Consume(
              max,
              Optional.of(LONG),
              auto,
              requestId.get(),
              waits,
              Consume.Order.USUAL,
              Optional.empty(),
              Consume.Caller.of(Owner.NOBODY),
              Consume.Dispatch.NONE);
      return side -> side.queues.work.consume(side.name, command);
    };
  }

  private Supplier<Call> acks() {
    int size = 1 + random.nextInt(2);
    return () -> {
      List<Integer> which = IntStream.range(0, size).mapToObj(i -> random.nextInt(16)).toList();
      Optional<String> id =
          requestIds().get(); // calls with and without a request id can share a script
      return side ->
          side.queues.work.ackAll(side.name, which.stream().map(side::receipt).toList(), id);
    };
  }

  private Supplier<Call> settles() {
    int verb = random.nextInt(4);
    Supplier<Optional<String>> requestId = requestIds();
    return () -> {
      int which = random.nextInt(16);
      Duration delay = random.nextBoolean() ? INSTANT : Duration.ZERO;
      Optional<String> id = requestId.get();
      return side -> {
        String receipt = side.receipt(which);
        LeaseCommand command =
            switch (verb) {
              case 0 -> new LeaseCommand.Nack(receipt, delay, id);
              case 1 -> new LeaseCommand.Reject(receipt, "", id);
              case 2 -> new LeaseCommand.HandBack(receipt, Optional.empty());
              default -> new LeaseCommand.Extend(receipt, Optional.of(INSTANT), id);
            };
        return side.queues.work.settle(side.name, command);
      };
    };
  }

  /** Returns the text without the random parts of ids, and the hint that only a batch gives. */
  private static String shown(Object what) {
    return what.toString().replaceAll("[0-9a-f]{16}\\b|Millis=\\d+|isLast=\\w+", "");
  }

  private static List<String> state(Side side) {
    QueueStats stats = side.queues.admin.stats(side.name);
    var counts =
        Stream.of(
            stats.depth(),
            stats.inFlight(),
            stats.delayed(),
            stats.waiting(),
            stats.dead(),
            stats.produced(),
            stats.delivered(),
            stats.acknowledged());
    var ready = side.queues.admin.peek(side.name, 100).stream().map(seen -> shown(seen.message()));
    var dead =
        side.queues.admin.deadLetters(side.name, "", 100).stream()
            .map(letter -> letter.reason() + " " + shown(letter.message()));
    return Stream.of(counts.map(Object::toString), ready, dead).flatMap(all -> all).toList();
  }
}
