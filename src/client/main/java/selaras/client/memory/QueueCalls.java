package selaras.client.memory;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import selaras.client.temporary.TemporaryKind;

/** The queue calls of the HTTP API. Not thread-safe. */
final class QueueCalls {
  private static final long HALF_A_DAY = 43_200_000;
  private static final int LARGEST_BATCH = 100;

  private final Map<String, QueueBook> queues = new HashMap<>();

  /** The queues that no longer exist, for as long as a wait or a lease lasts in them. */
  private final List<QueueBook> removed = new ArrayList<>();

  void advance(long now) {
    removed.forEach(queue -> queue.advance(now));
    removed.removeIf(queue -> queue.nextDue() == Long.MAX_VALUE);
    queues.values().forEach(queue -> queue.advance(now));
    for (Map.Entry<String, QueueBook> named : Map.copyOf(queues).entrySet()) {
      QueueBook queue = named.getValue();
      queue
          .terms()
          .deadLetterQueue()
          .filter(any -> !queue.deadLetters().isEmpty())
          .map(this::named)
          .filter(other -> queue.moveDeadLettersTo(other, named.getKey(), now))
          .ifPresent(other -> other.advance(now));
    }
  }

  long nextDue() {
    return Stream.concat(queues.values().stream(), removed.stream())
        .mapToLong(QueueBook::nextDue)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  List<JsonObject> messages(String queue) {
    return queues.containsKey(queue) ? queues.get(queue).messages() : List.of();
  }

  /** Carries out a call. The response to a call that waits follows later. */
  void call(CallArguments call, CompletableFuture<Reply> answer, long now) {
    String name = call.lastSegment("queue");
    if (call.method().equals("PUT")) {
      DeliveryPace.Limits pace = DeliveryPace.Limits.of(call);
      define(name, QueueTerms.of(name, call));
      queues.get(name).pace().limit(pace);
      answer.complete(Reply.success());
      return;
    }
    if (call.path().size() == 2) {
      answer.complete(Reply.success()); // the definition of a queue, which its worker requests
      return;
    }
    if (hasEnded(name) && call.method().equals("POST") && !call.members().has("poll_id")) {
      answer.complete(afterEnd(call));
      return;
    }
    QueueBook queue = named(name);
    if (call.members().has("to")) {
      throw Refusal.notInMemory("to");
    }
    if (ControlCalls.VERBS.contains(call.path().get(1))) {
      answer.complete(ControlCalls.call(queue, call, now));
      return;
    }
    switch (call.path().get(1)) {
      case "produce" -> answer.complete(produce(call, message -> queue.store(message, now)));
      case "consume" -> queue.consume(consumer(queue, call, answer, now));
      case "peek" -> answer.complete(peek(queue, call));
      case "dead" -> answer.complete(deadLetters(queue));
      case "stats" -> answer.complete(Reply.success(queue.statistics(now)));
      case "redrive" -> answer.complete(redrive(queue, call.optionalName("message_id"), now));
      default -> answer.complete(settle(queue, call, now));
    }
  }

  /**
   * Returns a queue, which is created if it does not exist. For a temporary one that has ended,
   * nobody else sees the result.
   */
  QueueBook named(String name) {
    if (hasEnded(name)) {
      removed.add(new QueueBook(QueueTerms.DEFAULTS));
      return removed.get(removed.size() - 1);
    }
    return create(name);
  }

  QueueBook create(String name) {
    return queues.computeIfAbsent(name, its -> new QueueBook(QueueTerms.DEFAULTS));
  }

  void remove(String name) {
    removed.add(queues.remove(name));
  }

  /** Returns whether this is the name of a temporary queue that does not exist. */
  boolean hasEnded(String name) {
    return TemporaryKind.QUEUE.names(name) && !queues.containsKey(name);
  }

  /** A temporary queue that has ended refuses messages, and accepts all receipts. */
  private static Reply afterEnd(CallArguments call) {
    if (!Set.of("ack", "nack", "extend").contains(call.path().get(1))) {
      throw new Refusal(404, "not found", "no such queue");
    }
    JsonObject body = new JsonObject();
    if (call.members().has("receipts")) {
      JsonArray results = new JsonArray();
      call.members().getAsJsonArray("receipts").forEach(any -> results.add(Reply.success().body()));
      body.add("results", results);
    }
    return Reply.success(body);
  }

  private void define(String name, QueueTerms terms) {
    if (TemporaryKind.QUEUE.names(name)) {
      throw new Refusal(409, "not for temporaries", "a temporary queue cannot be defined");
    }
    queues.computeIfAbsent(name, its -> new QueueBook(terms)).define(terms);
  }

  private static long lease(QueueBook queue, CallArguments call) {
    return call.number("visibility_ms", queue.terms().leaseMillis(), 1, HALF_A_DAY);
  }

  private static QueueBook.Consumer consumer(
      QueueBook queue, CallArguments call, CompletableFuture<Reply> answer, long now) {
    return new QueueBook.Consumer(
        answer,
        (int) call.number("max", 1, 1, LARGEST_BATCH),
        lease(queue, call),
        now + call.number("wait_ms", 0, 0, HALF_A_DAY),
        call.optionalName("poll_id"),
        call.selector(),
        call.optionalName("follow_groups").flatMap(any -> call.optionalName("consumer")));
  }

  /** Has the message of a call stored, or each of several. */
  static Reply produce(CallArguments call, Function<CallArguments, JsonObject> store) {
    if (!call.members().has("messages")) {
      return Reply.success(store.apply(call));
    }
    JsonArray messages = call.members().getAsJsonArray("messages");
    if (messages.size() > LARGEST_BATCH) {
      throw Refusal.badMember("messages", "at most " + LARGEST_BATCH);
    }
    JsonArray results = new JsonArray();
    Set<String> refusals = new HashSet<>();
    for (JsonElement message : messages) {
      try {
        results.add(store.apply(call.with(message)));
        refusals.add("");
      } catch (Refusal refusal) {
        results.add(refusal.reply().body());
        refusals.add(refusal.reply().body().get("title").getAsString());
      }
    }
    JsonObject first = results.get(0).getAsJsonObject();
    if (refusals.size() == 1 && !first.get("success").getAsBoolean()) {
      return new Reply(first.get("status").getAsInt(), first); // all for the same reason
    }
    JsonObject body = new JsonObject();
    body.add("results", results);
    return Reply.success(body);
  }

  private static Reply settle(QueueBook queue, CallArguments call, long now) {
    if (call.members().has("receipts")) {
      return settleEach(queue, call, now);
    }
    if (call.members().has("poll_id")) {
      return withdraw(queue, call);
    }
    return settle(queue, queue.held(call.name("receipt")), call, now);
  }

  private static Reply settle(
      QueueBook queue, StoredMessage message, CallArguments call, long now) {
    switch (call.path().get(1)) {
      case "ack" -> queue.acknowledge(message);
      case "extend" -> queue.extend(message, now + lease(queue, call));
      case "nack" -> {
        message.excused += call.flag("excused") ? 1 : 0;
        long byPolicy = call.flag("excused") ? 0 : queue.terms().retry().after(message.failures());
        long delay =
            call.members().has("delay_ms")
                ? call.number("delay_ms", 0, 0, StoredMessage.LONGEST_DELAY)
                : byPolicy;
        if (call.members().has("error")) {
          message.error = call.members().get("error").getAsString();
        }
        if (call.flag("untried")) {
          queue.giveBackUntried(message);
        } else if (call.flag("dead")) {
          queue.moveToDeadLetters(message, "rejected");
        } else {
          queue.giveBack(message, delay == 0 ? 0 : now + delay);
        }
      }
      default -> throw new Refusal(404, "not found", call.path() + " is not a call");
    }
    return Reply.success();
  }

  private static Reply settleEach(QueueBook queue, CallArguments call, long now) {
    JsonArray results = new JsonArray();
    for (JsonElement receipt : call.members().getAsJsonArray("receipts")) {
      try {
        results.add(settle(queue, queue.held(receipt.getAsString()), call, now).body());
      } catch (Refusal refusal) {
        results.add(refusal.reply().body());
      }
    }
    JsonObject body = new JsonObject();
    body.add("results", results);
    return Reply.success(body);
  }

  private static Reply withdraw(QueueBook queue, CallArguments call) {
    JsonArray except = call.members().getAsJsonArray("except");
    int returned =
        queue.withdraw(
            call.name("poll_id"),
            receipt -> except != null && except.contains(new JsonPrimitive(receipt)));
    JsonObject body = new JsonObject();
    body.addProperty("returned", returned);
    return Reply.success(body);
  }

  private static Reply redrive(QueueBook queue, Optional<String> id, long now) {
    int redriven = queue.redrive(letter -> id.isEmpty() || id.get().equals(letter.id), now);
    if (redriven == 0 && id.isPresent()) {
      throw new Refusal(404, "not found", "there is no such dead letter");
    }
    JsonObject body = new JsonObject();
    body.addProperty("redriven", redriven);
    return Reply.success(body);
  }

  private static Reply peek(QueueBook queue, CallArguments call) {
    int most = (int) call.number("max", 1, 1, LARGEST_BATCH);
    List<StoredMessage> page =
        queue.ready(call.selector(), call.number("cursor", -1, -1, Long.MAX_VALUE), most);
    JsonArray messages = new JsonArray();
    page.forEach(message -> messages.add(message.json()));
    JsonObject body = new JsonObject();
    body.add("messages", messages);
    if (page.size() == most) {
      body.addProperty("cursor", "" + page.get(most - 1).rank());
    }
    return Reply.success(body);
  }

  private static Reply deadLetters(QueueBook queue) {
    JsonArray letters = new JsonArray();
    queue.deadLetters().forEach(letter -> letters.add(letter.json()));
    JsonObject body = new JsonObject();
    body.add("messages", letters);
    return Reply.success(body);
  }
}
