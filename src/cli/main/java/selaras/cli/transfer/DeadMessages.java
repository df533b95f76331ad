package selaras.cli.transfer;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.queue.QueueCommands;
import selaras.cli.terminal.JsonFields;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TypedProperties;
import selaras.selector.Selector;

/**
 * Reads the dead letters of a queue. The API lists them without a selector, so it is applied here.
 */
final class DeadMessages implements MessageSupply {
  private final ClusterCalls cluster;
  private final String path;
  private final Optional<Selector> selector;
  private String after = "";

  DeadMessages(ClusterCalls cluster, String queue, String selector) {
    this.cluster = cluster;
    this.path = QueueCommands.path("dead", queue);
    this.selector = Optional.of(selector).filter(text -> !text.isBlank()).map(Selector::of);
  }

  @Override
  public List<JsonObject> next(int max) {
    while (true) {
      List<JsonObject> page =
          JsonFields.objects(
              cluster.get(path + ClusterCalls.query("max", max, "after", after)), "messages");
      if (page.isEmpty()) {
        return page;
      }
      after = JsonFields.text(page.get(page.size() - 1), "message_id");
      List<JsonObject> matches = page.stream().filter(this::matches).toList();
      if (!matches.isEmpty()) {
        return matches;
      }
    }
  }

  private boolean matches(JsonObject letter) {
    return selector
        .map(it -> it.matches(TypedProperties.of(letter)::get, MessageOptions.priorityOf(letter)))
        .orElse(true);
  }

  @Override
  public int remove(List<JsonObject> batch) {
    int removed = 0;
    for (JsonObject letter : batch) {
      String one = path + ClusterCalls.query("message_id", letter.get("message_id"));
      Answer answer = cluster.attempt(id -> ApiCall.delete(one).withRequestId());
      if (!answer.isNotFound()) {
        ClusterCalls.successful(answer);
        removed++;
      }
    }
    return removed;
  }
}
