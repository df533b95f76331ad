package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.queue.redis.PagedQueueFixture.numbers;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.async.Futures;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;
import selaras.page.PagedText;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.MessageId;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.PeekedPage;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.consumer.Settlements;
import selaras.queue.paging.LostPages;
import selaras.queue.paging.PageReader;
import selaras.queue.paging.Pager;
import selaras.queue.paging.PagingRules;
import selaras.queue.paging.PartitionPager;
import selaras.queue.paging.redis.RedisNeededPages;
import selaras.queue.property.MessageProperty;
import selaras.selector.Selector;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.pubsub.SubscriptionSettings;
import selaras.testing.Eventually;
import selaras.testing.RealRedis;

/** What {@code QueueModelIT} cannot see of pages: memory, crashes, races and lost files. */
final class PagingIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final QueueDefinition DEEP =
      new QueueDefinition(1, Ordering.FIFO, 3, HOUR, 1_000_000, 100_000, 1 << 20, HOUR);
  private static final QueueLimits LIMITS =
      new QueueLimits(DEEP, HOUR, 4, 1_000, 1 << 20, 250, 100, HOUR, HOUR);
  private static final int BUDGET = 2_000;

  private static RealRedis server;
  private static Jedis redis;
  private static RedisQueues queues;
  private static int tests;

  private String orders;
  private Partition partition;
  private TestPages pages;

  @BeforeAll
  static void start() {
    server = RealRedis.inMemory();
    redis = new Jedis(server.uri(), 60_000);
    queues = new RedisQueues(server.uri(), LIMITS);
  }

  @AfterAll
  static void stop() {
    queues.close();
    redis.close();
    server.close();
  }

  @BeforeEach
  void freshQueue() {
    orders = "orders-" + ++tests;
    partition = new Partition(orders, 0);
    pages = queues.pages;
    pages.afterWrite = () -> {};
    pages.writeFailure = Optional.empty();
  }

  private static NewMessage plain(String body) {
    return new NewMessage(body, Optional.empty(), Duration.ZERO, Optional.empty());
  }

  private List<ProduceOutcome> send(int count, IntFunction<NewMessage> message) {
    List<ProduceOutcome> outcomes = new ArrayList<>();
    for (int from = 0; from < count; from += 500) {
      var some = IntStream.range(from, Math.min(count, from + 500)).mapToObj(message).toList();
      outcomes.addAll(
          queues.queue.produce(orders, new Produce(some, Optional.empty(), Optional.empty())));
    }
    return outcomes;
  }

  private List<ProduceOutcome> send(int count) {
    return send(count, i -> plain("" + i));
  }

  private List<String> drain() {
    List<String> bodies = new ArrayList<>();
    for (List<Delivery> some = take(); !some.isEmpty(); some = take()) {
      bodies.addAll(RedisQueues.bodies(some));
    }
    return bodies;
  }

  private List<Delivery> take() {
    return queues.queue.consume(orders, new Consume(500, Optional.empty(), true, Optional.empty()));
  }

  private void settle(int pageMessages) {
    PartitionPager pager = pages.pager(partition, BUDGET, pageMessages);
    for (int steps = 0; pager.step(true); steps++) {
      assertThat(steps).as("steps of the pager").isLessThan(100);
    }
  }

  private String key(String name) {
    return PartitionKeys.part(partition, name);
  }

  private List<PageName> catalog() {
    return redis.zrange(key("pages"), 0, -1).stream().map(PageName::new).toList();
  }

  @Test
  void deepQueue_keepsItsFrontInRedis_andDeliversAllInOrder() {
    send(300);

    settle(50);

    assertThat(redis.hkeys(key("body"))).contains("1", "2").hasSizeLessThan(10);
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
  void pager_beforeAllNodesAreUpgraded_writesNoPage() {
    send(300);

    pages
        .pager(partition, new PagingRules(() -> false, (any, hasPages) -> BUDGET, 1 << 20, 50))
        .step(true);

    assertThat(catalog()).isEmpty();
  }

  @Test
  @Tag("faults")
  void plainMessage_keepsUnderTenBytesInRedis_alsoAfterASelectorHasPassedIt() {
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
    assertThat((double) bytes / count).isLessThan(10);
    assertThat(RedisQueues.bodies(select("a = 'b'"))).containsExactly("1");
    assertThat(redis.zcard(key("again"))).isLessThanOrEqualTo(21_000);
  }

  private List<Delivery> select(String selector) {
    var command =
        new Consume(10, Optional.of(HOUR), false, Optional.empty())
            .selecting(Optional.of(Selector.of(selector)));
    List<Delivery> got = List.of();
    for (int calls = 0; got.isEmpty() && calls < 5; calls++) {
      got = queues.queue.consume(orders, command);
    }
    return got;
  }

  @Test
  void selectorAndBrowser_reachAMatchBehindTheBacklog_andBringInOnlyWhatIsDelivered() {
    send(300, i -> plain("" + i).withProperties(Map.of("n", MessageProperty.string("v" + i))));
    pages.pageOutAll(partition, 50);

    assertThat(Sent.browse(queues, orders, 10, "n = 'v280'")).containsExactly("280");
    assertThat(pages.paged(partition)).isEqualTo(300);
    assertThat(RedisQueues.bodies(select("n = 'v290'"))).containsExactly("290");
    assertThat(pages.paged(partition)).isEqualTo(299);
  }

  @Test
  void bytesAndKeysOfAnyKind_comeBackAsTheyWere() {
    byte[] bytes = new byte[300];
    new Random(1).nextBytes(bytes);
    String body = '"' + Base64.getEncoder().encodeToString(bytes) + '"';
    send(3, i -> RedisQueues.message(body, "ü:" + i + "@"));
    pages.pageOutAll(partition, 3);

    assertThat(queues.admin.peek(orders, 1, Optional.empty(), PeekedPage.Cursor.START).messages())
        .singleElement()
        .matches(it -> it.message().body().equals(body));
    assertThat(take())
        .hasSize(3)
        .allMatch(it -> it.message().body().equals(body))
        .last()
        .matches(it -> it.message().key().equals(Optional.of("ü:2@")));
    assertThat(redis.hget(key("counts"), "bytes")).isEqualTo("0");
  }

  @Test
  void pager_readsAheadOfTheConsumers() {
    send(300);
    pages.pageOutAll(partition, 50);

    settle(50);

    assertThat(redis.hkeys(key("body"))).contains("1", "2").hasSizeLessThan(10);
  }

  @Test
  void pager_onItsOwnThreads_findsADeepQueue() throws InterruptedException {
    send(300);
    var rules = new PagingRules(() -> true, (any, hasPages) -> BUDGET, 1 << 20, 50);
    try (var pager = new Pager(pages.parts(rules), () -> List.of(partition), any -> true)) {
      pager.start(Duration.ofMillis(10));
      Eventually.holds(
          "the backlog is paged", Duration.ofSeconds(30), () -> pages.paged(partition) >= 290);
      assertThat(pages.paged(partition)).isGreaterThanOrEqualTo(290);
      assertThat(drain()).isEqualTo(numbers(0, 300));
    }
  }

  @Test
  void nodeThatDiesAfterItsWrite_changesNothing() {
    send(300);
    pages.afterWrite =
        () -> {
          throw new IllegalStateException("killed");
        };

    assertThatThrownBy(() -> settle(50)).hasMessage("killed");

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
  void messages_deliveredDuringAMove_keepTheirTexts() {
    send(100);
    List<Delivery> leased = new ArrayList<>();
    pages.afterWrite =
        () -> leased.addAll(leased.isEmpty() ? queues.consume(orders, 20, HOUR) : List.of());

    pages.pager(partition, BUDGET, 50).step(true);

    assertThat(redis.hkeys(key("body"))).containsAll(numbers(1, 21));
    leased.forEach(it -> queues.reject(orders, it));
    assertThat(queues.admin.deadLetters(orders, "", 100)).hasSize(20);
    assertThat(drain()).isEqualTo(numbers(20, 100));
  }

  @Test
  void twoOwners_enterOnlyOnePageForARange() {
    send(50);
    pages.afterWrite = () -> pages.pageOutAll(partition, 7);

    pages.pager(partition, BUDGET, 50).step(true);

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

    pages.pager(partition, BUDGET, 50).step(true);

    assertThat(drain()).hasSize(50).containsOnly("2");
  }

  @Test
  void page_afterItsDeadline_isNotEntered() {
    send(5);
    List<PagedText> texts = pages.catalog.texts(partition, List.of(1L, 2L));

    pages.catalog.enter(partition, pages.catalog.newName(), texts, List.of(), 1);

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
  void message_whosePageIsMissing_waitsAndIsNotPassed() {
    send(30);
    pages.pageOutAll(partition, 10);
    PageFile lost = TestPages.FILES.remove(catalog().get(1));

    assertThat(RedisQueues.bodies(take())).isEqualTo(numbers(0, 10));
    assertThatThrownBy(this::take)
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining(lost.name().text());
    assertThat(pages.reader.recentFailure()).isPresent();
    assertThat(queues.admin.stats(orders).depth()).isEqualTo(20);

    TestPages.FILES.put(lost.name(), lost);
    assertThat(drain()).isEqualTo(numbers(10, 30));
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

    settle(50);
    settle(50);

    assertThat(catalog()).doesNotContainAnyElementsOf(before).hasSizeBetween(1, 3);
    queues.shortenDelays(orders, HOUR.plus(HOUR));
    assertThat(drain()).hasSize(40).startsWith("0", "10").endsWith("390");
  }

  @Test
  void texts_thatCouldNotLeave_areTriedAgainWithoutAnySend() {
    send(300);
    redis.hdel(key("counts"), "counted_to");
    PartitionPager pager = pages.pager(partition, BUDGET, 50);
    pager.step(true);
    assertThat(catalog()).isEmpty();

    queues.work.sweep(partition);
    IntStream.range(0, 10).forEach(step -> pager.step(true));

    assertThat(pages.paged(partition)).isGreaterThan(290);
  }

  @Test
  void pager_findsAGrowingQueue_withoutLookingAtAllOfThem() throws InterruptedException {
    var rules = new PagingRules(() -> true, (any, hasPages) -> BUDGET, 1 << 20, 50);
    var pauses = new SubscriptionSettings(Duration.ofSeconds(1), HOUR, Duration.ofMillis(100));
    try (var pager = new Pager(pages.parts(rules), List::of, partition::equals);
        var news = new QueueNotifications(queues.store, pauses, new Settlements(() -> 0))) {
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

  private LostPages lostPages(PageStore store, Set<PageName> lacking) {
    return new LostPages(pages.catalog, store, () -> lacking, queues.catalog::partitionsOf);
  }

  @Test
  void lostPages_areCountedAndGivenUp_andTheOtherMessagesGoOn() {
    send(
        1_500,
        i ->
            i == 1_250
                ? new NewMessage("-", Optional.empty(), HOUR, Optional.empty())
                : plain("" + i));
    pages.pageOutAll(partition, 100);
    List<PageName> before = catalog();
    TestPages.FILES.remove(before.get(1));
    TestPages.FILES.remove(before.get(12));
    LostPages lost = lostPages(pages, Set.of(before.get(12), before.get(13)));

    assertThat(lost.count(orders)).isEqualTo(200);
    assertThat(lost.giveUp(orders)).isEqualTo(new LostPages.Removal(200, 0));

    assertThat(lost.count(orders)).isZero();
    assertThat(queues.admin.stats(orders)).matches(it -> it.depth() == 1_300 && it.delayed() == 0);
    List<String> others = new ArrayList<>(numbers(0, 100));
    others.addAll(numbers(200, 1_200));
    others.addAll(numbers(1_300, 1_500));
    assertThat(drain()).isEqualTo(others);
    assertThat(redis.hget(key("counts"), "bytes")).isEqualTo("0");
  }

  @Test
  void lostPage_inTheMiddleOfChains_leavesThemInOrder() {
    queues.define(orders, DEEP.placed(1, Ordering.KEY));
    send(
        30, i -> RedisQueues.message("" + i, i == 12 || i == 13 || i == 25 ? "late" : "k" + i % 2));
    pages.pageOutAll(partition, 10);
    TestPages.FILES.remove(catalog().get(1));

    assertThat(lostPages(pages, Set.of()).giveUp(orders).removed()).isEqualTo(10);

    assertThat(drain())
        .isEqualTo(Stream.concat(numbers(0, 10).stream(), numbers(20, 30).stream()).toList());
    assertThat(redis.exists(key("next"), key("tails"), key("follows"))).isZero();
  }

  @Test
  void waitingMessage_whoseLeaderGoes_knowsItsNewOne_soThatAScanCannotMissIt() {
    queues.define(orders, DEEP.placed(1, Ordering.KEY));
    var second = (ProduceOutcome.Produced) send(4, i -> RedisQueues.message("" + i, "k")).get(1);

    queues.controls.cancel(
        orders, MessageId.parse(second.messageId()).orElseThrow(), Optional.empty());

    assertThat(redis.zscore(key("follows"), "3")).as("the leader of the third").isEqualTo(1);
  }

  @Test
  void fetch_thatNoThreadGetsTo_failsInTime_andIsNotMadeLater() {
    send(10);
    pages.pageOutAll(partition, 10);
    List<Runnable> waiting = new ArrayList<>();
    var reader =
        new PageReader(
            pages.catalog, pages, waiting::add, 0, () -> Long.MAX_VALUE, Duration.ofMillis(20));
    var slices = pages.catalog.pagedFront(partition, 10, Long.MAX_VALUE);

    assertThatThrownBy(() -> Futures.await(reader.bringIn(partition, slices, true)))
        .isInstanceOf(StoreUnavailableException.class);

    waiting.forEach(Runnable::run);
    assertThat(pages.paged(partition)).isEqualTo(10);
  }

  @Test
  void order_ofAPagedBacklog_isInShortLists_fromWhoseMiddleAMessageCanGo() {
    List<ProduceOutcome> sent = new ArrayList<>(send(6_500));
    settle(2_000);
    queues.work.sweep(partition);
    sent.addAll(send(3_000, i -> plain("" + (6_500 + i))));

    assertThat(redis.keys(key("fresh*")).stream().map(redis::llen))
        .containsExactlyInAnyOrder(2_500L, 2_000L, 2_000L, 2_000L, 1_000L);

    List<String> others = new ArrayList<>(numbers(0, 9_500));
    for (int number : List.of(0, 2_499, 2_500, 5_000, 9_499)) {
      String id = ((ProduceOutcome.Produced) sent.get(number)).messageId();
      queues.controls.cancel(orders, MessageId.parse(id).orElseThrow(), Optional.empty());
      others.remove("" + number);
    }
    assertThat(queues.admin.stats(orders).depth()).isEqualTo(9_495);
    assertThat(drain()).isEqualTo(others);
    assertThat(redis.exists(key("parts"))).isFalse();
  }

  @Test
  void shortLists_afterRedisHasLostTheCounts_areFoundAgain() {
    send(4_500);
    settle(2_000);
    queues.work.sweep(partition);
    redis.del(key("counts"));

    queues.work.sweep(partition);

    assertThat(drain()).isEqualTo(numbers(0, 4_500));
  }

  @Test
  void page_thatASilentNodeMayHave_isNotGivenUp() {
    send(10);
    pages.pageOutAll(partition, 10);
    var silent =
        new PageStore() {
          @Override
          public void write(PageFile page) {}

          @Override
          public Optional<PageFile> read(PageName name) throws IOException {
            throw new IOException("n3: it does not answer");
          }
        };

    assertThatThrownBy(() -> lostPages(silent, Set.of()).giveUp(orders))
        .isInstanceOf(StoreUnavailableException.class);

    assertThat(drain()).hasSize(10);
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
    queues.take(orders);
    pages.pageOutAll(partition, 10);
    List<String> before = redis.hmget(key("counts"), "bytes", "counted");
    redis.hdel(key("counts"), "counted_to", "bytes", "counted");

    queues.work.sweep(partition);

    assertThat(redis.hmget(key("counts"), "bytes", "counted")).isEqualTo(before);
  }
}
