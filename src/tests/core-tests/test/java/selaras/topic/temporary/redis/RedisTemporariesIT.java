package selaras.topic.temporary.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.queue.redis.TopicNode.TOPIC;
import static selaras.queue.redis.TopicNode.message;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.queue.MessageCountLimit;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.redis.MessageCounter;
import selaras.queue.redis.TopicNode;
import selaras.store.redis.RedisSettings;
import selaras.temporary.NamedSubscriptions;
import selaras.temporary.NamedSubscriptions.Deletion;
import selaras.temporary.NamedSubscriptions.Joined;
import selaras.temporary.NamedSubscriptions.Terms;
import selaras.temporary.QueueFeed;
import selaras.temporary.TemporaryName;
import selaras.temporary.TemporaryRefusedException;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;
import selaras.topic.SubscriptionDefinition;

final class RedisTemporariesIT {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration SHORT = Duration.ofMillis(1);
  private static final int MAX = 600;
  private static final Terms DURABLE = new Terms(TOPIC, "", true, false);

  private final RealRedis redis = RealRedis.inMemory();
  private final RedisSettings settings = new RedisSettings(redis.uri(), Duration.ofSeconds(10), 4);
  private final TopicNode node = new TopicNode(settings);
  private final RedisTemporaries temporaries =
      new RedisTemporaries(
          node.store,
          node.topics,
          node.queues,
          Capacity.ofCluster("temporaries", MAX, new PrincipalShare(1)),
          Duration.ZERO);
  private final NamedSubscriptions named =
      new RedisNamedSubscriptions(node.store, temporaries, LONG);

  @AfterEach
  void close() {
    node.close();
    redis.close();
  }

  private String create(TemporaryName kind, Duration lease) {
    String name = kind.draw(Owner.NOBODY);
    assertThat(temporaries.create(Owner.NOBODY, name, lease)).isEmpty();
    return name;
  }

  private static Produce one(Object body) {
    return new Produce(List.of(message(body)), Optional.empty(), Optional.empty());
  }

  private static ProduceOutcome send(TopicNode through, String queue) {
    return Futures.await(through.work.produce(queue, one("sent"))).getFirst();
  }

  private void subscribe(String topic, String queue) {
    node.topics.subscribe(
        Owner.NOBODY, topic, queue, true, any -> new SubscriptionDefinition(queue, ""));
  }

  private Joined join(Terms terms, Duration lease, String requestId) {
    return (Joined) named.join(Owner.NOBODY, "billing", terms, lease, Optional.of(requestId));
  }

  private void sweepUntil(long left) {
    Eventually.holds(
        "the leases end",
        Duration.ofSeconds(30),
        () -> {
          temporaries.sweep(LONG);
          return temporaries.count() == left;
        });
  }

  /** Returns the keys of temporaries that do not expire within minutes. */
  private List<String> lastingKeys() {
    Set<String> keys = node.store.call(client -> client.keys("*temporary*"));
    return keys.stream()
        .filter(key -> {
          long left = node.store.call(client -> client.pttl(key));
          return left == -1 || left > LONG.toMillis();
        })
        .toList();
  }

  @Test
  void send_throughANodeThatHasJustSentToADeletedQueue_isRefusedAndLeavesNothing() {
    try (TopicNode other = new TopicNode(settings)) {
      String queue = create(TemporaryName.QUEUE, LONG);
      assertThat(send(other, queue)).isInstanceOf(ProduceOutcome.Produced.class);
      assertThat(send(other, queue)).isInstanceOf(ProduceOutcome.Produced.class);
      temporaries.delete(List.of(queue));
      assertThat(send(other, queue)).isInstanceOf(ProduceOutcome.NoSuchQueue.class);
      assertThat(lastingKeys()).noneMatch(key -> key.contains(queue));
    }
  }

  @Test
  void subscriberThatHasReceivedCopies_leavesNothing() {
    String queue = create(TemporaryName.QUEUE, LONG);
    subscribe(TOPIC, queue);
    node.publish(message("published"));
    node.forward();
    assertThat(lastingKeys()).anyMatch(key -> key.contains(":answer:copy:"));

    temporaries.delete(List.of(queue));

    assertThat(lastingKeys()).noneMatch(key -> key.contains(queue));
  }

  @Test
  void manyComeAndGo_andLeaveNothing() {
    List<String> deleted = new ArrayList<>();
    for (int i = 0; i < 250; i++) {
      Duration lease = i % 10 == 0 ? LONG : SHORT;
      String queue = create(TemporaryName.QUEUE, lease);
      String topic = create(TemporaryName.TOPIC, lease);
      subscribe(topic, queue);
      assertThat(send(node, queue)).isInstanceOf(ProduceOutcome.Produced.class);
      Futures.await(node.topics.publish(topic, one("published")));
      deleted.addAll(lease.equals(LONG) ? List.of(queue, topic) : List.of());
    }
    assertThat(node.catalog.names("", 10)).isEmpty();
    assertThat(node.topics.list("", 10)).isEmpty();
    assertThat(node.log.names()).hasSize(250);

    sweepUntil(deleted.size());
    assertThat(temporaries.delete(deleted)).isEqualTo(deleted);
    temporaries.sweep(LONG);
    assertThat(lastingKeys()).isEmpty();
  }

  @Test
  void feedsOf_namesTheTopicsAndTheSubscription() {
    String subscribed = create(TemporaryName.QUEUE, LONG);
    String plain = create(TemporaryName.QUEUE, LONG);
    subscribe(TOPIC, subscribed);
    var joined = join(new Terms(TOPIC, "", false, true), LONG, "first");
    var feeds = temporaries.feedsOf(List.of(plain, subscribed, joined.consumer(), joined.queue()));
    assertThat(feeds.get(plain)).isEqualTo(QueueFeed.NONE);
    assertThat(feeds.get(subscribed)).isEqualTo(new QueueFeed(Optional.empty(), List.of(TOPIC)));
    assertThat(feeds.get(joined.queue())).isEqualTo(feeds.get(joined.consumer()));
    assertThat(feeds.get(joined.queue()).topics()).containsExactly(TOPIC);
    assertThat(feeds.get(joined.queue()).subscription()).isPresent();
  }

  @Test
  void lateCalls_bringNothingBack() {
    String queue = create(TemporaryName.QUEUE, LONG);
    String topic = create(TemporaryName.TOPIC, LONG);
    String other = create(TemporaryName.QUEUE, LONG);
    subscribe(TOPIC, queue);
    node.publish(message(1));
    node.forward();
    try (TopicNode elsewhere = new TopicNode(settings)) {
      assertThat(elsewhere.bodies(queue)).containsExactly("1");
      temporaries.delete(List.of(queue, topic));
      assertThat(send(elsewhere, queue)).isInstanceOf(ProduceOutcome.NoSuchQueue.class);
      assertThat(elsewhere.bodies(queue)).isEmpty();
    }
    assertThatThrownBy(() -> subscribe(TOPIC, queue)).isInstanceOf(TemporaryRefusedException.class);
    assertThatThrownBy(() -> subscribe(topic, other)).isInstanceOf(TemporaryRefusedException.class);
    assertThatThrownBy(() -> Futures.await(node.topics.publish(topic, one(1))))
        .isInstanceOf(TemporaryRefusedException.class);
    assertThatThrownBy(() -> node.defineQueue(queue, 1, 1))
        .isInstanceOf(TemporaryRefusedException.class);
    assertThat(temporaries.renew(List.of(queue, other), LONG)).containsExactly(queue);
    assertThat(node.topics.subscription(TOPIC, queue)).isEmpty();

    // as a send does that was checked just before the end
    node.store.call(client -> client.hset("selaras:q:{" + queue + "/0}:body", "1", "late"));
    temporaries.delete(List.of(other));
    temporaries.sweep(LONG);
    assertThat(lastingKeys()).isEmpty();
  }

  @Test
  void messages_countTowardsTheLimitOfAllQueues() {
    send(node, create(TemporaryName.QUEUE, LONG));
    var limit = new MessageCountLimit(1, PrincipalShare.WHOLE);
    try (var timer = Background.serial()) {
      new MessageCounter(node.store, List::of, any -> true, limit).start(SHORT, timer);
      Eventually.holds(
          "it is counted",
          Duration.ofSeconds(30),
          () -> limit.refusal("any", Owner.NOBODY).isPresent());
    }
  }

  @Test
  void outageOfTheCluster_endsNoLease() {
    String queue = create(TemporaryName.QUEUE, SHORT);
    node.store.call(client -> client.hset("selaras:q:{catalog}:temporary:sweeps", "latest", "1"));
    node.store.call(client -> client.zadd("selaras:q:{catalog}:temporary:leases", 1, queue));
    temporaries.sweep(LONG);
    assertThat(temporaries.renew(List.of(queue), LONG)).isEmpty();
  }

  @Test
  void limits_andARollingUpgrade_refuse() {
    Owner alice = new Owner("alice");
    List<String> hers = new ArrayList<>();
    for (int i = 0; i < MAX / 100; i++) {
      hers.add(TemporaryName.QUEUE.draw(alice));
      assertThat(temporaries.create(alice, hers.getLast(), LONG)).isEmpty();
    }
    String more = TemporaryName.QUEUE.draw(alice);
    assertThat(temporaries.create(alice, more, LONG).orElseThrow().principal()).contains("alice");
    temporaries.delete(hers.subList(0, 1));
    assertThat(temporaries.create(alice, more, LONG)).isEmpty();
    while (temporaries.count() < MAX) {
      create(TemporaryName.QUEUE, LONG);
    }
    String last = TemporaryName.QUEUE.draw(Owner.NOBODY);
    assertThat(temporaries.create(Owner.NOBODY, last, LONG).orElseThrow().limit()).isEqualTo(MAX);
    assertThat(named.join(Owner.NOBODY, "a", DURABLE, LONG, Optional.empty()))
        .isInstanceOf(NamedSubscriptions.OverLimit.class);
  }

  @Test
  void deadConsumers_endASubscriptionUnlessItIsDurable() {
    Terms shared = new Terms(TOPIC, "", false, true);
    Joined alive = join(shared, LONG, "alive");
    assertThat(join(shared, SHORT, "dead").queue()).isEqualTo(alive.queue());
    String durable = join(DURABLE, SHORT, "durable").queue();
    assertThat(temporaries.delete(List.of(alive.queue()))).isEmpty();
    sweepUntil(2);
    node.publish(message(1));
    node.forward();
    assertThat(node.bodies(alive.queue())).containsExactly("1");

    temporaries.delete(List.of(alive.consumer()));
    assertThat(temporaries.count()).isZero();
    assertThat(node.topics.subscription(TOPIC, alive.queue())).isEmpty();
    assertThat(join(DURABLE, LONG, "next").queue()).isEqualTo(durable).startsWith("billing.");
    assertThat(node.bodies(durable)).containsExactly("1");
  }

  @Test
  void replacedSubscription_getsNothingThatWasOnItsWay() {
    Joined first = join(DURABLE, LONG, "first");
    node.publish(message("old"));
    temporaries.delete(List.of(first.consumer()));
    Joined second = join(new Terms(TOPIC, "a IS NULL", true, false), LONG, "second");
    node.publish(message("new"));
    node.forward();

    assertThat(node.bodies(second.queue())).containsExactly("new");
    assertThat(node.catalog.latest(first.queue())).isEmpty();
    assertThat(named.durable("", 10)).extracting(it -> it.queue()).containsExactly(second.queue());
  }

  @Test
  void repeatedRequests_takeEffectOnce() {
    RedisTemporaries remembering =
        new RedisTemporaries(node.store, node.topics, node.queues, temporaries.capacity, LONG);
    Joined first = join(DURABLE, LONG, "join");
    assertThat(join(DURABLE, LONG, "join").consumer()).isEqualTo(first.consumer());
    remembering.delete(List.of(first.consumer()));
    assertThatThrownBy(() -> join(DURABLE, LONG, "join"))
        .isInstanceOf(TemporaryRefusedException.class);
    assertThat(named.delete("billing", Optional.of("delete"))).isEqualTo(Deletion.DELETED);

    temporaries.delete(List.of(join(DURABLE, LONG, "later").consumer()));
    assertThat(named.delete("billing", Optional.of("delete"))).isEqualTo(Deletion.DELETED);
    assertThat(named.durable("", 10)).hasSize(1);
  }

  @Test
  void joinBeyondTheLimitOfATopic_leavesNoSubscription() {
    for (int i = 0; i < 5; i++) {
      subscribe(TOPIC, create(TemporaryName.QUEUE, LONG));
    }
    assertThat(named.join(Owner.NOBODY, "a", DURABLE, LONG, Optional.empty()))
        .isInstanceOf(NamedSubscriptions.OverLimit.class);
    assertThat(named.durable("", 10)).isEmpty();
    assertThat(temporaries.count()).isEqualTo(5);
  }
}
