package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.queue.redis.PagedQueueFixture.numbers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.async.Lull;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageId;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.consumer.Settlements;
import selaras.queue.consumer.redis.QueueNotifications;
import selaras.queue.paging.Pager;
import selaras.queue.paging.PagingRules;
import selaras.queue.paging.TextBudget;
import selaras.queue.paging.ThinPages;
import selaras.queue.paging.redis.RedisNeededPages;
import selaras.queue.property.MessageProperty;
import selaras.store.redis.pubsub.SubscriptionSettings;
import selaras.testing.Eventually;

/** How texts leave Redis: the budget, crashes and races. */
final class PagerIT extends PagingFixture {
  /** Does one step of a pager. */
  private void step() {
    TextBudget budget = pages.budget(pages.rules(BUDGET, 50), () -> 0);
    budget.look(partition);
    budget.makeRoom();
  }

  private Pager pager(List<Partition> known) {
    PagingRules rules = pages.rules(BUDGET, 50);
    var thin = new ThinPages(pages.catalog, pages.reader);
    return new Pager(pages.budget(rules, System::nanoTime), thin, () -> known, partition::equals);
  }

  @Test
  void deepQueue_keepsWithinTheBudget_andDeliversAllInOrder() {
    send(300);

    settle(50);

    assertThat(redis.hkeys(key("body"))).hasSizeLessThan(10);
    assertThat(queues.admin.stats(orders).depth()).isEqualTo(300);
    assertThat(new RedisNeededPages(queues.store, queues.work::partitions).names())
        .containsAll(catalog());
    assertThat(drain()).isEqualTo(numbers(0, 300));
    assertThat(redis.keys(key("pages*"))).isEmpty();
    assertThat(redis.hmget(key("counts"), "bytes", "paged")).containsExactly("0", null);
  }

  @Test
  void shortQueue_getsNoPage() {
    send(10);

    settle(5);

    assertThat(catalog()).isEmpty();
  }

  @Test
  void manyShortQueues_shareOneBudget_andThenWriteNothing() {
    Partition[] all = new Partition[30];
    String prefix = orders;
    for (int i = 0; i < all.length; i++) {
      orders = prefix + "-" + i;
      all[i] = new Partition(orders, 0);
      send(60);
    }

    pages.keepWithin(100_000, 50, all);
    int files = TestPages.FILES.size();
    Stream.of(all).forEach(pages::dissolveThinPages);
    pages.keepWithin(100_000, 50, all);

    assertThat(Stream.of(all).mapToLong(it -> pages.catalog.depth(it).residentBytes()).sum())
        .isBetween(40_000L, 50_000L);
    assertThat(TestPages.FILES).hasSize(files);
  }

  @Test
  void idleQueue_leavesBeforeALargerOneThatIsBeingConsumed() {
    Partition idle = partition;
    send(100);
    orders += "-busy";
    var busy = new Partition(orders, 0);
    send(400);
    var nanos = new AtomicLong();
    TextBudget budget = pages.budget(pages.rules(50_000, 50), nanos::get);
    budget.look(busy);
    queues.queue.consume(orders, new Consume(100, Optional.empty(), true, Optional.empty()));
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    Stream.of(idle, busy).forEach(budget::look);

    budget.makeRoom();

    assertThat(pages.paged(idle)).isEqualTo(100);
    assertThat(pages.paged(busy)).isEqualTo(150);
  }

  @Test
  void retriesAndDeadLetters_leave_withTheirErrorsAndCounts() {
    send(90);
    List<Delivery> leased = leaseAll();
    leased.subList(0, 30).forEach(it -> queues.nack(orders, it, HOUR));
    for (Delivery it : leased.subList(30, 60)) {
      var reject = new LeaseCommand.Reject("" + it.receipt(), "no database", Optional.empty());
      queues.queue.settle(orders, reject);
    }

    pages.pageOutAll(partition, 25);

    assertThat(pages.catalog.depth(partition).residentBytes()).isZero();
    assertThat(queues.admin.deadLetters(orders, "", 100))
        .allMatch(it -> it.error().equals("no database") && it.deliveries() == 1)
        .map(it -> it.message().body())
        .isEqualTo(numbers(30, 60));
    leased.subList(60, 90).forEach(it -> queues.ack(orders, it));
    queues.shortenDelays(orders, HOUR.plus(HOUR));
    assertThat(leaseAll()).hasSize(30).allMatch(it -> it.deliveries() == 2);
  }

  @Test
  void text_inTheRangeOfAPageThatLacksIt_leavesWithThatPage() {
    send(30, i -> plain("" + i).withProperties(Map.of("n", MessageProperty.string("v" + i))));
    queues.reject(orders, select("n = 'v15'").getFirst());
    List<Long> others = LongStream.rangeClosed(1, 30).filter(it -> it != 16).boxed().toList();
    List<PagedText> texts = pages.catalog.texts(partition, others);
    PageFile page = PageFile.of(pages.catalog.newName(), texts);
    TestPages.FILES.put(page.name(), page);
    pages.catalog.enter(partition, page.name(), texts, Long.MAX_VALUE);
    assertThat(pages.paged(partition)).isEqualTo(29);
    List<PageName> before = catalog();

    pages.pageOutAll(partition, 100);

    assertThat(catalog()).hasSize(1).doesNotContainAnyElementsOf(before);
    assertThat(pages.paged(partition)).isEqualTo(30);
  }

  @Test
  @Tag("faults")
  void plainMessage_keepsUnderFifteenBytesInRedis_alsoAfterASelectorHasPassedIt() {
    int count = 60_000;
    var random = new Random(1);
    send(count, i -> plain("\"" + "x y".repeat(20 + random.nextInt(40)) + "\""));
    queues.produce(orders, plain("1").withProperties(Map.of("a", MessageProperty.string("b"))));

    settle(1_000);

    long bytes =
        redis.keys(key("*")).stream()
            .filter(it -> !it.contains(":answer:") && !it.equals(key("body")))
            .mapToLong(it -> redis.memoryUsage(it, 0))
            .sum();
    assertThat((double) bytes / count).isLessThan(15);
    assertThat(RedisQueues.bodies(select("a = 'b'"))).containsExactly("1");
    assertThat(redis.zcard(key("again"))).isLessThanOrEqualTo(21_000);
  }

  @Test
  void pager_onItsOwnThreads_findsADeepQueue() throws InterruptedException {
    send(300);
    try (var pager = pager(List.of(partition))) {
      pager.start(Duration.ofMillis(10), Lull.never());
      Eventually.holds(
          "the backlog is paged", Duration.ofSeconds(30), () -> pages.paged(partition) >= 290);
      assertThat(pages.paged(partition)).isGreaterThanOrEqualTo(290);
      assertThat(drain()).isEqualTo(numbers(0, 300));
    }
  }

  @Test
  void pager_findsAGrowingQueue_withoutLookingAtAllOfThem() throws InterruptedException {
    var pauses = new SubscriptionSettings(Duration.ofSeconds(1), HOUR, Duration.ofMillis(100));
    try (var pager = pager(List.of());
        var news = new QueueNotifications(queues.store, pauses, new Settlements())) {
      news.onGrown(pager::noteGrowth);
      news.start(null);
      Eventually.holds(
          "the node listens for growth",
          Duration.ofSeconds(30),
          () -> !redis.pubsubChannels("*:grown").isEmpty());

      send(25, i -> plain('"' + "-".repeat(100_000) + '"'));

      Eventually.holds(
          "a message is paged", Duration.ofSeconds(30), () -> pages.paged(partition) > 0);
      assertThat(pages.paged(partition)).isPositive();
    }
  }

  @Test
  void nodeThatDiesAfterItsWrite_changesNothing() {
    send(300);
    pages.afterWrite =
        () -> {
          throw new IllegalStateException("killed");
        };

    assertThatThrownBy(() -> pages.pageOutAll(partition, 300)).hasMessage("killed");

    assertThat(catalog()).isEmpty();
    assertThat(redis.hlen(key("body"))).isEqualTo(300);
  }

  @Test
  void fullDisks_leaveTheTextsInRedis_andConsumersGoOn() {
    send(100);
    settle(50);
    send(100, i -> plain("" + (100 + i)));
    pages.writeFailure = Optional.of("no room");

    assertThatThrownBy(() -> settle(50)).hasMessage("no room");

    assertThat(drain()).isEqualTo(numbers(0, 200));
  }

  @Test
  void messages_thatChangeDuringAMove_leaveAsWhatTheyHaveBecome() {
    send(50);
    pages.afterWrite =
        () -> {
          List<Delivery> leased = queues.consume(orders, 20, HOUR);
          leased.subList(0, 10).forEach(it -> queues.ack(orders, it));
          leased.subList(10, 20).forEach(it -> queues.reject(orders, it));
        };

    step();

    assertThat(pages.paged(partition)).isEqualTo(40);
    assertThat(queues.admin.deadLetters(orders, "", 100)).hasSize(10);
    assertThat(drain()).isEqualTo(numbers(20, 50));
  }

  @Test
  void twoOwners_enterOnlyOnePageForARange() {
    send(50);
    pages.afterWrite =
        () -> {
          pages.afterWrite = () -> {};
          pages.pageOutAll(partition, 7);
        };

    step();

    assertThat(catalog()).hasSize(8);
    assertThat(drain()).isEqualTo(numbers(0, 50));
  }

  @Test
  void page_ofMessagesThatRedisHasLost_doesNotReplaceLaterOnes() {
    send(50, i -> plain("1"));
    pages.afterWrite =
        () -> {
          redis.del(key("counts"), key("body"), key("fresh"));
          send(50, i -> plain("2"));
        };

    step();

    assertThat(drain()).hasSize(50).containsOnly("2");
  }

  @Test
  void page_afterItsDeadline_isNotEntered() {
    send(5);
    List<PagedText> texts = pages.catalog.texts(partition, List.of(1L, 2L));

    pages.catalog.enter(partition, pages.catalog.newName(), texts, 1);

    assertThat(catalog()).isEmpty();
  }

  @Test
  void lateFetch_revivesNoMessage() throws Exception {
    List<ProduceOutcome> sent = send(5);
    pages.pageOutAll(partition, 5);
    PageFile page = TestPages.FILES.get(catalog().getFirst());
    String id = ((ProduceOutcome.Produced) sent.get(2)).messageId();
    queues.controls.cancel(orders, MessageId.parse(id).orElseThrow(), Optional.empty());

    pages.catalog.bringIn(partition, page.name(), page.texts());
    assertThat(drain()).containsExactly("0", "1", "3", "4");
    pages.catalog.bringIn(partition, page.name(), page.texts());

    assertThat(redis.exists(key("body"))).isFalse();
  }

  @Test
  void stragglers_leaveTheirPages_andShareANewOne() {
    send(
        400,
        i ->
            i % 10 == 0
                ? new NewMessage("" + i, Optional.empty(), HOUR, Optional.empty())
                : plain("0"));
    pages.pageOutAll(partition, 50);
    List<PageName> before = catalog();
    assertThat(drain()).hasSize(360);

    pages.dissolveThinPages(partition);
    settle(50);

    assertThat(catalog()).doesNotContainAnyElementsOf(before).hasSizeBetween(1, 3);
    queues.shortenDelays(orders, HOUR.plus(HOUR));
    assertThat(drain()).hasSize(40).startsWith("0", "10").endsWith("390");
  }

  @Test
  void thinPage_throughWhichConsumersAreGoing_stays() {
    send(100);
    pages.pageOutAll(partition, 100);
    var thin = new ThinPages(pages.catalog, pages.reader);

    for (int max : List.of(80, 1, 1)) {
      queues.consume(orders, max, HOUR).forEach(it -> queues.ack(orders, it));
      assertThat(thin.dissolveIdle(partition, Long.MAX_VALUE)).isZero();
    }
    assertThat(thin.dissolveIdle(partition, Long.MAX_VALUE)).isPositive();
  }

  @Test
  void texts_thatCouldNotLeave_areTriedAgainWithoutAnySend() {
    send(300);
    redis.hdel(key("counts"), "counted_to");
    var nanos = new AtomicLong();
    TextBudget budget = pages.budget(pages.rules(BUDGET, 50), nanos::get);
    budget.look(partition);
    assertThat(budget.makeRoom()).isFalse();

    queues.work.sweep(partition);
    nanos.addAndGet(Duration.ofSeconds(10).toNanos());

    assertThat(budget.makeRoom()).isTrue();
    assertThat(pages.paged(partition)).isGreaterThan(290);
  }

  @Test
  void backup_keepsPages_alsoInAFullRedis() {
    var needed = new RedisNeededPages(queues.store, List::of);
    assertThat(needed.ageOfOldestBackup()).isZero();
    redis.configSet("maxmemory", "1");
    try {
      needed.keepForBackup(HOUR, HOUR);
      needed.keepForBackup(Duration.ZERO, HOUR);

      assertThat(needed.ageOfOldestBackup()).isBetween(HOUR, HOUR.plusMinutes(5));
    } finally {
      redis.configSet("maxmemory", "0");
    }
  }

  @Test
  void recount_ofAPagedPartition_findsTheSameBytes() {
    send(30);
    pages.pageOutAll(partition, 10);
    queues.reject(orders, queues.take(orders));
    pages.pageOutAll(partition, 10);
    List<String> before = redis.hmget(key("counts"), "bytes", "counted", "dead_bytes");
    redis.hdel(key("counts"), "counted_to", "bytes", "counted");

    queues.work.sweep(partition);

    assertThat(redis.hmget(key("counts"), "bytes", "counted", "dead_bytes")).isEqualTo(before);
  }
}
