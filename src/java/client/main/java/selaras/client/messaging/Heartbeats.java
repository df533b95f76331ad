package selaras.client.messaging;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import selaras.client.handler.ConsumerLabel;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Route;
import selaras.client.http.Transport;

/**
 * The signs of life of one program. While it holds messages of a queue, it sends a heartbeat for
 * that queue at the interval that the nodes ask for. So a consumer that arrives can tell a slow
 * program from a dead one, whose messages have to come first. Safe for use by many threads.
 */
public final class Heartbeats {
  /** Less than the silence after which a program counts as dead, so that another call follows. */
  private static final CallTimeouts TIMEOUTS = CallTimeouts.of(Duration.ofSeconds(3));

  private static final AtomicLong CONSUMERS = new AtomicLong();

  private final Transport transport;
  private final DelayedTasks delayedTasks;
  private final boolean allowsTakeover;
  private final String shownName;
  private final String program;

  /** The numbers of held messages and turns, of each queue whose next heartbeat is scheduled. */
  private final Map<String, Integer> held = new ConcurrentHashMap<>();

  /**
   * @param allowsTakeover whether a successor may have the messages before their leases end, if
   *     this program falls silent. Its handlers then cannot rely on their leases
   */
  public Heartbeats(
      Transport transport, DelayedTasks delayedTasks, boolean allowsTakeover, ConsumerLabel label) {
    this.shownName = ProcessName.of(label);
    this.program = shownName + "#" + UUID.randomUUID();
    this.transport = transport;
    this.delayedTasks = delayedTasks;
    this.allowsTakeover = allowsTakeover;
  }

  /** Returns a number that no other consumer in this process has. */
  static long newConsumer() {
    return CONSUMERS.incrementAndGet();
  }

  String nameOf(long consumer) {
    return program + "/" + consumer;
  }

  /** Returns the name by which operators know this program. */
  String shownName() {
    return shownName;
  }

  /** Returns a body that names a consumer. */
  JsonObject body(String consumer) {
    JsonObject body = new JsonObject();
    body.addProperty("consumer", consumer);
    if (allowsTakeover) {
      body.addProperty("takeover", true);
    }
    return body;
  }

  /** Has heartbeats sent until a message is settled, or a turn has ended. */
  void sendUntil(CompletableFuture<?> end, String queue, Duration interval) {
    AtomicBoolean isFirst = new AtomicBoolean();
    held.compute(
        queue,
        (any, count) -> {
          isFirst.set(count == null);
          return count == null ? 1 : count + 1;
        });
    if (isFirst.get()) {
      delayedTasks.after(interval, () -> beat(queue, interval));
    }
    end.thenRun(() -> held.merge(queue, -1, Integer::sum));
  }

  void sendOne(String queue) {
    send(queue, body(program));
  }

  private void beat(String queue, Duration interval) {
    if (!held.remove(queue, 0)) {
      sendOne(queue);
      delayedTasks.after(interval, () -> beat(queue, interval));
    }
  }

  /**
   * Tells the cluster that a consumer has closed, so that another one can be the active one.
   *
   * @param latePoll the id of a poll that may arrive after this call, and would take the turn
   */
  CompletableFuture<Answer> closed(String queue, String consumer, Optional<String> latePoll) {
    JsonObject body = body(consumer);
    body.addProperty("closed", true);
    latePoll.ifPresent(id -> body.addProperty("poll_id", id));
    return send(queue, body);
  }

  private CompletableFuture<Answer> send(String queue, JsonObject body) {
    return transport.send(ApiCall.post(Route.HEARTBEAT.of(queue), body), TIMEOUTS);
  }
}
