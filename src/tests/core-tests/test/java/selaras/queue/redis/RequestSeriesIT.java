package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Produce;
import selaras.queue.QueueStats;
import selaras.store.RequestSupersededException;
import selaras.testing.neighbour.RealRedis;

/**
 * Tests numbered request ids with the queue. The simulation sends calls again at random later
 * times, as a slow node would; {@code -Dseed=} repeats a run.
 */
class RequestSeriesIT {
  private static final int STEPS = Integer.getInteger("selaras.queue.steps", 300);
  private static final String QUEUE = "letters";
  private static final int PARTITIONS = 3;
  private static final int SERIES = 3;
  private static final int BATCH = 3;

  private final RealRedis redis = RealRedis.inMemory();
  private final WaitingNode node = new WaitingNode(redis.uri(), Duration.ofMillis(50), 10);
  private final RedisQueues queues = node.redis;
  private final long seed = Long.getLong("seed", System.nanoTime());
  private final SplittableRandom random = new SplittableRandom(seed);
  private final int[] numbers = new int[SERIES];
  private final List<Runnable> duplicates = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private final List<String> received = new ArrayList<>();

  @AfterEach
  void stop() {
    node.close();
    redis.close();
  }

  private static Optional<String> id(int series, int number) {
    return Optional.of("series~" + String.valueOf(series).repeat(16) + "~" + number);
  }

  private Optional<String> nextId() {
    int series = random.nextInt(SERIES);
    return id(series, ++numbers[series]);
  }

  private Set<String> answerKeys() {
    return queues.store.call(client -> client.keys("*{letters*:answer:*"));
  }

  @Test
  void delayedDuplicates_haveNoEffect_andTheMemoryIsThatOfTheSeries() {
    simulate();

    int verbsAndPartsOfABatch = 3 + BATCH;
    assertThat(answerKeys()).hasSizeLessThanOrEqualTo(SERIES * PARTITIONS * verbsAndPartsOfABatch);
  }

  private void simulate() {
    queues.define(QUEUE, RedisQueues.DEFAULTS.placed(PARTITIONS, Ordering.FIFO));
    for (int step = 0; step < STEPS; step++) {
      if (sent.size() - received.size() < 10 && random.nextBoolean()) {
        produce();
      } else {
        consume();
      }
      QueueStats before = queues.admin.stats(QUEUE);
      int back = random.nextInt(Math.min(duplicates.size(), random.nextBoolean() ? 4 : 400));
      duplicates.get(duplicates.size() - 1 - back).run();
      assertThat(queues.admin.stats(QUEUE))
          .as("step %d, seed %d", step, seed)
          .extracting(QueueStats::depth, QueueStats::inFlight)
          .containsExactly(before.depth(), before.inFlight());
    }
    while (queues.admin.stats(QUEUE).depth() > 0) {
      consume();
    }
    assertThat(received).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(sent);
  }

  /** Makes a call, and keeps a duplicate that must get the same response or be refused. */
  private <T> T call(Supplier<T> call) {
    T first = call.get();
    assertThat(call.get()).as("retry, seed %d", seed).isEqualTo(first);
    duplicates.add(() -> {
      try {
        assertThat(call.get()).as("seed %d", seed).isEqualTo(first);
      } catch (RequestSupersededException refused) {
        // as good as the first response, since nobody waits for it
      }
    });
    return first;
  }

  private void produce() {
    List<NewMessage> messages = new ArrayList<>();
    for (int left = 1 + random.nextInt(BATCH); left > 0; left--) {
      sent.add(Integer.toString(sent.size()));
      messages.add(RedisQueues.message(sent.getLast(), "key-" + random.nextInt(9)));
    }
    Produce command = new Produce(messages, nextId(), Optional.empty());
    call(() -> queues.queue.produce(QUEUE, command));
  }

  private void consume() {
    var command = WaitingNode.command(1 + random.nextInt(BATCH), nextId());
    for (Delivery delivery : call(() -> queues.queue.consume(QUEUE, command))) {
      String receipt = delivery.receipt().toString();
      boolean returns = delivery.deliveries() == 1 && random.nextInt(4) == 0;
      LeaseCommand settling =
          returns
              ? new LeaseCommand.Nack(receipt, Duration.ZERO, nextId())
              : new LeaseCommand.Ack(receipt, nextId());
      assertThat(call(() -> queues.queue.settle(QUEUE, settling))).isEqualTo(LeaseOutcome.DONE);
      if (!returns) {
        received.add(delivery.message().body());
      }
    }
  }

  /** A node of 0.5 takes a numbered id for a plain one until its first heartbeat. */
  @Test
  void batch_whoseAnswersAreUnderPlainKeys_isStoredOnce() {
    var message = RedisQueues.message("1", "key");
    List<NewMessage> batch = List.of(message, message, message);
    var stored =
        queues.queue.produce(QUEUE, new Produce(batch, Optional.of("plain"), Optional.empty()));
    for (String key : answerKeys()) {
      queues.store.call(client -> client.rename(key, key.replace("plain", id(0, 1).orElseThrow())));
    }

    assertThat(queues.queue.produce(QUEUE, new Produce(batch, id(0, 1), Optional.empty())))
        .isEqualTo(stored);
    assertThat(queues.admin.stats(QUEUE).depth()).isEqualTo(3);
  }

  @Test
  void produce_manyNumbersAtOnce_neverLowersTheFloor() {
    queues.produce(QUEUE, "0");
    List<Produce> commands =
        IntStream.range(0, 30)
            .mapToObj(i -> BlockingWorkQueue.one("1", id(0, 30 - i), Optional.empty()))
            .toList();
    Runnable sendAll =
        () ->
            commands.stream()
                .map(command -> queues.work.produce(QUEUE, command).exceptionally(refused -> null))
                .toList()
                .forEach(CompletableFuture::join);
    sendAll.run();
    long stored = queues.admin.stats(QUEUE).depth();

    sendAll.run();

    assertThat(queues.admin.stats(QUEUE).depth()).isEqualTo(stored).isGreaterThan(1);
  }

  @Test
  void consume_keepsNoSecondCopyOfTheText() {
    queues.produce(QUEUE, "\"" + "x".repeat(1_500) + "\"");

    queues.queue.consume(QUEUE, WaitingNode.command(1, id(0, 1)));

    String key = answerKeys().stream().findAny().orElseThrow();
    assertThat(queues.store.<Long>call(client -> client.strlen(key))).isLessThan(100);
  }

  @Test
  void longPoll_thatIsSuperseded_failsAloneInItsLine() {
    queues.define(QUEUE, RedisQueues.DEFAULTS);
    Consume delayed = WaitingNode.command(1, id(0, 1));
    var first = node.await(QUEUE, delayed, WaitingNode.LONG);
    var second = node.await(QUEUE);

    queues.queue.consume(QUEUE, WaitingNode.command(1, id(0, 2)));
    queues.produce(QUEUE, "1");

    assertThatThrownBy(() -> WaitingNode.deliveries(first))
        .hasCauseInstanceOf(RequestSupersededException.class);
    assertThat(WaitingNode.body(second)).isEqualTo("1");
  }
}
