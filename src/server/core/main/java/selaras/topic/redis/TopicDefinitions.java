package selaras.topic.redis;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Optional;
import selaras.queue.discard.Discards;
import selaras.queue.redis.TopicQueues;
import selaras.store.redis.LuaScript;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicDefinition;

/**
 * The definitions of a topic and of a subscription as Redis has them: as JSON, or an empty text for
 * one that does not exist.
 *
 * @param subscribed the number of subscriptions of the topic
 */
record TopicDefinitions(String topicText, String subscriptionText, long subscribed) {
  static final LuaScript DESCRIBE = LuaScript.load("topic/describe").alsoWhenFull().expendable();

  /** The number of values in a reply of that script before those of the subscriptions. */
  static final int BEFORE_ROWS = 5;

  private static final Gson GSON = new Gson();

  /** Reads a topic with the subscription that has this queue now, or else this id. */
  static TopicDefinitions read(TopicQueues queues, String topic, String queue, String id) {
    List<?> reply =
        (List<?>) queues.run(topic, DESCRIBE.call().with("queue", queue).with("id", id));
    Object subscription = reply.size() > BEFORE_ROWS ? ((List<?>) reply.getLast()).getFirst() : "";
    return new TopicDefinitions((String) reply.get(0), (String) subscription, (Long) reply.get(3));
  }

  /**
   * Leaves out a limit in bytes that is not set, so that the text equals a stored one without it.
   */
  static String text(Record definition) {
    JsonObject json = GSON.toJsonTree(definition).getAsJsonObject();
    json.asMap().remove("bytesMax", new JsonPrimitive(0));
    return GSON.toJson(json);
  }

  static Discards discards(String text) {
    return GSON.fromJson(text, Discards.class);
  }

  Optional<TopicDefinition> topic() {
    return topic(topicText);
  }

  static Optional<TopicDefinition> topic(String text) {
    return Optional.ofNullable(GSON.fromJson(text, TopicDefinition.class));
  }

  Optional<SubscriptionDefinition> subscription() {
    return subscription(subscriptionText);
  }

  static Optional<SubscriptionDefinition> subscription(String text) {
    return Optional.ofNullable(GSON.fromJson(text, SubscriptionDefinition.class));
  }
}
