package selaras.consensus.ratis.repair;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import selaras.cluster.NodeId;
import selaras.consensus.trust.Commits;
import selaras.consensus.trust.Fingerprint;
import selaras.consensus.trust.History;
import selaras.consensus.trust.LogPosition;
import selaras.consensus.trust.LogReport;
import selaras.consensus.trust.PeerCommits;
import selaras.consensus.trust.Survey;
import selaras.damage.Damage;

/**
 * Compares this node's committed log with those of its peers, and keeps two different histories
 * from mixing. Ratis would overwrite one of them, or append to the wrong one. The peers are asked
 * only when there is a reason, so an ordinary election is not delayed. Thread-safe.
 */
final class Audit {
  /** No machine restarts from an old disk and wins an election in less time. */
  private static final Duration ABSENCE = Duration.ofSeconds(5);

  private final GuardedServer server;
  private final LiveLog log;
  private final PeerCommits peers;
  private final Consumer<Damage> condemn;
  private final Set<NodeId> dissenters = new ConcurrentSkipListSet<>();

  private volatile long admittedAt = System.nanoTime();

  /** The leader whose entries wait for a comparison. */
  private volatile Optional<NodeId> held = Optional.empty();

  private volatile boolean hasSurveyed;

  /** True at first, for the peers that started at the same time as this node. */
  private volatile boolean isDue = true;

  private volatile long leaderCommit = -1;

  Audit(GuardedServer server, LiveLog log, PeerCommits peers, Consumer<Damage> condemn) {
    this.server = server;
    this.log = log;
    this.peers = peers;
    this.condemn = condemn;
  }

  /** Asks the other members, and acts on their reports. Blocks for a moment. */
  Survey survey() {
    isDue = false;
    History history = log.history();
    Survey survey = new Survey(log.members(), server.ask(log.others(), history.last()));
    List<NodeId> found = survey.dissenters(history);
    dissenters.addAll(found);
    dissenters.removeIf(node -> survey.reports().containsKey(node) && !found.contains(node));
    dissenters.retainAll(survey.members());
    long lastIndex = Math.max(log.last().index(), log.flushed());
    survey.verdict(history, lastIndex, log.term()).ifPresent(condemn);
    peers.heard(survey, List.copyOf(dissenters));
    hasSurveyed = true;
    return survey;
  }

  /** Asks one member only, so that a silent one causes no delay. */
  void compareWith(NodeId member) {
    History history = log.history();
    Set<NodeId> asked = Set.of(member);
    if (!history.commits().equals(Commits.NONE)) {
      dissenters.addAll(new Survey(asked, server.ask(asked, history.last())).dissenters(history));
    }
  }

  /** Compares with a leader that this node has met again after an absence. */
  void releaseHeld() {
    held.ifPresent(leader -> {
      compareWith(leader);
      admittedAt = System.nanoTime();
      held = Optional.empty();
    });
  }

  /**
   * Returns whether a candidate has all that the peers are known to have committed. One that does
   * not could only win with a rolled-back disk.
   */
  boolean isElectable(LogPosition end) {
    return hasSurveyed ? end.reaches(peers.furthest()) : log.commits().equals(Commits.NONE);
  }

  /** Responds to another node's survey. */
  LogReport report(NodeId peer, Fingerprint committed, boolean isSound) {
    History history = log.history();
    boolean disagrees = history.contradicts(committed);
    if (disagrees) {
      dissenters.add(peer);
      peers.forget(peer);
    } else {
      peers.heard(peer, committed.position());
    }
    var confirmed = new LogPosition(log.term(), server.confirmedBy(peer));
    return new LogReport(
        log.last(),
        history.last(),
        confirmed,
        isSound,
        disagrees,
        history.commits().firstCommands());
  }

  boolean wantsSurvey() {
    return isDue || !dissenters.isEmpty();
  }

  /** Returns whether this node lacks a leader, or something that its leader has committed. */
  boolean isBehind() {
    LogPosition committed = log.commits().last();
    return server.division().getInfo().getLeaderId() == null
        || committed.term() < log.term()
        || committed.index() < leaderCommit;
  }

  static NodeId sender(RaftRpcRequestProto request) {
    return new NodeId(request.getRequestorId().toStringUtf8());
  }

  boolean admits(RaftRpcRequestProto request) {
    return dissenters.isEmpty() || !dissenters.contains(sender(request));
  }

  /** Never blocks. The leader repeats a request that is refused. */
  boolean admits(AppendEntriesRequestProto request) {
    LogPosition committed = log.commits().last();
    long now = System.nanoTime();
    // a rolled-back cluster may be using a term again, and then only the contents differ
    if (request.getLeaderTerm() <= committed.term() && now - admittedAt > ABSENCE.toNanos()) {
      held = Optional.of(sender(request.getServerRequest()));
      return false;
    }
    if (request.getLeaderTerm() >= log.term() && excludes(committed, request)) {
      isDue = true;
      return false;
    }
    admittedAt = now;
    leaderCommit = request.getLeaderCommit();
    return true;
  }

  private static boolean excludes(LogPosition committed, AppendEntriesRequestProto request) {
    for (LogEntryProto entry : request.getEntriesList()) {
      if (committed.excludes(new LogPosition(entry.getTerm(), entry.getIndex()))) {
        return true;
      }
    }
    return committed.excludes(LiveLog.position(request.getPreviousLog()));
  }

  /** A node that has a working majority does not wait for a dissenter. */
  Optional<String> waitsFor() {
    if (dissenters.isEmpty() || server.division().getInfo().getLeaderId() != null) {
      return Optional.empty();
    }
    return Optional.of(
        "a disk was rolled back, and this node has committed other lock changes than "
            + dissenters.stream().map(NodeId::value).collect(Collectors.joining(", "))
            + "; it waits until a majority of the members agree");
  }
}
