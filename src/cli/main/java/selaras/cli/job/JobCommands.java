package selaras.cli.job;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.queue.ContentOptions;
import selaras.cli.queue.QueueCommands;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;
import selaras.client.http.Names;
import selaras.units.Units;

/** The commands that submit, await, show and cancel jobs. */
@Command(
    description = "Submits jobs, waits for their results, and cancels them.",
    synopsisSubcommandLabel = "COMMAND")
public final class JobCommands {
  private static final String QUEUE = "QUEUE";
  private static final String ID = "ID";
  private static final String STATUSES =
      "%nAfter a wait, the exit status is 0 if the job has succeeded, 4 if it has failed, 5 if it was%n"
          + "cancelled, 6 if it has expired, and 7 if it has not ended yet.";

  private final Terminal terminal;
  private final ClusterCalls cluster;
  private final JobEndpoint calls;

  public JobCommands(Terminal terminal, ClusterCalls cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
    this.calls = new JobEndpoint(cluster);
  }

  /** The bound of a wait. */
  static final class Patience {
    @Option(
        names = "--at-most",
        paramLabel = "TIME",
        description = "The maximum time to wait (forever). The job keeps running.")
    Duration atMost;
  }

  /** The options of a new job. */
  static final class Submission {
    @Option(
        names = "--id",
        paramLabel = ID,
        description = "Its id; a random one by default. A second job with this id is not stored.")
    String id;

    @Option(
        names = "--wait",
        description = "Waits for the job to finish, and prints its result instead.")
    boolean waits;

    @Mixin final Patience patience = new Patience();
    @Mixin final ContentOptions content = new ContentOptions();

    @Option(names = "--delay", paramLabel = "TIME", description = "Delays the job by this long.")
    Duration delay;

    /** Returns the job as the API takes it. An id has to choose the partition of the key. */
    JsonObject entry(String text) {
      JsonObject entry = content.entry(text, "the message");
      String random = UUID.randomUUID().toString();
      String placed = "{" + JsonFields.text(entry, "key") + "}" + random;
      boolean isPlaced = entry.has("key") && placed.length() <= Names.MAX_LENGTH;
      String chosen = id != null ? id : isPlaced ? placed : random;
      entry.asMap().putAll(JsonFields.of("job_id", chosen, "delay_ms", delay).asMap());
      return entry;
    }
  }

  @Command(
      description = "Submits a job, and prints its id.",
      footer = STATUSES,
      sortOptions = false)
  void submit(
      @Parameters(index = "0", paramLabel = QUEUE) String queue,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "MESSAGE",
              description = "By default the whole standard input.")
          String message,
      @Mixin Submission options) {
    if (options.patience.atMost != null && !options.waits) {
      throw CommandFailure.usage("--at-most needs --wait");
    }
    JsonObject entry = options.entry(message != null ? message : terminal.input().all());
    JsonObject sent = cluster.change("POST", QueueCommands.path("produce", queue), entry);
    sent.remove("message");
    if (sent.has("duplicate") && options.id != null) {
      terminal.note("the job " + JobText.name(sent) + " exists already, so nothing was stored");
    }
    if (options.waits) {
      waitOf(options.patience).finish(sent);
    } else {
      terminal.result(sent, JsonFields.text(sent, "job_id"));
    }
  }

  private JobWait waitOf(Patience patience) {
    return new JobWait(terminal, calls, patience.atMost == null ? Units.FOREVER : patience.atMost);
  }

  @Command(
      name = "wait",
      description = "Waits for a job or join to finish, and prints its result.",
      footer = STATUSES)
  void await(
      @Parameters(index = "0", paramLabel = QUEUE) String queue,
      @Parameters(index = "1", paramLabel = ID) String id,
      @Mixin Patience patience) {
    waitOf(patience).finish(calls.read(queue, id));
  }

  @Command(description = "Shows the state, the progress and the result of a job.")
  void show(
      @Parameters(index = "0", paramLabel = QUEUE) String queue,
      @Parameters(index = "1", paramLabel = ID) String id) {
    JobText.write(terminal, calls.read(queue, id));
  }

  @Command(
      description = "Cancels a job, or a join with its open parts.",
      footer = "%nThe exit status is 1 if the job had already finished with another outcome.")
  void cancel(
      @Parameters(index = "0", paramLabel = QUEUE) String queue,
      @Parameters(index = "1", paramLabel = ID) String id) {
    JsonObject job = calls.cancel(queue, id);
    String state = JsonFields.text(job, "state");
    String name = JobText.name(job);
    terminal.result(
        job,
        switch (state) {
          case "cancelled" -> "cancelled " + name;
          case "running" -> name + " is running; its worker is asked to stop";
          case "waiting" -> name + " ends as soon as its queue has room for its message";
          default -> throw new CommandFailure(name + " has already " + state);
        });
  }

  @Command(description = "Lists the jobs of a queue that are running, with their progress.")
  void list(@Parameters(paramLabel = QUEUE) String queue) {
    JsonObject running = calls.get(ClusterCalls.target("/jobs/{}", queue));
    List<JsonObject> jobs = JsonFields.objects(running, "jobs");
    QueueCommands.existing(cluster, queue);
    new TextTable(terminal)
        .column(ID, "job_id")
        .column("STATE", JobText::state)
        .column("STARTED", job -> JobText.time(job, "started_at"))
        .column("DELIVERIES", "deliveries")
        .column("PROGRESS", job -> QueueCommands.shortened(job, "progress"))
        .write(jobs);
    if (jobs.size() >= QueueCommands.MAX_PAGE) {
      terminal.note("There may be more; see: selaras queue messages " + queue + " --count N");
    }
  }
}
