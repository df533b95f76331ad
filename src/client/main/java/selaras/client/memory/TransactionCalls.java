package selaras.client.memory;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The transaction calls of the HTTP API. It remembers no outcomes, since no response is lost in
 * memory. Not thread-safe.
 */
final class TransactionCalls {
  private static final int ENTRIES_MAX = 10_000;
  private static final long LEASE = 30_000;
  private static final long CENTURY = 36_500 * 86_400_000L;

  /** Follows the receipt of a message that a transaction holds, so that others are refused. */
  private static final String HELD = ".held";

  private record Received(QueueBook queue, String receipt) {}

  private record Work(List<CallArguments> messages, List<Received> received) {}

  private final Map<String, Work> prepared = new LinkedHashMap<>();
  private final QueueCalls queues;
  private final TopicCalls topics;

  TransactionCalls(QueueCalls queues, TopicCalls topics) {
    this.queues = queues;
    this.topics = topics;
  }

  Reply call(CallArguments call, long now) {
    if (call.path().size() == 1) {
      return list();
    }
    String id = call.segment(1, "transaction_id");
    JsonObject body = new JsonObject();
    body.addProperty("transaction_id", id);
    if (call.method().equals("PUT")) {
      prepared.computeIfAbsent(id, any -> hold(call, now));
    } else if (call.method().equals("DELETE")) {
      rollBack(prepared.remove(id), body, now);
    } else if (call.path().size() == 2) {
      commit(hold(call, now), now);
    } else if (!call.path().get(2).equals("commit") || !prepared.containsKey(id)) {
      throw new Refusal(404, "not found", "no transaction of this id is prepared");
    } else if (!call.optionalName("visible").orElse("").equals("later")) {
      commit(prepared.remove(id), now);
    }
    return Reply.success(body);
  }

  /** Checks all entries before it holds the received messages. */
  private Work hold(CallArguments call, long now) {
    List<CallArguments> messages = entries(call, "messages");
    Map<QueueBook, Integer> counts = new HashMap<>();
    for (CallArguments message : messages) {
      StoredMessage.startLife(message, now);
      if (isForTopic(message)) {
        new QueueBook(QueueTerms.DEFAULTS).check(message, now);
      } else {
        QueueBook queue = queues.named(message.name("queue"));
        queue.check(message, now);
        counts.merge(queue, 1, Integer::sum);
      }
    }
    counts.forEach(QueueBook::requireRoom);
    List<Received> received = new ArrayList<>();
    List<Runnable> holds = new ArrayList<>();
    for (CallArguments entry : entries(call, "receipts")) {
      if (queues.hasEnded(entry.name("queue"))) {
        continue;
      }
      QueueBook queue = queues.named(entry.name("queue"));
      String receipt = entry.name("receipt");
      StoredMessage message = queue.held(receipt);
      received.add(new Received(queue, receipt));
      holds.add(
          () -> {
            message.receipt = receipt + HELD;
            queue.extend(message, now + CENTURY);
          });
    }
    holds.forEach(Runnable::run);
    return new Work(messages, received);
  }

  private static boolean isForTopic(CallArguments message) {
    return message.optionalName("topic").isPresent();
  }

  private static List<CallArguments> entries(CallArguments call, String list) {
    JsonArray all = call.members().getAsJsonArray(list);
    List<JsonElement> entries = all == null ? List.of() : all.asList();
    if (entries.size() > ENTRIES_MAX) {
      throw Refusal.badMember(list, "at most " + ENTRIES_MAX);
    }
    return entries.stream().map(call::with).toList();
  }

  private void commit(Work work, long now) {
    for (CallArguments message : work.messages()) {
      if (isForTopic(message)) {
        topics.publish(message.name("topic"), message, now);
      } else {
        queues.named(message.name("queue")).storePrepared(message, now);
      }
    }
    work.received().forEach(it -> it.queue().acknowledge(it.queue().held(it.receipt() + HELD)));
  }

  private static void rollBack(Work work, JsonObject body, long now) {
    if (work == null) {
      body.addProperty("unknown", true);
      return;
    }
    for (Received each : work.received()) {
      StoredMessage message = each.queue().held(each.receipt() + HELD);
      message.receipt = each.receipt();
      each.queue().extend(message, now + LEASE);
    }
  }

  private Reply list() {
    JsonArray open = new JsonArray();
    for (String id : prepared.keySet()) {
      JsonObject entry = new JsonObject();
      entry.addProperty("transaction_id", id);
      open.add(entry);
    }
    JsonObject body = new JsonObject();
    body.addProperty("messages_max", ENTRIES_MAX);
    body.add("transactions", open);
    return Reply.success(body);
  }
}
