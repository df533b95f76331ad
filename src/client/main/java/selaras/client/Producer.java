package selaras.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import selaras.client.exceptions.PartlySentException;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.lease.LockFence;

/**
 * Sends messages. Each call has a request id, so a message is stored once even if several nodes
 * receive the call.
 */
final class Producer {
  private final ClientParts parts;

  Producer(ClientParts parts) {
    this.parts = parts;
  }

  static String queuePath(String queue) {
    return "/queue/produce/" + ClientParts.segment("queue", queue);
  }

  static String topicPath(String topic) {
    return "/topic/publish/" + ClientParts.segment("topic", topic);
  }

  String send(String path, Object message, SendOptions options) {
    return produce(path, json(message, options), options.fence()).string("message_id");
  }

  <T> List<String> sendAll(
      String path, List<? extends T> messages, Function<? super T, SendOptions> options) {
    Objects.requireNonNull(messages, "messages");
    if (messages.isEmpty()) {
      return List.of();
    }
    JsonArray batch = new JsonArray();
    Set<Optional<LockFence>> fences = new HashSet<>();
    for (T message : messages) {
      SendOptions its = options.apply(message);
      batch.add(json(message, its));
      fences.add(its.fence());
    }
    if (fences.size() > 1) {
      throw new IllegalArgumentException("fence: all messages of a batch need the same one");
    }
    JsonObject body = new JsonObject();
    body.add("messages", batch);
    return ids(produce(path, body, fences.iterator().next()));
  }

  private JsonObject json(Object message, SendOptions options) {
    return options.toMessageOptions().message(parts.json(message));
  }

  private Answer produce(String path, JsonObject body, Optional<LockFence> fence) {
    fence.ifPresent(its -> body.add("fence", ClientParts.fenceJson(its)));
    return parts.calls().call(ApiCall.post(path, body).withRequestId());
  }

  /**
   * Returns the ids of the stored messages. The service responds with a success status unless it
   * refused all messages for the same reason, so the result of each message has to be checked.
   */
  private static List<String> ids(Answer answer) {
    List<String> ids = new ArrayList<>();
    List<Integer> refused = new ArrayList<>();
    JsonArray results = answer.body().getAsJsonArray("results");
    for (JsonElement result : results) {
      JsonObject one = result.getAsJsonObject();
      if (one.get("success").getAsBoolean()) {
        ids.add(one.get("message_id").getAsString());
      } else {
        refused.add(ids.size() + refused.size());
      }
    }
    if (!refused.isEmpty()) {
      throw new PartlySentException(problem(answer, results.get(refused.get(0))), refused);
    }
    return ids;
  }

  private static Answer problem(Answer answer, JsonElement result) {
    JsonObject body = result.getAsJsonObject();
    String title = body.get("title").getAsString();
    body.addProperty("type", "urn:selaras:problem:" + title.replace(' ', '-'));
    return new Answer(
        body.get("status").getAsInt(),
        body,
        answer.retryAfter(),
        answer.firstSent(),
        answer.sent());
  }
}
