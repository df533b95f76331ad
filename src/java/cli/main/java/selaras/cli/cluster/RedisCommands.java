package selaras.cli.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import selaras.cli.cluster.FailoverReport.Server;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.connection.NodeCalls;
import selaras.cli.connection.Remedies;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Confirmation;
import selaras.cli.terminal.Durations;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;

/** The command that gives up Redis servers which will not return. */
@Command(
    description = "Recovers the Redis servers of the nodes.",
    synopsisSubcommandLabel = "COMMAND")
public final class RedisCommands {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Terminal terminal;
  private final ConnectionOptions connection;

  public RedisCommands(Terminal terminal, ConnectionOptions connection) {
    this.terminal = terminal;
    this.connection = connection;
  }

  @Command(
      description =
          "Shows what may be lost, then continues with the remaining Redis servers. Use"
              + " it only if the missing servers will not return with their data.",
      footer = "%nIt then waits until queues work: for a minute at most, or for --timeout.")
  void recover(@Mixin Confirmation confirmation) {
    FailoverReport seen = witness(survey()).failover().orElseThrow();
    String loss = seen.possibleLoss().orElseThrow(() -> nothingToRecover(seen));
    if (terminal.isJson()) {
      terminal.note(loss);
    } else {
      seen.writeServers(terminal);
      terminal.line(loss);
    }
    confirmation.require(
        terminal, "accept this loss and continue with the remaining Redis servers");
    NodeReport witness = witness(survey());
    requireSameServers(seen, witness.failover().orElseThrow());
    decide(witness, seen.epoch());
    FailoverReport now = awaitQueues();
    terminal.result(
        JsonFields.of("epoch", now.epoch(), "master", now.master(), "possible_loss", loss),
        "queues work again; the Redis master is " + now.master());
  }

  private ClusterSurvey survey() {
    return ClusterSurvey.take(
        connection, ClusterSurvey.QUICK, ClusterSurvey.TIMEOUT, ClusterSurvey.AFTER_FIRST);
  }

  private NodeReport witness(ClusterSurvey survey) {
    if (!survey.requireAnswer().knowsMembers()) {
      throw Remedies.unavailable("none has reported its status", false);
    }
    return survey
        .failoverWitness()
        .orElseThrow(() ->
            new CommandFailure(
                "nothing to recover: the nodes do not choose the master of this Redis."
                    + " See docs/operating/failures.md#redis-is-unreachable"));
  }

  private static CommandFailure nothingToRecover(FailoverReport report) {
    return new CommandFailure(
        (report.isWaiting() ? "a recovery cannot help now. " : "nothing to recover. ")
            + report.summary());
  }

  /** The user may think for long, and a server that fails meanwhile can raise the loss. */
  private static void requireSameServers(FailoverReport seen, FailoverReport now) {
    if (!answering(now).equals(answering(seen))) {
      throw new CommandFailure(
          "nothing was changed, because other servers answer by now. Run the command again.");
    }
  }

  private static List<String> answering(FailoverReport report) {
    return report.servers().stream().filter(it -> !it.isDown()).map(Server::address).toList();
  }

  private void decide(NodeReport node, long epoch) {
    try {
      NodeCalls.NodeResponse answer =
          new NodeCalls(connection, connection.timeoutOr(TIMEOUT))
              .post(node.address, "/cluster/redis/recover", JsonFields.of("epoch", epoch));
      if (answer.status() == 503) {
        throw Remedies.unavailable(
            answer.asFailure().getMessage(),
            JsonFields.text(answer.body(), "may_have_been_applied").equals("true"));
      } else if (answer.status() != 200) {
        throw answer.asFailure();
      }
    } catch (IOException e) {
      throw Remedies.unavailable(node.address + ": " + e.getMessage(), true);
    }
  }

  private FailoverReport awaitQueues() {
    Duration timeout = connection.timeoutOr(TIMEOUT);
    long begun = System.nanoTime();
    while (true) {
      Optional<NodeReport> node = survey().failoverWitness();
      Optional<FailoverReport> report = node.flatMap(NodeReport::failover);
      if (report.filter(FailoverReport::isServing).isPresent() && !node.get().lacksRedis()) {
        return report.get();
      }
      String state = report.map(FailoverReport::summary).orElse("No node answers.");
      if (System.nanoTime() - begun >= timeout.toNanos()) {
        throw new CommandFailure(
            "the recovery was accepted, but queues do not work after %s. %s"
                .formatted(Durations.text(timeout.toMillis()), state));
      }
      terminal.progress("waiting for a Redis master...");
      ClusterCalls.pause(PAUSE);
    }
  }
}
