package selaras.client.memory;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;
import selaras.client.temporary.TemporaryKind;
import selaras.selector.Selector;

/**
 * The topic calls of the HTTP API. Copies are in their queues as soon as these have room. Not
 * thread-safe.
 */
final class TopicCalls {
  private static final int MOST_SUBSCRIPTIONS = 1_000;

  /** The subscriptions by topic and queue. */
  private final Map<String, Map<String, SubscribedQueue>> topics = new HashMap<>();

  /** The subscriptions, also ended ones, whose queues have not taken all copies. */
  private final Set<SubscribedQueue> behind = new LinkedHashSet<>();

  /** For each topic a queue that checks and deduplicates its messages, and keeps none. */
  private final Map<String, InMemoryQueue> entrances = new HashMap<>();

  private final QueueCalls queues;

  TopicCalls(QueueCalls queues) {
    this.queues = queues;
  }

  Reply call(CallArguments call, long now) {
    if (call.method().equals("POST")) {
      String topic = call.lastSegment("topic");
      checkNotEnded(topic);
      return QueueCalls.produce(
          call, message -> publish(topic, JobArguments.published(message, now), now));
    }
    String topic = call.segment(1, "topic");
    if (call.path().size() > 4) {
      JsonObject body = new JsonObject();
      SubscribedQueue its = topics.getOrDefault(topic, Map.of()).get(call.segment(3, "queue"));
      body.addProperty("copied", its == null || its.backlog() == 0);
      return Reply.success(body);
    }
    if (call.path().size() > 2) {
      return subscription(topic, call);
    }
    if (!topics.containsKey(topic)) {
      throw Refusal.notFound("no such topic");
    }
    if (call.method().equals("DELETE")) {
      remove(topic);
      return Reply.success();
    }
    return describe(topics.get(topic).values());
  }

  void create(String topic) {
    topics.put(topic, new TreeMap<>());
  }

  void remove(String topic) {
    Optional.ofNullable(topics.remove(topic))
        .ifPresent(its -> its.values().forEach(SubscribedQueue::end));
    entrances.remove(topic);
  }

  void unsubscribeFromAll(String queue) {
    topics.keySet().forEach(topic -> unsubscribe(topic, queue));
  }

  private void checkNotEnded(String topic) {
    if (TemporaryKind.TOPIC.names(topic) && !topics.containsKey(topic)) {
      throw Refusal.notFound(topic + " has ended");
    }
  }

  JsonObject publish(String topic, MessageContent message, long now) {
    InMemoryQueue entrance =
        entrances.computeIfAbsent(topic, any -> new InMemoryQueue(QueueTerms.DEFAULTS));
    JsonObject answer = entrance.store(message, () -> {}, now);
    entrance.purge(true, false, now);
    if (!answer.has("duplicate")) {
      for (SubscribedQueue subscription : topics.getOrDefault(topic, Map.of()).values()) {
        if (subscription.offer(message, now)) {
          behind.add(subscription);
        }
      }
    }
    return answer;
  }

  boolean hasBacklog() {
    return !behind.isEmpty();
  }

  /** Stores the copies for which the queues have room. Returns whether there were any. */
  boolean forward(long now) {
    boolean hasForwarded = false;
    for (SubscribedQueue subscription : behind) {
      hasForwarded |= subscription.forward(queues.named(subscription.queue()), now);
    }
    behind.removeIf(subscription -> subscription.backlog() == 0);
    return hasForwarded;
  }

  private void unsubscribe(String topic, String queue) {
    Optional.ofNullable(topics.get(topic))
        .map(its -> its.remove(queue))
        .ifPresent(SubscribedQueue::end);
  }

  private Reply subscription(String topic, CallArguments call) {
    String queue = call.lastSegment("queue");
    if (call.method().equals("DELETE")) {
      unsubscribe(topic, queue);
      return Reply.success();
    }
    Optional<String> whenFull = call.optionalName("when_full");
    if (whenFull.filter(it -> !it.equals("wait") && !it.equals("drop_oldest")).isPresent()) {
      throw Refusal.badMember("when_full", "must be one of [wait, drop_oldest]");
    }
    SubscribedQueue subscription =
        subscribe(topic, queue, call.members().get("filter").getAsString());
    whenFull.ifPresent(it -> subscription.setDropsOldest(it.equals("drop_oldest")));
    return Reply.success();
  }

  SubscribedQueue subscribe(String topic, String queue, String text) {
    if (queues.hasEnded(queue)) {
      throw Refusal.notFound(queue + " has ended");
    }
    if (TemporaryKind.TOPIC.names(topic) && !TemporaryKind.QUEUE.names(queue)) {
      throw new Refusal(
          409, "not for temporaries", "a temporary topic takes only temporary queues");
    }
    checkNotEnded(topic);
    if (text.length() > Selector.MAX_FILTER_CHARS) {
      throw Refusal.badMember(
          "filter", "is longer than " + Selector.MAX_FILTER_CHARS + " characters");
    }
    Selector filter = CallArguments.selector("filter", text.isBlank() ? "TRUE" : text);
    Map<String, SubscribedQueue> subscriptions =
        topics.computeIfAbsent(topic, any -> new TreeMap<>());
    if (subscriptions.size() >= MOST_SUBSCRIPTIONS && !subscriptions.containsKey(queue)) {
      throw new Refusal(
          429,
          "too many subscriptions",
          "at most " + MOST_SUBSCRIPTIONS + " subscriptions of one topic");
    }
    queues.named(queue);
    SubscribedQueue subscription = subscriptions.computeIfAbsent(queue, SubscribedQueue::new);
    subscription.setFilter(text, filter);
    return subscription;
  }

  private static Reply describe(Collection<SubscribedQueue> all) {
    JsonArray subscriptions = new JsonArray();
    all.forEach(it -> subscriptions.add(it.json()));
    JsonObject body = new JsonObject();
    body.add("subscriptions", subscriptions);
    if (all.isEmpty()) {
      body.addProperty("unsubscribed", true);
    }
    return Reply.success(body);
  }
}
