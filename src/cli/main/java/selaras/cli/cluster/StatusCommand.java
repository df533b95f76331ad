package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;

/** Shows each node as it sees itself. A node that hangs delays the answer only briefly. */
@Command(
    description =
        "Shows the state of each node, and of its own Redis. The exit status is 0 if all are ready.")
public final class StatusCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final ConnectionOptions connection;

  public StatusCommand(Terminal terminal, ConnectionOptions connection) {
    this.terminal = terminal;
    this.connection = connection;
  }

  @Override
  public Integer call() {
    ClusterSurvey survey =
        ClusterSurvey.take(
            connection,
            ClusterSurvey.QUICK,
            connection.timeoutOr(ClusterSurvey.TIMEOUT),
            connection.timeoutOr(ClusterSurvey.AFTER_FIRST));
    List<JsonObject> nodes = survey.members().stream().map(StatusCommand::describe).toList();
    new TextTable(terminal)
        .column("NODE", "node_id")
        .column("ADDRESS", "address")
        .column("ROLE", "role")
        .column("TERM", "term")
        .column("APPLIED", "applied_index")
        .column("VERSION", "version")
        .column("UP", "uptime_ms")
        .column("STATE", "state")
        .write(nodes);
    survey.requireAnswer();
    Optional<FailoverReport> failover = survey.failoverWitness().flatMap(NodeReport::failover);
    if (!terminal.isJson()) { // the JSON of each node has that node's view of the servers
      failover.ifPresent(this::write);
    }
    boolean allReady =
        nodes.stream().allMatch(node -> node.get("ready").getAsBoolean())
            && failover.map(FailoverReport::isComplete).orElse(true);
    return allReady ? ExitStatus.OK : ExitStatus.FAILED;
  }

  private void write(FailoverReport failover) {
    terminal.line("");
    failover.writeServers(terminal);
    terminal.line(failover.summary());
  }

  private static JsonObject describe(NodeReport report) {
    boolean isLate = report.isStatusMissing();
    Optional<String> problem =
        report
            .problem()
            .or(
                () ->
                    isLate
                        ? Optional.of("serves locks, but has not told its status")
                        : Optional.empty());
    JsonObject node =
        JsonFields.of(
            "node_id", report.id().isEmpty() ? null : report.id(),
            "address", report.address.getAuthority(),
            "ready", problem.isEmpty(),
            "state", problem.orElse("ready"),
            "role", report.raft().get("role"));
    Stream.of("term", "commit_index", "applied_index")
        .filter(report.raft()::has)
        .forEach(member -> node.addProperty(member, JsonFields.number(report.raft(), member)));
    Stream.of("version", "uptime_ms", "redis")
        .filter(report.status()::has)
        .forEach(member -> node.add(member, report.status().get(member)));
    return node;
  }
}
