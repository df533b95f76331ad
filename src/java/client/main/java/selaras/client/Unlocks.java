package selaras.client;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Route;

/** Releases locks at the cluster, in the background if it takes long. */
final class Unlocks {
  /**
   * The delays, in seconds, before each attempt to release a lock that may have been granted
   * without a response. An early attempt can fail because the request for the lock is still on its
   * way.
   */
  private static final long[] ABANDON_AFTER_SECONDS = {0, 1, 4};

  /**
   * How long to wait until a node has noticed a closed connection. Nodes check for this twenty
   * times a second.
   */
  private static final Duration CANCEL_DETECTION = Duration.ofMillis(250);

  private static final Duration PAUSE_IF_TOO_MANY = Duration.ofMillis(500);

  private final ClientParts parts;
  private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();

  Unlocks(ClientParts parts) {
    this.parts = parts;
  }

  /**
   * Releases a lock. Gives up after the length of a lease, since the lock has ended by then anyway.
   */
  CompletableFuture<Answer> unlock(String lockId) {
    JsonObject body = new JsonObject();
    body.addProperty("lock_id", lockId);
    return send(ApiCall.post(Route.UNLOCK.of(), body));
  }

  /** Releases a lock that may have been granted just when its request was cancelled. */
  CompletableFuture<Void> unlockCancelled(String resource, String holderId) {
    return after(CANCEL_DETECTION, () -> send(ofHolder(resource, holderId)))
        .handle((answer, failure) -> null);
  }

  private static ApiCall ofHolder(String resource, String holderId) {
    JsonObject body = new JsonObject();
    body.addProperty("resource_id", resource);
    body.addProperty("holder_id", holderId);
    return ApiCall.post(Route.UNLOCK.of(), body);
  }

  /** Sets the lease of a lock so that it ends by itself after the given time. */
  CompletableFuture<Answer> unlockAfter(String lockId, long millis) {
    return send(renewal(lockId, millis));
  }

  /** Returns the request that makes the lease of a lock end after the given time from now. */
  static ApiCall renewal(String lockId, long millis) {
    JsonObject body = new JsonObject();
    body.addProperty("lock_id", lockId);
    body.addProperty("ttl_ms", millis);
    return ApiCall.post(Route.RENEW_LOCK.of(), body);
  }

  @SuppressWarnings("UndefinedEquals") // answers are compared by identity
  private CompletableFuture<Answer> send(ApiCall call) {
    long end = parts.clock().getAsLong() + parts.options().lease().toNanos();
    CompletableFuture<Answer> answer = sendUntil(end, call);
    underWay.add(answer);
    answer.whenComplete((done, failure) -> underWay.remove(answer));
    return answer;
  }

  /**
   * Sends a call, and repeats it while the service responds that this process has too many calls in
   * flight.
   */
  private CompletableFuture<Answer> sendUntil(long end, ApiCall call) {
    Duration left = Duration.ofNanos(Math.max(1, end - parts.clock().getAsLong()));
    return parts
        .calls()
        .send(call, CallTimeouts.of(left))
        .thenCompose(answer -> {
          if (answer.status() != 429 || left.compareTo(PAUSE_IF_TOO_MANY) < 0) {
            return CompletableFuture.completedFuture(answer);
          }
          return after(PAUSE_IF_TOO_MANY, () -> sendUntil(end, call));
        });
  }

  private CompletableFuture<Answer> after(
      Duration pause, Supplier<CompletableFuture<Answer>> call) {
    CompletableFuture<Void> due = new CompletableFuture<>();
    CompletableFuture<Answer> answer = due.thenCompose(now -> call.get());
    parts.delayedTasks().afterOrAtClose(pause, () -> due.complete(null));
    return answer;
  }

  /** Releases a lock that may have been granted although no response arrived. */
  void abandon(String resource, String holderId) {
    abandon(resource, holderId, 0);
  }

  private void abandon(String resource, String holderId, int time) {
    if (time < ABANDON_AFTER_SECONDS.length) {
      after(
              Duration.ofSeconds(ABANDON_AFTER_SECONDS[time]),
              () -> send(ofHolder(resource, holderId)))
          .whenComplete((answer, failure) -> {
            if (failure != null || !answer.isSuccess()) {
              abandon(resource, holderId, time + 1);
            }
          });
    }
  }

  /** Returns the calls that the cluster has not responded to yet. */
  Set<CompletableFuture<?>> underWay() {
    return underWay;
  }
}
