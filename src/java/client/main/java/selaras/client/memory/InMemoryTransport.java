package selaras.client.memory;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.NoAnswerException;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Reply;
import selaras.client.memory.lock.EventListener;
import selaras.client.memory.subscription.InMemorySubscription;

/** The connection of one client to an {@link InMemoryService}. Safe for use by many threads. */
public final class InMemoryTransport implements Transport {
  private final InMemoryService service;
  private final Executor executor;
  private final LongSupplier clock;
  private final Set<CompletableFuture<Answer>> open = ConcurrentHashMap.newKeySet();
  private final Set<EventListener> listeners = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * @param executor runs responses and listeners
   * @param clock the clock of the client, for the send times in the responses
   */
  public InMemoryTransport(InMemoryService service, Executor executor, LongSupplier clock) {
    this.service = service;
    this.executor = executor;
    this.clock = clock;
  }

  @Override
  @SuppressWarnings("UndefinedEquals") // answers are compared by identity
  public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
    long sent = clock.getAsLong();
    PendingAnswer answer = new PendingAnswer();
    open.add(answer);
    if (closed) {
      answer.completeExceptionally(new NoAnswerException(call + ": the client is closed", false));
      return answer;
    }
    CompletableFuture<Reply> reply = service.call(call);
    answer.reply = reply;
    reply.thenAcceptAsync(
        its -> answer.complete(new Answer(its.status(), its.body(), Duration.ZERO, sent, sent)),
        executor);
    answer.whenComplete((its, failure) -> {
      open.remove(answer);
      if (failure != null) {
        answer.endCall();
      }
    });
    return answer;
  }

  /** Ends its call before the caller hears of a cancellation, so that it takes no later message. */
  private final class PendingAnswer extends CompletableFuture<Answer> {
    private volatile CompletableFuture<Reply> reply;

    @Override
    public boolean cancel(boolean mayInterrupt) {
      endCall();
      return super.cancel(mayInterrupt);
    }

    private void endCall() {
      if (reply != null && reply.cancel(false)) {
        service.callCancelled();
      }
    }
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new InMemorySubscription(this, listener);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    return follow(call, listener, executor);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener, Executor ofListener) {
    EventListener its = new EventListener(ofListener, listener);
    listeners.removeIf(EventListener::isClosed);
    listeners.add(its);
    service.follow(filter(CallArguments.of(call)), its);
    if (closed) {
      its.close();
    }
    return its;
  }

  private static Predicate<JsonObject> filter(CallArguments call) {
    if (call.path().get(0).equals("lock")) {
      String resource = call.path().get(1);
      return event -> event.get("resource_id").getAsString().equals(resource);
    }
    return event ->
        call.optionalName("holder_id").stream()
            .allMatch(event.get("holder_id").getAsString()::equals);
  }

  @Override
  public void close() {
    closed = true;
    listeners.forEach(EventListener::close);
    open.forEach(answer ->
        answer.completeExceptionally(new NoAnswerException("the client is closed", true)));
  }
}
