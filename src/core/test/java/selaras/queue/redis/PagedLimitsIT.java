package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
import selaras.queue.Ordering;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.QueueDefinition;
import selaras.queue.limit.Backlogs;
import selaras.queue.limit.LimitEvents;
import selaras.queue.limit.LimitFinding;
import selaras.queue.paging.PageBudget;
import selaras.queue.policy.Fullness;
import selaras.queue.policy.Limit;
import selaras.queue.policy.Limit.Kind;
import selaras.store.StoreUnavailableException;
import selaras.topic.SubscriptionDefinition;

/** The limits and the memory of a paged queue. */
@Tag("faults")
final class PagedLimitsIT extends PagedQueueFixture {
  private static final String KILOBYTE = '"' + "-".repeat(865) + '"';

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
