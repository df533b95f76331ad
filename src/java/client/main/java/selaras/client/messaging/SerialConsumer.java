package selaras.client.messaging;

import com.google.gson.JsonArray;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A consumer that handles its messages one after the other, as a session of Jakarta Messaging does.
 * It may hold several messages of a group. Safe for use by many threads.
 */
public final class SerialConsumer {
  final long number = Heartbeats.newConsumer();

  /** The ids of the messages that it holds, in their order. */
  private final Map<Group, Deque<String>> held = new HashMap<>();

  /** How many of its consumers share its turn, in each queue whose single active consumer it is. */
  private final Map<String, Integer> turns = new ConcurrentHashMap<>();

  private record Group(String queue, String key) {}

  SerialConsumer() {}

  /** Returns the id of the last message that it holds of each group in a queue. */
  synchronized JsonArray behind(String queue) {
    JsonArray ids = new JsonArray();
    held.entrySet().stream()
        .filter(it -> it.getKey().queue().equals(queue))
        .limit(TransactionalQueues.ENTRIES_MAX)
        .forEach(it -> ids.add(it.getValue().getLast()));
    return ids;
  }

  /** Notes that one of its consumers shares the turn in a queue, until the future is completed. */
  void hasTurnUntil(CompletableFuture<?> end, String queue) {
    turns.merge(queue, 1, Integer::sum);
    end.thenRun(() -> turns.compute(queue, (any, count) -> count == 1 ? null : count - 1));
  }

  boolean hasTurn(String queue) {
    return turns.containsKey(queue);
  }

  /** Notes a message until it is settled, if it is of a group. */
  void holds(String queue, MessageLease message) {
    if (message.key().isPresent() && message.properties().containsKey("JMSXGroupID")) {
      Group group = new Group(queue, message.key().get());
      synchronized (this) {
        held.computeIfAbsent(group, any -> new ArrayDeque<>()).add(message.id());
      }
      message.settled().thenRun(() -> release(group, message.id()));
    }
  }

  private synchronized void release(Group group, String id) {
    held.get(group).remove(id);
    if (held.get(group).isEmpty()) {
      held.remove(group);
    }
  }
}
