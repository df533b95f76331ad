package selaras.cli.queue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Confirmation;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.ListGaps;
import selaras.cli.terminal.SuggestedCommand;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;
import selaras.client.http.Target;

/** The commands that fill, inspect and empty queues. */
@Command(
    description = "Sends and receives messages, and manages queues.",
    synopsisSubcommandLabel = "COMMAND")
public final class QueueCommands {
  /** The most entries that a node lists in one response, unless it is configured otherwise. */
  public static final int MAX_PAGE = 100;

  private static final String QUEUE = "QUEUE";
  private static final int MAX_CELL = 200;
  private static final List<String> FULLNESS =
      List.of(
          "bytes",
          "memory_bytes",
          "limit",
          "limit_kind",
          "limit_setting",
          "full_percent",
          "full_in_ms",
          "drops_oldest",
          "limit_warning");

  private final Terminal terminal;
  private final ClusterCalls cluster;

  private QueueCommands(Terminal terminal, ClusterCalls cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  /** Returns the command {@code queue} with all its subcommands. */
  public static CommandLine create(Terminal terminal, ClusterCalls cluster) {
    CommandLine queue = new CommandLine(new QueueCommands(terminal, cluster));
    new ControlCommands(terminal, cluster).addTo(queue);
    new MessageCommands(terminal, cluster).addTo(queue);
    return queue
        .addSubcommand("define", DefineCommand.create(terminal, cluster))
        .addSubcommand("receive", new ReceiveCommand(terminal, cluster));
  }

  /** Returns the path of a call about a queue; the verb may be empty. */
  public static Target path(String verb, String queue) {
    return ClusterCalls.target(verb.isEmpty() ? "/queue/{}" : "/queue/" + verb + "/{}", queue);
  }

  /** Returns the definition of a queue. Other calls take a misspelt name for an empty queue. */
  public static JsonObject existing(ClusterCalls cluster, String queue) {
    return cluster
        .find(path("", queue))
        .orElseThrow(() ->
            new CommandFailure(
                ExitStatus.NOT_FOUND, "there is no queue " + queue + "; see: selaras queue list"));
  }

  @Command(description = "Lists queues with their message counts.")
  void list(
      @Parameters(
              arity = "0..1",
              paramLabel = "TEXT",
              description = "A substring of the queue name.")
          String text) {
    TextTable table =
        new TextTable(terminal)
            .column("QUEUE", "queue")
            .column("READY", "depth")
            .column("IN_FLIGHT", "in_flight")
            .column("DELAYED", "delayed")
            .column("WAITING", "waiting")
            .column("DEAD", "dead")
            .column("OLDEST", "oldest_age_ms")
            .column("BYTES", "bytes")
            .column("FULL%", "full_percent")
            .column("FULL_IN", "full_in_ms");
    String after = "";
    var gaps = new ListGaps();
    while (true) {
      JsonObject page =
          cluster.get(Target.of("/queues").with("contains", text).with("after", after));
      List<JsonObject> queues = JsonFields.objects(gaps.note(page), "queues");
      table.write(queues);
      if (queues.isEmpty()) {
        gaps.requireNone();
        return;
      }
      after = JsonFields.text(queues.get(queues.size() - 1), "queue");
    }
  }

  @Command(description = "Shows the definition of a queue, and how full it is.")
  void show(@Parameters(paramLabel = QUEUE) String queue) {
    JsonObject shown = existing(cluster, queue);
    JsonObject stats = cluster.get(path("stats", queue));
    FULLNESS.stream().filter(stats::has).forEach(member -> shown.add(member, stats.get(member)));
    TextTable.writeMembers(terminal, shown);
  }

  @Command(description = "Shows a queue's message counts and rates.")
  void stats(@Parameters(paramLabel = QUEUE) String queue) {
    existing(cluster, queue);
    TextTable.writeMembers(terminal, cluster.get(path("stats", queue)));
  }

  @Command(
      description = "Lists consumers that hold messages or have polled in the last five minutes.")
  void consumers(@Parameters(paramLabel = QUEUE) String queue) {
    new TextTable(terminal)
        .column("NAME", "name")
        .column("ADDRESS", "address")
        .column("PRINCIPAL", "principal")
        .column("PROTOCOL", "protocol")
        .column("HOLDS", "in_flight")
        .column("LAST_SEEN", "seen_ago_ms")
        .write(
            JsonFields.objects(
                cluster.get(ClusterCalls.target("/queues/{}/consumers", queue)), "consumers"));
  }

  @Command(description = "Sends a message, or one for each line of the standard input.")
  void send(
      @Parameters(index = "0", paramLabel = QUEUE) String queue,
      @Parameters(index = "1", arity = "0..1", paramLabel = "MESSAGE") String message,
      @Mixin SendingOptions options) {
    new LineSender(terminal, cluster, path("produce", queue), options).send(message);
  }

  @Command(description = "Shows the next messages without taking them.")
  void peek(
      @Parameters(paramLabel = QUEUE) String queue,
      @Option(
              names = "--count",
              defaultValue = "10",
              paramLabel = "N",
              description = "How many (10).")
          int count,
      @Mixin SelectorOption selector) {
    existing(cluster, queue);
    TextTable table =
        new TextTable(terminal)
            .column("ID", "message_id")
            .column("AGE", "age_ms")
            .column("DELIVERIES", "deliveries")
            .column("KEY", "key")
            .columnIfAny("JOB", "job_id")
            .column("MESSAGE", message -> shortened(message, "message"));
    int left = count;
    String cursor = "";
    do {
      JsonObject page =
          cluster.get(
              path("peek", queue)
                  .with("max", Math.min(left, MAX_PAGE))
                  .with("selector", selector.checked())
                  .with("cursor", cursor));
      List<JsonObject> messages = JsonFields.objects(page, "messages");
      table.write(messages);
      left -= messages.size();
      cursor = JsonFields.text(page, "cursor");
    } while (left > 0 && !cursor.isEmpty());
  }

  /** Returns a member as a text that fits into a table. */
  public static String shortened(JsonObject message, String member) {
    String text = JsonFields.text(message, member);
    return text.length() > MAX_CELL ? text.substring(0, MAX_CELL) + "..." : text;
  }

  @Command(description = "Lists the dead letters, with the reason why each has failed.")
  void dead(
      @Parameters(paramLabel = QUEUE) String queue,
      @Option(names = "--count", paramLabel = "N", description = "Lists only the first N.")
          Long count) {
    existing(cluster, queue);
    TextTable table =
        new TextTable(terminal)
            .column("ID", "message_id")
            .column("DEAD_FOR", "dead_for_ms")
            .column("DELIVERIES", "deliveries")
            .column("REASON", "reason")
            .column("ERROR", letter -> shortened(letter, "error"))
            .columnIfAny("JOB", "job_id")
            .column("MESSAGE", letter -> shortened(letter, "message"));
    String after = "";
    for (long left = count == null ? Long.MAX_VALUE : count; left > 0; ) {
      JsonObject page = cluster.get(path("dead", queue).with("after", after));
      List<JsonObject> letters = JsonFields.objects(page, "messages").stream().limit(left).toList();
      table.write(letters);
      if (letters.isEmpty()) {
        return;
      }
      left -= letters.size();
      after = JsonFields.text(letters.get(letters.size() - 1), "message_id");
    }
  }

  @Command(description = "Moves dead letters back to the end of their queue.")
  int redrive(
      @Parameters(paramLabel = QUEUE) String queue,
      @Option(names = "--id", paramLabel = "ID", description = "Moves only this dead letter.")
          String id,
      @Option(
              names = "--to-origin",
              description = "Returns dead letters in this queue to their source queues.")
          boolean toOrigin) {
    String deadLetterQueue = JsonFields.text(existing(cluster, queue), "dead_letter_queue");
    JsonObject stats = cluster.get(path("stats", queue));
    // a 0.8 node has no until, so messages that fail again would keep this loop going
    long dead = id != null ? 1 : toOrigin ? messagesIn(stats) : JsonFields.number(stats, "dead");
    long moved = 0;
    JsonObject request = JsonFields.of("message_id", id, "to", toOrigin ? "origin" : null);
    JsonObject answer;
    do {
      terminal.progress("redriven " + moved + " of " + dead);
      answer = cluster.changeSlowly("POST", path("redrive", queue), request.deepCopy());
      if (answer.has("until")) {
        request.add("until", answer.remove("until"));
      }
      moved += JsonFields.number(answer, "redriven");
    } while (moved < dead && JsonFields.number(answer, "redriven") > 0);
    answer.addProperty("redriven", moved);
    terminal.result(answer, "redrove " + Counts.of(moved, "dead letter"));
    if (!toOrigin && id == null && !deadLetterQueue.isEmpty()) {
      terminal.note(
          "The dead letters of %s move to %s; see: %s"
              .formatted(
                  queue,
                  deadLetterQueue,
                  SuggestedCommand.of("selaras queue redrive --to-origin", deadLetterQueue)));
    }
    return toOrigin && moved < dead ? noteLeft(queue, answer) : ExitStatus.OK;
  }

  private static long messagesIn(JsonObject stats) {
    return Stream.of("depth", "in_flight", "delayed", "waiting")
        .mapToLong(member -> JsonFields.number(stats, member))
        .sum();
  }

  /** Says what a redrive to the origins has left, and returns the exit status. */
  private int noteLeft(String queue, JsonObject answer) {
    long left = messagesIn(cluster.get(path("stats", queue)));
    if (left == 0) {
      return ExitStatus.OK;
    }
    String why =
        answer.get("reasons") instanceof JsonArray reasons && !reasons.isEmpty()
            ? reasons.asList().stream()
                .map(JsonElement::getAsString)
                .collect(Collectors.joining("; "))
            : "held back in this queue, or without an origin that has room";
    terminal.note("%s still has %s: %s".formatted(queue, Counts.of(left, "message"), why));
    return ExitStatus.FAILED;
  }

  /** What a purge deletes instead of the messages. */
  static final class PurgeChoice {
    @Option(names = "--dead", description = "Deletes the dead letters instead.")
    boolean dead;

    @Option(names = "--all", description = "Deletes the messages and the dead letters.")
    boolean all;

    @Option(names = "--lost", description = "Deletes only the messages whose pages are lost.")
    boolean lost;

    @Option(names = "--id", paramLabel = "ID", description = "Deletes only this dead letter.")
    String id;
  }

  @Command(description = "Deletes the messages of a queue.")
  void purge(
      @Parameters(paramLabel = QUEUE) String queue,
      @Mixin PurgeChoice choice,
      @Mixin Confirmation confirmation) {
    if (choice.all && (choice.dead || choice.id != null)) {
      throw CommandFailure.usage("--all cannot be combined with --dead or --id");
    } else if (choice.lost && (choice.all || choice.dead || choice.id != null)) {
      throw CommandFailure.usage("--lost cannot be combined with --all, --dead or --id");
    }
    existing(cluster, queue);
    if (choice.lost) {
      purgeLost(queue, confirmation);
      return;
    }
    boolean dead = choice.dead || choice.id != null;
    String subject =
        dead ? "all dead letters" : choice.all ? "all messages and dead letters" : "all messages";
    confirmation.require(
        terminal,
        "delete "
            + (choice.id == null ? subject : "the dead letter " + choice.id)
            + " of "
            + queue);
    String what = dead ? "dead" : choice.all ? "all" : "messages";
    terminal.progress("deleting...");
    JsonObject answer =
        choice.id == null
            ? cluster.changeSlowly("POST", path("purge", queue), JsonFields.of("what", what))
            : cluster.delete(path("dead", queue).with("message_id", choice.id));
    terminal.result(
        answer,
        "deleted "
            + Counts.of(JsonFields.number(answer, "purged"), dead ? "dead letter" : "message"));
  }

  private void purgeLost(String queue, Confirmation confirmation) {
    JsonObject found = inSteps(queue, true, "lost", "found");
    long lost = JsonFields.number(found, "lost");
    if (lost == 0) {
      terminal.result(found, "no page of " + queue + " is lost");
      return;
    }
    confirmation.require(
        terminal, "delete " + Counts.of(lost, "message") + " in lost pages of " + queue);
    terminal.progress("deleting...");
    JsonObject answer = inSteps(queue, false, "purged", "deleted");
    long left = JsonFields.number(answer, "lost");
    terminal.result(
        answer,
        "deleted "
            + Counts.of(JsonFields.number(answer, "purged"), "message")
            + (left == 0 ? "" : "; run this again for " + left + " more"));
  }

  /** Goes through the lost pages. Returns the last response, with the sum of a member of all. */
  private JsonObject inSteps(String queue, boolean isDryRun, String member, String verb) {
    JsonObject request = JsonFields.of("what", "lost");
    request.addProperty("dry_run", isDryRun);
    long sum = 0;
    while (true) {
      JsonObject answer = cluster.changeSlowly("POST", path("purge", queue), request.deepCopy());
      sum += JsonFields.number(answer, member);
      String cursor = JsonFields.text(answer, "cursor");
      if (cursor.isEmpty()) {
        answer.addProperty(member, sum);
        return answer;
      }
      request.addProperty("cursor", cursor);
      terminal.progress(verb + " " + Counts.of(sum, "message") + " so far...");
    }
  }

  @Command(description = "Deletes a queue with its messages.")
  void delete(@Parameters(paramLabel = QUEUE) String queue, @Mixin Confirmation confirmation) {
    confirmation.require(terminal, "delete the queue " + queue + " with its messages");
    terminal.progress("deleting...");
    terminal.result(cluster.delete(path("", queue)), "deleted the queue " + queue);
  }
}
