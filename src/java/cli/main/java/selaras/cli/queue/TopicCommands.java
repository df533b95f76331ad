package selaras.cli.queue;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.ListGaps;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;
import selaras.client.http.ApiCall;
import selaras.client.http.Target;

/** The commands that publish to topics, and connect queues to them. */
@Command(
    description = "Publishes messages, and subscribes queues to topics.",
    synopsisSubcommandLabel = "COMMAND")
public final class TopicCommands {
  private final Terminal terminal;
  private final ClusterCalls cluster;

  public TopicCommands(Terminal terminal, ClusterCalls cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Command(description = "Lists the topics with their queues.")
  void list() {
    TextTable table =
        new TextTable(terminal)
            .column("TOPIC", "topic")
            .column("PUBLISHED", "published")
            .column("PENDING", "depth")
            .column("QUEUES", TopicCommands::queues);
    String after = "";
    var gaps = new ListGaps();
    while (true) {
      List<JsonObject> topics =
          JsonFields.objects(
              gaps.note(
                  cluster.get(Target.of("/topics").with("after", after).with("partial", true))),
              "topics");
      table.write(topics);
      if (topics.isEmpty()) {
        gaps.requireNone();
        return;
      }
      after = JsonFields.text(topics.get(topics.size() - 1), "topic");
    }
  }

  private static String queues(JsonObject topic) {
    return JsonFields.objects(topic, "subscriptions").stream()
        .map(it ->
            JsonFields.text(it, "queue")
                + (it.has("filter") ? " if " + JsonFields.text(it, "filter") : ""))
        .collect(Collectors.joining(", "));
  }

  @Command(description = "Publishes a message, or one for each line of the standard input.")
  void publish(
      @Parameters(index = "0", paramLabel = "TOPIC") String topic,
      @Parameters(index = "1", arity = "0..1", paramLabel = "MESSAGE") String message,
      @Mixin SendingOptions options) {
    new LineSender(terminal, cluster, ClusterCalls.target("/topic/publish/{}", topic), options)
        .send(message);
  }

  @Command(description = "Gives a queue a copy of each message of a topic from now on.")
  void subscribe(
      @Parameters(index = "0", paramLabel = "TOPIC") String topic,
      @Parameters(index = "1", paramLabel = "QUEUE") String queue,
      @Option(
              names = "--filter",
              paramLabel = "SELECTOR",
              description =
                  "Copies only messages whose properties match, as in \"country = 'ID'\".")
          String filter,
      @Option(
              names = "--when-full",
              paramLabel = "wait|drop_oldest",
              description = "What happens while the queue is full.")
          String whenFull) {
    JsonObject answer =
        cluster.repeatable(
            ApiCall.put(
                subscription(topic, queue),
                JsonFields.of("filter", filter, "when_full", whenFull)));
    terminal.result(answer, queue + " gets the messages of " + topic);
  }

  @Command(description = "Ends a subscription. The queue keeps its messages.")
  void unsubscribe(
      @Parameters(index = "0", paramLabel = "TOPIC") String topic,
      @Parameters(index = "1", paramLabel = "QUEUE") String queue,
      @Option(
              names = "--discard-backlog",
              description = "Drops the messages that still wait in the topic for this queue.")
          boolean discards) {
    Target target = subscription(topic, queue);
    JsonObject answer =
        cluster.repeatable(ApiCall.delete(discards ? target.with("backlog", "discard") : target));
    boolean removed = answer.get("removed").getAsBoolean();
    terminal.result(
        answer,
        queue + (removed ? " no longer gets" : " did not get") + " the messages of " + topic);
  }

  private static Target subscription(String topic, String queue) {
    return ClusterCalls.target("/topic/{}/subscriptions/{}", topic, queue);
  }
}
