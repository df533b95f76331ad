package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseOutcome;
import selaras.queue.MessageCountLimit;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.limit.Backlogs;
import selaras.queue.limit.LimitEvents;
import selaras.queue.limit.LimitFinding;
import selaras.queue.paging.PageBudget;
import selaras.queue.policy.Fullness;
import selaras.queue.policy.Limit;
import selaras.queue.policy.Limit.Kind;
import selaras.queue.policy.MemoryBudget;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;
import selaras.queue.property.MessageProperty;
import selaras.selector.Selector;
import selaras.store.MasterUsage;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.RedisSettings;
import selaras.testing.RealRedis;
import selaras.topic.SubscriptionDefinition;

/** The limits and the memory of a paged queue. Its share is 100,000 bytes here. */
@Tag("faults")
final class PagedLimitsIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final QueueDefinition DEEP =
      new QueueDefinition(1, Ordering.FIFO, 3, HOUR, 1_000_000, 100_000, 1 << 20, HOUR);
  private static final QueueLimits LIMITS =
      new QueueLimits(DEEP, HOUR, 4, 1_000, 1 << 20, 250, 100, HOUR, HOUR);
  private static final PacePolicy TURNS =
      new PacePolicy(Optional.empty(), Optional.empty(), 0, true);
  private static final String ORDERS = "orders";
  private static final Partition PARTITION = new Partition(ORDERS, 0);
  private static final String KILOBYTE = '"' + "-".repeat(865) + '"';

  private final AtomicLong diskRoom = new AtomicLong(10_000_000);
  private final AtomicLong used = new AtomicLong();
  private final RealRedis redis = RealRedis.inMemory();
  private final RedisSettings settings = new RedisSettings(redis.uri(), Duration.ofSeconds(30), 2);
  private final MemoryBudget memory =
      new MemoryBudget(this::usage, 25, 10, () -> OptionalLong.of(diskRoom.get()));
  private final RedisQueues queues = new RedisQueues(settings, LIMITS, memory);
  private final Backlogs backlogs =
      new Backlogs(
          queues.catalog.usages(),
          memory,
          new MessageCountLimit(0, PrincipalShare.WHOLE),
          List::of);
  private final List<String> events = new ArrayList<>();

  @BeforeEach
  void listen() {
    queues.catalog.usages().reportTo(new LimitEvents(events::add, () -> 0));
  }

  @AfterEach
  void close() {
    queues.close();
    redis.close();
  }

  private List<MasterUsage> usage() {
    return List.of(
        new MasterUsage(
            "a", OptionalLong.of(used.get()), OptionalLong.of(400_000), OptionalLong.empty()));
  }

  /** Sends messages, and pages all of them. */
  private void sendAndPage(int count, IntFunction<NewMessage> message) {
    for (int from = 0; from < count; from += 500) {
      var some = IntStream.range(from, Math.min(count, from + 500)).mapToObj(message).toList();
      assertThat(
              queues.queue.produce(ORDERS, new Produce(some, Optional.empty(), Optional.empty())))
          .hasOnlyElementsOfType(ProduceOutcome.Produced.class);
      queues.pages.pageOutAll(PARTITION, 100);
    }
  }

  private void sendAndPage(int kilobytes) {
    sendAndPage(kilobytes, i -> TopicNode.message(KILOBYTE));
  }

  private QueueFull fill() {
    return (QueueFull)
        Stream.generate(() -> queues.produce(ORDERS, KILOBYTE))
            .limit(200)
            .filter(QueueFull.class::isInstance)
            .findFirst()
            .orElseThrow();
  }

  private List<Delivery> take(int max, boolean isRemoved) {
    return queues.queue.consume(
        ORDERS, new Consume(max, Optional.empty(), isRemoved, Optional.empty()));
  }

  private static String key(String name) {
    return PartitionKeys.part(PARTITION, name);
  }

  @Test
  void pagedQueue_isNotFull_andReachesTheDisksFirst() {
    sendAndPage(1_000);
    queues.work.sweep(PARTITION);

    Fullness first = backlogs.ofQueue(ORDERS).first();
    assertThat(first.limit().kind()).isEqualTo(Kind.DISK);
    assertThat(first.limit().value()).isBetween(11_090_000L, 11_100_000L);
    assertThat(first.percent()).isEqualTo(9);
    assertThat(LimitFinding.in(backlogs.survey())).isEmpty();
    assertThat(events).isEmpty();
  }

  @Test
  void timeUntilFull_isThatOfTheDisks_orElseOfTheOrderInRedis() {
    sendAndPage(1_000);
    long begin = System.currentTimeMillis() - Duration.ofMinutes(10).toMillis();
    queues.store.call(it -> it.hset(key("counts"), "older_usage", begin + ":0:0:0"));

    assertThat(backlogs.ofQueue(ORDERS).first().fullIn().orElseThrow())
        .isBetween(Duration.ofMinutes(100), Duration.ofMinutes(110));

    diskRoom.set(Long.MAX_VALUE);
    Fullness first = backlogs.ofQueue(ORDERS).first();
    assertThat(first.limit().kind()).isEqualTo(Kind.MEMORY_SHARE);
    assertThat(first.percent()).isBetween(4.5, 6.5);
    assertThat(first.fullIn().orElseThrow()).isBetween(Duration.ofHours(2), Duration.ofHours(4));
  }

  @Test
  void refusal_namesTheDisks_onlyIfTheyAreFull() {
    sendAndPage(500);
    assertThat(fill().limit().kind()).isEqualTo(Kind.MEMORY_SHARE);

    diskRoom.set(0);
    queues.work.sweep(PARTITION);

    assertThat(fill().detail("queue"))
        .contains("that the disks have room for", "lower pages.disk.reserve.mb");
    assertThat(events).singleElement().asString().contains("refuses", "the disks");
    assertThat(LimitFinding.in(backlogs.survey())).extracting(LimitFinding::text).isEqualTo(events);
  }

  @Test
  void refusal_forDeadLetters_doesNotNameTheDisks() {
    fill();
    take(200, false).forEach(it -> queues.reject(ORDERS, it));
    diskRoom.set(0);

    assertThat(fill().limit().kind()).isEqualTo(Kind.MEMORY_SHARE);
  }

  @Test
  void ownLimit_countsPagedTexts_andAFullRedisNamesTheDisks() {
    queues.define(ORDERS, DEEP.withPolicy(DEEP.policy().withBytesMax(550_000)));
    sendAndPage(500);
    assertThat(fill().limit()).isEqualTo(new Limit(Kind.BYTES, 550_000));

    used.set(400_000);
    diskRoom.set(0);

    assertThatThrownBy(this::fill).hasMessageContaining("the disks are full");
  }

  @Test
  void limitBeyondTheMemory_getsAWarning_onlyIfPagesCannotHonourIt() {
    assertThat(warningAbout(20_000, 0)).isEmpty();
    assertThat(warningAbout(30_000, 0).orElseThrow()).contains("at most 25,000 messages", "share");
    assertThat(warningAbout(30_000, 5_000_000)).isEmpty();
    assertThat(warningAbout(30_000, 50_000_000).orElseThrow()).contains("Free space on the disks");
  }

  private Optional<String> warningAbout(int depthMax, long bytesMax) {
    return backlogs.warningAbout(
        new QueueDefinition(1, Ordering.FIFO, 3, HOUR, depthMax, 1, 1, HOUR)
            .withPolicy(DEEP.policy().withBytesMax(bytesMax)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void consumers_thatFinishNothing_doNotBringTheBacklogIntoRedis(boolean isRejected) {
    sendAndPage(1_000);
    queues.pages.maxDeliveredBytes = 50_000;

    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 1_000; i++) {
                Delivery it = queues.take(ORDERS);
                assertThat(isRejected ? queues.reject(ORDERS, it) : queues.nack(ORDERS, it, HOUR))
                    .isNotEqualTo(LeaseOutcome.NOT_LATEST);
              }
            })
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("redrive, move or purge the dead letters");
    long paged = queues.pages.paged(PARTITION);
    queues.pages.pager(PARTITION, 1_000_000, 100).step(true);
    assertThat(queues.pages.paged(PARTITION)).isEqualTo(paged).isGreaterThan(700);

    var one = new Consume(1, Optional.empty(), false, Optional.empty());
    assertThat(queues.work.leaseForOperator(ORDERS, one)).hasSize(1);
    queues.admin.purge(ORDERS, false, true, Optional.empty());
    queues.shortenDelays(ORDERS, HOUR.plus(HOUR));
    assertThat(drain()).hasSize(isRejected ? (int) paged - 1 : 999);
  }

  @Test
  void moves_slowDownInACrowdedRedis_andOneWithALostPageStopsNoOther() {
    sendAndPage(10);
    queues.pages.catalog.pages(PARTITION).forEach(TestPages.FILES::remove);
    QueueDefinition roomy = DEEP.withPolicy(DEEP.policy().withBytesMax(300_000));
    List.of("source", "target").forEach(it -> queues.define(it, roomy));
    var messages = Collections.nCopies(600, TopicNode.message(1));
    queues.queue.produce("source", new Produce(messages, Optional.empty(), Optional.empty()));
    List.of(ORDERS, "source").forEach(it -> queues.moves.start(it, Optional.of("target"), 0));
    used.set(300_000);

    assertThatThrownBy(() -> queues.moves.continueTasks(any -> true))
        .isInstanceOf(StoreUnavailableException.class);

    assertThat(queues.admin.stats("target").depth()).isBetween(100L, 500L);
  }

  @Test
  void deadLetters_moveSlowlyInACrowdedRedis() {
    QueueDefinition roomy = DEEP.withPolicy(DEEP.policy().withBytesMax(300_000));
    queues.define("dead", roomy);
    queues.define(
        ORDERS,
        new QueueDefinition(
            1,
            Ordering.FIFO,
            3,
            HOUR,
            1_000,
            1_000,
            1 << 20,
            HOUR,
            Duration.ZERO,
            Optional.of("dead"),
            Map.of(),
            roomy.policy()));
    sendAndPage(600, i -> TopicNode.message(1));
    IntStream.range(0, 600).forEach(i -> queues.reject(ORDERS, queues.take(ORDERS)));
    used.set(300_000);

    queues.moves.moveNewDeadLetters(PARTITION);
    assertThat(queues.admin.stats("dead").depth()).isZero();
    queues.moves.moveAllDeadLetters(PARTITION);
    assertThat(queues.admin.stats("dead").depth()).isEqualTo(500);
  }

  private List<String> drain() {
    List<String> bodies = new ArrayList<>();
    for (List<Delivery> some = take(250, true); !some.isEmpty(); some = take(250, true)) {
      bodies.addAll(RedisQueues.bodies(some));
    }
    return bodies;
  }

  private void takeTurns() {
    queues.define(ORDERS, DEEP.withPolicy(DEEP.policy().withPace(TURNS)));
    sweep();
  }

  private void sweep() {
    for (int sweeps = 0; queues.work.sweep(PARTITION) > 0; sweeps++) {
      assertThat(sweeps).isLessThan(20);
    }
  }

  private static List<String> numbers(int from, int to) {
    return IntStream.range(from, to).mapToObj(Integer::toString).toList();
  }

  private long places() {
    return queues.store.call(it -> it.zcard(key("lanes:ready")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void quietKey_getsItsTurn_behindMoreMessagesThanTheLanesHavePlacesFor(boolean isFairAtFirst) {
    sendAndPage(1, i -> RedisQueues.message("0", "loud"));
    if (isFairAtFirst) {
      takeTurns();
    }
    sendAndPage(4_999, i -> RedisQueues.message("" + (i + 1), "loud"));
    takeTurns();

    sendAndPage(1, i -> RedisQueues.message("-1", "quiet"));

    assertThat(places()).isEqualTo(2);
    assertThat(drain()).startsWith("0", "-1").hasSize(5_001).containsSequence(numbers(1, 5_000));
    assertThat(queues.store.<Boolean>call(it -> it.exists(key("lanes:backlog")))).isFalse();
  }

  @Test
  void heldKey_ofADeepQueue_keepsNoOtherWaiting() {
    sendAndPage(3_001, i -> RedisQueues.message("" + i, i < 3_000 ? "held" : "free"));
    queues.work.sweep(PARTITION);

    queues.controls.hold(ORDERS, Optional.of("held"), HOUR);

    assertThat(drain()).containsExactly("3000");
    queues.controls.hold(ORDERS, Optional.of("held"), Duration.ZERO);
    assertThat(drain()).isEqualTo(numbers(0, 3_000));
  }

  @Test
  void lane_whoseMessagesAnOperatorHasTaken_goesOnWithTheOthers() {
    sendAndPage(3_000, i -> RedisQueues.message("" + i, "k"));
    takeTurns();
    var some = new Consume(250, Optional.empty(), true, Optional.empty());
    List<String> taken = new ArrayList<>();

    while (taken.size() < 2_500) {
      taken.addAll(RedisQueues.bodies(queues.work.leaseForOperator(ORDERS, some)));
    }
    taken.addAll(drain());

    assertThat(taken).isEqualTo(numbers(0, 3_000));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lanes_forgetWhatHasGoneBehindTheirFirstMessage_andKeepTheOrderOfTheOthers(boolean isSwept) {
    sendAndPage(1, i -> RedisQueues.message("0", "a"));
    queues.controls.hold(ORDERS, Optional.of("other"), HOUR);
    var unwanted = Map.of("unwanted", MessageProperty.string("yes"));
    sendAndPage(1_500, i -> RedisQueues.message("-1", "a").withProperties(unwanted));
    sendAndPage(2, i -> RedisQueues.message("" + (i + 1), i == 0 ? "b" : "a"));
    var some =
        new Consume(250, Optional.empty(), true, Optional.empty())
            .selecting(Optional.of(Selector.of("unwanted = 'yes'")));
    for (int calls = 0; queues.admin.stats(ORDERS).depth() > 3; calls++) {
      assertThat(calls).isLessThan(100);
      queues.queue.consume(ORDERS, some);
    }

    if (isSwept) {
      IntStream.range(0, 30).forEach(any -> sweep());
      assertThat(queues.store.<Long>call(it -> it.zcard(key("lanes:backlog")))).isOne();
    }

    assertThat(drain()).containsExactly("0", "1", "2");
  }

  @Test
  void order_afterTheLastPage_isStoredAsTheEarlierReleaseReadsIt() {
    sendAndPage(1, i -> RedisQueues.message("0", "k"));
    takeTurns();
    queues.define(ORDERS, DEEP.withPolicy(DEEP.policy().withPace(TURNS).withBytesMax(1 << 20)));
    sendAndPage(2_999, i -> RedisQueues.message("" + (i + 1), "k"));
    assertThat(queues.store.<Long>call(it -> it.exists(key("parts"), key("lanes:backlog"))))
        .isEqualTo(2);

    queues.pages.bringInAll(PARTITION);
    sweep();

    assertThat(queues.store.<Long>call(it -> it.exists(key("parts"), key("lanes:backlog"))))
        .isZero();
    assertThat(places()).isEqualTo(3_000);
    assertThat(drain()).isEqualTo(numbers(0, 3_000));
  }

  @Test
  void busyGroup_thatHasFilledItsChain_leavesOtherKeysTheirTurns() {
    queues.define(
        ORDERS, DEEP.withPolicy(new QueuePolicy(RetryPolicy.fixed(HOUR), true, false, 0, TURNS)));
    sendAndPage(1, i -> RedisQueues.ofGroup("0", "g"));
    sendAndPage(1_499, i -> RedisQueues.ofGroup("" + (i + 1), "g"));
    sendAndPage(
        1, i -> RedisQueues.ofGroup("1500", "g").withTerms(MessageTerms.of(1, Duration.ZERO)));
    sendAndPage(1, i -> RedisQueues.ofGroup("-1", "quiet"));
    queues.controls.hold(ORDERS, Optional.of("quiet"), HOUR);
    sweep();
    Delivery first = queues.take(ORDERS);
    IntStream.range(0, 8).forEach(i -> assertThat(take(1, false)).isEmpty());

    queues.controls.resume(ORDERS, Optional.of("quiet"));

    assertThat(RedisQueues.bodies(take(1, true))).containsExactly("-1");
    assertThat(queues.admin.stats(ORDERS).waiting()).isBetween(385L, 700L);
    queues.ack(ORDERS, first);
    assertThat(drain()).isEqualTo(numbers(1, 1_501));
  }

  @Test
  void lanes_afterRedisHasLostTheCounts_findTheirMessagesAgain() {
    sendAndPage(1, i -> RedisQueues.message("0", "k"));
    takeTurns();
    sendAndPage(2_999, i -> RedisQueues.message("" + (i + 1), "k"));
    queues.store.call(it -> it.del(key("counts")));

    sweep();

    assertThat(drain()).isEqualTo(numbers(0, 3_000));
  }

  @Test
  void turns_ofMoreKeysThanFit_sortOnlySome_andAllIsDeliveredInOrder() {
    sendAndPage(2_500, i -> RedisQueues.message("" + i, "k" + i));

    takeTurns();

    assertThat(places()).isEqualTo(1_000);
    assertThat(drain()).isEqualTo(numbers(0, 2_500));
  }

  @Test
  void partition_getsPagesLongBeforeItsShare_howeverManyTheQueueHas() {
    queues.define(ORDERS, DEEP.placed(16, Ordering.FIFO));
    queues.work.partitions(); // as the housekeeping does
    var budget = new PageBudget(this::usage, 64 << 20, queues.catalog::shareOf);

    assertThat(memory.partitionBytes(16)).isEqualTo(6_250);
    assertThat(budget.bytes(PARTITION, false)).isEqualTo(1_562);
    assertThat(budget.bytes(PARTITION, true)).isEqualTo(781);
  }

  @Test
  void busyGroup_inADeepQueue_doesNotPutAllOfItIntoItsChain() {
    var groups = new QueuePolicy(RetryPolicy.fixed(HOUR), true, false, 0, PacePolicy.FREE);
    queues.define(ORDERS, DEEP.withPolicy(groups));
    sendAndPage(1_500, i -> RedisQueues.ofGroup("" + i, "g"));
    queues.work.sweep(PARTITION);
    Delivery first = queues.take(ORDERS);

    IntStream.range(0, 8).forEach(i -> assertThat(take(1, false)).isEmpty());

    assertThat(queues.admin.stats(ORDERS).waiting()).isBetween(385L, 700L);
    queues.ack(ORDERS, first);
    assertThat(drain()).isEqualTo(numbers(1, 1_500));
  }

  @Test
  void subscription_thatDropsTheOldest_keepsTheNewestAtTheShare() {
    sendAndPage(500);
    fill();
    long depth = queues.admin.stats(ORDERS).depth();
    try (var node = new TopicNode(settings, memory)) {
      queues.define(
          ORDERS, new QueueDefinition(1, Ordering.FIFO, 3, HOUR, 10_000, 100, 2_000, HOUR));
      node.topics.subscribe(
          Owner.NOBODY,
          TopicNode.TOPIC,
          ORDERS,
          true,
          any -> new SubscriptionDefinition(ORDERS, "").droppingOldest(true));
      node.publish(TopicNode.message("1"));
      node.forward();
    }

    assertThat(drain()).hasSize((int) depth).endsWith("1");
  }
}
