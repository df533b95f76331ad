package selaras.client.temporary;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Route;
import selaras.client.http.Target;
import selaras.client.http.Transport;

/**
 * Creates the temporaries of a client, and renews all of them together, three times in a lease.
 * Only the cluster decides that one is lost: it keeps them through an outage of its own, so the
 * renewals go on for as long as they get no response. Safe for use by many threads.
 *
 * @hidden This class is internal.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class TemporaryLeases {
  private static final Logger LOG = System.getLogger("selaras.client");
  private static final Duration LONGEST_CLOSE = Duration.ofSeconds(3);

  /** The maximum number of names that the service takes in one call. */
  private static final int NAMES_MAX = 500;

  /**
   * The ways to wait for the service.
   *
   * @param call returns the success of a call, and throws any other outcome
   * @param awaitEnd blocks until a future is completed in any way or the time is over
   */
  public record Waits(
      Function<ApiCall, Answer> call, BiConsumer<CompletableFuture<?>, Duration> awaitEnd) {}

  private final Transport transport;
  private final Waits waits;
  private final DelayedTasks delayedTasks;
  private final Duration lease;
  private final Map<String, Temporary> held = new ConcurrentHashMap<>();
  private final AtomicBoolean isRenewing = new AtomicBoolean();

  public TemporaryLeases(
      Transport transport, Waits waits, DelayedTasks delayedTasks, Duration lease) {
    this.transport = transport;
    this.waits = waits;
    this.delayedTasks = delayedTasks;
    this.lease = lease;
  }

  /**
   * Creates a temporary.
   *
   * @param kind {@code queue} or {@code topic}
   */
  public Temporary create(String kind) {
    JsonObject body = withLease(new JsonObject());
    body.addProperty("kind", kind);
    return hold(call(ApiCall.post(Target.of("/temporaries"), body)).string("name"));
  }

  Answer call(ApiCall call) {
    return waits.call().apply(call);
  }

  JsonObject withLease(JsonObject body) {
    body.addProperty("ttl_ms", lease.toMillis());
    return body;
  }

  /** Renews a temporary from now on. */
  Temporary hold(String name) {
    Temporary temporary = new Temporary(name, this);
    held.put(name, temporary);
    renewAfter(lease.dividedBy(3));
    return temporary;
  }

  private void renewAfter(Duration pause) {
    if (!held.isEmpty() && isRenewing.compareAndSet(false, true)) {
      delayedTasks.after(pause, this::renew);
    }
  }

  private void renew() {
    long due = System.nanoTime() + lease.toNanos() / 3;
    inBatches(List.copyOf(held.keySet()), this::renew)
        .whenCompleteAsync(
            (renewed, failure) -> {
              isRenewing.set(false);
              renewAfter(
                  failure == null
                      ? Duration.ofNanos(due - System.nanoTime())
                      : lease.dividedBy(30));
            },
            delayedTasks.executor());
  }

  private CompletableFuture<?> renew(JsonObject names) {
    return transport
        .send(
            ApiCall.post(Route.RENEW_TEMPORARIES.of(), withLease(names)),
            CallTimeouts.of(lease.dividedBy(2)))
        .thenAcceptAsync(this::renewed, delayedTasks.executor());
  }

  private void renewed(Answer answer) {
    if (!answer.isSuccess()) {
      throw new IllegalStateException(answer.description());
    }
    for (JsonElement name : answer.body().getAsJsonArray("ended")) {
      Temporary lost = held.remove(name.getAsString());
      if (lost != null) {
        LOG.log(Level.WARNING, "{0} is lost: its lease has ended, or it was deleted", lost);
        lost.lose();
      }
    }
  }

  void close(List<Temporary> some) {
    close(some, LONGEST_CLOSE);
  }

  void close(List<Temporary> some, Duration atMost) {
    waits.awaitEnd().accept(delete(some.stream().map(Temporary::name).toList()), atMost);
  }

  /** Deletes all temporaries. Does not block. */
  public CompletableFuture<?> deleteAll() {
    return delete(List.copyOf(held.keySet()));
  }

  private CompletableFuture<?> delete(List<String> names) {
    CallTimeouts timeouts = CallTimeouts.of(lease.plus(LONGEST_CLOSE));
    return inBatches(
        names.stream().filter(name -> held.remove(name) != null).toList(),
        body -> transport.send(ApiCall.post(Route.DELETE_TEMPORARIES.of(), body), timeouts));
  }

  private static CompletableFuture<?> inBatches(
      List<String> names, Function<JsonObject, CompletableFuture<?>> send) {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (int from = 0; from < names.size(); from += NAMES_MAX) {
      JsonArray some = new JsonArray();
      names.subList(from, Math.min(from + NAMES_MAX, names.size())).forEach(some::add);
      JsonObject body = new JsonObject();
      body.add("names", some);
      calls.add(send.apply(body));
    }
    return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new));
  }
}
