package selaras.client;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.Route;
import selaras.client.http.ServerEvent;
import selaras.client.http.Target;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;

/**
 * A transport of several clients to one cluster that records their requests and can replace the
 * responses. Thread-safe.
 */
final class WatchedQueue implements Transport {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Queue<Integer> refusals = new ConcurrentLinkedDeque<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private final Transport cluster =
      new InMemoryCluster().transport(new DelayedTasks(Optional.empty()), () -> 0);
  private volatile LongSupplier clock = System::nanoTime;

  /** The age that responses with messages pretend to have. */
  volatile Duration age = Duration.ZERO;

  volatile boolean refusesToExtend;

  /** Whether requests for messages get no response. */
  volatile boolean losesPolls;

  /** Whether acknowledgements fail, and their messages are redelivered at once. */
  volatile boolean losesAcknowledgements;

  Selaras client(Options options) {
    return Selaras.over(
        (delayedTasks, itsClock) -> {
          clock = itsClock;
          return this;
        },
        options);
  }

  /** Refuses the next request for messages. */
  void refuseOnce(int status) {
    refusals.add(status);
  }

  @Override
  public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
    ApiCall written = call.needsId() ? call.withRequestId("own") : call;
    requests.add(written.target() + " " + written.payload().text());
    boolean consumes = call.route() == Route.CONSUME;
    if (consumes && losesPolls) {
      return new CompletableFuture<>();
    }
    Integer refusal = consumes ? refusals.poll() : null;
    if (refusal != null) {
      return CompletableFuture.completedFuture(refused(refusal));
    }
    if (refusesToExtend && call.route() == Route.EXTEND) {
      return CompletableFuture.completedFuture(refused(409));
    }
    if (losesAcknowledgements && call.route() == Route.ACK) {
      Target nack = Route.NACK.of(call.target().names().get(0));
      return cluster
          .send(new ApiCall(call.method(), nack, call.payload()), timeouts)
          .thenApply(returned -> refused(503));
    }
    long sent = clock.getAsLong();
    CompletableFuture<Answer> asked = cluster.send(call, timeouts);
    if (consumes) {
      waiting.incrementAndGet();
      asked.whenComplete((answer, failure) -> waiting.decrementAndGet());
    }
    CompletableFuture<Answer> told =
        asked.thenApply(its -> {
          if (consumes) {
            its.body().addProperty("waited_ms", -age.toMillis());
          }
          return new Answer(its.status(), its.body(), its.retryAfter(), sent, sent);
        });
    told.whenComplete((answer, failure) -> {
      if (told.isCancelled()) {
        asked.cancel(true);
      }
    });
    return told;
  }

  private static Answer refused(int status) {
    JsonObject problem = new JsonObject();
    problem.addProperty("title", "for a test");
    return new Answer(status, problem, Duration.ZERO, 0, 0);
  }

  /** Returns the number of waiting requests for messages. */
  int waiting() {
    return waiting.get();
  }

  /**
   * Returns the requests with the given verb in order, each as path and body. Withdrawals of polls
   * are left out, since any slow poll causes one.
   */
  List<String> requests(String verb) {
    return requests.stream()
        .filter(one -> one.startsWith("/queue/" + verb + "/"))
        .filter(one -> !verb.equals("nack") || !one.contains("\"poll_id\""))
        .toList();
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new InMemorySubscription(this, listener);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    return () -> {};
  }

  /** Does nothing, since the other clients continue to use this transport. */
  @Override
  public void close() {}
}
