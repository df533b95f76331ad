package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.connection.NodeCalls;
import selaras.cli.connection.Remedies;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;

/** Asks all nodes at the same time: those that the user named, and the members that these know. */
final class ClusterSurvey {
  /** The health of the locks. The node answers at once, even if Redis hangs. */
  static final String QUICK = "/health/locks";

  /** The health of all parts. */
  static final String READY = "/health/ready";

  /** How long a command waits for the first answer, which a busy machine gives late. */
  static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** How long it waits for silent nodes after the others have answered. */
  static final Duration AFTER_FIRST = Duration.ofMillis(400);

  /** How long it waits for a silent member that the others have just heard from. */
  private static final Duration FOR_LIVE_MEMBER = Duration.ofSeconds(5);

  private static final long RECENT_CONTACT_MILLIS = 1_000;
  private static final Duration LOOK_AGAIN = Duration.ofMillis(10);
  private static final int MAX_NODES = 100;

  private final NodeCalls calls;
  private final String healthPath;
  private final List<NodeReport> reports = new ArrayList<>();
  private final FailedReads failedReads = new FailedReads();

  private ClusterSurvey(NodeCalls calls, String healthPath) {
    this.calls = calls;
    this.healthPath = healthPath;
  }

  /**
   * Asks the nodes.
   *
   * @param timeout how long to wait at most
   * @param afterFirst how long to wait for silent nodes when the others have told all that they
   *     know, unless those were slower than that themselves. A node that has told its health is not
   *     silent, and its status has the whole timeout.
   */
  static ClusterSurvey take(
      ConnectionOptions options, String healthPath, Duration timeout, Duration afterFirst) {
    ClusterSurvey survey = new ClusterSurvey(new NodeCalls(options, timeout), healthPath);
    options.nodes().forEach(address -> survey.ask(address, ""));
    long begun = System.nanoTime();
    long lastBusy = begun;
    while (System.nanoTime() - begun < timeout.toNanos()) {
      boolean isBusy = !survey.awaitsOnlySilentNodes();
      if (survey.isComplete()) {
        break;
      } else if (isBusy) {
        lastBusy = System.nanoTime();
      } else if (System.nanoTime() - lastBusy >= survey.patience(afterFirst, lastBusy - begun)
          && survey.awaitsOnlySilentNodes()) {
        // checked again, since a member that has answered just now has also shortened the patience
        break;
      }
      ClusterCalls.pause(LOOK_AGAIN);
    }
    return survey;
  }

  private void ask(URI address, String id) {
    NodeReport report = new NodeReport(address, id);
    reports.add(report);
    Thread thread = new Thread(() -> report.collect(calls, healthPath), "selaras-survey");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the nanoseconds to wait for silent nodes, given those that the others have taken. */
  private long patience(Duration afterFirst, long othersNanos) {
    long least = awaitsLiveMember() || awaitsStatus() ? FOR_LIVE_MEMBER.toNanos() : 0;
    return Math.max(Math.max(least, afterFirst.toNanos()), othersNanos);
  }

  /** Returns whether a member that has not answered yet takes part in Raft, and so is only slow. */
  private boolean awaitsLiveMember() {
    List<String> awaited =
        members().stream()
            .filter(member -> !member.hasAnswered() && !member.isComplete())
            .map(NodeReport::id)
            .toList();
    return reports.stream()
        .flatMap(report -> JsonFields.objects(report.status(), "peers").stream())
        .filter(peer -> awaited.contains(JsonFields.text(peer, "node_id")))
        .filter(peer -> peer.has("last_contact_ms"))
        .map(peer -> JsonFields.number(peer, "last_contact_ms"))
        .anyMatch(millis -> millis >= 0 && millis <= RECENT_CONTACT_MILLIS);
  }

  /**
   * Returns whether a member has told only its health, as it does over plain HTTP, and may be the
   * one at a named address that has not answered yet.
   */
  private boolean awaitsStatus() {
    return knowsMembers()
        && members().stream().anyMatch(it -> it.hasAnswered() && it.status().size() == 0)
        && reports.stream().anyMatch(it -> it.id().isEmpty() && !it.isComplete());
  }

  private boolean awaitsOnlySilentNodes() {
    List<NodeReport> answered = reports.stream().filter(NodeReport::hasAnswered).toList();
    return !answered.isEmpty() && answered.stream().allMatch(NodeReport::isComplete);
  }

  /** Asks the members that have become known, and returns whether no more is to be expected. */
  private boolean isComplete() {
    boolean allEnded = reports.stream().allMatch(NodeReport::isComplete);
    int asked = reports.size();
    for (JsonObject peer : peers()) {
      String id = JsonFields.text(peer, "node_id");
      if (reports.size() < MAX_NODES
          && reports.stream().noneMatch(report -> report.id().equals(id))) {
        ask(URI.create("http://" + JsonFields.text(peer, "http")), id);
      }
    }
    return asked == reports.size()
        && (allEnded
            || (knowsMembers()
                && !awaitsStatus()
                && members().stream().allMatch(it -> it.isComplete() && it.hasAnswered())));
  }

  /** Returns the node whose list of members is the most recent. */
  private Optional<NodeReport> witness() {
    return reports.stream()
        .filter(report -> report.status().has("peers"))
        .max(
            Comparator.comparingLong(
                    (NodeReport report) -> JsonFields.number(report.status(), "term"))
                .thenComparing(NodeReport::leads)
                .thenComparingLong(report -> JsonFields.number(report.status(), "applied_index")));
  }

  private List<JsonObject> peers() {
    return witness().map(report -> JsonFields.objects(report.status(), "peers")).orElse(List.of());
  }

  boolean knowsMembers() {
    return witness().isPresent();
  }

  /** Returns one report for each member, or for each given address if no node told the members. */
  List<NodeReport> members() {
    Optional<NodeReport> witness = witness();
    if (witness.isEmpty()) {
      return List.copyOf(reports);
    }
    Comparator<NodeReport> knowledge =
        Comparator.comparing((NodeReport report) -> report.status().size() > 0)
            .thenComparing(NodeReport::hasAnswered);
    return Stream.concat(
            Stream.of(witness.get().id()),
            peers().stream().map(peer -> JsonFields.text(peer, "node_id")))
        .sorted()
        .map(id ->
            reports.stream()
                .filter(report -> report.id().equals(id))
                .max(knowledge)
                .orElseGet(() -> new NodeReport(URI.create("http://unknown"), id)))
        .toList();
  }

  /** Returns a way to ask each member that has told its status, and reaches Redis. */
  List<RedisSetupChecks.Reader> readersOfRedis() {
    return members().stream()
        .filter(node -> node.status().size() > 0 && node.problem().isEmpty())
        .map(node -> failedReads.watching(path -> calls.get(node.address, path)))
        .toList();
  }

  /** Says what those readers were asked for in vain, if anything. */
  Optional<String> unread() {
    return failedReads.summary();
  }

  Optional<NodeReport> leader() {
    return members().stream()
        .filter(NodeReport::leads)
        .max(Comparator.comparingLong(report -> JsonFields.number(report.raft(), "term")));
  }

  /** Returns the member with the most recent view of the Redis servers, if any has such a view. */
  Optional<NodeReport> failoverWitness() {
    return members().stream()
        .filter(report -> report.failover().isPresent())
        .max(
            Comparator.comparingLong((NodeReport report) -> report.failover().orElseThrow().epoch())
                .thenComparingLong(report -> JsonFields.number(report.status(), "term"))
                .thenComparing(NodeReport::leads));
  }

  /** Returns the refusal of the caller's token, if that is why the members are unknown. */
  Optional<CommandFailure> refusal() {
    return knowsMembers()
        ? Optional.empty()
        : reports.stream().flatMap(report -> report.refusal().stream()).findFirst();
  }

  /** Ends the command if no node has answered, or if they refuse the caller. */
  ClusterSurvey requireAnswer() {
    Optional<CommandFailure> refusal = refusal();
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    if (reports.stream().noneMatch(NodeReport::hasAnswered)) {
      NodeReport first = reports.get(0);
      throw Remedies.unavailable(first.address + ": " + first.problem().orElse(""), false);
    }
    return this;
  }
}
