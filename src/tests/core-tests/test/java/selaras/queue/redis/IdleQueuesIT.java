package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.access.PrincipalShare;
import selaras.async.Background;
import selaras.async.Lull;
import selaras.history.QueueHistory;
import selaras.history.redis.RedisHistoryStore;
import selaras.memory.MemoryPolicy;
import selaras.queue.Partition;
import selaras.queue.QueueLimits;
import selaras.queue.paging.Pager;
import selaras.queue.paging.ThinPages;
import selaras.store.Polling;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ServerInfo;
import selaras.store.redis.SteadyMaster;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;

/** The tasks that visit every queue must not make Redis sync for one that has not changed. */
class IdleQueuesIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration INTERVAL = Duration.ofMillis(5);
  private static final List<Partition> IDLE =
      List.of(new Partition("plain", 0), new Partition("orders", 0));

  private final RealRedis redis = RealRedis.inMemory();
  private final Jedis raw = new Jedis(redis.uri());
  private final Background timer = Background.serial();
  private final AtomicInteger rounds = new AtomicInteger();
  private RedisQueues queues;

  @AfterEach
  void close() {
    timer.close();
    queues.close();
    raw.close();
    redis.close();
  }

  @Test
  void pager_causesNoSync() {
    useQueuesOnce(HOUR);
    TestPages pages = queues.pages;
    var budget = pages.budget(pages.rules(1 << 20, 50), System::nanoTime);
    var thin = new ThinPages(pages.catalog, pages.reader);
    try (var pager = new Pager(budget, thin, this::beginRound, any -> true)) {
      pager.start(INTERVAL, Lull.never());
      assertLaterRoundsCauseNoSync();
    }
  }

  @Test
  void searchForDeadLetters_withExpiredDefinitions_causesNoSync() {
    useQueuesOnce(Duration.ofMillis(1));
    queues.moves.start(INTERVAL, this::beginRound, timer);
    assertLaterRoundsCauseNoSync();
  }

  @Test
  void sampling_causesNoSync() {
    useQueuesOnce(HOUR);
    var samples = new RedisHistoryStore(queues.store, MemoryPolicy.unlimited());
    new QueueHistory(samples, INTERVAL).start(this::beginRound, queues.admin, timer);
    assertLaterRoundsCauseNoSync();
  }

  @Test
  void sampling_ofManyQueues_sharesRoundTrips() {
    useQueuesOnce(HOUR);
    List<Partition> all = IntStream.range(0, 50).mapToObj(i -> new Partition("q" + i, 0)).toList();
    all.forEach(it -> queues.produce(it.queue(), "1"));
    var samples = new RedisHistoryStore(queues.store, MemoryPolicy.unlimited());
    long before = position();
    new QueueHistory(samples, INTERVAL)
        .start(() -> rounds.getAndIncrement() == 0 ? all : List.of(), queues.admin, timer);
    Eventually.holds("the first round has ended", () -> rounds.get() > 1);

    assertThat(position() - before).isLessThan(10);
    assertThat(all).allSatisfy(it -> assertThat(samples.samples(it.queue()).all()).hasSize(1));
  }

  @Test
  void sampling_withADamagedQueue_stillSamplesTheOthers() {
    useQueuesOnce(HOUR);
    raw.set(PartitionKeys.part(IDLE.getFirst(), "counts"), "not a hash");
    var samples = new RedisHistoryStore(queues.store, MemoryPolicy.unlimited());
    new QueueHistory(samples, INTERVAL).start(this::beginRound, queues.admin, timer);

    Eventually.holds("orders has a sample", () -> !samples.samples("orders").all().isEmpty());
  }

  @Test
  void housekeeping_ofRestingPartitions_writesNothing() {
    useQueuesOnce(HOUR);
    assertThat(queues.work.active(IDLE)).isEqualTo(IDLE);
    IDLE.forEach(this::letRest);
    assertThat(queues.work.active(IDLE)).isEmpty();
    Runnable round =
        () ->
            Polling.run(() -> {
              queues.work.active(queues.work.partitions());
              IDLE.forEach(queues.work::sweep);
            });
    round.run();
    IDLE.forEach(this::letRest);
    long before = writes();
    round.run();
    assertThat(writes()).isEqualTo(before);
  }

  @Test
  void restingPartition_isWokenByAMessageOrDamage_andItsRatesIgnoreTheRest() {
    useQueuesOnce(HOUR);
    IDLE.forEach(this::letRest);
    queues.produce("plain", "2");
    queues.ack("plain", queues.take("plain"));
    assertThat(queues.work.active(IDLE)).containsExactly(IDLE.getFirst());
    queues.work.sweep(IDLE.getFirst());
    assertThat(queues.admin.stats("plain").producedPerSecond()).isBetween(0.005, 0.1);
    raw.set(PartitionKeys.part(IDLE.getLast(), "counts"), "not a hash");
    assertThat(queues.work.active(IDLE)).isEqualTo(IDLE);
  }

  @Test
  void probeOfManyQueues_takesOneTrip_andFindsMessagesInEveryState() {
    useQueuesOnce(HOUR);
    List<String> names = IntStream.range(0, 200).mapToObj(i -> "q" + i).toList();
    names.forEach(it -> queues.define(it, RedisQueues.DEFAULTS));
    List<String> occupied = List.of("q0", "q128", "q199");
    occupied.forEach(it -> queues.produce(it, "1"));
    queues.take("q128");
    queues.nack("q199", queues.take("q199"), HOUR);
    queues.work.partitions();
    long before = position();
    assertThat(queues.work.emptyAmong(names).join())
        .hasSize(197)
        .doesNotContainAnyElementsOf(occupied);
    assertThat(position() - before).isOne();
    queues.define("new", RedisQueues.DEFAULTS);
    assertThat(queues.work.emptyAmong(List.of("new", "missing")).join()).containsExactly("missing");
  }

  @Test
  void waitingConsumer_isSparedItsPolls_butGetsAMessageWithoutANotification() {
    useQueuesOnce(HOUR);
    // the default interval: a probe that takes longer than the interval is followed by a poll
    try (var node = new WaitingNode(queues, Duration.ofSeconds(1), 1, UnaryOperator.identity())) {
      var outcome = node.await("plain");
      // a consume call counts as work, and a probe does not
      Eventually.holds(
          "rounds pass without a consume call or a write",
          () -> {
            long calls = queues.store.scripts().workCount();
            long position = position();
            long last = redis.calls("fcall") + 2;
            Eventually.holds("it keeps probing", () -> redis.calls("fcall") > last);
            return queues.store.scripts().workCount() == calls && position() == position;
          });
      queues.produce("plain", "2");
      assertThat(WaitingNode.body(outcome)).isEqualTo("2");
    }
  }

  @Test
  void waitingConsumer_getsADelayedMessage_withoutAPollOrASweepAfterItsTime() {
    useQueuesOnce(HOUR);
    try (var node = new WaitingNode(queues, HOUR, 1, UnaryOperator.identity()).listening()) {
      queues.produce("plain", "2");
      queues.nack("plain", queues.take("plain"), Duration.ofMillis(1400));
      var outcome = node.await("plain");
      Eventually.holds("it listens", () -> !raw.pubsubChannels("*plain*").isEmpty());
      queues.work.sweep(IDLE.getFirst());

      assertThat(WaitingNode.body(outcome)).isEqualTo("2");
    }
  }

  /** Takes two samples, and makes them look years old. */
  private void letRest(Partition partition) {
    String counts = PartitionKeys.part(partition, "counts");
    for (int sample = 0; sample < 2; sample++) {
      queues.work.sweep(partition);
      raw.hset(counts, "newer", raw.hget(counts, "newer").replaceFirst("\\d+", "1"));
    }
  }

  private long position() {
    return Long.parseLong(raw.hget(RedisStore.POSITION_KEY, "counter"));
  }

  private long writes() {
    return ServerInfo.parse(raw.info()).number("rdb_changes_since_last_save");
  }

  private void useQueuesOnce(Duration definitionAge) {
    var limits =
        new QueueLimits(RedisQueues.DEFAULTS, HOUR, 64, 10, 1_000, 250, 250, HOUR, definitionAge);
    queues =
        new RedisQueues(
            new SteadyMaster(redis)::connect,
            limits,
            MemoryPolicy.unlimited(),
            PrincipalShare.WHOLE);
    queues.define("orders", MessageMovesIT.definition(Duration.ZERO, Optional.of("plain")));
    for (Partition it : IDLE) {
      queues.produce(it.queue(), "1");
      queues.ack(it.queue(), queues.take(it.queue()));
    }
    awaitLastNote();
  }

  /** A poll makes one more write after the last call, which records its confirmation. */
  private void awaitLastNote() {
    long used = position();
    Eventually.holds(
        "the data say that the last call was confirmed",
        () -> {
          Polling.run(() -> queues.store.call(it -> it.exists("absent")));
          return Long.parseLong(raw.hget(RedisStore.POSITION_KEY, "confirmed").substring(2))
              >= used;
        });
  }

  private List<Partition> beginRound() {
    rounds.incrementAndGet();
    return IDLE;
  }

  private void assertLaterRoundsCauseNoSync() {
    long before = positionAfterSomeRounds();
    assertThat(positionAfterSomeRounds()).isEqualTo(before);
  }

  private long positionAfterSomeRounds() {
    int last = rounds.get() + 5;
    Eventually.holds("the task keeps running", () -> rounds.get() > last);
    return position();
  }
}
