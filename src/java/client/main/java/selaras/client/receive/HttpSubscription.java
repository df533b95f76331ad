package selaras.client.receive;

import static selaras.client.http.CallTimeouts.shorter;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Route;
import selaras.client.http.wire.Payload;

/**
 * Carries grants in a few HTTP calls, each of which ends with its first result. The calls wait
 * until a common deadline, after which their grants merge into one call again. The last free
 * connection waits only briefly, so that new credit soon finds one.
 */
final class HttpSubscription {
  private static final int MAX_CALLS = 3;
  private static final Duration LONG_WAIT = Duration.ofSeconds(2);
  private static final Duration SHORT_WAIT = Duration.ofMillis(100);

  /** How long a node may take beyond the wait. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** The same after a call has timed out, or no message would ever arrive over a slow line. */
  private static final Duration LONG_PATIENCE = Duration.ofSeconds(20);

  private static final int FULL_CALL_CHARS = 256 << 10;

  private final SharedSubscription shared;
  private final List<OutgoingGrant> waiting = new ArrayList<>();
  private final List<Sent> calls = new ArrayList<>();
  private long deadline = System.nanoTime();
  private boolean isMergeScheduled;
  private boolean isSlow;

  private record Sent(Map<Integer, OutgoingGrant> grants, CompletableFuture<Answer> answer) {}

  HttpSubscription(SharedSubscription shared) {
    this.shared = shared;
  }

  void send(OutgoingGrant grant) {
    waiting.add(grant);
    shared.steps.execute(this::sendWaiting);
  }

  /** Returns whether the grant was still waiting for a call. */
  boolean remove(OutgoingGrant grant) {
    return waiting.remove(grant);
  }

  /** HTTP can take a grant back only by closing the connection, which breaks the others too. */
  void abort(OutgoingGrant grant) {
    calls.stream()
        .filter(call -> call.grants().containsValue(grant))
        .findFirst()
        .ifPresent(call -> call.answer().cancel(true));
  }

  private void sendWaiting() {
    if (waiting.isEmpty() || calls.size() == MAX_CALLS) {
      return;
    }
    long now = System.nanoTime();
    long overdue = now - deadline;
    if (overdue >= 0 && overdue < SHORT_WAIT.toNanos() && !calls.isEmpty()) {
      awaitOthers();
      return;
    }
    if (overdue >= 0 || calls.isEmpty()) {
      deadline = now + LONG_WAIT.toNanos();
    }
    Duration wait = Duration.ofNanos(deadline - now);
    boolean isBrief =
        calls.size() == MAX_CALLS - 1 || waiting.stream().anyMatch(OutgoingGrant::skipsAQueue);
    begin(isBrief ? shorter(wait, SHORT_WAIT) : wait);
  }

  private void awaitOthers() {
    if (!isMergeScheduled) {
      isMergeScheduled = true;
      shared.after(
          SHORT_WAIT,
          () -> {
            isMergeScheduled = false;
            sendWaiting();
          });
    }
  }

  private void begin(Duration wait) {
    Map<Integer, OutgoingGrant> grants = new LinkedHashMap<>();
    JsonArray credit = new JsonArray();
    for (long chars = 0; !waiting.isEmpty() && chars < FULL_CALL_CHARS; ) {
      OutgoingGrant grant = waiting.remove(0);
      JsonObject json = grant.begin(wait, true);
      grants.put(grant.pool.id, grant);
      credit.add(json);
      chars += Payload.lengthOf(json);
    }
    JsonObject body = new JsonObject();
    body.add("credit", credit);
    Duration total = wait.plus(isSlow ? LONG_PATIENCE : PATIENCE);
    long slowAt = System.nanoTime() + wait.plus(PATIENCE).toNanos();
    CallTimeouts timeouts = new CallTimeouts(total, total, true, false);
    Sent call =
        new Sent(grants, shared.transport.send(ApiCall.post(Route.RECEIVE.of(), body), timeouts));
    calls.add(call);
    call.answer()
        .whenComplete((reply, failure) ->
            shared.steps.execute(() -> {
              isSlow = System.nanoTime() - slowAt >= 0 && (failure == null || !isSlow);
              ended(call, reply, failure);
            }));
    sendWaiting();
  }

  private void ended(Sent call, Answer reply, Throwable failure) {
    calls.removeIf(it -> it.answer().equals(call.answer()));
    Map<Integer, OutgoingGrant> open = call.grants();
    try {
      if (reply != null && reply.isSuccess()) {
        shared.established();
        for (JsonObject result : OutgoingGrant.resultsIn(reply.body())) {
          OutgoingGrant grant = open.get(result.get("pool").getAsInt());
          Map<String, Answer> responses = grant.responses(result, Collections.emptyIterator());
          open.remove(grant.pool.id);
          grant.pool.responded(responses, 0);
        }
      }
      shared.ended(reply, failure, false, List.copyOf(open.values()));
    } catch (RuntimeException unreadable) {
      shared.ended(null, unreadable, true, List.copyOf(open.values()));
    }
    shared.steps.execute(this::sendWaiting);
  }
}
