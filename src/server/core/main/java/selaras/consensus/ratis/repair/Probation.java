package selaras.consensus.ratis.repair;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import selaras.cluster.NodeId;
import selaras.consensus.ratis.workaround.ElectionPause;
import selaras.consensus.trust.LogPosition;
import selaras.consensus.trust.Survey;
import selaras.consensus.trust.VoteFloor;

/**
 * Applies the {@link VoteFloor} while this node's log is uncertain. The node accepts entries
 * meanwhile, but asks for no votes. Thread-safe, if one thread calls {@link #review}.
 */
final class Probation {
  private static final System.Logger LOG = System.getLogger(Probation.class.getName());

  private final VoteFloor floor = new VoteFloor();
  private final LiveLog log;
  private final Path waiver;
  private volatile Optional<ElectionPause> pause;
  private volatile List<NodeId> silent = List.of();

  /**
   * @param pause present if the log is uncertain
   * @param waiver the file by which an operator ends the probation
   */
  Probation(LiveLog log, Optional<ElectionPause> pause, Path waiver) {
    this.log = log;
    this.pause = pause;
    this.waiver = waiver;
  }

  boolean isOn() {
    return pause.isPresent();
  }

  boolean admits(NodeId candidate, LogPosition end) {
    if (!isOn()) {
      return true;
    }
    floor.heard(candidate, end);
    return floor.admits(end, log.others());
  }

  /** The request's own commit index is of no use, since it ends with the request's entries. */
  void heard(AppendEntriesRequestProto request) {
    if (isOn() && request.getLeaderTerm() >= log.term()) {
      request.getCommitInfosList().stream()
          .mapToLong(CommitInfoProto::getCommitIndex)
          .max()
          .ifPresent(commit ->
              floor.heardLeader(
                  request.getLeaderTerm(), commit, request.getPreviousLog().getIndex()));
    }
  }

  void heard(Survey survey) {
    if (isOn()) {
      survey.reports().forEach((node, report) -> floor.heard(node, report.last()));
      silent = log.others().stream().filter(node -> !survey.reports().containsKey(node)).toList();
    }
  }

  /** Ends the probation if the log has reached the floor, or if an operator says so. */
  void review() {
    if (isOn() && (isWaived() || floor.admits(log.lastSynced(), log.others()))) {
      pause.orElseThrow().end();
      pause = Optional.empty();
      LOG.log(Level.INFO, "this node's Raft log counts toward a majority again");
    }
  }

  private boolean isWaived() {
    boolean isWaived = waiver.toFile().delete();
    if (isWaived) {
      LOG.log(Level.WARNING, "found " + waiver + "; the last lock changes may be lost");
    }
    return isWaived;
  }

  Optional<String> waitsFor() {
    if (!isOn()) {
      return Optional.empty();
    }
    String reason =
        "this node may have lost the end of its Raft log, and has no vote until it has caught up"
            + " from a leader";
    String names = silent.stream().map(NodeId::value).collect(Collectors.joining(", "));
    return Optional.of(
        names.isEmpty()
            ? reason
            : reason
                + " or heard from "
                + names
                + "; if a machine is gone for good, accept the possible loss by creating "
                + waiver);
  }
}
