package selaras.topic.temporary.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.access.redis.Capacities;
import selaras.async.Background;
import selaras.async.Task;
import selaras.queue.redis.TemporaryCatalog;
import selaras.queue.redis.TopicQueues;
import selaras.store.Polling;
import selaras.store.outage.Gaps;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.temporary.QueueFeed;
import selaras.temporary.Temporaries;
import selaras.temporary.TemporaryName;
import selaras.topic.redis.RedisTopics;

/**
 * The temporaries on Redis. One script ends a temporary, and its data in other hash slots is then
 * removed twice: at once, and by a sweep after late calls have ended. Every node sweeps, and the
 * script gives each name to one of them. Thread-safe.
 */
public final class RedisTemporaries implements Temporaries {
  private static final LuaScript CREATE = LuaScript.load("temporary/create");
  private static final LuaScript RENEW =
      LuaScript.load("temporary/renew").alsoWhenFull().finishing();
  private static final LuaScript DELETE = LuaScript.load("temporary/delete").alsoWhenFull();
  private static final LuaScript TOPICS =
      LuaScript.load("temporary/topics").alsoWhenFull().expendable();
  private static final LuaScript SWEEP =
      LuaScript.load("temporary/sweep").alsoWhenFull().expendable();
  private static final LuaScript FORGET =
      LuaScript.load("temporary/forget").alsoWhenFull().expendable();

  private static final int SWEPT_AT_ONCE = 200;
  private static final int ROUNDS_PER_SWEEP = 100;

  /** How much later than planned a sweep may come, before that counts as an outage. */
  private static final Duration LATENESS_MAX = Duration.ofSeconds(4);

  final TemporaryCatalog catalog;
  final RedisTopics topics;
  final Capacity capacity;
  final Duration linger;
  private final RedisStore store;
  private final TopicQueues queues;

  /**
   * @param linger the time after the end of a temporary in which a late call may still write to it
   */
  public RedisTemporaries(
      RedisStore store,
      RedisTopics topics,
      TopicQueues queues,
      Capacity capacity,
      Duration linger) {
    this.store = store;
    this.catalog = new TemporaryCatalog(store);
    this.topics = topics;
    this.queues = queues;
    this.capacity = capacity;
    this.linger = linger;
  }

  @Override
  public Optional<LimitReached> create(Owner creator, String name, Duration lease) {
    boolean isTopic = TemporaryName.TOPIC.matches(name);
    var call = CREATE.call().data("name", name).with("lease_ms", lease).with("is_topic", isTopic);
    Object reply = catalog.run(Capacities.within(capacity, creator, call));
    Optional<LimitReached> limit = Capacities.limitIn(reply, capacity, creator);
    if (isTopic && limit.isEmpty()) {
      topics.defineTemporary(name);
    }
    return limit;
  }

  @Override
  public List<String> renew(List<String> names, Duration lease) {
    return texts(catalog.run(RENEW.call().data("names", names).with("lease_ms", lease)));
  }

  @Override
  public List<String> delete(List<String> names) {
    List<?> reply =
        (List<?>) catalog.run(DELETE.call().data("names", names).with("linger_ms", linger));
    remove(reply.get(0));
    return texts(reply.get(1));
  }

  @Override
  public Map<String, QueueFeed> feedsOf(List<String> names) {
    List<?> reply = (List<?>) catalog.run(TOPICS.call().data("names", names));
    Map<String, QueueFeed> feeds = new HashMap<>();
    for (int i = 0; i < names.size(); i++) {
      List<String> words = texts(reply.get(i));
      Optional<String> subscription = Optional.of(words.getFirst()).filter(it -> !it.isEmpty());
      feeds.put(names.get(i), new QueueFeed(subscription, words.subList(1, words.size())));
    }
    return feeds;
  }

  @Override
  public long count() {
    return store.call(redis -> redis.zcard(TemporaryCatalog.key("leases")));
  }

  public void start(Duration interval, Background background) {
    Duration outage = interval.plus(LATENESS_MAX);
    store.lull().repeat(background, Task.TEMPORARIES, interval, () -> sweep(outage));
  }

  /**
   * Ends the temporaries whose leases are over, and removes what late calls have left of others.
   *
   * @param outage the time without a sweep after which owners get time to renew
   * @return whether any are left, or await their second removal
   */
  boolean sweep(Duration outage) {
    boolean isMore = true;
    boolean areAnyLeft = false;
    for (int round = 0; isMore && round < ROUNDS_PER_SWEEP; round++) {
      var call =
          SWEEP
              .call()
              .with("linger_ms", linger)
              .with("max", SWEPT_AT_ONCE)
              .with("outage_ms", outage.toMillis());
      List<?> reply = (List<?>) Polling.get(() -> catalog.run(call));
      List<String> expired = remove(reply.get(0), Gaps.allowed());
      List<String> finished = remove(reply.get(1), Gaps.allowed());
      if (!finished.isEmpty()) {
        catalog.run(FORGET.call().data("names", finished));
      }
      isMore = Math.max(expired.size(), finished.size()) >= SWEPT_AT_ONCE;
      areAnyLeft = !reply.get(2).equals(0L);
    }
    return areAnyLeft;
  }

  /** Removes the data of the remains of {@code temporaries.lua}, and returns their names. */
  List<String> remove(Object remains) {
    return remove(remains, Gaps.REFUSED);
  }

  /** A name that is left out is not forgotten, so a later sweep returns to it. */
  private List<String> remove(Object remains, Gaps gaps) {
    List<String> names = new ArrayList<>();
    for (Object each : (List<?>) remains) {
      List<String> words = texts(each);
      gaps.read(words.getFirst(), () -> removeOne(words)).ifPresent(names::add);
    }
    return names;
  }

  private String removeOne(List<String> words) {
    String name = words.getFirst();
    if (TemporaryName.TOPIC.matches(name)) {
      queues.removeTopic(name);
    } else if (!TemporaryName.CONSUMER.matches(name)) {
      List<String> subscribed = words.subList(1, words.size());
      subscribed.forEach(topic -> topics.unsubscribe(topic, name));
      queues.removeQueue(name, subscribed);
    }
    return name;
  }

  private static List<String> texts(Object reply) {
    return ((List<?>) reply).stream().map(String.class::cast).toList();
  }
}
