package selaras.consensus.ratis.workaround;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.common.collect.Iterables;
import selaras.consensus.HeartbeatSchedule;

/**
 * A log appender of Ratis that also continues after a failure and after a lost reply.
 *
 * <p>In Ratis 3.3.0, an appender fails if a reply arrives while entries are being prepared ("Failed
 * to updateIncreasingly"). The leader then creates a new appender, but not for a node that is still
 * being added. Such a node becomes a member nevertheless, but receives nothing. Moreover, a new
 * appender never tells its follower that it has caught up, and a new node has no vote before it is
 * told so.
 *
 * <p>If a connection ends before the reply to the last entries has arrived, Ratis continues after
 * those entries, and the replies to heartbeats do not contain the match index of the follower
 * (RATIS-976). The reply to the next entries would contain it. But a new leader accepts no entries
 * before its first one is committed, and could wait for that reply forever.
 *
 * <p>Ratis sends a snapshot again and again to a follower that needs one, even if the follower is
 * down, and the leader reads the file each time. This appender sends only heartbeats to such a
 * follower until it replies.
 *
 * <p>When a follower has written all entries and a caller on it waits for a commit, this appender
 * sends it the new commit index at once.
 */
public final class RetryingLogAppender extends GrpcLogAppender {
  private static final System.Logger LOG = System.getLogger(RetryingLogAppender.class.getName());

  /**
   * The maximum number of failures in a row. More failures must have another cause, and are left to
   * the leader.
   */
  private static final int FAILURES = 32;

  /** The time after which a failure is unrelated to the previous one. */
  private static final long WORKED_NANOS = Duration.ofMinutes(1).toNanos();

  /** The leader replaces a failed appender at once, and the next reads the same file. */
  private static final long UNREADABLE_PAUSE_NANOS = Duration.ofMillis(200).toNanos();

  /**
   * The index of the first entry that this leader sends. The follower may have earlier entries from
   * other leaders.
   */
  private final long first;

  private final AtomicLong awaitedCommit;
  private final Runnable filesNeeded;
  private final AtomicLong mostSnapshotChunks = new AtomicLong();
  private final LostReplyRule owed = new LostReplyRule();
  private final AppendTimeouts timeouts = new AppendTimeouts(System::nanoTime);

  /** The commit index that was last announced to the follower. */
  private long announcedCommit;

  private volatile long sentMillis = nowMillis();

  /**
   * @param awaitedCommit the last commit that the follower is to learn of at once. Otherwise it
   *     learns of a commit with the next entry or the next regular heartbeat
   * @param filesNeeded called when the follower needs a snapshot, or entries that cannot be read
   */
  public RetryingLogAppender(
      RaftServer.Division server,
      LeaderState leader,
      FollowerInfo follower,
      AtomicLong awaitedCommit,
      Runnable filesNeeded) {
    super(server, leader, follower);
    this.awaitedCommit = awaitedCommit;
    this.filesNeeded = filesNeeded;
    this.first = follower.getNextIndex();
    timeouts.installIn(this);
  }

  /** Ratis calls this at least once per heartbeat, and from one thread at a time. */
  @Override
  public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    sendAgainWhatHasNoAnswer(System.nanoTime());
    AppendEntriesRequestProto request = nextRequest(callId, heartbeat);
    // a follower whose disk is slow to confirm entries must still get heartbeats to reply to
    if (request != null && (request.getEntriesCount() == 0 || !hasPendingDataRequests())) {
      sentMillis = nowMillis();
    }
    return request;
  }

  private AppendEntriesRequestProto nextRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (hasCommitToAnnounce()) {
      announcedCommit = getRaftLog().getLastCommittedIndex();
      return super.newAppendEntriesRequest(callId, true);
    }
    if (!isSilentAndFarBehind()) {
      // a reply may have shown the need for a snapshot since Ratis looked for it
      return super.newAppendEntriesRequest(callId, heartbeat || needsSnapshot());
    }
    return getHeartbeatWaitTimeMs() > 0 ? null : super.newAppendEntriesRequest(callId, true);
  }

  /**
   * Wakes the sending thread only if it has something to send. Ratis also calls this after each
   * reply and each commit, which would wake the thread 3.7 times per lock call instead of once.
   */
  @Override
  public void notifyLogAppender() {
    if (shouldSendAppendEntries() || hasCommitToAnnounce()) {
      super.notifyLogAppender();
    }
  }

  /**
   * Returns whether to send the follower an announced commit index now. The follower must first
   * have written all entries that it was sent, since it accepts no commit index beyond them.
   */
  private boolean hasCommitToAnnounce() {
    FollowerInfo follower = getFollower();
    return follower.getCommitIndex() < awaitedCommit.get()
        && announcedCommit < getRaftLog().getLastCommittedIndex()
        && !hasPendingDataRequests()
        && follower.getNextIndex() >= getRaftLog().getNextIndex()
        && !isSilent();
  }

  /**
   * Returns null while the follower is silent, so that a snapshot is read and sent only if the
   * follower has recently replied.
   */
  @Override
  public SnapshotInfo shouldInstallSnapshot() {
    return isSilent() ? null : super.shouldInstallSnapshot();
  }

  /**
   * Counts the chunks for {@link #progress}. Ratis sends only a few of them ahead of the replies.
   */
  @Override
  public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
      String requestId, SnapshotInfo snapshot) {
    filesNeeded.run();
    return Iterables.transform(
        super.newInstallSnapshotRequests(requestId, snapshot),
        chunk -> {
          mostSnapshotChunks.accumulateAndGet(
              chunk.getSnapshotChunk().getRequestIndex(), Math::max);
          return chunk;
        });
  }

  /**
   * Returns a number that grows while the follower takes entries or a snapshot. It does not grow
   * while the follower only replies, or refuses the same snapshot again and again.
   */
  long progress() {
    return Math.max(0, getFollower().getMatchIndex()) + mostSnapshotChunks.get();
  }

  /**
   * Returns the time until the next heartbeat. Ratis derives the interval from the election
   * timeout. Here heartbeats are more frequent, so that a follower has missed several before it
   * suspects the leader.
   */
  @Override
  public long getHeartbeatWaitTimeMs() {
    FollowerInfo follower = getFollower();
    boolean isIdle = follower.getCommitIndex() >= follower.getNextIndex() - 1;
    return Math.min(
        super.getHeartbeatWaitTimeMs(),
        HeartbeatSchedule.nextAfter(sentMillis, isIdle) - nowMillis());
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Ratis calls this on the sending thread, at least once per heartbeat. */
  @Override
  public long getWaitTimeMs() {
    timeouts.runExpired();
    return isSilentAndFarBehind() ? getHeartbeatWaitTimeMs() : super.getWaitTimeMs();
  }

  private boolean isSilentAndFarBehind() {
    return isSilent() && needsSnapshot();
  }

  private boolean needsSnapshot() {
    return super.shouldInstallSnapshot() != null;
  }

  private boolean isSilent() {
    return getFollower().getLastRpcResponseTime().elapsedTimeMs()
        >= getServer().properties().maxRpcTimeoutMs();
  }

  private void sendAgainWhatHasNoAnswer(long now) {
    FollowerInfo follower = getFollower();
    boolean isOwed = !hasPendingDataRequests() && follower.getNextIndex() > firstUnknown();
    if (owed.isLost(isOwed, follower.getMatchIndex(), now)) {
      follower.setNextIndex(firstUnknown());
    }
  }

  private long firstUnknown() {
    return Math.max(getFollower().getMatchIndex() + 1, first);
  }

  @Override
  public void run() throws IOException {
    for (int failures = 0; failures < FAILURES; failures++) {
      long begun = System.nanoTime();
      try {
        super.run();
        return;
      } catch (IOException e) {
        filesNeeded.run();
        LockSupport.parkNanos(UNREADABLE_PAUSE_NANOS);
        throw e;
      } catch (RuntimeException e) {
        if (System.nanoTime() - begun > WORKED_NANOS) {
          failures = 0;
        }
        LOG.log(Level.INFO, () -> this + " failed, and continues", e);
        continueOnNewConnection(e);
      }
    }
    super.run();
  }

  /**
   * Continues with the first entry that the follower is not known to have, on a new connection.
   * Ratis counts the failed request as pending until its connection ends, and a heartbeat does not
   * contain the commit index while a request is pending.
   */
  private void continueOnNewConnection(RuntimeException failure) {
    getFollower().setNextIndex(firstUnknown());
    // ends the connection within seconds; requests that are sent on it until then still arrive
    Thread.ofPlatform()
        .daemon()
        .name(this + "-reconnects")
        .start(() -> getServerRpc().handleException(getFollowerId(), failure, true));
  }
}
