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
import selaras.queue.NewMessage;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.dispatch.ByteWindow;
import selaras.queue.dispatch.CreditGrant;
import selaras.queue.dispatch.CreditGrant.Certainty;
import selaras.queue.dispatch.GrantResult;
import selaras.queue.dispatch.PooledQueue;
import selaras.queue.subscription.CreditSubscription;
import selaras.queue.subscription.OpenSubscriptions;
import selaras.testing.neighbour.RealRedis;

/** Subscriptions on a node without regular polls, so that only notifications wake them. */
class CreditSubscriptionIT {
  private static final Consume TERMS = WaitingNode.command(1, Optional.empty()).waiting();
  private static RealRedis redis;

  private final WaitingNode node = new WaitingNode(redis.uri(), LONG, 100).listening();
  private final OpenSubscriptions subscriptions = new OpenSubscriptions(node.dispatcher);
  private final String prefix = UUID.randomUUID() + "-";

  private final class Client implements CreditSubscription.Client {
    final BlockingQueue<GrantResult> results = new LinkedBlockingQueue<>();
    final CreditSubscription subscription =
        subscriptions.open(Owner.NOBODY, Optional.empty(), this);
    final ByteWindow window = new ByteWindow();
    boolean isStanding;
    Optional<List<PooledQueue>> queues;
    CreditGrant latest;

    Client(PooledQueue... its) {
      queues = Optional.of(List.of(its));
    }

    Client grant(int max, Duration wait, Map<String, Integer> limits) {
      long number = latest == null ? 1 : latest.number() + 1;
      Certainty certainty = Certainty.TRUSTING.unlessHurried(wait);
      latest =
          new CreditGrant(
              1, number, "" + UUID.randomUUID(), max, isStanding, wait, certainty, limits, queues);
      queues = Optional.empty();
      subscription.grant(latest);
      return this;
    }

    @Override
    public void accept(GrantResult result) {
      results.add(result);
    }

    @Override
    public boolean isConnected() {
      return true;
    }

    @Override
    public ByteWindow window() {
      return window;
    }

    void raise(int total) {
      subscription.grant(
          new CreditGrant(
              1,
              latest.number(),
              latest.pollId(),
              total,
              true,
              LONG,
              Certainty.TRUSTING,
              Map.of(),
              Optional.empty()));
    }

    Client grant(int max) {
      return grant(max, LONG, Map.of());
    }

    GrantResult result() throws InterruptedException {
      GrantResult next = results.poll(20, SECONDS);
      assertThat(next).as("a result").isNotNull();
      next.reservation().release();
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
    return new PooledQueue(prefix + name, priority, weight, TERMS, () -> {}, false);
  }

  private PooledQueue queue(String name) {
    return queue(name, 0, 1);
  }

  private void send(String queue, int count, String body) {
    for (int i = 0; i < count; i++) {
      assertThat(node.redis.produce(prefix + queue, body)).isInstanceOf(Produced.class);
    }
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
    node.dispatcher.messagesReady(prefix + "urgent", ""); // its notification may be on its way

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
  void renewedSubscription_keepsTheWeights() throws Exception {
    send("heavy", 20, "heavy");
    send("light", 20, "light");
    for (int number = 2; number < 42; number++) {
      Client renewed = new Client(queue("heavy", 0, 3), queue("light"));
      renewed.latest =
          new CreditGrant(
              1, number, "", 1, false, LONG, Certainty.TRUSTING, Map.of(), renewed.queues);
      List<String> bodies = new ArrayList<>();
      while (bodies.size() < 9) {
        for (Delivery delivery : deliveries(renewed.grant(1).result())) {
          String queue = delivery.message().body();
          bodies.add(queue);
          node.redis.ack(prefix + queue, delivery);
          send(queue, 1, queue);
        }
      }
      renewed.subscription.close();

      assertThat(Collections.frequency(bodies.subList(1, 9), "light"))
          .as("%s", bodies)
          .isBetween(1, 3);
    }
  }

  @Test
  void limitedOrForbiddenQueue_holdsUpNoOther() throws Exception {
    send("limited", 5, "1");
    send("open", 5, "2");
    RuntimeException forbidden = new IllegalStateException("forbidden");
    PooledQueue closed =
        PooledQueue.checked(
            prefix + "closed",
            9,
            1,
            TERMS,
            () -> {
              throw forbidden;
            });
    Client client = new Client(closed, queue("limited", 5, 1), queue("open"));

    GrantResult result = client.grant(4, LONG, Map.of(prefix + "limited", 1)).result();

    assertThat(result.responses())
        .anyMatch(it -> it instanceof GrantResult.Refused refused && refused.why() == forbidden);
    assertThat(deliveries(result))
        .extracting(it -> it.message().body())
        .containsExactly("1", "2", "2");
  }

  @Test
  void subscriptionsAndLongPolls_takeTurnsInOneLine() throws Exception {
    Client first = new Client(queue("a")).grant(1);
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
  void standingGrant_deliversUpToItsTotal_whichCanBeRaisedRepeatedly() throws Exception {
    Client client = new Client(queue("a"));
    client.isStanding = true;
    client.grant(2);
    for (String body : List.of("1", "2")) {
      send("a", 1, body);
      assertThat(client.bodies()).containsExactly(body);
    }
    send("a", 1, "3");
    send("a", 1, "4");

    client.raise(3);
    client.raise(3);

    assertThat(client.bodies()).containsExactly("3");
    assertThat(new Client(queue("a")).grant(5).bodies()).containsExactly("4");
  }

  @Test
  void withdrawalOfAStandingGrant_returnsOnlyTheLostResults_andEndsIt() throws Exception {
    Client client = new Client(queue("a"));
    client.isStanding = true;
    client.grant(10);
    List<GrantResult> results = new ArrayList<>();
    for (String body : List.of("1", "2", "3")) {
      send("a", 1, body);
      results.add(client.result());
    }

    int from = results.getFirst().nextLease();
    var lost =
        new Consume.Withdrawal(
            client.latest.pollId(), from, List.of(), Owner.NOBODY, Optional.empty());
    assertThat(node.redis.work.withdraw(prefix + "a", lost).join()).isEqualTo(2);

    GrantResult last = client.result();
    assertThat(last.nextLease()).isZero();
    assertThat(deliveries(last)).isEmpty();
    List<Delivery> again = deliveries(new Client(queue("a")).grant(5).result());
    assertThat(RedisQueues.bodies(again)).containsExactly("2", "3");
    assertThat(again).allMatch(it -> it.deliveries() == 1);
    assertThat(node.dispatcher.reservedBytes()).isZero();
  }

  @Test
  void grantThatWasWithdrawnElsewhere_leasesNothing_andPassesItsTurn() throws Exception {
    Client silent = new Client(queue("a")).grant(1);
    Client successor = new Client(queue("a")).grant(1);
    var withdrawal =
        new Consume.Withdrawal(silent.latest.pollId(), List.of(), Owner.NOBODY, Optional.empty());
    node.redis.work.withdraw(prefix + "a", withdrawal).join();

    send("a", 1, "1");

    assertThat(deliveries(successor.result())).extracting(Delivery::deliveries).containsExactly(1);
    assertThat(silent.bodies()).isEmpty();
  }

  @Test
  void delays_endWithoutASweepOrARegularPoll() throws Exception {
    Client client = new Client(queue("a")).grant(1);
    for (int millis : List.of(300, 100)) {
      node.redis.produce(
          prefix + "a",
          new NewMessage(
              "" + millis, Optional.empty(), Duration.ofMillis(millis), Optional.empty()));
    }

    List<String> bodies = new ArrayList<>(client.bodies());
    bodies.addAll(client.grant(1).bodies());

    assertThat(bodies).containsExactlyInAnyOrder("100", "300");
  }

  @Test
  void poolThatIsNewForEachGrant_asOverHttp_starvesNoQueue() throws Exception {
    send("a", 40, "1");
    send("b", 40, "2");
    List<String> bodies = new ArrayList<>();
    for (int number = 2; number < 42; number++) {
      Client once = new Client(queue("a"), queue("b"));
      once.subscription.grant(
          new CreditGrant(
              1, number, "p" + number, 1, false, LONG, Certainty.TRUSTING, Map.of(), once.queues));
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
