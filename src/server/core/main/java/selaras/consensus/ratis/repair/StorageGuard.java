package selaras.consensus.ratis.repair;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.cluster.NodeId;
import selaras.consensus.DiskRecord;
import selaras.consensus.ratis.storage.MarkFile;
import selaras.consensus.ratis.storage.RaftDirectory;
import selaras.consensus.ratis.storage.StoredMembers;
import selaras.consensus.ratis.workaround.ElectionPause;
import selaras.consensus.trust.Fingerprint;
import selaras.consensus.trust.LogPosition;
import selaras.consensus.trust.LogReport;
import selaras.consensus.trust.PeerCommits;
import selaras.damage.Damage;
import selaras.damage.Damage.Kind;

/**
 * Guards one run of a Raft server. It is passed to the server, then {@linkplain #attach attached},
 * and started and closed after the server.
 */
public final class StorageGuard implements ServerObserver, AutoCloseable {

  private static final Duration SURVEY_INTERVAL = Duration.ofMillis(500);

  private final Background timer = Background.serial();
  private final Rounds review = timer.standby(Task.LOG_AUDIT, this::review);
  private final Scrub scrub = new Scrub(this::checkFiles, this::repair);
  private final RaftDirectory directory;
  private final Supplier<DiskRecord> disk;
  private final MarkFile mark;
  private final Consumer<Damage> reports;
  private final Withdrawal withdrawal;
  private final PeerCommits peers;

  private GuardedServer server;
  private LiveLog log;
  private Probation probation;
  private Marking marking;
  private Audit audit;
  private Screen screen;

  /**
   * Present while a log that began behind a peer's commit could only win after a rollback, or a new
   * node is not yet among the members in its log. Ratis would close such a candidate as removed.
   */
  private Optional<ElectionPause> catchingUp = Optional.empty();

  private volatile boolean isStarted;
  private Optional<LogPosition> behindAt = Optional.empty();
  private long surveyedAt = System.nanoTime() - SURVEY_INTERVAL.toNanos();
  private volatile boolean isRepairPostponed;

  /**
   * @param reports receives damage for which no files are set aside
   */
  public StorageGuard(
      PeerCommits peers,
      RaftDirectory directory,
      Supplier<DiskRecord> disk,
      int segmentBytes,
      Consumer<Damage> reports)
      throws IOException {
    this.peers = peers;
    this.directory = directory;
    this.disk = disk;
    this.mark = directory.begin(disk.get());
    this.reports = reports;
    this.withdrawal = new Withdrawal(directory, segmentBytes, this::stopServer);
  }

  /** To be called before the server starts. */
  public void attach(GuardedServer guarded) {
    server = guarded;
    log = new LiveLog(server.division(), mark.current().commits());
    Optional<ElectionPause> pause =
        mark.current().isUncertain()
            ? Optional.of(new ElectionPause(server.division()))
            : Optional.empty();
    if (pause.isEmpty() && (isNew() || peers.furthest().index() > mark.current().flushed())) {
      catchingUp = Optional.of(new ElectionPause(server.division()));
    }
    probation = new Probation(log, pause, directory.waiver());
    marking = new Marking(mark, log, probation::isOn, this::logFailed);
    audit = new Audit(server, log, peers, this::condemn);
    screen = new Screen(audit, probation, directory, marking::wake, review::wake);
  }

  /**
   * @param waiting called now and then with the reason why this node takes no part, if it does not
   * @param restart called when the server has been stopped, and a new process would succeed
   */
  public void start(Consumer<Optional<String>> waiting, Runnable restart) {
    isStarted = true;
    withdrawal.whenRestartIsDue(restart);
    marking.start();
    scrub.start();
    review.wake();
    timer.repeat(
        Task.LOG_WATCH,
        () -> {
          watch();
          restartIfMistakenForRemoved();
          waiting.accept(waitsFor());
        });
  }

  private boolean isRunning() {
    return isStarted && server.division().getInfo().isAlive() && withdrawal.reason().isEmpty();
  }

  private boolean isNew() {
    return !disk.get().isOfMember();
  }

  private boolean hasCaughtUp() {
    return log.last().reaches(peers.furthest()) && (!isNew() || server.isMember());
  }

  private boolean review() {
    if (!isRunning()) {
      return false;
    }
    if (catchingUp.isPresent() && hasCaughtUp()) {
      catchingUp.orElseThrow().end();
      catchingUp = Optional.empty();
    }
    audit.releaseHeld();
    probation.review();
    boolean hasDoubts = probation.isOn() || audit.wantsSurvey();
    if (hasDoubts && System.nanoTime() - surveyedAt >= SURVEY_INTERVAL.toNanos()) {
      probation.heard(audit.survey());
      surveyedAt = System.nanoTime();
    }
    marking.wake();
    return hasDoubts || catchingUp.isPresent();
  }

  /** Asks the peers if this node is behind and makes no progress. */
  private void watch() {
    Optional<LogPosition> before = behindAt;
    behindAt =
        isRunning() && audit.isBehind() ? Optional.of(log.commits().last()) : Optional.empty();
    if (behindAt.isPresent() && behindAt.equals(before)) {
      probation.heard(audit.survey());
      review.wake();
    }
  }

  /** Ratis closes a candidate whose addition was lost with a leader, and cannot reopen it. */
  private void restartIfMistakenForRemoved() {
    DivisionInfo info = server.division().getInfo();
    if (isStarted && isNew() && info.isCandidate() && !info.isAlive()) {
      withdrawal.afterLostAddition();
    }
  }

  private Optional<String> checkFiles() throws IOException {
    if (!isStarted || withdrawal.reason().isPresent()) {
      return Optional.empty();
    }
    Optional<String> finding = directory.check(mark.current(), log.snapshotIndex());
    if (finding.isEmpty() && mark.mend()) {
      reports.accept(
          Damage.of(Kind.FILE, "the Raft log's sync mark was damaged, and has been rewritten"));
    }
    return finding;
  }

  /** The state in memory is still right, so the node serves until the others can do without it. */
  private void repair(String finding) {
    if (directory.hasPeers() && (!isRunning() || audit.survey().canRepair())) {
      isRepairPostponed = false;
      condemn(Damage.of(Kind.RAFT_LOG, finding));
      return;
    }
    reports.accept(
        Damage.of(
            Kind.RAFT_LOG,
            finding
                + "; no majority of other nodes can repair it now, so save a backup before this node stops"));
    isRepairPostponed = true;
  }

  @Override
  public boolean awaitsRepair() {
    return isRepairPostponed && scrub.isDamaged();
  }

  private void condemn(Damage damage) {
    if (directory.hasPeers()) {
      withdrawal.afterDamage(damage);
    } else {
      reports.accept(damage);
    }
  }

  private void stopServer() {
    server.stop();
    marking.close();
  }

  /** Returns why this node takes no part in the cluster, if its disk is the cause; never blocks. */
  public Optional<String> waitsFor() {
    return withdrawal.reason().or(probation::waitsFor).or(audit::waitsFor);
  }

  /** Responds to another node's survey, if the server runs. */
  public Optional<LogReport> report(NodeId peer, Fingerprint committed) {
    return isRunning()
        ? Optional.of(audit.report(peer, committed, !probation.isOn() && !scrub.isDamaged()))
        : Optional.empty();
  }

  @Override
  public RaftServer screen(RaftServer unscreened) {
    return Screen.around(unscreened, () -> screen);
  }

  @Override
  public void applied(TermIndex entry) {
    log.applied(entry);
    marking.wake();
  }

  @Override
  public void firstCommand(LogEntryProto entry) {
    log.firstCommand(entry);
  }

  @Override
  public void membersStored(StoredMembers members) {
    marking.membersStored(members);
  }

  @Override
  public void filesNeeded() {
    scrub.hurry();
  }

  @Override
  public void logFailed(Throwable cause) {
    marking.freeze();
    withdrawal.afterFailure(cause);
  }

  /** To be called before the server stops, so that its stop is not mistaken for a fault. */
  public void standDown() {
    isStarted = false;
    withdrawal.close();
    scrub.close();
    timer.closeWith(() -> {}); // an interrupt would close the file in use
  }

  @Override
  public void close() {
    standDown();
    marking.close();
  }
}
