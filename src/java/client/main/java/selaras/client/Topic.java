package selaras.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import selaras.client.exceptions.RefusedException;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Target;
import selaras.client.queue.TopicSubscription;
import selaras.client.queue.WhenFull;

/**
 * The subscriptions of a topic. Each is a queue that gets a copy of the messages which {@link
 * Selaras#publish} sends. A subscription lasts until it is ended, whether or not a program listens
 * to its queue. Safe for use by many threads.
 */
public final class Topic {
  private final ServiceCalls calls;
  private final String name;

  Topic(ClientParts parts, String name) {
    this.calls = parts.calls();
    this.name = ClientParts.segment("topic", name);
  }

  /**
   * Lets a queue get a copy of each message that is published from now on. Topic and queue are
   * created if need be. A program may call this at each of its starts.
   */
  public void subscribe(String queue) {
    subscribe(queue, "");
  }

  /**
   * Subscribes a queue to the messages whose properties match a filter, or changes its filter.
   *
   * @param filter a selector of JMS, such as {@code country <> 'ID'}; empty for all messages
   * @throws RefusedException if the filter is invalid, or a limit is reached
   */
  public void subscribe(String queue, String filter) {
    subscribe(queue, filter, new JsonObject());
  }

  /** Subscribes in the same way, and sets what happens while the queue is full. */
  public void subscribe(String queue, String filter, WhenFull whenFull) {
    JsonObject body = new JsonObject();
    body.addProperty("when_full", whenFull.name().toLowerCase(Locale.ROOT));
    subscribe(queue, filter, body);
  }

  private void subscribe(String queue, String filter, JsonObject body) {
    body.addProperty("filter", Objects.requireNonNull(filter, "filter"));
    calls.call(ApiCall.put(subscription(queue, ""), body));
  }

  /** Ends a subscription, if there is one. The queue still gets what was published before. */
  public void unsubscribe(String queue) {
    calls.call(ApiCall.delete(subscription(queue, "")));
  }

  /**
   * Blocks until a subscribed queue has its copies of all that was published before, for one second
   * at most. Returns false if some are still on their way, or the queue is full.
   */
  public boolean awaitCopies(String queue) {
    Answer answer = calls.call(ApiCall.get(subscription(queue, "/copied")));
    return answer.body().get("copied").getAsBoolean();
  }

  private Target subscription(String queue, String end) {
    return Target.of("/topic/{}/subscriptions/{}" + end, name, ClientParts.segment("queue", queue));
  }

  /** Returns the subscriptions by the names of their queues; none if the topic does not exist. */
  public List<TopicSubscription> subscriptions() {
    Answer topic = ask(ApiCall.get(Target.of("/topic/{}", name)));
    if (topic.isNotFound()) {
      return List.of();
    }
    return topic.body().getAsJsonArray("subscriptions").asList().stream()
        .map(JsonElement::getAsJsonObject)
        .map(it ->
            new TopicSubscription(
                it.get("queue").getAsString(),
                Optional.ofNullable(it.get("filter")).map(JsonElement::getAsString),
                it.get("backlog").getAsLong()))
        .toList();
  }

  /**
   * Deletes the topic, if it exists, and ends its subscriptions. The queues stay. If the nodes
   * require a token, this needs one of the role operator.
   */
  public void delete() {
    ask(ApiCall.delete(Target.of("/topic/{}", name)));
  }

  /** Returns a success, or the response that there is no such topic. */
  private Answer ask(ApiCall call) {
    Answer answer = calls.ask(call);
    return answer.isNotFound() ? answer : ServiceCalls.successful(answer);
  }
}
