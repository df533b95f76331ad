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
import selaras.cli.terminal.Confirmation;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;
import selaras.client.http.Names;
import selaras.units.Units;

/** The commands that submit, await, find, rerun and cancel jobs. */
@Command(
    description = "Submits, finds, reruns and cancels jobs, and waits for their results.",
    synopsisSubcommandLabel = "COMMAND")
public final class JobCommands {
  private static final String QUEUE = "QUEUE";
  private static final String ID = "ID";
  private static final String LATEST = "Uses the newest rerun of the job, if it has one.";
  private static final int DEFAULT_COUNT = 100;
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

    @Option(
        names = "--name",
        paramLabel = "NAME",
        description = "Replaces the waiting job with this name, unless --unique-until is given.")
    String name;

    @Option(
        names = "--unique-until",
        paramLabel = "STAGE",
        description = "Joins the job with this --name until it has started or finished.")
    String uniqueUntil;

    /** Returns the job as the API takes it. Its id must select the partition of the key or name. */
    JsonObject entry(String text) {
      JsonObject entry = content.entry(text, "the message");
      String random = UUID.randomUUID().toString();
      String place = entry.has("key") ? JsonFields.text(entry, "key") : name;
      String placed = "{" + place + "}" + random;
      boolean isPlaced = place != null && placed.length() <= Names.MAX_LENGTH;
      String chosen = id != null ? id : isPlaced ? placed : random;
      entry
          .asMap()
          .putAll(JsonFields.of("job_id", chosen, "delay_ms", delay, "name", name).asMap());
      if (uniqueUntil != null) {
        entry.add("name", JsonFields.of("unique", name, "until", uniqueUntil));
      }
      return entry;
    }

    void check() {
      if (patience.atMost != null && !waits) {
        throw CommandFailure.usage("--at-most needs --wait");
      } else if (uniqueUntil != null && name == null) {
        throw CommandFailure.usage("--unique-until needs --name");
      } else if (uniqueUntil != null && !uniqueUntil.matches("started|finished")) {
        throw CommandFailure.usage("--unique-until must be started or finished");
      }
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
    options.check();
    JsonObject entry = options.entry(message != null ? message : terminal.input().all());
    JsonObject sent = cluster.change("POST", QueueCommands.path("produce", queue), entry);
    sent.remove("message");
    if (sent.has("duplicate") && (options.id != null || options.uniqueUntil != null)) {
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
      @Option(names = "--latest", description = LATEST) boolean latest,
      @Mixin Patience patience) {
    waitOf(patience).finish(latest ? calls.latest(queue, id) : calls.read(queue, id));
  }

  @Command(description = "Shows a job's state, input, result and failed attempts.")
  void show(
      @Parameters(index = "0", paramLabel = QUEUE) String queue,
      @Parameters(index = "1", paramLabel = ID) String id,
      @Option(names = "--latest", description = LATEST) boolean latest) {
    String run = latest ? JsonFields.text(calls.latest(queue, id), "job_id") : id;
    JobText.write(terminal, calls.details(queue, run));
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

  @Command(
      description = "Reruns a failed job and prints the new id, or reruns all that match a filter.",
      footer =
          "%nThe exit status is 1 if a job cannot be rerun, for example because its input is gone.",
      sortOptions = false)
  void rerun(
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = QUEUE,
              description = "By default, all queues.")
          String queue,
      @Parameters(index = "1", arity = "0..1", paramLabel = ID) String id,
      @Option(names = "--all", description = "Reruns all failed jobs that match the options below.")
          boolean all,
      @Mixin JobFilterOptions filter,
      @Mixin Confirmation confirmation) {
    if (all && id == null) {
      new MatchingJobsRerun(terminal, cluster, filter).run(queue, confirmation);
    } else if (!all && id != null && filter.isEmpty()) {
      JobText.writeRerun(terminal, calls.rerun(queue, id));
    } else {
      throw CommandFailure.usage(
          "give either a queue and a job id, or --all with an optional filter");
    }
  }

  @Command(description = "Groups failed jobs by queue and error.", sortOptions = false)
  void errors(
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = QUEUE,
              description = "By default, all queues.")
          String queue,
      @Mixin JobFilterOptions filter) {
    TextTable table =
        new TextTable(terminal)
            .column(QUEUE, "queue")
            .column("GROUP", "error_group")
            .column("FAILED", "count")
            .column("RERUN", group -> Long.toString(JsonFields.number(group, "rerun_count")))
            .column("LATEST", group -> JobText.time(group, "last_at"))
            .column("ERROR", group -> QueueCommands.shortened(group, "error"));
    new JobFinder(cluster, queue, filter).errorGroups(table::write);
  }

  @Command(description = "Shows a queue's jobs by outcome, and their waiting and running times.")
  void stats(@Parameters(paramLabel = QUEUE) String queue) {
    QueueCommands.existing(cluster, queue);
    JobText.writeStats(terminal, calls.get(ClusterCalls.target("/jobs/{}/stats", queue)));
  }

  @Command(
      description = "Lists running jobs, or the jobs that match a filter.",
      sortOptions = false)
  void list(
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = QUEUE,
              description = "By default, all queues.")
          String queue,
      @Option(
              names = "--state",
              paramLabel = "STATES",
              description =
                  "Any of waiting, running, succeeded, failed, cancelled and expired, separated by commas. With another filter, the default is all finished jobs.")
          String states,
      @Mixin JobFilterOptions filter,
      @Option(
              names = "--count",
              paramLabel = "N",
              description = "Lists the newest N (" + DEFAULT_COUNT + ").")
          Long count) {
    if (count != null && count < 1) {
      throw CommandFailure.usage("--count must be at least 1");
    }
    boolean isUnfiltered = states == null && filter.isEmpty();
    if (isUnfiltered && queue != null && count == null) {
      listRunning(queue);
      return;
    }
    boolean hasMore =
        new JobFinder(cluster, queue, filter)
            .list(
                isUnfiltered ? "running" : states,
                count == null ? DEFAULT_COUNT : count,
                table()::write);
    if (hasMore && count == null) {
      terminal.note("There may be more; use --count N");
    }
  }

  private TextTable table() {
    return new TextTable(terminal)
        .column(QUEUE, "queue")
        .column(ID, "job_id")
        .column("STATE", JobText::state)
        .column("TIME", job -> JobText.time(job, job.has("ended_at") ? "ended_at" : "created_at"))
        .columnIfAny("RERUN_AS", "rerun_as")
        .column("ERROR", job -> QueueCommands.shortened(job, "error"));
  }

  private void listRunning(String queue) {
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
      terminal.note("There may be more; use --count N");
    }
  }
}
