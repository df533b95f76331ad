package selaras.connector;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.NoAnswerException;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;
import selaras.client.messaging.TransactionalQueues;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.UnansweredCalls;

/**
 * A transport that records calls and returns configured responses. The default response is a
 * success.
 */
final class TransactionsInMemory implements Transport {
  private static final String SILENCE = "";

  final List<String> calls = new CopyOnWriteArrayList<>();
  final List<String> bodies = new CopyOnWriteArrayList<>();
  private final Map<String, Map.Entry<Integer, String>> answers = new ConcurrentHashMap<>();

  /** Returns the calls of an adapter to this service. */
  TransactedCalls calls(DelayedTasks tasks, BooleanSupplier isRunning) {
    AtomicBoolean isRecovered = new AtomicBoolean();
    return new TransactedCalls(
        new TransactionalQueues(this, tasks, Duration.ofSeconds(1)),
        isRunning,
        new UnansweredCalls(tasks, isRunning),
        () -> isRecovered.set(true),
        isRecovered::get);
  }

  /** Sets the response to all calls with this HTTP method. */
  void answers(String method, int status, String body) {
    answers.put(method, Map.entry(status, body.replace('\'', '"')));
  }

  /** Makes the transport refuse calls with this HTTP method. */
  void refuses(String method, int status, String title) {
    String type = "urn:selaras:problem:" + title.replace(' ', '-');
    answers(method, status, "{'type':'%s','title':'%s'}".formatted(type, title));
  }

  void isSilentTo(String method) {
    answers(method, 0, SILENCE);
  }

  @Override
  public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
    calls.add(call.toString());
    bodies.add((call.needsId() ? call.withRequestId("own") : call).payload().text());
    var answer = answers.getOrDefault(call.method(), Map.entry(200, "{}"));
    if (answer.getValue().equals(SILENCE)) {
      return CompletableFuture.failedFuture(new NoAnswerException("no answer", true));
    }
    JsonObject body = JsonParser.parseString(answer.getValue()).getAsJsonObject();
    return CompletableFuture.completedFuture(
        new Answer(answer.getKey(), body, Duration.ZERO, 0, 0));
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new InMemorySubscription(this, listener);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    throw new UnsupportedOperationException("transactions have no events");
  }

  @Override
  public void close() {}
}
