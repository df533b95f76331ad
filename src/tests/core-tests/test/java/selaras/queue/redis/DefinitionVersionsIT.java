package selaras.queue.redis;

import static java.util.Comparator.comparingInt;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.queue.Delivery;
import selaras.queue.MessageCountLimit;
import selaras.queue.MessageId;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.ProduceOutcome.TooLarge;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.TopicCopy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactionId;
import selaras.testing.neighbour.RealRedis;

/** One node changes or deletes a queue while another would cache its definition for an hour. */
class DefinitionVersionsIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final QueueLimits LIMITS = cachingFor(HOUR);
  private static RealRedis redis;
  private static RedisQueues operator;
  private static RedisQueues stale;

  private final String queue = "orders-" + UUID.randomUUID();

  @BeforeAll
  static void start() {
    redis = RealRedis.inMemory();
    operator = new RedisQueues(redis.uri(), LIMITS);
    stale = new RedisQueues(redis.uri(), LIMITS);
  }

  @AfterAll
  static void stop() {
    operator.close();
    stale.close();
    redis.close();
  }

  @Test
  void send_afterDepthChanges_usesTheNewLimit() {
    cache(settings(1, 50, 100));
    stale.produce(queue, "1");

    operator.define(queue, settings(1, 1, 100));
    assertThat(stale.produce(queue, "2")).isInstanceOf(QueueFull.class);

    operator.catalog.change(queue, any -> settings(1, 2, 100));
    assertThat(stale.produce(queue, "3")).isInstanceOf(Produced.class);
  }

  @Test
  void send_afterSizeLimitChanges_usesTheNewLimit() {
    cache(settings(1, 50, 3));

    operator.define(queue, settings(1, 50, 100));
    assertThat(stale.produce(queue, "12345")).isInstanceOf(Produced.class);

    operator.define(queue, settings(1, 50, 3));
    assertThat(stale.produce(queue, "12345")).isInstanceOf(TooLarge.class);
  }

  @Test
  void send_onceTheChangeIsKnown_runsOneScript() {
    cache(settings(1, 50, 100));
    operator.define(queue, settings(1, 60, 100));
    stale.produce(queue, "1");

    long before = CommandCounts.scripts(redis);
    IntStream.range(0, 20).forEach(i -> stale.produce(queue, "2"));

    // the stores' background checks may add a few
    assertThat(CommandCounts.scripts(redis) - before).isBetween(20L, 29L);
  }

  @Test
  void send_basedOnFormerSettings_storesNothing() {
    cache(settings(1, 50, 100));
    operator.define(queue, settings(1, 60, 100));

    assertThat(stale.produce(queue, batch(1).basedOn(settings(1, 50, 100))))
        .isEqualTo(new ProduceOutcome.NoSuchQueue());
    assertThat(stale.produce(queue, batch(1).basedOn(settings(1, 60, 100))))
        .isInstanceOf(Produced.class);
    assertThat(operator.admin.stats(queue).depth()).isOne();
  }

  @Test
  void batches_duringConstantChanges_areStoredExactlyOnce() {
    cache(settings(8, 1_000, 100));
    var sends =
        CompletableFuture.runAsync(
            () -> IntStream.range(0, 30).forEach(i -> stale.queue.produce(queue, batch(16))));

    for (int depth = 1_000; !sends.isDone(); depth++) {
      operator.define(queue, settings(8, depth, 100));
    }

    sends.join();
    assertThat(operator.admin.stats(queue).depth()).isEqualTo(30 * 16);
  }

  @Test
  void send_afterDeletion_createsANewQueue() {
    cache(settings(8, 50, 100));
    operator.delete(queue);

    stale.queue.produce(queue, batch(16));

    assertThat(operator.catalog.partitionsOf(queue)).hasSize(1);
    assertThat(operator.admin.stats(queue).depth()).isEqualTo(16);
  }

  @Test
  void call_suspendedBetweenItsScripts_restartsOnlyAfterADeletion() {
    cache(settings(1, 50, 100));

    assertThat(attemptsInterruptedBy(() -> operator.define(queue, settings(1, 9, 100)))).isOne();
    stale.admin.stats(queue);
    assertThat(attemptsInterruptedBy(() -> operator.delete(queue))).isEqualTo(2);
  }

  private int attemptsInterruptedBy(Runnable change) {
    var attempts = new AtomicInteger();
    stale.catalog.withQueueBlocking(
        queue,
        context -> {
          context.run(new Partition(queue, 0), QueueScripts.STATS.call());
          if (attempts.incrementAndGet() == 1) {
            change.run();
          }
          return context.run(new Partition(queue, 0), QueueScripts.STATS.call());
        });
    return attempts.get();
  }

  @Test
  void consume_afterRecreationWithMorePartitions_findsAllMessages() {
    cache(settings(1, 50, 100));
    recreate(8);
    operator.queue.produce(queue, batch(10));

    assertThat(stale.takeBodies(queue)).hasSize(10);
  }

  @Test
  void batch_afterRecreationWithMorePartitions_isStoredOnce() {
    operator.define(queue, settings(1, 50, 100));
    recreate(2);
    QueueDefinition definition = settings(2, 50, 100);
    var addedPartitionFirst =
        batch(20).messages().stream()
            .sorted(comparingInt(it -> -definition.partitionFor(queue, it.routingKey("")).index()))
            .toList();

    stale.queue.produce(
        queue, new Produce(addedPartitionFirst, Optional.empty(), Optional.empty()));

    assertThat(operator.admin.stats(queue).depth()).isEqualTo(20);
  }

  @Test
  void purge_afterRecreationWithMorePartitions_removesAllMessages() {
    cache(settings(1, 50, 100));
    recreate(8);
    operator.queue.produce(queue, batch(10));

    assertThat(stale.admin.purge(queue, true, true, Optional.empty())).isEqualTo(10);
  }

  @Test
  void nack_afterMaxDeliveriesIsRaised_keepsTheMessage() {
    cache(new QueueDefinition(1, Ordering.FIFO, 1, HOUR, 50, 50, 100, HOUR));
    stale.produce(queue, "1");
    Delivery delivery = stale.take(queue);
    operator.define(queue, settings(1, 50, 100));

    stale.nack(queue, delivery, Duration.ZERO);

    assertThat(operator.takeBodies(queue)).containsExactly("1");
  }

  @Test
  void deadLetters_afterTheirTargetChanges_goToTheNewOne() {
    cache(deadLettersTo(queue + "-old"));
    stale.produce(queue, "1");
    stale.reject(queue, stale.take(queue));
    operator.define(queue, deadLettersTo(queue + "-new"));

    stale.moves.moveAllDeadLetters(new Partition(queue, 0));

    assertThat(operator.takeBodies(queue + "-new")).containsExactly("1");
  }

  @Test
  void topicCopies_followRecreationAndDeletion() {
    cache(settings(8, 50, 100));

    recreate(1);
    assertThat(copy(1)).hasValue(10);
    assertThat(operator.admin.stats(queue).depth()).isEqualTo(10);

    operator.delete(queue);
    assertThat(copy(11)).isEmpty();
  }

  private OptionalInt copy(int firstSequence) {
    var unlimited = new MessageCountLimit(0, PrincipalShare.WHOLE);
    var copying = new TopicQueues(stale.store.scripts(), stale.catalog, unlimited).copying();
    List<TopicCopy> copies =
        IntStream.range(firstSequence, firstSequence + 10)
            .mapToObj(i ->
                new TopicCopy(
                    new MessageId(0, "" + i, RequestId.random()),
                    0,
                    RedisQueues.message("1", "k" + i),
                    any -> Duration.ZERO))
            .toList();
    var stored = copying.add("topic", queue, copies, 0, false);
    copying.send();
    return stored.join();
  }

  @Test
  void transaction_afterOneQueueIsRecreated_storesEachMessageOnce() {
    cache(settings(8, 50, 100));
    recreate(1);
    List<TransactedMessage> messages =
        Stream.of(queue + "-other", queue)
            .flatMap(
                name -> batch(10).messages().stream().map(it -> new TransactedMessage(name, it)))
            .toList();

    new DirectCommit(new TransactionId(Owner.NOBODY, queue), messages, List.of(), stale.work, HOUR)
        .run(stale.store.scripts())
        .join();

    assertThat(operator.admin.stats(queue).depth()).isEqualTo(10);
    assertThat(operator.admin.stats(queue + "-other").depth()).isEqualTo(10);
  }

  private void cache(QueueDefinition definition) {
    operator.define(queue, definition);
    assertThat(stale.catalog.definition(queue)).contains(definition);
  }

  private void recreate(int partitions) {
    operator.delete(queue);
    operator.define(queue, settings(partitions, 50, 100));
  }

  private static Produce batch(int size) {
    return new Produce(
        IntStream.range(0, size).mapToObj(i -> RedisQueues.message("1", "k" + i)).toList(),
        Optional.empty(),
        Optional.empty());
  }

  private static QueueDefinition settings(int partitions, int depthMax, int messageBytes) {
    return new QueueDefinition(
        partitions, Ordering.FIFO, 3, HOUR, depthMax, 50, messageBytes, HOUR);
  }

  private static QueueDefinition deadLettersTo(String target) {
    return new QueueDefinition(
        1,
        Ordering.FIFO,
        3,
        HOUR,
        50,
        50,
        100,
        HOUR,
        Duration.ZERO,
        Optional.of(target),
        Map.of(),
        QueuePolicy.PLAIN);
  }

  private static QueueLimits cachingFor(Duration age) {
    return new QueueLimits(RedisQueues.DEFAULTS, HOUR, 8, 100, 1 << 20, 250, 100, HOUR, age);
  }
}
