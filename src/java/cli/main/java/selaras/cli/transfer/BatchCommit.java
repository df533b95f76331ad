package selaras.cli.transfer;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.queue.QueueCommands;
import selaras.cli.terminal.JsonFields;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Route;

/** Stores messages and acknowledges others, all of them or none. */
public final class BatchCommit {
  /** The messages of one batch, and about how many characters they have. */
  public static final int MAX_MESSAGES = 100;

  public static final int MAX_CHARS = 512 << 10;

  /** More than a queue counts for a message beside its content. */
  private static final int MAX_OVERHEAD_BYTES = 1 << 10;

  /** How often in a row a commit may find its leases lost. */
  private static final int MAX_LOSSES = 10;

  private final ClusterCalls cluster;
  private int losses;

  BatchCommit(ClusterCalls cluster) {
    this.cluster = cluster;
  }

  /** Returns how many messages a batch may have, so that it fits into an empty queue. */
  public static int sizeFor(ClusterCalls cluster, String queue) {
    return cluster
        .find(QueueCommands.path("", queue))
        .map(BatchCommit::sizeFor)
        .orElse(MAX_MESSAGES);
  }

  private static int sizeFor(JsonObject definition) {
    long bytes = JsonFields.number(definition, "depth_max_bytes");
    long fitting =
        bytes == 0
            ? MAX_MESSAGES
            : bytes / (JsonFields.number(definition, "message_max_bytes") + MAX_OVERHEAD_BYTES);
    return (int)
        Math.min(
            Math.max(1, fitting),
            Math.min(JsonFields.number(definition, "depth_max"), MAX_MESSAGES));
  }

  /**
   * Returns false if nothing was done, and the leased messages have to be read again.
   *
   * @param leased messages of {@code from}, as the API has delivered them. The jobs among them are
   *     cancelled, since they have not run
   */
  boolean run(List<JsonObject> messages, String from, List<JsonObject> leased) {
    JsonObject work = new JsonObject();
    addList(work, "messages", messages);
    addList(
        work,
        "receipts",
        leased.stream()
            .map(it ->
                JsonFields.of(
                    "queue",
                    from,
                    "receipt",
                    it.get("receipt"),
                    "moved",
                    it.has("job_id") ? true : null))
            .toList());
    Answer answer = cluster.attempt(id -> ApiCall.post(Route.TRANSACTION.of(id), work));
    if (answer.status() == 409 && ++losses < MAX_LOSSES) {
      return false;
    }
    ClusterCalls.successful(answer);
    losses = 0;
    return true;
  }

  private static void addList(JsonObject work, String member, List<JsonObject> entries) {
    if (!entries.isEmpty()) {
      JsonArray list = new JsonArray();
      entries.forEach(list::add);
      work.add(member, list);
    }
  }
}
