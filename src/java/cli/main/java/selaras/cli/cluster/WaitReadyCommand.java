package selaras.cli.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.connection.NodeCalls;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Durations;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.ProgressLine;
import selaras.cli.terminal.Terminal;

/** Waits until the cluster can lose a machine again. */
@Command(
    description = "Waits until all nodes are ready and have caught up with the leader.",
    footer =
        "%nIf each node has its own Redis, that must be the master or a replica, with a vote."
            + "%nEach node must have a copy of each page."
            + "%nIt waits for three minutes at most, or for --timeout.")
public final class WaitReadyCommand implements Runnable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final String FIRST_START =
      "A node opens its ports at the end of its start, and its first start can take a minute.";

  private final Terminal terminal;
  private final ConnectionOptions connection;

  /** What the leader had committed when it was first seen. A busy cluster is always a bit ahead. */
  private long goal = -1;

  /** Exists while nothing else is in the way. */
  private Optional<FreshPages> pages = Optional.empty();

  private boolean hasExplainedStart;

  @Parameters(paramLabel = "NODE", description = "Waits only for the nodes with these ids.")
  List<String> wanted = List.of();

  public WaitReadyCommand(Terminal terminal, ConnectionOptions connection) {
    this.terminal = terminal;
    this.connection = connection;
  }

  @Override
  public void run() {
    Duration timeout = connection.timeoutOr(TIMEOUT);
    Duration round = Collections.min(List.of(ClusterSurvey.TIMEOUT, timeout));
    long begun = System.nanoTime();
    ProgressLine progress = new ProgressLine(terminal);
    while (true) {
      ClusterSurvey survey =
          ClusterSurvey.take(connection, ClusterSurvey.READY, round, ClusterSurvey.AFTER_FIRST);
      if (survey.refusal().isPresent()) {
        throw survey.refusal().get();
      }
      Optional<String> obstacle = obstacle(survey);
      if (obstacle.isEmpty()) {
        pages =
            pages.or(() ->
                Optional.of(new FreshPages(new NodeCalls(connection, ClusterSurvey.TIMEOUT))));
        obstacle = pages.orElseThrow().problemOf(awaited(survey));
      } else {
        pages = Optional.empty();
      }
      if (obstacle.isEmpty()) {
        String leader = survey.leader().orElseThrow().name();
        String who =
            wanted.isEmpty()
                ? "all nodes are"
                : String.join(", ", wanted) + (wanted.size() == 1 ? " is" : " are");
        terminal.result(
            JsonFields.of("ready", true, "leader", leader), who + " ready; " + leader + " leads");
        return;
      }
      String reason = obstacle.get();
      boolean awaitsStart = awaited(survey).stream().anyMatch(NodeReport::isPortClosed);
      if (System.nanoTime() - begun >= timeout.toNanos()) {
        throw notReady(timeout, reason, awaitsStart);
      }
      if (awaitsStart) {
        explainStart(timeout);
      }
      progress.show(() -> reason);
      ClusterCalls.pause(PAUSE);
    }
  }

  private void explainStart(Duration timeout) {
    if (!hasExplainedStart) {
      hasExplainedStart = true;
      terminal.note(
          "Waiting up to %s for nodes to start. %s"
              .formatted(Durations.text(timeout.toMillis()), FIRST_START));
    }
  }

  private static CommandFailure notReady(Duration timeout, String reason, boolean awaitsStart) {
    String text = "not ready after " + Durations.text(timeout.toMillis()) + ": " + reason;
    return new CommandFailure(
        awaitsStart
            ? text + ". " + FIRST_START + " Read its log, or wait longer with --timeout."
            : text);
  }

  private List<NodeReport> awaited(ClusterSurvey survey) {
    return survey.members().stream()
        .filter(node -> wanted.isEmpty() || !survey.knowsMembers() || wanted.contains(node.id()))
        .toList();
  }

  private Optional<String> obstacle(ClusterSurvey survey) {
    List<NodeReport> nodes = awaited(survey);
    for (NodeReport node : nodes) {
      if (node.isPortClosed()) {
        return Optional.of(
            "%s does not listen yet (%s)".formatted(node.name(), node.problem().orElseThrow()));
      }
      Optional<String> problem = node.problem().or(node::missingPages);
      if (problem.isPresent()) {
        return Optional.of(node.name() + ": " + problem.get());
      }
    }
    Optional<NodeReport> leader = survey.leader();
    if (leader.isEmpty() || !survey.knowsMembers()) {
      return Optional.of("no leader has answered");
    }
    goal = goal < 0 ? JsonFields.number(leader.get().raft(), "commit_index") : goal;
    return wanted.stream()
        .filter(id -> nodes.stream().noneMatch(node -> node.id().equals(id)))
        .map(id -> id + " is not a member")
        .findFirst()
        .or(() ->
            nodes.stream()
                .filter(node -> behind(node) > 0)
                .map(node -> node.name() + " is " + behind(node) + " entries behind")
                .findFirst())
        .or(() -> unreadyRedis(survey, nodes));
  }

  /**
   * These nodes and the leader must agree, since one of them may not have noticed a restart yet.
   */
  private Optional<String> unreadyRedis(ClusterSurvey survey, List<NodeReport> nodes) {
    return survey.members().stream()
        .filter(member -> nodes.contains(member) || member.leads())
        .flatMap(member -> member.failover().stream())
        .flatMap(view ->
            Stream.concat(
                nodes.stream().flatMap(node -> view.problemOf(node.id()).stream()),
                wanted.isEmpty() ? view.problems().stream() : Stream.empty()))
        .findFirst();
  }

  private long behind(NodeReport node) {
    return goal - JsonFields.number(node.raft(), "applied_index");
  }
}
