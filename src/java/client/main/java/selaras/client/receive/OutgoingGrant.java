package selaras.client.receive;

import static selaras.client.http.CallTimeouts.shorter;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import selaras.client.http.Answer;
import selaras.link.PushedMessage;

/** Credit on its way to a node, or open there. */
final class OutgoingGrant {
  /** How much faster than this process's clock that of a node may run. */
  private static final long DRIFT_DIVISOR = 1_000;

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Poll IDs are counted, since all users of random UUIDs share a lock. */
  private static final String ID_PREFIX = UUID.randomUUID() + "-";

  private static final AtomicLong IDS = new AtomicLong();

  final CreditPool pool;
  final long number;
  final String pollId = ID_PREFIX + IDS.incrementAndGet();
  final JsonArray queues;
  final JsonObject limits = new JsonObject();

  /** The seats that it covers, by queue. */
  final Map<String, Seat> seats = new LinkedHashMap<>();

  final Duration wait;
  private long deadline;

  /** The total of its messages, which is raised while it stands. */
  int max;

  /** Whether it asks to stand, and how many results it has had without ending. */
  boolean mayStand;

  int results;

  /** Whether its last result is wanted now. */
  boolean isEnded;

  boolean hasFailed;

  /** Whether its node has sent any result, or has said that it leases nothing. */
  boolean isAnswered;

  /** Whether its call waits for less time than it has. */
  private boolean isShortened;

  /** When it was sent, by the clock of the leases. */
  private long sent;

  OutgoingGrant(CreditPool pool, long number, int max, Duration wait, JsonArray queues) {
    this.pool = pool;
    this.number = number;
    this.max = max;
    this.queues = queues;
    this.wait = wait;
    this.deadline = System.nanoTime() + wait.toNanos();
  }

  boolean isOpen() {
    return equals(pool.open);
  }

  /** Returns whether an empty result may come before the wait of its demands is over. */
  boolean isCutShort() {
    return isEnded || isShortened || results > 0;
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
  JsonObject begin(Duration waitAtMost, boolean withQueues) {
    Duration waited = shorter(waitAtMost, wait);
    isShortened = waited.compareTo(wait) < 0;
    sent = pool.subscription.clock.getAsLong();
    JsonObject json = total();
    json.addProperty("wait_ms", (waited.toNanos() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI);
    if (!limits.isEmpty()) {
      json.add("limits", limits);
    }
    if (withQueues) {
      json.add("queues", queues);
      if (pool.concurrency > 0) {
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
    json.addProperty("pool", pool.id);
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
        Math.min(sent + waited - waited / DRIFT_DIVISOR, pool.subscription.clock.getAsLong());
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
              Stream.generate(pushed::next).limit(count(it, "pushed")).toList()));
    }
    return all;
  }

  private static long count(JsonObject json, String field) {
    return json.has(field) ? json.get(field).getAsLong() : 0;
  }
}
