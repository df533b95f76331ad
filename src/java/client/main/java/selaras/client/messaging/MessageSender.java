package selaras.client.messaging;

import com.google.gson.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Batches;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.SharedCalls;
import selaras.client.http.Target;
import selaras.client.http.Transport;
import selaras.client.http.wire.Payload;
import selaras.client.messaging.TransactionalQueues.Outgoing;

/**
 * Makes every call that sends messages outside of a transaction. Small messages that several
 * threads send to one destination at about the same time share a call. Each call has a request id,
 * so its messages are stored once even if several nodes receive it. Safe for use by many threads.
 */
public final class MessageSender {
  /** The characters of a message that shares a call. A hundred fit into the body of a request. */
  static final int MAX_SHARED_CHARS = 8 << 10;

  /** The maximum number of known destinations. One more clears them. */
  private static final int MAX_DESTINATIONS = 1_000;

  private final Transport transport;
  final DelayedTasks delayedTasks;
  private final CallTimeouts timeouts;

  /** The calls of the latest destinations. */
  private final Map<Target, SharedCalls<Payload.Message>> shared = new ConcurrentHashMap<>();

  private final Set<CompletableFuture<Answer>> inFlight = ConcurrentHashMap.newKeySet();

  MessageSender(Transport transport, DelayedTasks delayedTasks, CallTimeouts timeouts) {
    this.transport = transport;
    this.delayedTasks = delayedTasks;
    this.timeouts = timeouts;
  }

  private CompletableFuture<Answer> send(Target to, Payload.Message entry) {
    if (entry.length() > MAX_SHARED_CHARS) {
      var sent = Batches.send(1, () -> send(to, List.of(entry), Optional.empty()));
      CompletableFuture<Answer> own = sent.thenApply(answer -> answer.part(0));
      own.whenComplete((answer, failure) -> sent.cancel(true));
      return own;
    }
    if (shared.size() > MAX_DESTINATIONS) {
      List<SharedCalls<Payload.Message>> forgotten = List.copyOf(shared.values());
      shared.clear();
      forgotten.forEach(SharedCalls::sendWaiting); // a flush would not find them
    }
    return shared.computeIfAbsent(to, this::callsTo).send(entry);
  }

  /**
   * If the smallest message comes first, a node remembers one answer for all, and not one for each.
   */
  private SharedCalls<Payload.Message> callsTo(Target to) {
    return SharedCalls.ofBlockedCallers(
        delayedTasks,
        entries -> send(to, entries, Optional.empty()),
        Comparator.comparingLong(Payload.Message::length));
  }

  /**
   * Sends a message, and returns the response for it. Waits for room as {@link RoomWait#repeat}
   * does.
   */
  public CompletableFuture<Answer> sendWhenRoom(Outgoing message) {
    return RoomWait.repeat(timeouts.total(), () -> send(message.target(), message.entry()));
  }

  /** Does the same for an entry that is the same in every attempt. */
  public CompletableFuture<Answer> sendWhenRoom(Target to, Payload.Message entry) {
    return RoomWait.repeat(timeouts.total(), () -> send(to, entry));
  }

  /**
   * Does the same for entries that have a call of their own.
   *
   * @param fence the member of this name
   */
  public CompletableFuture<Answer> sendWhenRoom(
      Target to, List<Payload.Message> entries, Optional<JsonObject> fence) {
    return RoomWait.repeat(
        timeouts.total(), () -> Batches.send(entries.size(), () -> send(to, entries, fence)));
  }

  RoomWait newWait() {
    return new RoomWait(timeouts.total());
  }

  /** Returns a new sender whose messages are stored in the order in which it gets them. */
  public OrderedSender ordered() {
    return new OrderedSender(this);
  }

  /** Makes even one message a batch, since the response then does not repeat its content. */
  CompletableFuture<Answer> send(
      Target to, List<Payload.Message> entries, Optional<JsonObject> fence) {
    JsonObject members = new JsonObject();
    fence.ifPresent(it -> members.add("fence", it));
    ApiCall call = new ApiCall("POST", to, new Payload(members, entries));
    CompletableFuture<Answer> answer = transport.send(call.withRequestId(), timeouts);
    inFlight.add(answer);
    answer.whenComplete((response, failure) -> inFlight.remove(answer));
    return answer;
  }

  /** Returns a future that completes when the sends now under way have succeeded or failed. */
  public CompletableFuture<Void> flush() {
    shared.values().forEach(SharedCalls::sendWaiting);
    return CompletableFuture.allOf(inFlight.toArray(CompletableFuture[]::new))
        .exceptionally(reportedToSender -> null);
  }
}
