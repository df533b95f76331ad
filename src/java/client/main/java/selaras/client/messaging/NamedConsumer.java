package selaras.client.messaging;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.client.http.Answer;

/**
 * The name of one consumer, and what the nodes have to know of it to keep the order of a queue.
 * Safe for use by many threads.
 */
final class NamedConsumer {
  private final Heartbeats heartbeats;
  private final String queue;
  private final Optional<SerialConsumer> serial;
  private final String name;

  /** Is incomplete while this is the single active consumer. One response at a time sets it. */
  private volatile CompletableFuture<Void> turn = CompletableFuture.completedFuture(null);

  /**
   * Whether a poll whose response has not arrived may have made this the active consumer. That is
   * so until a response shows that the queue has no turns.
   */
  private volatile boolean mayBeActive = true;

  private final AtomicBoolean isClosed = new AtomicBoolean();

  /**
   * @param serial empty if it handles messages in parallel
   */
  NamedConsumer(Heartbeats heartbeats, String queue, Optional<SerialConsumer> serial) {
    this.heartbeats = heartbeats;
    this.queue = queue;
    this.serial = serial;
    this.name = heartbeats.nameOf(serial.map(it -> it.number).orElseGet(Heartbeats::newConsumer));
  }

  String shownName() {
    return heartbeats.shownName();
  }

  /** Returns a body that names it. */
  JsonObject body() {
    return heartbeats.body(name);
  }

  /** Returns its part of the entry in a grant. */
  JsonObject terms() {
    JsonObject terms = body();
    serial.ifPresent(any -> terms.addProperty("follow_groups", true));
    JsonArray held = serial.map(it -> it.behind(queue)).orElseGet(JsonArray::new);
    if (!held.isEmpty()) {
      terms.add("behind", held);
    }
    return terms;
  }

  void sendHeartbeat() {
    heartbeats.sendOne(queue);
  }

  /** Takes the response to a poll. A node that asks for no heartbeats has ignored the name. */
  void received(Answer answer, List<MessageLease> messages) {
    mayBeActive = answer.body().has("active") || answer.body().has("standby");
    if (!answer.body().has("heartbeat_ms")) {
      return;
    }
    Duration interval = Duration.ofMillis(answer.number("heartbeat_ms"));
    noteTurn(answer.body().has("active"), interval);
    for (MessageLease message : messages) {
      heartbeats.sendUntil(endOf(message), queue, interval);
      serial.ifPresent(it -> it.holds(queue, message));
    }
  }

  /**
   * Returns when a message needs no more heartbeats. A handler that hangs beyond the time limit
   * never settles its message, and must not keep a standby consumer from taking over. A consumer
   * that can still work renews its turn with its next poll.
   */
  private CompletableFuture<Void> endOf(MessageLease message) {
    if (message.timeLimit().isEmpty()) {
      return message.settled();
    }
    CompletableFuture<Void> end = message.settled().copy();
    message
        .lease()
        .onLost(why -> {
          end.complete(null);
          turn.complete(null);
        });
    return end;
  }

  /** An active consumer that works on a message which it has acknowledged must not look dead. */
  private void noteTurn(boolean isActive, Duration interval) {
    if (!isActive) {
      turn.complete(null);
    } else if (turn.isDone() && !isClosed.get()) {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      turn = begun;
      heartbeats.sendUntil(begun, queue, interval);
      serial.ifPresent(it -> it.hasTurnUntil(begun, queue));
      if (isClosed.get()) {
        begun.complete(null);
      }
    }
  }

  /**
   * Gives up its turn, if it may be the single active consumer and no other consumer of its session
   * shares the turn. The future never fails.
   */
  CompletableFuture<Void> close(Optional<String> latePoll) {
    boolean hasToTell = !isClosed.getAndSet(true) && mayBeActive;
    turn.complete(null);
    return !hasToTell || serial.filter(it -> it.hasTurn(queue)).isPresent()
        ? CompletableFuture.completedFuture(null)
        : heartbeats.closed(queue, name, latePoll).handle((answer, failure) -> null);
  }
}
