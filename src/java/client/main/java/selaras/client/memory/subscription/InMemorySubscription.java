package selaras.client.memory.subscription;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Dialogue;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.Transport;
import selaras.credit.SerialSteps;

/**
 * The node's side of a subscription to a cluster in memory. Each grant becomes one call of the
 * transport, and ends with its first result. Safe for use by many threads.
 */
public final class InMemorySubscription implements Dialogue {
  public static final int LARGEST_BATCH = 100;

  private static final int UNAVAILABLE = 503;

  private final Transport transport;
  private final Listener listener;
  private final String id = UUID.randomUUID().toString();
  private final SerialSteps steps = new SerialSteps();
  private final CompletableFuture<Answer> end = new CompletableFuture<>();
  private final Map<Integer, JsonArray> queues = new HashMap<>();
  private final Map<Integer, Long> numbers = new HashMap<>();

  /** The calls of the grants without a result, by pool. */
  private final Map<Integer, OpenGrant> open = new HashMap<>();

  private boolean isEnding;

  private record OpenGrant(JsonObject json, CompletableFuture<Answer> call) {}

  public InMemorySubscription(Transport transport, Listener listener) {
    this.transport = transport;
    this.listener = listener;
    end.whenComplete(
        (any, failure) -> steps.execute(() -> open.values().forEach(it -> it.call().cancel(true))));
  }

  @Override
  public CompletableFuture<Answer> end() {
    return end;
  }

  @Override
  public void say(String json) {
    JsonObject note = JsonParser.parseString(json).getAsJsonObject();
    steps.execute(() -> {
      entries(note, "credit").forEach(it -> spend(it.getAsJsonObject()));
      entries(note, "end").forEach(it -> end(it.getAsJsonObject()));
      entries(note, "drop").forEach(it -> queues.remove(it.getAsInt()));
      entries(note, "drop").forEach(it -> numbers.remove(it.getAsInt()));
    });
  }

  private static List<JsonElement> entries(JsonObject note, String field) {
    return note.has(field) ? note.getAsJsonArray(field).asList() : List.of();
  }

  private void spend(JsonObject grant) {
    int pool = grant.get("pool").getAsInt();
    long number = grant.get("number").getAsLong();
    if (isEnding || end.isDone() || number <= numbers.getOrDefault(pool, 0L)) {
      return;
    }
    numbers.put(pool, number);
    if (grant.has("queues")) {
      queues.put(pool, grant.getAsJsonArray("queues"));
    }
    grant.add("queues", queues.get(pool));
    grant.addProperty("subscription", id);
    Duration wait = Duration.ofMillis(grant.get("wait_ms").getAsLong());
    CompletableFuture<Answer> call = transport.send(callOf(grant), CallTimeouts.ofWait(wait));
    open.put(pool, new OpenGrant(grant, call));
    call.whenComplete((answer, failure) -> steps.execute(() -> report(pool, answer, failure)));
  }

  /** A grant for one queue is a consume call. */
  private static ApiCall callOf(JsonObject grant) {
    if (!isOfOneQueue(grant)) {
      return ApiCall.post(Route.RECEIVE.of(), grant);
    }
    JsonObject terms = grant.getAsJsonArray("queues").get(0).getAsJsonObject().deepCopy();
    List.of("poll_id", "wait_ms").forEach(it -> terms.add(it, grant.get(it)));
    terms.addProperty("max", Math.min(grant.get("max").getAsInt(), LARGEST_BATCH));
    return ApiCall.post(Route.CONSUME.of(terms.remove("queue").getAsString()), terms);
  }

  private static boolean isOfOneQueue(JsonObject grant) {
    return grant.getAsJsonArray("queues").size() == 1 && !grant.has("limits");
  }

  /** A grant that waits for an acknowledgement to carry it can be ended before it arrives. */
  private void end(JsonObject grant) {
    int pool = grant.get("pool").getAsInt();
    long number = grant.get("number").getAsLong();
    long latest = numbers.getOrDefault(pool, 0L);
    if (number > latest) {
      numbers.put(pool, number);
      grant.addProperty("waited_ms", 0);
      listener.heard("{\"results\":[" + grant + "]}", List.of());
    } else if (number == latest) {
      endGrant(pool);
    }
  }

  private void endGrant(int pool) {
    if (open.containsKey(pool)) {
      JsonObject body = new JsonObject();
      body.add("end", open.get(pool).json().get("poll_id"));
      var unused =
          transport.send(ApiCall.post(Route.RECEIVE.of(), body), CallTimeouts.of(Duration.ZERO));
    }
  }

  private void report(int pool, Answer answer, Throwable failure) {
    JsonObject grant = open.remove(pool).json();
    Answer response = failure == null ? answer : unavailable(failure);
    JsonObject result =
        response.body().has("responses") ? response.body() : forEachQueue(grant, response);
    List.of("pool", "number").forEach(it -> result.add(it, grant.get(it)));
    if (!end.isDone()) {
      listener.heard("{\"results\":[" + result + "]}", List.of());
    }
    endIfIdle();
  }

  private static Answer unavailable(Throwable failure) {
    JsonObject problem = new JsonObject();
    problem.addProperty("detail", failure.getMessage());
    problem.addProperty(
        "may_have_been_applied",
        !(failure instanceof NoAnswerException it) || it.mayHaveBeenApplied());
    return new Answer(UNAVAILABLE, problem, Duration.ZERO, 0, 0);
  }

  private static JsonObject forEachQueue(JsonObject grant, Answer answer) {
    JsonArray responses = new JsonArray();
    for (JsonElement entry : grant.getAsJsonArray("queues")) {
      String queue = entry.getAsJsonObject().get("queue").getAsString();
      responses.add(response(queue, answer.status(), answer.body()));
    }
    JsonObject result = new JsonObject();
    result.addProperty(
        "waited_ms", answer.body().has("waited_ms") ? answer.number("waited_ms") : 0);
    result.add("responses", responses);
    return result;
  }

  /** Returns the response of one queue in the result of a grant. */
  public static JsonObject response(String queue, int status, JsonObject body) {
    JsonObject response = new JsonObject();
    response.addProperty("queue", queue);
    response.addProperty("status", status);
    response.add("body", body);
    return response;
  }

  @Override
  public void endWait() {
    steps.execute(() -> {
      isEnding = true;
      List.copyOf(open.keySet()).forEach(this::endGrant);
      endIfIdle();
    });
  }

  private void endIfIdle() {
    if (isEnding && open.isEmpty()) {
      end.complete(new Answer(200, new JsonObject(), Duration.ZERO, 0, 0));
    }
  }

  @Override
  public boolean isAtBestNode() {
    return true;
  }

  @Override
  public long lastHeardNanos() {
    return System.nanoTime();
  }

  @Override
  public void abandon(String why) {
    end.completeExceptionally(new NoAnswerException(why, true));
  }

  /** Does nothing, since there is no other node. */
  @Override
  public void nodeFailed(String why) {}
}
