package selaras.cli.transfer;

import com.google.gson.JsonObject;
import java.util.List;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.queue.QueueCommands;
import selaras.cli.terminal.JsonFields;

/** Reads the ready messages of a queue, and leaves them there. */
final class PeekedMessages {
  private final ClusterCalls cluster;
  private final String queue;
  private final String selector;
  private String cursor = "";
  private boolean isAtEnd;

  PeekedMessages(ClusterCalls cluster, String queue, String selector) {
    this.cluster = cluster;
    this.queue = queue;
    this.selector = selector;
  }

  /** Returns at most this many messages; none at the end. */
  List<JsonObject> next(int max) {
    List<JsonObject> messages = List.of();
    while (messages.isEmpty() && !isAtEnd) {
      JsonObject page =
          cluster.get(
              QueueCommands.path("peek", queue)
                  + ClusterCalls.query("max", max, "selector", selector, "cursor", cursor));
      messages = JsonFields.objects(page, "messages");
      cursor = JsonFields.text(page, "cursor");
      isAtEnd = cursor.isEmpty();
    }
    return messages;
  }
}
