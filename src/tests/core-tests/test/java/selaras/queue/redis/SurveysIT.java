package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.memory.MemoryPolicy;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.MessageCountLimit;
import selaras.queue.Partition;
import selaras.queue.QueueLimits;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.consumer.redis.RedisRecentConsumers;
import selaras.queue.limit.Backlogs;
import selaras.queue.policy.ConsumerName;
import selaras.queue.pool.LivePool;
import selaras.queue.pool.PoolDescription;
import selaras.queue.pool.PoolDirectory;
import selaras.queue.pool.redis.RedisPoolDirectory;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.store.redis.RedisStore;
import selaras.store.redis.SteadyMaster;
import selaras.survey.QueueSurvey;
import selaras.survey.QueueSurveyor;
import selaras.survey.SharedSurveys;
import selaras.survey.WorkSurvey;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;
import selaras.webhook.redis.RedisWebhooks;

/** What the console learns about all queues and pools, and what that costs. */
class SurveysIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final String SEEN = "selaras:q:{pools}:seen";
  private static final QueueLimits LIMITS =
      new QueueLimits(RedisQueues.DEFAULTS, HOUR, 64, 10, 1_000, 250, 1_000, HOUR, HOUR);

  private final RealRedis redis = RealRedis.inMemory();
  private final Jedis raw = new Jedis(redis.uri());
  private final AtomicLong nanos = new AtomicLong();
  private final MemoryPolicy memory = MemoryPolicy.unlimited();
  private final RedisQueues queues =
      new RedisQueues(new SteadyMaster(redis)::connect, LIMITS, memory, PrincipalShare.WHOLE);
  private final PoolDirectory pools = new RedisPoolDirectory(queues.store.scripts(), nanos::get);
  private final RecentConsumers consumers = new RedisRecentConsumers(queues.store, nanos::get);
  private final QueueSurveyor surveyor =
      new QueueSurveyor(
          queues.catalog,
          queues.admin,
          new Backlogs(
              queues.catalog.usages(),
              memory,
              new MessageCountLimit(0, PrincipalShare.WHOLE),
              List::of),
          pools,
          consumers,
          new RedisWebhooks(queues.store, 1, PrincipalShare.WHOLE, HOUR));

  @AfterEach
  void close() {
    queues.close();
    raw.close();
    redis.close();
  }

  @Test
  void thousandQueues_areAllRead_inFewTripsThatAllViewersShare() {
    List<String> names = IntStream.range(1_000, 2_000).mapToObj(it -> "q" + it).toList();
    names.forEach(it -> queues.define(it, RedisQueues.DEFAULTS));
    queues.produce("q1998", "1");
    queues.reject("q1998", queues.take("q1998"));
    sendLongAgo("q1999");
    assertThat(survey().byAttention(names)).hasSize(1_000).startsWith("q1999", "q1998", "q1000");
    SharedSurveys shared = shared(Runnable::run);
    long before = trips();

    assertThat(shared.latest(HOUR).join().orElseThrow().survey().queues().stats()).hasSize(1_000);
    long ofOne = trips() - before;
    for (int second = 1; second < 30; second++) {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      IntStream.range(0, 100).forEach(viewer -> shared.latest(HOUR).join());
    }

    // a survey whose polls take over half a second makes one more trip, to record a confirmation
    assertThat(ofOne).isBetween(25L, 26L);
    assertThat(trips() - before).as("one survey in ten seconds").isBetween(3 * 25L, 3 * 26L);
  }

  @Test
  void slowSurvey_isBegunOnce_andOnlyARecentOneStandsIn() {
    List<Runnable> begun = new ArrayList<>();
    SharedSurveys shared = shared(begun::add);
    assertThat(begun).isEmpty();
    assertThat(shared.latest(Duration.ZERO).join()).isEmpty();
    begun.removeFirst().run();

    nanos.addAndGet(Duration.ofSeconds(5).toNanos());
    assertThat(shared.latest(Duration.ZERO).join().orElseThrow().age()).hasSeconds(5);
    nanos.addAndGet(HOUR.toNanos());
    assertThat(shared.latest(Duration.ZERO).join()).isEmpty();

    assertThat(begun).hasSize(1);
  }

  @Test
  void failedSurvey_isReported_untilOneSucceeds() {
    SharedSurveys shared = shared(Runnable::run);
    raw.set(SEEN, "no sorted set");
    assertThatThrownBy(shared.latest(HOUR)::join)
        .hasCauseInstanceOf(StoreUnavailableException.class);

    raw.del(SEEN);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());

    assertThat(shared.latest(HOUR).join()).isPresent();
  }

  @Test
  void queue_isUnattended_onlyIfItsWorkIsOldAndNobodyAsks() {
    List.of("forgotten", "polled", "pooled").forEach(this::sendLongAgo);
    queues.produce("new", "1");

    consumers.note("polled", new RecentConsumers.Identity("", "here", "poll", "", ""));
    note(pool("app", "pooled"), Duration.ZERO);

    Eventually.holds("the consumer is noted", () -> raw.exists("selaras:q:consumers"));
    assertThat(survey().unattended()).containsExactly("forgotten");
  }

  @Test
  void queue_isAwaited_untilItExists() {
    consumers.note("polled", new RecentConsumers.Identity("", "here", "poll", "", ""));
    note(pool("app", "pooled"), Duration.ZERO);
    Eventually.holds("both are awaited", () -> survey().awaited().size() == 2);

    queues.produce("pooled", "1");

    assertThat(survey().awaited()).containsExactly("polled");
  }

  @Test
  void fullPool_attendsAllItsQueues_forAsLongAsItHoldsALease() {
    List.of("running", "waiting").forEach(this::sendLongAgo);
    note(pool("app", "running", "waiting"), HOUR);
    note(pool("dead", "running", "waiting"), HOUR);
    var name = new Consume.Named(consumer("app", "running"), false, List.of());
    var caller = Consume.Caller.of(Owner.NOBODY, Optional.empty(), Optional.of(name));
    var command = new Consume(1, Optional.of(HOUR), false, Optional.empty()).by(caller);
    Delivery held = queues.queue.consume("running", command).getFirst();

    assertThat(survey().pools())
        .extracting(LivePool::inFlight)
        .containsExactly(Map.of("running", 1L));
    queues.extend("running", held, HOUR);
    assertThat(survey().unattended()).isEmpty();

    queues.ack("running", held);
    assertThat(survey().pools()).isEmpty();
    assertThat(survey().unattended()).containsExactly("waiting");
  }

  @Test
  void changingPool_isListedOnce_withItsLatestQueues() {
    note(pool("app", "a", "b"), Duration.ofSeconds(1));
    PoolDescription latest = pool("app", "b", "c", "d");

    List.of(pool("app", "b"), pool("app", "b", "c"), latest).forEach(pools::note);

    Eventually.holds(
        "only the latest",
        () ->
            survey().pools().stream().map(LivePool::description).toList().equals(List.of(latest)));
  }

  @Test
  void oldestPools_giveWay_atTheSizeLimit() {
    String[] many =
        IntStream.range(0, 1_000).mapToObj(it -> "q".repeat(240) + it).toArray(String[]::new);

    IntStream.range(0, 9).forEach(it -> note(pool("app" + it, many), Duration.ofSeconds(10 - it)));

    assertThat(raw.hkeys("selaras:q:{pools}:descriptions"))
        .hasSize(6)
        .contains(pool("app8", many).id());
    assertThat(raw.zcard(SEEN)).isEqualTo(6);
  }

  private QueueSurvey survey() {
    return surveyor.read(Gaps.REFUSED);
  }

  private SharedSurveys shared(Executor threads) {
    return new SharedSurveys(
        () -> new WorkSurvey(survey(), List.of(), Map.of(), Optional.empty(), Gaps.REFUSED),
        threads,
        nanos::get);
  }

  private long trips() {
    return raw.hincrBy(RedisStore.POSITION_KEY, "counter", 0);
  }

  private void sendLongAgo(String queue) {
    queues.produce(queue, "1");
    var partition = new Partition(queue, 0);
    String sequence = raw.lindex(PartitionKeys.part(partition, "fresh"), 0);
    raw.hset(
        PartitionKeys.part(partition, "due"),
        sequence,
        "" + (System.currentTimeMillis() - 120_000));
  }

  private void note(PoolDescription pool, Duration ago) {
    pools.note(pool);
    Eventually.holds("the pool is noted", () -> raw.zscore(SEEN, pool.id()) != null);
    raw.zincrby(SEEN, (double) -ago.toMillis(), pool.id());
  }

  private static PoolDescription pool(String name, String... ofQueues) {
    var members =
        Stream.of(ofQueues)
            .map(it -> new PoolDescription.Member(it, consumer(name, it).mark(), 0, 1));
    return new PoolDescription(1, name, "", "here", 1, members.toList());
  }

  private static ConsumerName consumer(String program, String queue) {
    return ConsumerName.of(Owner.NOBODY, program + "/" + queue, false);
  }
}
