package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.Lull;
import selaras.lifecycle.NodeState;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueBusyException;
import selaras.queue.WorkQueue;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.neighbour.RealRedis;
import selaras.webhook.AllowedHosts;
import selaras.webhook.RetryBackoff;
import selaras.webhook.Webhook;
import selaras.webhook.WebhookDispatcher;
import selaras.webhook.WebhookLimits;
import selaras.webhook.Webhooks;
import selaras.webhook.redis.RedisWebhooks;

/** Webhooks of two nodes on a real Redis. The test determines the results of the calls. */
class WebhookDispatcherIT {
  private static final WebhookLimits LIMITS = withLease(Duration.ofSeconds(30));

  private static RealRedis redis;

  private final Map<String, String> owners = new ConcurrentHashMap<>();
  private final List<AutoCloseable> open = new ArrayList<>();
  private final Node one = new Node("one", LIMITS);
  private final Node two = new Node("two", LIMITS);
  private final String queue = "hooked-" + UUID.randomUUID();

  private static WebhookLimits withLease(Duration lease) {
    return new WebhookLimits(
        2,
        4,
        8,
        Duration.ofSeconds(10),
        Duration.ofSeconds(10),
        lease,
        new RetryBackoff(Duration.ofMillis(20), Duration.ofMillis(100)),
        true);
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
  void close() throws Exception {
    one.webhooks.all().forEach(webhook -> one.remove(webhook.queue()));
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
  }

  /** A webhook call in flight. */
  private record Call(Delivery delivery, CompletableFuture<Integer> status) {
    String body() {
      return delivery.message().body();
    }
  }

  /** A queue that refuses the given number of acknowledgements as if it were busy. */
  private record Refusing(WorkQueue queue, AtomicInteger refusals) implements WorkQueue {
    @Override
    public CompletableFuture<List<LeaseOutcome>> settleAll(
        String name, List<LeaseCommand> commands) {
      return queue.settleAll(name, commands);
    }

    @Override
    public CompletableFuture<LeaseOutcome> settle(String name, LeaseCommand command) {
      return command instanceof LeaseCommand.Ack && refusals.getAndDecrement() > 0
          ? CompletableFuture.failedFuture(new QueueBusyException("busy"))
          : queue.settle(name, command);
    }

    @Override
    public CompletableFuture<List<ProduceOutcome>> produce(String name, Produce command) {
      return queue.produce(name, command);
    }

    @Override
    public CompletableFuture<List<Delivery>> consume(String name, Consume command) {
      return queue.consume(name, command);
    }

    @Override
    public CompletableFuture<Integer> withdraw(String name, Consume.Withdrawal command) {
      return queue.withdraw(name, command);
    }

    @Override
    public CompletableFuture<List<LeaseOutcome>> ackAll(
        String name,
        List<String> receipts,
        Map<String, String> results,
        Optional<String> requestId) {
      return queue.ackAll(name, receipts, results, requestId);
    }
  }

  private final class Node {
    final AtomicInteger refusals = new AtomicInteger();
    final WaitingNode node =
        new WaitingNode(
                redis.uri(), Duration.ofMillis(100), 100, work -> new Refusing(work, refusals))
            .listening();
    final RedisWebhooks webhooks =
        new RedisWebhooks(
            node.redis.store, LIMITS.webhooksMax(), PrincipalShare.WHOLE, Duration.ofMinutes(5));
    final List<Call> calls = new CopyOnWriteArrayList<>();
    final NodeState state = new NodeState();
    final WebhookDispatcher dispatcher;

    Node(String name, WebhookLimits limits) {
      dispatcher =
          new WebhookDispatcher(
              webhooks,
              new AllowedHosts("allowed.example"),
              any -> name.equals(owners.get(any)),
              node.longPolls,
              (webhook, delivery) -> {
                Call call = new Call(delivery, new CompletableFuture<>());
                calls.add(call);
                return call.status();
              },
              state,
              limits);
      dispatcher.start(Duration.ofMillis(50), Lull.never());
      open.add(node);
      open.add(dispatcher);
    }

    /**
     * Stops the webhooks like a node that shuts down. The future completes when they have stopped.
     */
    CompletableFuture<Void> leave(Duration patience) {
      CompletableFuture<Void> left =
          CompletableFuture.runAsync(() -> {
            assertThatCode(() -> state.close(patience)).doesNotThrowAnyException();
            dispatcher.close();
          });
      Eventually.holds("no call may begin", () -> !mayBegin());
      return left;
    }

    private boolean mayBegin() {
      boolean may = state.enter();
      if (may) {
        state.leave();
      }
      return may;
    }

    Webhooks.PutOutcome put(Webhook webhook) {
      return webhooks.put(webhook, false, Optional.empty(), Owner.NOBODY);
    }

    void remove(String queue) {
      webhooks.remove(queue, Optional.empty());
    }

    /** Defines a webhook with a secret that the node generated. */
    Webhooks.Stored putGenerated(String secret, int maxInFlight, Optional<String> requestId) {
      URI url = URI.create("http://allowed.example/");
      Webhook webhook = new Webhook(queue, url, secret, maxInFlight, Duration.ofSeconds(1));
      return (Webhooks.Stored) webhooks.put(webhook, true, requestId, Owner.NOBODY);
    }

    Call call(int number) {
      Eventually.holds(number + " calls", () -> calls.size() >= number);
      return calls.get(number - 1);
    }
  }

  private void define(String host, int maxInFlight) {
    define(host, maxInFlight, "one");
  }

  private void define(String host, int maxInFlight, String owner) {
    owners.put(queue, owner);
    URI url = URI.create("http://" + host + "/");
    assertThat(one.put(new Webhook(queue, url, "secret", maxInFlight, Duration.ofSeconds(10))))
        .isInstanceOf(Webhooks.Stored.class);
  }

  @Test
  void messageSentAfterRemoval_isNotDeliveredToTheOldUrl() {
    for (int round = 1; round <= 3; round++) {
      define("allowed.example", 4);
      two.node.redis.produce(queue, "1");
      one.call(round).status().complete(200);

      two.remove(queue);
      two.node.redis.produce(queue, "2");

      Eventually.holds(
          "it stays in the queue", () -> two.node.redis.takeBodies(queue).contains("2"));
      assertThat(one.calls).extracting(Call::body).containsOnly("1");
    }
    two.node.redis.delete(queue); // the fixture allows only a few queues
  }

  /** One principal may have half of at most four webhooks. */
  @Test
  void put_ownerHasItsShare_refusesOneMoreAndNotThatOfOthers() {
    RedisWebhooks webhooks =
        new RedisWebhooks(one.node.redis.store, 4, new PrincipalShare(50), Duration.ofMinutes(5));
    put(webhooks, "first", "olga");
    put(webhooks, "second", "olga");
    assertThat(((Webhooks.OverLimit) tryPut(webhooks, "third", "olga")).limit().detail())
        .isEqualTo("olga has 2 webhooks, 50 % of the limit (security.share.percent)");
    put(webhooks, "second", "olga");
    put(webhooks, "third", "oscar");
    assertThat(webhooks.all()).extracting(Webhook::queue).contains("first", "second", "third");
  }

  private static void put(RedisWebhooks webhooks, String queue, String owner) {
    assertThat(tryPut(webhooks, queue, owner)).isInstanceOf(Webhooks.Stored.class);
  }

  private static Webhooks.PutOutcome tryPut(RedisWebhooks webhooks, String queue, String owner) {
    URI url = URI.create("http://allowed.example/");
    Webhook webhook = new Webhook(queue, url, "secret", 1, Duration.ofSeconds(1));
    return webhooks.put(webhook, false, Optional.empty(), new Owner(owner));
  }

  private void produce(int count) {
    for (int i = 0; i < count; i++) {
      one.node.redis.produce(queue, "" + i);
    }
  }

  private long acknowledged() {
    return one.node.redis.admin.stats(queue).acknowledged();
  }

  @Test
  void call_takesLongerThanTheLease_deliveredOnceAndAcknowledged() {
    Duration lease = Duration.ofMillis(600);
    Node brief = new Node("brief", withLease(lease));
    define("allowed.example", 1, "brief");
    produce(1);
    Call call = brief.call(1);
    Pause.of(lease.multipliedBy(3));
    one.node.redis.work.sweep(new Partition(queue, 0));
    assertThat(one.node.redis.takeBodies(queue)).isEmpty();
    call.status().complete(204);
    Eventually.holds("acknowledged", () -> acknowledged() == 1);
    assertThat(brief.calls).hasSize(1);
  }

  @Test
  void calls_inFlight_noMoreThanAllowed() {
    define("allowed.example", 3);
    produce(10);
    one.call(3);
    Pause.millis(200);
    assertThat(one.calls).hasSize(3);
    for (int i = 1; i <= 10; i++) {
      one.call(i).status().complete(200);
    }
    Eventually.holds("acknowledged", () -> acknowledged() == 10);
  }

  @Test
  void call_refusedOrFailed_madeAgainUntilDead() {
    define("allowed.example", 1);
    produce(1);
    one.call(1).status().complete(302);
    one.call(2).status().completeExceptionally(new IllegalStateException("refused"));
    one.call(3).status().complete(500);
    Eventually.holds("dead", () -> one.node.redis.admin.stats(queue).dead() == 1);
    assertThat(one.calls).extracting(call -> call.delivery().deliveries()).containsExactly(1, 2, 3);
    assertThat(one.dispatcher.counts()).isEqualTo(Map.of("accepted", 0L, "failed", 3L));
  }

  @Test
  void call_acceptedWhileTheQueueIsBusy_isAcknowledgedLaterAndNotRepeated() {
    define("allowed.example", 1);
    produce(1);
    one.refusals.set(2);
    one.call(1).status().complete(200);
    Eventually.holds("acknowledged", () -> acknowledged() == 1);
    assertThat(one.refusals).hasNegativeValue();
    assertThat(one.calls).hasSize(1);
  }

  @Test
  void owner_another_takesOverAndTheFirstSendsNoMore() {
    define("allowed.example", 1);
    produce(2);
    Call begun = one.call(1);
    owners.put(queue, "two");
    Call other = two.call(1);
    assertThat(other.body()).isEqualTo("1");
    other.status().complete(200);
    begun.status().complete(200);
    Eventually.holds("both are acknowledged", () -> acknowledged() == 2);
    produce(1);
    two.call(2).status().complete(200);
    assertThat(one.calls).hasSize(1);
  }

  @Test
  void stop_callsInFlight_waitsUntilTheirMessagesAreSettled() {
    define("allowed.example", 2);
    produce(3);
    Call call = one.call(1);
    Call other = one.call(2);
    one.refusals.set(1);
    CompletableFuture<Void> left = one.leave(Duration.ofSeconds(10));
    other.status().complete(500);
    Pause.millis(200);
    assertThat(left).isNotDone();
    call.status().complete(200);
    assertThat(left).succeedsWithin(Duration.ofSeconds(8));
    assertThat(acknowledged()).isEqualTo(1);
    assertThat(one.refusals).hasNegativeValue();
    assertThat(one.calls).hasSize(2);
  }

  @Test
  void stop_callsThatTakeLonger_areMadeElsewhereAsIfForTheFirstTime() {
    define("allowed.example", 1);
    produce(1);
    Call slow = one.call(1);
    one.leave(Duration.ofMillis(100)).join();
    slow.status().complete(200);

    owners.put(queue, "two");
    Call again = two.call(1);
    assertThat(again.delivery().message()).isEqualTo(slow.delivery().message());
    assertThat(again.delivery().deliveries()).isEqualTo(1);
    again.status().complete(200);
    Eventually.holds("acknowledged", () -> acknowledged() == 1);
    assertThat(one.state.underWay()).isZero();
  }

  @Test
  void webhook_removedOrItsHostNotAllowed_sendsNothing() {
    define("other.example", 1);
    produce(1);
    Pause.millis(300);
    assertThat(one.calls).isEmpty();
    define("allowed.example", 1);
    one.call(1).status().complete(200);
    one.remove(queue);
    Eventually.holds("acknowledged", () -> acknowledged() == 1);
    Pause.millis(200);
    produce(1);
    Pause.millis(200);
    assertThat(one.calls).hasSize(1);
  }

  @Test
  void put_oneTooMany_refused() {
    define("allowed.example", 1);
    Duration time = Duration.ofSeconds(1);
    URI url = URI.create("http://allowed.example/");
    assertThat(one.put(new Webhook("second", url, "s", 1, time)))
        .isInstanceOf(Webhooks.Stored.class);
    assertThat(one.put(new Webhook("third", url, "s", 1, time)))
        .isInstanceOf(Webhooks.OverLimit.class);
    assertThat(one.put(new Webhook("second", url, "t", 2, time)))
        .isInstanceOf(Webhooks.Stored.class);
    assertThat(two.webhooks.all()).hasSize(2);
    assertThat(two.webhooks.get("second").orElseThrow().secret()).isEqualTo("t");
  }

  @Test
  void put_secretDrawnAtTwoNodes_onlyTheOneInForceIsTold() {
    Webhooks.Stored first = one.putGenerated("drawn by one", 1, Optional.empty());
    Webhooks.Stored second = two.putGenerated("drawn by two", 2, Optional.empty());

    assertThat(first.isSecretNew()).isTrue();
    assertThat(second.isSecretNew()).isFalse();
    Webhook webhook = two.webhooks.get(queue).orElseThrow();
    assertThat(webhook).isEqualTo(second.webhook());
    assertThat(webhook.secret()).isEqualTo("drawn by one");
    assertThat(webhook.maxInFlight()).isEqualTo(2);
  }

  @Test
  void putAndRemove_repeatedAtAnotherNode_sameResponseAndNoSecondEffect() {
    Optional<String> id = Optional.of("once");
    Webhooks.Stored first = one.putGenerated("drawn by one", 1, id);
    one.putGenerated("not needed", 2, Optional.empty());
    assertThat(two.putGenerated("drawn by two", 1, id)).isEqualTo(first);
    assertThat(two.webhooks.get(queue).orElseThrow().maxInFlight()).isEqualTo(2);

    assertThat(one.webhooks.remove(queue, id)).isTrue();
    define("allowed.example", 3);
    assertThat(two.webhooks.remove(queue, id)).isTrue();
    assertThat(two.webhooks.get(queue)).isPresent();
  }
}
