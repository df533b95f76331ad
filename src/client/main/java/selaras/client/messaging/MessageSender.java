package selaras.client.messaging;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.SharedCalls;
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
  private final DelayedTasks delayedTasks;
  private final CallTimeouts timeouts;

  /** The calls of the latest destinations, by their paths. */
  private final Map<String, SharedCalls<Payload>> shared = new ConcurrentHashMap<>();

  MessageSender(Transport transport, DelayedTasks delayedTasks, CallTimeouts timeouts) {
    this.transport = transport;
    this.delayedTasks = delayedTasks;
    this.timeouts = timeouts;
  }

  private CompletableFuture<Answer> send(Outgoing message) {
    String path = message.path();
    Payload entry = entry(message);
    if (entry.length() > MAX_SHARED_CHARS) {
      return send(path, List.of(entry)).thenApply(answer -> answer.part(0));
    }
    if (shared.size() > MAX_DESTINATIONS) {
      shared.clear();
    }
    return shared.computeIfAbsent(path, this::callsTo).send(entry);
  }

  /**
   * If the smallest message comes first, a node remembers one answer for all, and not one for each.
   */
  private SharedCalls<Payload> callsTo(String path) {
    return SharedCalls.ofBlockedCallers(
        delayedTasks, entries -> send(path, entries), Comparator.comparingLong(Payload::length));
  }

  /**
   * Sends a message, and returns the response for it. Waits for room as {@link RoomWait#repeat}
   * does.
   */
  public CompletableFuture<Answer> sendWhenRoom(Outgoing message) {
    return RoomWait.repeat(timeouts.total(), () -> send(message));
  }

  /**
   * Does the same for entries that have a call of their own.
   *
   * @param fence the member of this name
   */
  public CompletableFuture<Answer> sendWhenRoom(
      String path, List<Payload> entries, Optional<JsonObject> fence) {
    return RoomWait.repeat(timeouts.total(), () -> send(path, entries, fence));
  }

  RoomWait newWait() {
    return new RoomWait(timeouts.total());
  }

  DelayedTasks delayedTasks() {
    return delayedTasks;
  }

  /** Returns a new sender whose messages are stored in the order in which it gets them. */
  public OrderedSender ordered() {
    return new OrderedSender(this);
  }

  /** Returns a message as an entry of a batch. Its content is not parsed. */
  static Payload entry(Outgoing message) {
    return entry(message.json(), message.options());
  }

  /** Does the same for a content that is valid JSON. */
  public static Payload entry(String json, MessageOptions options) {
    return entry(json, options.message(JsonNull.INSTANCE));
  }

  /** Returns the members of a message, with this content in the place of theirs. */
  static Payload entry(String json, JsonObject options) {
    options.remove("message");
    String rest = options.isEmpty() ? "}" : "," + options.toString().substring(1);
    return new Payload("{\"message\":" + Payload.CONTENT + rest, List.of(json));
  }

  /** Returns entries with commas between them, and a text before and after them. */
  static Payload joined(String before, List<Payload> entries, String after) {
    StringJoiner template = new StringJoiner(",", before, after);
    List<String> contents = new ArrayList<>(entries.size());
    for (Payload entry : entries) {
      template.add(entry.template());
      contents.addAll(entry.contents());
    }
    return new Payload(template.toString(), contents);
  }

  CompletableFuture<Answer> send(String path, List<Payload> entries) {
    return send(path, entries, Optional.empty());
  }

  /** Makes even one message a batch, since the response then does not repeat its content. */
  private CompletableFuture<Answer> send(
      String path, List<Payload> entries, Optional<JsonObject> fence) {
    String end = fence.map(it -> "],\"fence\":" + it + "}").orElse("]}");
    ApiCall call = new ApiCall("POST", path, joined("{\"messages\":[", entries, end));
    return transport.send(call.withRequestId(), timeouts);
  }
}
