package selaras.connector;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;
import selaras.client.messaging.MessageSource;
import selaras.client.receive.SharedSubscription;

/**
 * A cluster with one queue that loses or delays requests and responses at random. A lost call is
 * usually retried without changes, like {@link selaras.client.http.HttpTransport} does.
 * Thread-safe.
 *
 * @see #acknowledge
 */
final class QueueInMemory implements Transport {
  /** The outcome of a request to extend a lease. It is refused if the lease has ended. */
  enum Extension {
    DONE,
    REFUSED,
    LOST
  }

  private static final class LostException extends Exception {}

  private record Held(int number, long end) {}

  private final PriorityQueue<Integer> ready = new PriorityQueue<>();
  private final Map<String, Held> held = new HashMap<>();
  private final Map<Integer, Integer> deliveries = new HashMap<>();
  private final Map<String, Boolean> answers = new HashMap<>();
  private final List<String> wronglyAcknowledged = new ArrayList<>();
  private final List<String> givenUp = new ArrayList<>();
  private final PassingTime time;
  private final Duration visibility;
  private final Chance chance;
  private final IntConsumer whenAsked;
  private final Predicate<String> isDone;
  private Duration wait = Duration.ZERO;
  private Extension extension = Extension.DONE;
  private int extensions;
  private boolean askedWhileInterrupted;

  /**
   * @param time the clock of the leases
   * @param whenAsked called with the number of messages of each request
   * @param isDone returns whether a message may be acknowledged
   */
  QueueInMemory(
      PassingTime time,
      Duration visibility,
      Chance chance,
      IntConsumer whenAsked,
      Predicate<String> isDone) {
    this.time = time;
    this.visibility = visibility;
    this.chance = chance;
    this.whenAsked = whenAsked;
    this.isDone = isDone;
  }

  synchronized void produce(int number) {
    ready.add(number);
  }

  synchronized boolean isEmpty() {
    return ready.isEmpty() && held.isEmpty();
  }

  synchronized List<String> wronglyAcknowledged() {
    return List.copyOf(wronglyAcknowledged);
  }

  /** Sets how long each following request for messages waits. */
  synchronized void waits(Duration length) {
    wait = length;
  }

  synchronized void onExtend(Extension what) {
    extension = what;
  }

  /** Returns the number of requests to extend a lease. */
  synchronized int extensions() {
    return extensions;
  }

  /** Returns the highest number of deliveries of a message. */
  synchronized int mostDeliveries() {
    return Collections.max(deliveries.values());
  }

  synchronized List<String> givenUp() {
    return List.copyOf(givenUp);
  }

  /** Returns the source through which a bean consumes this queue. */
  MessageSource source(DelayedTasks delayedTasks) {
    return new MessageSource(
        new SharedSubscription(this, delayedTasks, time),
        "queue",
        visibility,
        Duration.ofSeconds(1));
  }

  @Override
  public CompletableFuture<Answer> send(ApiCall given, CallTimeouts timeouts) {
    ApiCall call = given.needsId() ? given.withRequestId("" + UUID.randomUUID()) : given;
    long first = time.getAsLong();
    long sent = first;
    do {
      try {
        return CompletableFuture.completedFuture(answer(call, first, sent));
      } catch (LostException e) {
        sent = time.getAsLong(); // retried or not, at random
      }
    } while (call.route() != Route.CONSUME && chance.of(0.5));
    return CompletableFuture.failedFuture(new NoAnswerException("lost on the way", true));
  }

  private Answer answer(ApiCall call, long first, long sent) throws LostException {
    JsonObject body = new JsonObject();
    boolean isDone = true;
    if (call.route() == Route.CONSUME) {
      JsonArray messages = consume(call.payload().members().get("max").getAsInt());
      body = messages.isEmpty() ? body : messages.get(0).getAsJsonObject().deepCopy();
      body.add("messages", messages);
      body.addProperty("defined", exists());
    } else if (call.route() == Route.RECEIVE || call.payload().text().contains("poll_id")) {
      return new Answer(400, body, Duration.ZERO, first, sent); // the leases have to end
    } else if (call.method().equals("GET")) {
      body.addProperty("max_deliveries", 5);
      return new Answer(exists() ? 200 : 404, body, Duration.ZERO, first, sent);
    } else {
      JsonObject request = JsonParser.parseString(call.payload().text()).getAsJsonObject();
      if (request.has("receipts")) {
        body.add("results", postEach(call.target().toString(), request));
      } else {
        isDone = post(call.target().toString(), request);
      }
    }
    return new Answer(isDone ? 200 : 409, body, Duration.ZERO, first, sent);
  }

  private boolean post(String path, JsonObject body) throws LostException {
    String receipt = body.get("receipt").getAsString();
    return switch (path) {
      case "/queue/ack/queue" -> acknowledge(receipt, body.get("request_id").getAsString());
      case "/queue/extend/queue" -> extend(receipt);
      case "/queue/nack/queue" -> {
        if (body.has("dead")) {
          giveUp(receipt);
        } else if (body.has("untried")) {
          returnToQueue(receipt);
        } else {
          giveBack(receipt);
        }
        yield true;
      }
      default -> throw new IllegalArgumentException(path);
    };
  }

  /** Returns whether a message was ever sent to the queue. */
  private synchronized boolean exists() {
    return !ready.isEmpty() || !deliveries.isEmpty();
  }

  private synchronized JsonArray consume(int most) throws LostException {
    whenAsked.accept(most);
    maybeLost();
    time.pass(!ready.isEmpty() && chance.of(0.1) ? visibility : wait);
    long now = time.getAsLong();
    List<String> ended =
        held.keySet().stream().filter(receipt -> held.get(receipt).end() < now).toList();
    ended.forEach(receipt -> ready.add(held.remove(receipt).number()));
    JsonArray batch = new JsonArray();
    while (batch.size() < most && !ready.isEmpty()) {
      batch.add(lease(ready.remove(), now));
    }
    maybeLost();
    return batch;
  }

  private JsonObject lease(int number, long now) {
    int count = deliveries.merge(number, 1, Integer::sum);
    String receipt = number + "." + count;
    held.put(receipt, new Held(number, now + visibility.toNanos()));
    JsonObject delivery = new JsonObject();
    delivery.addProperty("message_id", "" + number);
    delivery.addProperty("receipt", receipt);
    delivery.addProperty("deliveries", count);
    delivery.add("message", JsonNull.INSTANCE);
    return delivery;
  }

  private JsonArray postEach(String path, JsonObject request) throws LostException {
    JsonArray results = new JsonArray();
    for (JsonElement receipt : request.getAsJsonArray("receipts")) {
      JsonObject single = request.deepCopy();
      single.add("receipt", receipt);
      single.addProperty("request_id", results.size() + "" + request.get("request_id"));
      boolean isDone = post(path, single);
      JsonObject result = new JsonObject();
      result.addProperty("success", isDone);
      result.addProperty("status", isDone ? 200 : 409);
      results.add(result);
    }
    return results;
  }

  private synchronized boolean acknowledge(String receipt, String requestId) throws LostException {
    maybeLost();
    Boolean known = answers.get(requestId);
    boolean acknowledged = known != null ? known : held.containsKey(receipt);
    if (known == null && acknowledged) {
      String id = "" + held.remove(receipt).number();
      if (!isDone.test(id)) {
        wronglyAcknowledged.add(id);
      }
    }
    answers.put(requestId, acknowledged);
    maybeLost();
    return acknowledged;
  }

  private synchronized void giveBack(String receipt) throws LostException {
    maybeLost();
    Held message = held.remove(receipt);
    if (message != null) {
      ready.add(message.number());
    }
  }

  private synchronized void returnToQueue(String receipt) throws LostException {
    maybeLost();
    Held message = held.remove(receipt);
    if (message != null) {
      deliveries.merge(message.number(), -1, Integer::sum);
      ready.add(message.number());
    }
  }

  private synchronized void giveUp(String receipt) {
    Held message = held.remove(receipt);
    if (message != null) {
      givenUp.add("" + message.number());
    }
  }

  private synchronized boolean extend(String receipt) throws LostException {
    extensions++;
    maybeLost();
    if (extension == Extension.LOST) {
      throw new LostException();
    }
    if (extension == Extension.REFUSED) {
      ready.add(held.remove(receipt).number());
    }
    long end = time.getAsLong() + visibility.toNanos();
    return held.computeIfPresent(receipt, (any, old) -> new Held(old.number(), end)) != null;
  }

  /**
   * Returns whether an interrupted thread has made a call. A real call by such a thread would fail.
   */
  synchronized boolean wasAskedWhileInterrupted() {
    return askedWhileInterrupted;
  }

  private void maybeLost() throws LostException {
    askedWhileInterrupted |= Thread.currentThread().isInterrupted();
    if (chance.of(0.05)) {
      throw new LostException();
    }
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new InMemorySubscription(this, listener);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
