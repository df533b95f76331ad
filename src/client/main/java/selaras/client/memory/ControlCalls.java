package selaras.client.memory;

import com.google.gson.JsonObject;
import java.util.Optional;
import java.util.Set;
import selaras.client.temporary.TemporaryKind;

/** The calls that set the pace of a queue, stop and resume it, and cancel its messages. */
final class ControlCalls {
  static final Set<String> VERBS = Set.of("pace", "pause", "resume", "hold", "cancel");

  private static final long HALF_A_DAY = 43_200_000;

  private ControlCalls() {}

  static Reply call(QueueBook queue, CallArguments call, long now) {
    String verb = call.path().get(1);
    if (verb.equals("cancel")) {
      return cancel(queue, call);
    }
    if (TemporaryKind.QUEUE.names(call.lastSegment("queue"))) {
      throw new Refusal(409, "not for temporaries", "a temporary queue has no pace");
    }
    switch (verb) {
      case "pace" -> queue.pace().limit(DeliveryPace.Limits.of(call));
      case "pause" -> queue.pace().pause();
      case "resume" -> queue.pace().resume(call.optionalName("key"));
      default -> hold(queue, call, now);
    }
    return Reply.success();
  }

  private static void hold(QueueBook queue, CallArguments call, long now) {
    queue.pace().hold(call.optionalName("key"), now + call.number("hold_ms", 0, 1, HALF_A_DAY));
    call.optionalName("receipt").flatMap(queue::holder).ifPresent(queue::giveBackUntried);
  }

  private static Reply cancel(QueueBook queue, CallArguments call) {
    Optional<StoredMessage> message =
        call.members().has("name") ? queue.named(call.name("name")) : queue.withId(messageId(call));
    Optional<StoredMessage> waiting = message.filter(it -> !it.isLeased);
    waiting.ifPresent(queue::cancel);
    JsonObject body = new JsonObject();
    body.addProperty("cancelled", waiting.isPresent());
    if (waiting.isEmpty()) {
      body.addProperty("reason", message.isPresent() ? "in_flight" : "not_found");
    }
    return Reply.success(body);
  }

  private static String messageId(CallArguments call) {
    String id = call.name("message_id");
    if (!id.matches("\\d+-\\d+-\\w+")) {
      throw Refusal.badMember("message_id", "is no message id");
    }
    return id;
  }
}
