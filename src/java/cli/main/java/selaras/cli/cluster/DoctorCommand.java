package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;

/** Goes through the check-list for production with what the running nodes say. */
@Command(
    description = "Checks whether the cluster is fit for production, and says what to change.",
    footer = "%nThe exit status is 1 if something should be changed, or could not be read.")
public final class DoctorCommand implements Callable<Integer> {
  /** The checks that have not passed until every member has reported its status. */
  private static final Set<String> PER_NODE_CHECKS =
      Set.of("machines", "redis", "tokens", "https", "raft-tls", "certificates", "disk", "pages");

  private final Terminal terminal;
  private final ConnectionOptions connection;

  public DoctorCommand(Terminal terminal, ConnectionOptions connection) {
    this.terminal = terminal;
    this.connection = connection;
  }

  @Override
  public Integer call() {
    Duration timeout = connection.timeoutOr(ClusterSurvey.TIMEOUT);
    Duration afterFirst = connection.timeoutOr(ClusterSurvey.AFTER_FIRST);
    terminal.progress("asking the nodes...");
    ClusterSurvey survey =
        ClusterSurvey.take(connection, ClusterSurvey.READY, timeout, afterFirst).requireAnswer();
    List<NodeReport> members = survey.members();
    Map<String, String> problems = new TreeMap<>();
    members.forEach(
        node -> node.problemOrSilence().ifPresent(problem -> problems.put(node.name(), problem)));
    List<JsonObject> statuses =
        members.stream().map(NodeReport::status).filter(status -> status.size() > 0).toList();
    List<JsonObject> findings =
        new ArrayList<>(new ProductionChecks(members.size(), problems, statuses).findings());
    List<RedisSetupChecks.Reader> readers = survey.readersOfRedis();
    findings.addAll(findings.size() - 1, RedisSetupChecks.findings(statuses, readers));
    findings.addAll(findings.size() - 1, LimitReport.ask(readers).checks());
    findings.add(
        findings.size() - 1,
        MemoryReport.ask(readers).map(MemoryReport::check).orElseGet(MemoryReport::unchecked));
    findings.addAll(findings.size() - 1, JoinReport.checks(readers));
    findings.addAll(findings.size() - 1, HandlerReport.checks(readers));
    findings.addAll(findings.size() - 1, DiscardReport.checks(readers));
    findings.addAll(findings.size() - 1, new PageReport(statuses).checks());
    findings.addAll(findings.size() - 1, new DamageReport(members).checks());
    survey.unread().ifPresent(it -> findings.add(findings.size() - 1, incomplete(it)));
    findings.addAll(findings.size() - 1, SyncOverlapReport.checks(statuses));
    List<String> names = members.stream().map(NodeReport::name).toList();
    findings.addAll(findings.size() - 1, new SyncReport(names, statuses).checks());
    if (statuses.size() < members.size()) {
      findings.forEach(it -> qualify(it, statuses.size(), members.size()));
    }
    new TextTable(terminal)
        .column("RESULT", "result")
        .column("CHECK", "check")
        .column("FINDING", "finding")
        .write(findings);
    boolean isFit =
        findings.stream()
            .noneMatch(it -> JsonFields.text(it, "result").equals(ProductionChecks.CHANGE));
    return isFit ? ExitStatus.OK : ExitStatus.FAILED;
  }

  private static JsonObject incomplete(String unread) {
    String finding = "The state is partly unknown: " + unread + ". Read the nodes' logs.";
    return JsonFields.of("result", ProductionChecks.CHANGE, "check", "unknown", "finding", finding);
  }

  private static void qualify(JsonObject row, int checked, int members) {
    if (PER_NODE_CHECKS.contains(JsonFields.text(row, "check"))
        && JsonFields.text(row, "result").equals("ok")) {
      row.addProperty("result", "note");
      row.addProperty(
          "finding",
          "Checked on only %d of %d nodes: %s"
              .formatted(checked, members, JsonFields.text(row, "finding")));
    }
  }
}
