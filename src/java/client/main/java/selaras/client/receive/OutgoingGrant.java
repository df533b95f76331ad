package selaras.client.receive;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import selaras.client.http.Answer;
import selaras.link.PushedMessage;

/** Credit that has not ended. Without a result, it can be sent again in another subscription. */
final class OutgoingGrant {
  /** How much faster than this process's clock that of a node may run. */
  private static final long DRIFT_DIVISOR = 1_000;

  private static final long NANOS_PER_MILLI = 1_000_000;

  final CreditHolder holder;
  final long number;
  final String pollId;
  final JsonArray queues;
  final JsonObject limits = new JsonObject();
  private final Duration wholeWait;
  private long deadline;

  /** The total of its messages, which is raised while it stands. */
  int max;

  /** Whether it asks to stand, and how many results it has had without ending. */
  boolean mayStand;

  int results;

  /** Whether its result is wanted now, and whether nobody wants it at all. */
  boolean isEnded;

  boolean isAbandoned;

  boolean wasRefused;

  /** Whether it skips all queues, and only describes its pool. */
  boolean isDescription;

  /** The demand of a consumer that need not learn of a failure soon, or null. */
  Demand patient;

  /** When it was first sent in its present subscription, by the clock of the leases. */
  private long sent;

  OutgoingGrant(CreditHolder holder, String pollId, int max, Duration wait, JsonArray queues) {
    this.holder = holder;
    this.number = holder.nextNumber();
    this.pollId = pollId;
    this.max = max;
    this.queues = queues;
    this.wholeWait = wait;
    this.deadline = System.nanoTime() + wait.toNanos();
  }

  /**
   * Restarts the wait of a worker's grant that is sent late or again. With little of it left, the
   * node would ask Redis about each queue, and for all instances at once.
   */
  void renewWaitIfPatient() {
    if ((patient != null || holder instanceof SharedCredit) && !isEnded) {
      deadline = System.nanoTime() + wholeWait.toNanos();
    }
  }

  Duration waitLeft() {
    return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
  }

  /** Returns whether it leaves out a queue, which may be able to take messages again soon. */
  boolean skipsAQueue() {
    return limits.asMap().values().stream().anyMatch(it -> it.getAsInt() == 0);
  }

  boolean isOverdueBy(Duration time) {
    return System.nanoTime() - deadline > time.toNanos();
  }

  void end() {
    isEnded = true;
    deadline = System.nanoTime();
  }

  /** Returns its JSON, and starts the time from which its leases count. */
  JsonObject begin(Duration wait, boolean withQueues) {
    sent = holder.subscription.clock.getAsLong();
    JsonObject json = total();
    json.addProperty("wait_ms", (wait.toNanos() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI);
    if (!limits.isEmpty()) {
      json.add("limits", limits);
    }
    if (withQueues) {
      json.add("queues", queues);
      if (holder instanceof SharedCredit pool) {
        json.addProperty("concurrency", pool.concurrency);
      }
    }
    return json;
  }

  /** Returns the JSON that raises its total. */
  JsonObject total() {
    JsonObject json = identity();
    json.addProperty("poll_id", pollId);
    json.addProperty("max", max);
    return json;
  }

  JsonObject identity() {
    JsonObject json = new JsonObject();
    json.addProperty("pool", holder.id);
    json.addProperty("number", number);
    return json;
  }

  static List<JsonObject> resultsIn(JsonObject body) {
    return objects(body.getAsJsonArray("results"));
  }

  private static List<JsonObject> objects(JsonArray array) {
    return array == null
        ? List.of()
        : array.asList().stream().map(JsonElement::getAsJsonObject).toList();
  }

  /**
   * Returns the responses in its result, by queue.
   *
   * @param pushed the messages of this result and those after it
   */
  Map<String, Answer> responses(JsonObject result, Iterator<PushedMessage> pushed) {
    long waited = result.get("waited_ms").getAsLong() * NANOS_PER_MILLI;
    long leased =
        Math.min(sent + waited - waited / DRIFT_DIVISOR, holder.subscription.clock.getAsLong());
    Map<String, Answer> all = new LinkedHashMap<>();
    for (JsonObject it : objects(result.getAsJsonArray("responses"))) {
      all.put(
          it.get("queue").getAsString(),
          new Answer(
              it.get("status").getAsInt(),
              it.getAsJsonObject("body"),
              Duration.ofSeconds(count(it, "retry_after")),
              leased,
              leased,
              Stream.generate(pushed::next).limit(count(it, "pushed")).toList(),
              true));
    }
    return all;
  }

  private static long count(JsonObject json, String field) {
    return json.has(field) ? json.get(field).getAsLong() : 0;
  }
}
