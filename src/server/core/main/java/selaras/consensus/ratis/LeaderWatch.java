package selaras.consensus.ratis;

import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.cluster.NodeId;
import selaras.consensus.CandidateOrder;
import selaras.consensus.LeaderChanges;
import selaras.consensus.LeaderlessWait;
import selaras.consensus.ratis.workaround.ElectionStarter;
import selaras.consensus.ratis.workaround.MajorityCheck;

/**
 * A monitor of the leader. It starts an election when the leader's process has ended or has been
 * silent for too long.
 *
 * <p>A process that ends closes its connections and refuses new ones. The followers notice that
 * within milliseconds, so the timeout for silence can be long enough for a leader that is only
 * delayed. On a busy machine that is longer than the usual 200 to 400 ms. A lost connection is
 * ignored if the leader still accepts new ones.
 *
 * <p>The followers become candidates one after the other, in the order of {@link CandidateOrder}. A
 * follower that refuses its vote because its own log is more complete becomes the next candidate.
 *
 * <p>Thread-safe.
 */
final class LeaderWatch {
  private static final System.Logger LOG = System.getLogger(LeaderWatch.class.getName());

  /**
   * The time that each candidate has to ask for its votes before the next one starts. A node that
   * had just been started on a busy machine took 300 ms for that, and two candidates in one term
   * both fail.
   */
  private static final long TURN_MILLIS = 400;

  private static final long LATER_HEARTBEAT_MILLIS = 100;

  /** The number of checks without a leader after which that is logged. An election takes less. */
  private static final int CHECKS_WITHOUT_LEADER = 120;

  /**
   * The pauses before the probes of the leader's port. A process that is being killed may close its
   * connections before or after its port.
   */
  private static final long[] PROBE_PAUSES_MILLIS = {0, 5, 20, 50, 100, 200, 500};

  private final RaftServer.Division division;
  private final Addresses addresses;
  final LeaderChanges changes;
  final CandidateOrder order;
  private final ElectionStarter election;
  private final LeaderlessWait leaderless = new LeaderlessWait(new SecureRandom());
  private final long silenceMillis;

  /** The interval of the checks on a calm node, and the silence that ends its calm. */
  private final long calmMillis;

  private final ExecutorService background;
  private final Background timer;
  private final AtomicBoolean acting = new AtomicBoolean();
  private int checksWithoutLeader;
  private volatile Runnable wakeChecks = () -> {};
  private volatile long goneTerm = -1;
  private volatile long refusedTerm = -1;

  /**
   * @param silence the minimum silence of a leader after which it is replaced
   * @param background runs probes, which block
   */
  LeaderWatch(
      RaftServer.Division division,
      Addresses addresses,
      LeaderChanges changes,
      Duration silence,
      ExecutorService background,
      Background timer) {
    this.division = division;
    this.addresses = addresses;
    this.changes = changes;
    this.order = new CandidateOrder(new NodeId(division.getId().toString()));
    this.election = new ElectionStarter(division);
    this.silenceMillis = silence.toMillis();
    this.calmMillis =
        Math.clamp(
            silenceMillis / 3,
            Task.LEADER_CHECK.pause().toMillis(),
            Task.LEADER_WATCH.pause().toMillis());
    this.background = background;
    this.timer = timer;
  }

  void start(OwnLeadership own) {
    Rounds checks =
        timer.standby(
            Task.LEADER_CHECK,
            () -> {
              boolean isBusy = own.review();
              checkLeader();
              return isBusy || !isCalm();
            });
    wakeChecks = checks::wake;
    timer.repeat(
        Task.LEADER_WATCH,
        Duration.ZERO,
        Duration.ofMillis(calmMillis),
        () -> {
          if (!isCalm() || own.review()) {
            checks.wake();
          }
        });
  }

  /**
   * Returns whether this node has just heard from its leader or its majority, so no election is
   * near.
   */
  private boolean isCalm() {
    DivisionInfo info = division.getInfo();
    if (info.isLeader()) {
      return !MajorityCheck.isSilentFor(calmMillis, division);
    }
    return info.isFollower()
        && info.getLeaderId() != null
        && info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
            < calmMillis;
  }

  /** Resumes the frequent checks, since an election or a write has begun. */
  void checkSoon() {
    wakeChecks.run();
  }

  /**
   * Starts an election after a silence of the leader. If no leader is known, the election starts
   * sooner, since there is no leader from which other nodes might still hear.
   */
  private void checkLeader() {
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.getLeaderId();
    long term = info.getCurrentTerm();
    checksWithoutLeader = leader == null ? checksWithoutLeader + 1 : 0;
    if (checksWithoutLeader == CHECKS_WITHOUT_LEADER) {
      changes.leaderUnknown();
    }
    if (!info.isFollower() || leader != null) {
      leaderless.end();
    }
    if (!info.isFollower()) {
      return;
    }
    if (leader == null
        ? leaderless.isOver(term, turn(division.getId()))
        : isSilentForLong(info, leader)) {
      act(() -> election.startElection(term, false));
    }
  }

  /**
   * Runs one action at a time. Otherwise blocked threads would accumulate while Ratis holds its
   * lock.
   */
  private void act(Runnable action) {
    if (acting.compareAndSet(false, true)) {
      background.execute(() -> {
        try {
          action.run();
        } finally {
          acting.set(false);
        }
      });
    }
  }

  /**
   * Starts an election on another thread, since Ratis may hold its lock for long, for example while
   * it installs a snapshot.
   */
  private void startElection(long term, boolean skipPreVote) {
    background.execute(() -> {
      election.startElection(term, skipPreVote);
      checkSoon();
    });
  }

  /**
   * Returns whether the leader has been silent for so long that it is this node's turn. The other
   * nodes vote only if they too have heard nothing for the minimum election timeout, and a
   * heartbeat may have reached them later than this node.
   */
  private boolean isSilentForLong(DivisionInfo info, RaftPeerId leader) {
    FollowerInfoProto follower = info.getRoleInfoProto().getFollowerInfo();
    long silent = follower.getLeaderInfo().getLastRpcElapsedTimeMs();
    changes.heard(silent);
    return follower.getOutstandingOp() == 0
        && silent >= silenceMillis + LATER_HEARTBEAT_MILLIS + TURN_MILLIS * turn(leader);
  }

  /**
   * Called when a leader no longer sends entries or heartbeats to this node. This method and those
   * below are called on the threads of gRPC and must not block.
   *
   * @param term the term in which it led
   * @param broken whether the connection broke without a regular end of the call
   */
  void sendingEnded(RaftPeerId leader, long term, boolean broken) {
    if (broken) {
      changes.connectionLost(new NodeId(leader.toString()));
    }
    if (division.getInfo().isFollower()) {
      background.execute(() -> probe(leader, term));
    }
  }

  private void probe(RaftPeerId leader, long term) {
    RaftPeer member = division.getRaftConf().getPeer(leader);
    if (member == null) {
      return;
    }
    try {
      for (long pause : PROBE_PAUSES_MILLIS) {
        Thread.sleep(pause);
        if (isSucceeded(term)) {
          return;
        }
        if (addresses.isRefusedBy(member)) {
          goneTerm = term;
          changes.connectionLost(new NodeId(leader.toString()));
          replaceRefusedCandidate();
          timer.after(
              Duration.ofMillis(TURN_MILLIS * turn(leader)), () -> startElection(term, true));
          return;
        }
      }
      changes.connectionWasNothing();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IllegalStateException | RejectedExecutionException e) {
      LOG.log(Level.DEBUG, "this node is stopping and starts no election", e);
    }
  }

  /**
   * Returns whether the leader of the term has a successor. The next term alone does not prove it,
   * since its candidate may still be waiting for this node's vote.
   */
  private boolean isSucceeded(long term) {
    DivisionInfo info = division.getInfo();
    return info.getCurrentTerm() > term + 1
        || (info.getCurrentTerm() > term && info.getLeaderId() != null);
  }

  /**
   * Returns how many members become candidates before this node. The leader does not count, unless
   * this node itself is given as the leader.
   */
  private int turn(RaftPeerId leader) {
    Set<NodeId> candidates =
        division.getRaftConf().getCurrentPeers().stream()
            .map(RaftPeer::getId)
            .filter(id -> !id.equals(leader) || leader.equals(division.getId()))
            .map(id -> new NodeId(id.toString()))
            .collect(Collectors.toSet());
    return order.turn(
        candidates,
        division.getRaftLog().getNextIndex() - 1,
        division.getInfo().getLastAppliedIndex());
  }

  /**
   * Returns whether the leader of the current term is known to have ended, so that requests to it
   * are useless.
   */
  boolean isLeaderGone() {
    return division.getInfo().getCurrentTerm() == goneTerm;
  }

  /** Called when this node has refused its vote to a candidate whose log ends with this entry. */
  void voteRefused(TermIndex candidateLastEntry) {
    DivisionInfo info = division.getInfo();
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    if (last != null && last.compareTo(candidateLastEntry) > 0) {
      refusedTerm = info.getCurrentTerm();
      replaceRefusedCandidate();
    }
  }

  /**
   * Starts an election in place of a candidate that this node has refused, but only if the previous
   * leader has ended, since only then may the candidate need this node's vote. Otherwise this node
   * could replace a candidate that has already won with other votes. That node would then refuse
   * its vote in turn, and the two would keep replacing each other.
   */
  private void replaceRefusedCandidate() {
    long term = refusedTerm;
    if (term == goneTerm + 1 && division.getInfo().getLeaderId() == null) {
      startElection(term, true);
    }
  }
}
