package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.access.PrincipalShare;
import selaras.async.Background;
import selaras.history.QueueHistory;
import selaras.history.redis.RedisHistoryStore;
import selaras.memory.MemoryPolicy;
import selaras.queue.Partition;
import selaras.queue.QueueLimits;
import selaras.queue.paging.Pager;
import selaras.queue.paging.ThinPages;
import selaras.store.redis.RedisStore;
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
      pager.start(INTERVAL);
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

  private void useQueuesOnce(Duration definitionAge) {
    var limits =
        new QueueLimits(RedisQueues.DEFAULTS, HOUR, 64, 10, 1_000, 250, 8, HOUR, definitionAge);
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
  }

  private List<Partition> beginRound() {
    rounds.incrementAndGet();
    return IDLE;
  }

  private void assertLaterRoundsCauseNoSync() {
    String before = positionAfterSomeRounds();
    assertThat(positionAfterSomeRounds()).isEqualTo(before);
  }

  private String positionAfterSomeRounds() {
    int last = rounds.get() + 5;
    Eventually.holds("the task keeps running", () -> rounds.get() > last);
    return raw.hget(RedisStore.POSITION_KEY, "counter");
  }
}
