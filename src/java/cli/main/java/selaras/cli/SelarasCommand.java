package selaras.cli;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;
import selaras.cli.bridge.BridgeCommand;
import selaras.cli.cache.CacheCommands;
import selaras.cli.cluster.BackupCommands;
import selaras.cli.cluster.ConfigCommands;
import selaras.cli.cluster.DamageCommands;
import selaras.cli.cluster.DoctorCommand;
import selaras.cli.cluster.EventsCommand;
import selaras.cli.cluster.LeaderCommands;
import selaras.cli.cluster.MemberCommands;
import selaras.cli.cluster.RedisCommands;
import selaras.cli.cluster.StatusCommand;
import selaras.cli.cluster.TokenCommands;
import selaras.cli.cluster.TokenRevokeCommand;
import selaras.cli.cluster.TokenRightsCommand;
import selaras.cli.cluster.WaitReadyCommand;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.connection.LocalSettings;
import selaras.cli.connection.Remedies;
import selaras.cli.definitions.ApplyCommand;
import selaras.cli.definitions.ExportCommand;
import selaras.cli.dev.DevCommand;
import selaras.cli.init.InitCommand;
import selaras.cli.job.CheckpointCommand;
import selaras.cli.job.JobCommands;
import selaras.cli.job.JoinCommands;
import selaras.cli.lock.LocksCommands;
import selaras.cli.lock.RunLockedCommand;
import selaras.cli.queue.QueueCommands;
import selaras.cli.queue.TopicCommands;
import selaras.cli.schedule.ScheduleCommands;
import selaras.cli.terminal.Amounts;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.Terminal;
import selaras.cli.transfer.LoadCommand;
import selaras.cli.transfer.MoveCommand;
import selaras.cli.transfer.SaveCommand;

/** The entry of the command line. It lists the commands and turns a failure into an exit status. */
@Command(
    name = "selaras",
    description = "Uses and operates the locks, queues and cache of a Selaras cluster.",
    synopsisSubcommandLabel = "COMMAND",
    footer =
        "%nselaras COMMAND --help describes a command. See also docs/programming/command-line.md.%n"
            + "Each node serves the manual at /manual/.")
public final class SelarasCommand {
  private final Terminal terminal;
  private final LocalSettings local;
  private final ClusterCalls cluster;
  private final Map<String, String> environment;

  @Mixin private final ConnectionOptions connection;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows this help.")
  boolean help;

  @Option(names = "--version", versionHelp = true, description = "Shows the version.")
  boolean version;

  SelarasCommand(Terminal terminal, Map<String, String> environment, LocalSettings local) {
    this.terminal = terminal;
    this.local = local;
    this.environment = environment;
    this.connection = new ConnectionOptions(environment, local);
    this.cluster = new ClusterCalls(connection);
  }

  @Option(
      names = "--json",
      scope = ScopeType.INHERIT,
      description = "Prints JSON, one line per list entry.")
  void setJson(boolean json) {
    terminal.setJson(json);
  }

  public static void main(String[] arguments) {
    Terminal terminal = Terminal.ofProcess();
    ClientLog.writeTo(terminal);
    LocalSettings local = new LocalSettings(System.getProperties());
    int status = new SelarasCommand(terminal, System.getenv(), local).run(arguments);
    // exit would wait 300 ms for the threads that are in a system call
    Runtime.getRuntime().halt(status);
  }

  private Map<String, Supplier<Object>> commands() {
    Map<String, Supplier<Object>> all = new LinkedHashMap<>();
    all.put("lock", () -> new RunLockedCommand(terminal, cluster));
    all.put("locks", () -> new LocksCommands(terminal, cluster));
    all.put(
        "queue",
        () ->
            QueueCommands.create(terminal, cluster)
                .addSubcommand("save", new SaveCommand(terminal, cluster))
                .addSubcommand("load", new LoadCommand(terminal, cluster))
                .addSubcommand("move", new MoveCommand(terminal, cluster)));
    all.put(
        "job",
        () ->
            new CommandLine(new JobCommands(terminal, cluster))
                .addSubcommand("checkpoint", new CheckpointCommand(cluster, environment)));
    all.put("join", () -> new JoinCommands(terminal, cluster));
    all.put("topic", () -> new TopicCommands(terminal, cluster));
    all.put("schedule", () -> new ScheduleCommands(terminal, cluster));
    all.put("cache", () -> new CacheCommands(terminal, cluster));
    all.put("export", () -> new ExportCommand(terminal, connection));
    all.put("apply", () -> new ApplyCommand(terminal, connection, cluster));
    all.put("bridge", () -> new BridgeCommand(terminal, cluster));
    all.put("dev", () -> new DevCommand(terminal, connection, local));
    all.put("init", () -> new InitCommand(terminal));
    all.put("status", () -> new StatusCommand(terminal, connection));
    all.put("events", () -> new EventsCommand(terminal, cluster));
    all.put("wait-ready", () -> new WaitReadyCommand(terminal, connection));
    all.put("doctor", () -> new DoctorCommand(terminal, connection));
    all.put("damage", () -> new DamageCommands(terminal, connection));
    all.put("member", () -> new MemberCommands(terminal, cluster));
    all.put("leader", () -> new LeaderCommands(terminal, connection));
    all.put("redis", () -> new RedisCommands(terminal, connection));
    all.put("backup", () -> new BackupCommands(terminal, connection));
    all.put(
        "token",
        () ->
            new CommandLine(new TokenCommands(terminal, local))
                .addSubcommand("revoke", new TokenRevokeCommand(terminal, cluster))
                .addSubcommand("rights", new TokenRightsCommand(terminal, cluster)));
    all.put("config", () -> new ConfigCommands(local));
    all.put("completion", () -> new CompletionCommand(terminal));
    return all;
  }

  /** Runs a command and returns its exit status. */
  int run(String... arguments) {
    if (Stream.of(arguments).anyMatch(word -> word.indexOf('\uFFFD') >= 0)) {
      terminal.error("an argument is not text in this locale; use UTF-8 and set LC_ALL=C.UTF-8");
      return ExitStatus.USAGE;
    }
    try {
      return parser(arguments).execute(arguments);
    } finally {
      cluster.close();
    }
  }

  /** Returns the parser for these arguments. Without any, it has all commands. */
  CommandLine parser(String... arguments) {
    CommandLine parser = new CommandLine(this);
    Map<String, Supplier<Object>> commands = commands();
    String first = arguments.length == 0 ? "" : arguments[0];
    if (commands.containsKey(first) && !first.equals("completion")) {
      commands.keySet().retainAll(Set.of(first)); // reading the others would slow every start
    }
    commands.forEach((name, command) -> parser.addSubcommand(name, command.get()));
    String release = SelarasCommand.class.getPackage().getImplementationVersion();
    parser.getCommandSpec().version("selaras " + release);
    return parser
        .registerConverter(Duration.class, Amounts::duration)
        .setExpandAtFiles(false)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setUsageHelpWidth(100)
        .setUsageHelpLongOptionsMaxWidth(30)
        .setOut(terminal.helpWriter())
        .setParameterExceptionHandler((mistake, words) -> explain(mistake))
        .setExecutionExceptionHandler((failure, command, parsed) -> report(failure));
  }

  private int explain(ParameterException mistake) {
    CommandLine command = mistake.getCommandLine();
    terminal.error(mistake.getMessage());
    if (mistake instanceof UnmatchedArgumentException unknown
        && !unknown.getSuggestions().isEmpty()) {
      terminal.note("Did you mean " + String.join(" or ", unknown.getSuggestions()) + "?");
    } else if (!command.getSubcommands().isEmpty()) {
      terminal.note("The commands are: " + String.join(", ", command.getSubcommands().keySet()));
    }
    terminal.note("See: " + command.getCommandSpec().qualifiedName() + " --help");
    return ExitStatus.USAGE;
  }

  private int report(Exception thrown) throws Exception {
    CommandFailure failure = Remedies.of(thrown).orElseThrow(() -> thrown);
    if (failure.status() != ExitStatus.OUTPUT_CLOSED) {
      terminal.error(failure.getMessage());
    }
    if (failure.status() == ExitStatus.UNAVAILABLE || failure.status() == ExitStatus.NOT_ALLOWED) {
      local
          .unreadableFile()
          .ifPresent(file ->
              terminal.note("You may not read " + file + ", so it was not used. Try sudo."));
    }
    return failure.status();
  }
}
