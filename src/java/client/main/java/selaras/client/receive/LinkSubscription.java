package selaras.client.receive;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Dialogue;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.wire.Payload;
import selaras.link.PushedMessage;

/** One subscription on a link, from its opening to its end. */
final class LinkSubscription {
  private static final String HEARTBEAT = "{}";
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

  /** Giving up on a node costs a withdrawal for each queue, so slowness is not enough. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(5);

  /** A node gives up on Redis long before this. */
  private static final Duration MAX_OVERDUE = Duration.ofSeconds(30);

  /** The heartbeats without any grant, after which the subscription is ended. */
  private static final int MAX_IDLE_BEATS = 10;

  private static final int FULL_NOTE_CHARS = 32 << 10;

  private final SharedSubscription shared;
  private final String id = UUID.randomUUID().toString();
  private final Map<Integer, OutgoingGrant> open = new LinkedHashMap<>();
  private final Map<Integer, JsonArray> knownQueues = new HashMap<>();
  private final Dialogue dialogue;
  private JsonObject note = new JsonObject();
  private long noteChars;
  private Future<?> nextBeat;
  private long lastBeat = System.nanoTime();
  private long awaitedSince = lastBeat;
  private int idleBeats;
  private boolean wasHeard;
  private boolean isEnding;
  private boolean hasEnded;

  LinkSubscription(SharedSubscription shared) {
    this.shared = shared;
    JsonObject body = new JsonObject();
    body.addProperty("subscription", id);
    dialogue =
        shared.transport.open(
            ApiCall.post(Route.RECEIVE.of(), body),
            (json, pushed) -> shared.steps.execute(() -> heard(json, pushed)));
    dialogue
        .end()
        .whenComplete((reply, failure) -> shared.steps.execute(() -> ended(reply, failure)));
    nextBeat = shared.after(HEARTBEAT_INTERVAL, this::beat);
  }

  /** Returns whether it takes no more grants, which then have to wait for its successor. */
  boolean isEnding() {
    return isEnding;
  }

  void send(OutgoingGrant grant) {
    int pool = grant.pool.id;
    boolean isKnown = grant.queues.equals(knownQueues.put(pool, grant.queues));
    JsonObject json = grant.begin(grant.wait, !isKnown);
    open.put(pool, grant);
    idleBeats = 0;
    offer(grant, json, isKnown ? grant.pool.ride : null);
  }

  /** Tells the node the new total of a standing grant. */
  void raise(OutgoingGrant grant) {
    offer(grant, grant.total(), grant.pool.ride);
  }

  /** A 0.10 node ignores the wish to stand in a note, but would refuse it in a request's body. */
  private void offer(OutgoingGrant grant, JsonObject json, CreditRide ride) {
    if (grant.mayStand) {
      json.addProperty("standing", true);
    }
    if (ride != null) {
      JsonObject carried = json.deepCopy();
      carried.addProperty("subscription", id);
      Runnable resend = () -> shared.steps.execute(() -> sayIfOpen(grant, json));
      if (ride.offer(new CreditRide.Waiting(carried, resend))) {
        return;
      }
    }
    say("credit", json);
  }

  private void sayIfOpen(OutgoingGrant grant, JsonObject json) {
    if (has(grant)) {
      say("credit", json);
    }
  }

  boolean has(OutgoingGrant grant) {
    return grant.equals(open.get(grant.pool.id));
  }

  void end(OutgoingGrant grant) {
    say("end", grant.identity());
  }

  void drop(int pool) {
    if (knownQueues.remove(pool) != null) {
      say("drop", new JsonPrimitive(pool));
      flush(); // a note's drops come last, and would hit a pool that is used again
    }
  }

  void nodeFailed(String why) {
    dialogue.nodeFailed(why);
  }

  /** Adds to the note that is sent after the steps that are already waiting. */
  private void say(String field, JsonElement entry) {
    long chars = Payload.lengthOf(entry);
    if (noteChars + chars > FULL_NOTE_CHARS) {
      flush();
    }
    if (note.isEmpty()) {
      shared.steps.execute(this::flush);
    }
    if (!note.has(field)) {
      note.add(field, new JsonArray());
    }
    note.getAsJsonArray(field).add(entry);
    noteChars += chars;
  }

  private void flush() {
    if (!note.isEmpty() && !hasEnded) {
      dialogue.say(note.toString());
    }
    note = new JsonObject();
    noteChars = 0;
  }

  private void heard(String json, List<PushedMessage> pushed) {
    if (hasEnded) {
      return;
    }
    if (!wasHeard) {
      wasHeard = true;
      shared.established();
    }
    try {
      Iterator<PushedMessage> messages = pushed.iterator();
      for (JsonObject result :
          OutgoingGrant.resultsIn(JsonParser.parseString(json).getAsJsonObject())) {
        take(result, messages);
      }
    } catch (RuntimeException e) {
      abandon("its note cannot be read: " + e);
    }
  }

  private void take(JsonObject result, Iterator<PushedMessage> messages) {
    OutgoingGrant grant = open.get(result.get("pool").getAsInt());
    if (grant == null || grant.number != result.get("number").getAsLong()) {
      throw new IllegalStateException("a result is of no open grant");
    }
    Map<String, Answer> responses = grant.responses(result, messages);
    int nextLease = result.has("next_lease") ? result.get("next_lease").getAsInt() : 0;
    if (nextLease == 0) {
      open.remove(grant.pool.id);
    }
    for (Answer response : responses.values()) {
      if (response.isProblem("too-many-waiters")) {
        dialogue.nodeFailed(response.description());
      }
    }
    grant.pool.responded(responses, nextLease);
  }

  private void beat() {
    if (hasEnded) {
      return;
    }
    long now = System.nanoTime();
    if (now - lastBeat > HEARTBEAT_INTERVAL.multipliedBy(2).toNanos()) {
      awaitedSince = now; // this process was paused, and has neither asked nor read meanwhile
    }
    lastBeat = now;
    long silence = Math.min(now - dialogue.lastHeardNanos(), now - awaitedSince);
    boolean isLeaving = !dialogue.isAtBestNode();
    if (silence > MAX_SILENCE.toNanos()) {
      abandon("no response to a heartbeat");
    } else if (open.values().stream().anyMatch(it -> it.isOverdueBy(MAX_OVERDUE))) {
      abandon("a grant has no result");
    } else {
      idleBeats = open.isEmpty() ? idleBeats + 1 : 0;
      if (!isEnding && (isLeaving || idleBeats > MAX_IDLE_BEATS)) {
        isEnding = true;
        dialogue.endWait();
      }
      dialogue.say(HEARTBEAT);
      nextBeat = shared.after(HEARTBEAT_INTERVAL, this::beat);
    }
  }

  private void abandon(String why) {
    dialogue.abandon(why);
    ended(null, new NoAnswerException(why, true));
  }

  private void ended(Answer reply, Throwable failure) {
    if (hasEnded) {
      return;
    }
    hasEnded = true;
    nextBeat.cancel(false);
    List<OutgoingGrant> unanswered = List.copyOf(open.values());
    open.clear();
    shared.linkEnded(reply, failure, wasHeard, unanswered);
  }
}
