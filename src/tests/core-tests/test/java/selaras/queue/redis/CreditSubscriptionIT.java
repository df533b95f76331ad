package selaras.queue.redis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.queue.redis.WaitingNode.LONG;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClient;
import selaras.access.Owner;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.subscription.CreditGrant;
import selaras.queue.subscription.CreditSubscription;
import selaras.queue.subscription.GrantResult;
import selaras.queue.subscription.OpenSubscriptions;
import selaras.queue.subscription.PooledQueue;
import selaras.queue.subscription.ResultReceiver;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;

/** Subscriptions on a node without regular polls, so that only notifications wake them. */
class CreditSubscriptionIT {
  private static final Consume TERMS = WaitingNode.command(1, Optional.empty());
  private static RealRedis redis;

  private final WaitingNode node = new WaitingNode(redis.uri(), LONG, 100).listening();
  private final OpenSubscriptions subscriptions = new OpenSubscriptions(node.longPolls);
  private final String prefix = UUID.randomUUID() + "-";

  private final class Client implements ResultReceiver {
    final BlockingQueue<GrantResult> results = new LinkedBlockingQueue<>();
    final CreditSubscription subscription =
        subscriptions.open(Owner.NOBODY, Optional.empty(), this);
    volatile boolean isBackedUp;
    Optional<List<PooledQueue>> queues;
    CreditGrant latest;

    Client(PooledQueue... its) {
      queues = Optional.of(List.of(its));
    }

    Client grant(int max, Duration wait, Map<String, Integer> limits) {
      long number = latest == null ? 1 : latest.number() + 1;
      latest = new CreditGrant(1, number, "" + UUID.randomUUID(), max, wait, limits, queues);
      queues = Optional.empty();
      subscription.grant(latest);
      return this;
    }

    @Override
    public void accept(GrantResult result) {
      results.add(result);
    }

    @Override
    public boolean isBackedUp() {
      return isBackedUp;
    }

    Client grant(int max) {
      return grant(max, LONG, Map.of());
    }

    GrantResult result() throws InterruptedException {
      GrantResult next = results.poll(20, SECONDS);
      assertThat(next).as("a result").isNotNull();
      return next;
    }

    List<String> bodies() throws InterruptedException {
      return deliveries(result()).stream().map(it -> it.message().body()).toList();
    }
  }

  @BeforeAll
  static void start() {
    redis = RealRedis.inMemory();
  }

  @AfterAll
  static void stop() {
    redis.close();
  }

  @AfterEach
  void close() {
    subscriptions.close();
    node.close();
    try (RedisClient raw = RedisClient.create(redis.uri().toString())) {
      raw.flushAll();
    }
  }

  private static List<Delivery> deliveries(GrantResult result) {
    return result.responses().stream().flatMap(it -> it.deliveries().stream()).toList();
  }

  private PooledQueue queue(String name, int priority, int weight) {
    return new PooledQueue(prefix + name, priority, weight, () -> TERMS);
  }

  private PooledQueue queue(String name) {
    return queue(name, 0, 1);
  }

  private void send(String queue, int count, String body) {
    for (int i = 0; i < count; i++) {
      assertThat(node.redis.produce(prefix + queue, body)).isInstanceOf(Produced.class);
    }
  }

  private void awaitKnownEmpty(String queue) {
    Eventually.holds("it is empty", () -> node.longPolls.isKnownEmpty(prefix + queue, TERMS));
  }

  @Test
  void grant_ofManyQueues_leasesNoMoreThanItsCredit() throws Exception {
    List.of("a", "b", "c").forEach(it -> send(it, 5, "1"));
    Client client = new Client(queue("a"), queue("b"), queue("c"));

    assertThat(client.grant(4).bodies()).hasSize(4);

    int left = 0;
    for (String queue : List.of("a", "b", "c")) {
      Consume all = WaitingNode.command(10, Optional.empty());
      left += node.redis.work.consume(prefix + queue, all).join().size();
    }
    assertThat(left).isEqualTo(11);
  }

  @Test
  void urgentMessage_arrivingWhileThereIsNoCredit_getsTheNextOne() throws Exception {
    send("bulk", 5, "1");
    Client client = new Client(queue("bulk"), queue("urgent", 1, 1));
    assertThat(client.grant(1).bodies()).containsExactly("1");

    // the second subscription is behind the first in the line, so the first has had its turn
    Client behind = new Client(queue("urgent")).grant(1);
    send("urgent", 2, "2");
    assertThat(behind.bodies()).containsExactly("2");
    Eventually.holds(
        "the second is announced", () -> node.longPolls.hasNews(prefix + "urgent", TERMS));

    assertThat(client.grant(1).bodies()).containsExactly("2");
    assertThat(client.grant(1).bodies()).containsExactly("1");
  }

  @Test
  void busyQueues_getCreditByWeight_andALoneOneGetsAll() throws Exception {
    send("heavy", 30, "3");
    send("light", 30, "1");
    Client client = new Client(queue("heavy", 0, 3), queue("light"), queue("idle", 0, 100));
    List<String> bodies = new ArrayList<>();
    while (bodies.size() < 40) {
      bodies.addAll(client.grant(1).bodies());
    }

    assertThat(Collections.frequency(bodies, "3")).isBetween(29, 30);
    client.grant(1).bodies();
    assertThat(client.grant(8).bodies()).hasSizeGreaterThanOrEqualTo(2);
    assertThat(client.grant(8).bodies()).hasSize(8).containsOnly("1");
  }

  @Test
  void limitedOrForbiddenQueue_holdsUpNoOther() throws Exception {
    send("limited", 5, "1");
    send("open", 5, "2");
    RuntimeException forbidden = new IllegalStateException("forbidden");
    PooledQueue closed =
        new PooledQueue(
            prefix + "closed",
            9,
            1,
            () -> {
              throw forbidden;
            });
    Client client = new Client(closed, queue("limited", 5, 1), queue("open"));

    GrantResult result = client.grant(3, LONG, Map.of(prefix + "limited", 1)).result();

    assertThat(deliveries(result))
        .extracting(it -> it.message().body())
        .containsExactly("1", "2", "2");
    assertThat(result.responses())
        .contains(new GrantResult.Refused(prefix + "closed", null, forbidden));
  }

  @Test
  void subscriptionsAndLongPolls_takeTurnsInOneLine() throws Exception {
    Client first = new Client(queue("a")).grant(1);
    awaitKnownEmpty("a");
    CompletableFuture<ConsumeOutcome> poll = node.await(prefix + "a");
    Client last = new Client(queue("a")).grant(1);

    send("a", 3, "1");

    assertThat(first.bodies()).hasSize(1);
    assertThat(WaitingNode.deliveries(poll)).hasSize(1);
    assertThat(last.bodies()).hasSize(1);
  }

  @Test
  void backlog_reachesEveryWaitingSubscriptionOnce() throws Exception {
    List<Client> clients =
        IntStream.range(0, 20).mapToObj(any -> new Client(queue("a")).grant(1)).toList();
    IntStream.range(0, 20).forEach(i -> send("a", 1, "" + i));

    List<String> bodies = new ArrayList<>();
    for (Client client : clients) {
      bodies.addAll(client.bodies());
    }
    assertThat(bodies).hasSize(20).doesNotHaveDuplicates();
  }

  @Test
  void clientThatReadsSlowly_getsNothingUntilItHasCaughtUp() throws Exception {
    send("a", 1, "1");
    Client slow = new Client(queue("a"));
    slow.isBackedUp = true;
    slow.grant(1);
    assertThat(new Client(queue("a")).grant(1).bodies()).containsExactly("1");

    send("a", 1, "2");
    slow.isBackedUp = false;
    assertThat(slow.bodies()).containsExactly("2");
  }

  @Test
  void poolThatIsNewForEachGrant_asOverHttp_starvesNoQueue() throws Exception {
    send("a", 40, "1");
    send("b", 40, "2");
    List<String> bodies = new ArrayList<>();
    for (int number = 2; number < 42; number++) {
      Client once = new Client(queue("a"), queue("b"));
      once.subscription.grant(
          new CreditGrant(1, number, "p" + number, 1, LONG, Map.of(), once.queues));
      bodies.addAll(once.bodies());
      once.subscription.close();
    }
    assertThat(bodies).contains("1", "2");
  }

  @Test
  void repeatedOrEndedGrant_leasesNothing() throws Exception {
    send("a", 3, "1");
    Client client = new Client(queue("a"));
    assertThat(client.grant(1).bodies()).hasSize(1);
    client.subscription.grant(client.latest);

    client.subscription.end(1, 2);
    GrantResult ended = client.result();
    client.grant(1); // arrives late, on an acknowledgement

    assertThat(ended.number()).isEqualTo(2);
    assertThat(deliveries(ended)).isEmpty();
    assertThat(client.grant(5).bodies()).hasSize(2);
  }

  @Test
  void lostResult_isWithdrawnWithoutCostingAnAttempt() throws Exception {
    send("a", 1, "1");
    Client client = new Client(queue("a"), queue("b"));
    client.grant(2).result();

    var lost =
        new Consume.Withdrawal(client.latest.pollId(), List.of(), Owner.NOBODY, Optional.empty());
    assertThat(node.redis.work.withdraw(prefix + "a", lost).join()).isEqualTo(1);

    assertThat(deliveries(client.grant(2).result()))
        .extracting(Delivery::deliveries)
        .containsExactly(1);
  }

  @Test
  void grant_thatFindsNothing_endsWithItsWait() throws Exception {
    Client client = new Client(queue("a"));

    assertThat(client.grant(1, Duration.ZERO, Map.of()).result().responses()).hasSize(1);
    assertThat(client.grant(1, Duration.ofMillis(100), Map.of()).bodies()).isEmpty();
  }

  @Test
  void shortGrant_thatIsRepeatedBesideOthers_doesNotCallRedis() throws Exception {
    new Client(queue("a")).grant(1);
    Client client = new Client(queue("a"));

    // Only a call to Redis sets this time. The first grants make one, until the node listens.
    List<Duration> waited = new ArrayList<>();
    while (waited.size() < 10 && !waited.contains(Duration.ZERO)) {
      waited.add(client.grant(1, Duration.ofSeconds(1), Map.of()).result().waited());
    }

    assertThat(waited).endsWith(Duration.ZERO);
    assertThat(client.grant(1, Duration.ZERO, Map.of()).result().waited()).isPositive();
  }

  @Test
  void silentClient_isEnded_andGetsNoMoreMessages() throws Exception {
    Client client = new Client(queue("a")).grant(1);
    client.subscription.expectHeartbeats();

    client.subscription.ended().get(30, SECONDS);
    send("a", 1, "1");

    assertThat(new Client(queue("a")).grant(1).bodies()).containsExactly("1");
    assertThat(client.results).isEmpty();
  }

  @Test
  void firstGrantWithoutQueues_orTooManyOfThem_isRefused() {
    Client without = new Client();
    without.queues = Optional.empty();
    Client huge = new Client();
    huge.queues = Optional.of(Collections.nCopies(CreditSubscription.MAX_QUEUES + 1, queue("a")));

    assertThatThrownBy(() -> without.grant(1)).hasMessageContaining("needs its queues");
    assertThatThrownBy(() -> huge.grant(1)).hasMessageContaining("limited to 10000 queues");
  }
}
