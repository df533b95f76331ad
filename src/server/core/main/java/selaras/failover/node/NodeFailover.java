package selaras.failover.node;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import selaras.async.Futures;
import selaras.cluster.NodeId;
import selaras.consensus.ConsensusException;
import selaras.disk.DiskMonitor;
import selaras.disk.DiskVerdict;
import selaras.failover.Failover;
import selaras.failover.FailoverStatus;
import selaras.failover.Position;
import selaras.failover.rules.Diagnosis;
import selaras.failover.rules.MajorityProof;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.RedisOutlook;
import selaras.failover.rules.Sighting;
import selaras.failover.rules.Situation;
import selaras.store.ClusterClock;
import selaras.store.ElectedMaster;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreWarning;

/** This node's part in the choice of the master. Thread-safe. */
public final class NodeFailover
    implements Failover, ElectedMaster<MasterRecord>, DiskMonitor.Role, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(NodeFailover.class.getName());

  private static final long CHANGE_NANOS = CHANGE_MAX.toNanos();

  /** For so long after the start or a master's end, the lack of a master is no cause to warn. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(3).toNanos();

  /** A handover ends within this time, unless other machines are slow. */
  private static final Duration USUAL_HAND_OVER = Duration.ofSeconds(3);

  private static final Duration FILLING_MAX = Duration.ofSeconds(5);
  private static final long IDLE_NANOS = Duration.ofMillis(200).toNanos();
  private static final long CALM_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long BUSY_MILLIS = 10;
  private static final int ATTEMPTS = 3;

  private final NodeId self;
  private final String own;
  private final Duration silence;
  private final MasterLog log;
  private final ServerAccess access;
  private final Lookout lookout;
  private final SavedData savedData;
  private final RedisOutlook outlook;
  private final MajorityProof proof = new MajorityProof();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("redis-failover").unstarted(this::run);

  /** The record, once the fields that depend on its phase have been set. */
  private volatile MasterRecord record = MasterRecord.EMPTY;

  private volatile DiskVerdict disks = DiskVerdict.NONE;
  private volatile long servedUntil;
  private volatile long votersKnownAt;
  private volatile boolean isClosed;

  // only the thread uses these
  private Steerer steerer;
  private long loggedEpoch;
  private long nextRegistrationAt;

  /**
   * @param own the address of this node's server
   * @param silence how long a master may be silent
   * @param directory where data are saved before the master overwrites them
   */
  public NodeFailover(
      NodeId self,
      String own,
      Duration silence,
      MasterLog log,
      ServerAccess access,
      Path directory) {
    this.self = self;
    this.own = own;
    this.silence = silence;
    this.log = log;
    this.access = access;
    this.lookout = new Lookout(access, silence);
    this.savedData = new SavedData(access, directory);
    this.outlook = new RedisOutlook(own, silence);
  }

  /** Calls then wait briefly until this node has read from the log who the master is. */
  public void start() {
    servedUntil = lookout.now();
    thread.start();
  }

  /** To be called on the thread that applies the log, whenever the record has been written. */
  public void recordChanged() {
    MasterRecord before = record;
    MasterRecord next = log.record();
    if (before.isServing() && !next.isServing()) {
      servedUntil = lookout.now();
    }
    if (before.voters().isEmpty()) {
      votersKnownAt = lookout.now();
    }
    lookout.clock().follow(next);
    record = next;
    if (!before.isInStepWith(next)) {
      lookout.probeSoon();
    }
    lookout.announce();
  }

  private void run() {
    try {
      while (!isClosed) {
        long known = lookout.news();
        if (!takeTurn()) {
          pause(known);
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } finally {
      resign();
    }
  }

  /** Returns whether the next turn may follow at once. */
  private boolean takeTurn() {
    try {
      Situation now = situation(log.record());
      lookout.watch(now.record());
      proof.update(now);
      outlook.update(now, System.currentTimeMillis() - clock().millis());
      log.probed().accept(() -> outlook.view(lookout.now()));
      logNewMaster(now);
      lookout.setCalm(isCalm(now), log.leads());
      register(now);
      if (!log.leads()) {
        resign();
        return false;
      }
      if (steerer == null) {
        steerer = new Steerer(log, access, lookout, savedData, silence);
        lookout.probeSoon();
      }
      return steerer.step(now);
    } catch (ConsensusException e) {
      LOG.log(Level.DEBUG, "the log has not taken a decision about Redis", e);
    } catch (RuntimeException | Error e) {
      LOG.log(Level.WARNING, "a step in the choice of the Redis master failed", e);
    }
    return false;
  }

  private boolean isCalm(Situation now) {
    return (!log.leads() || now.isAtRest())
        && own.equals(now.record().servers().get(self))
        && proof.trustedLinks(now.record().epoch()).isPresent()
        && outlook.isAllInOrder(now);
  }

  /** The leader of a change probes without long pauses, since calls wait for its end. */
  private void pause(long knownNews) throws InterruptedException {
    Thread.sleep(BUSY_MILLIS);
    if (steerer != null && !record.isServing() && isRecent()) {
      lookout.probeSoon();
    }
    lookout.awaitNews(knownNews, lookout.now() + (lookout.isCalm() ? CALM_NANOS : IDLE_NANOS));
  }

  private boolean isRecent() {
    return lookout.now() - servedUntil < PATIENCE_NANOS;
  }

  private void resign() {
    if (steerer != null) {
      steerer.close();
      steerer = null;
    }
  }

  private Situation situation(MasterRecord of) {
    return new Situation(of, log.members().get(), lookout.sightings(of), lookout.now(), disks);
  }

  /** Epochs that this node only replays from its log are not logged, since no server has them. */
  private void logNewMaster(Situation now) {
    MasterRecord latest = now.record();
    if (latest.isServing() && latest.epoch() != loggedEpoch && now.isFilled(latest.master())) {
      loggedEpoch = latest.epoch();
      LOG.log(
          Level.INFO,
          "%s, at %s, is the master of the epoch %d, because %s"
              .formatted(
                  latest.nameOf(latest.master()), latest.master(), loggedEpoch, latest.reason()));
    }
  }

  /** Writes the address of this node's server into the log, unless another member has it. */
  private void register(Situation now) {
    MasterRecord latest = now.record();
    if (own.equals(latest.servers().get(self))
        || now.now() < nextRegistrationAt
        || !now.members().contains(self)
        || !log.hasLeader()
        || rival(now).isPresent()) {
      return;
    }
    nextRegistrationAt = now.now() + IDLE_NANOS;
    Futures.await(log.write(latest.withServer(self, own)));
  }

  private Optional<NodeId> rival(Situation now) {
    return now.members().stream()
        .filter(node -> !node.equals(self) && own.equals(now.record().servers().get(node)))
        .findFirst();
  }

  @Override
  public Optional<NodeId> holder() {
    MasterRecord latest = record;
    return log.members().get().stream()
        .filter(node -> latest.isServing() && latest.master().equals(latest.servers().get(node)))
        .findFirst();
  }

  @Override
  public void disksCompared(DiskVerdict verdict) {
    disks = verdict;
  }

  /** Returns the longest recent sync that this node's server reports, if it responds. */
  public Optional<Duration> ownSyncPeak() {
    return lookout.sightings(record).get(own) instanceof Sighting.Answered answer
        ? Optional.of(Duration.ofMillis(answer.state().disk().syncMillis()))
        : Optional.empty();
  }

  @Override
  public MasterRecord record() {
    return record;
  }

  @Override
  public MasterRecord awaitServing() {
    MasterRecord latest = record;
    if (!latest.isServing()) {
      lookout.await(() -> record.isServing(), servedUntil + CHANGE_NANOS);
      // a planned change is worth a longer wait, since it is likely to end soon
      lookout.await(() -> !record.isHandingOver(), servedUntil + USUAL_HAND_OVER.toNanos());
      latest = record;
    }
    if (!latest.isServing()) {
      throw StoreUnavailableException.noMaster(
          "Redis has no master now; selaras status says what it waits for");
    }
    if (!isTimeKnown()) {
      lookout.await(this::isTimeKnown, votersKnownAt + PATIENCE_NANOS);
    }
    return latest;
  }

  /** The master refuses the calls of a node that has not read enough clocks yet. */
  private boolean isTimeKnown() {
    return !clock().isVoted() || clock().agreedMillis().isPresent();
  }

  @Override
  public ClusterClock clock() {
    return lookout.clock();
  }

  @Override
  public Optional<MasterRecord> awaitSuccessor(long epoch, Duration maxWait) {
    lookout.await(() -> servesAfter(epoch), lookout.now() + maxWait.toNanos());
    return Optional.of(record).filter(latest -> latest.isServing() && latest.epoch() > epoch);
  }

  @Override
  public OptionalLong trustedLinks(long epoch) {
    lookout.countRoundTrip();
    return proof.trustedLinks(epoch);
  }

  @Override
  public boolean awaitStored(MasterRecord serving, long counter, Duration maxWait) {
    var position = new Position(serving.epoch(), counter);
    return lookout.await(
        () -> {
          boolean isStored =
              MajorityProof.isConfirmed(situation(serving), situation(record), position);
          if (!isStored) {
            lookout.probeBehind(position);
          }
          return isStored;
        },
        lookout.now() + maxWait.toNanos());
  }

  @Override
  public boolean hasMajority(MasterRecord serving) {
    // the rules recognize a replica that is cut off only by the writes that it misses
    return MajorityProof.isFollowed(situation(serving)) && !lookout.isAnyLinkSilent();
  }

  @Override
  public void suspect() {
    lookout.probeSoon(record.master());
  }

  @Override
  public List<StoreWarning> warnings() {
    Situation now = situation(record);
    if (isRecent() && !now.record().isServing()) {
      return List.of();
    }
    String taken = "%s has the same redis.own.address as this node. Give each node its own Redis.";
    return rival(now)
        .map(node ->
            new StoreWarning(StoreWarning.Setting.OWN_SERVERS, own, taken.formatted(node), false))
        .map(List::of)
        .orElseGet(() -> FailoverWarnings.of(status(now), now, lookout.clock(), own));
  }

  @Override
  public Optional<FailoverStatus> status() {
    return Optional.of(status(situation(record)));
  }

  private FailoverStatus status(Situation now) {
    return Diagnosis.of(now, log.hasLeader(), isRecent());
  }

  @Override
  public CompletableFuture<Boolean> recover(long epoch) {
    return log.consensus().barrier().thenCompose(applied -> recover(epoch, ATTEMPTS));
  }

  /** The leader's note of the floors may come first, so the decision is made again. */
  private CompletableFuture<Boolean> recover(long epoch, int attempts) {
    Situation now = situation(log.record());
    if (attempts == 0 || now.record().epoch() != epoch || status(now).possibleLoss().isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    return log.write(now.record().recovering(now.furthestPosition().orElseThrow()))
        .thenCompose(isWritten ->
            isWritten ? CompletableFuture.completedFuture(true) : recover(epoch, attempts - 1));
  }

  /**
   * Prepares the other servers to serve without this node's, if they can. This node's server
   * remains the master until a successor is ready.
   *
   * @param isMajorityRunning whether enough other nodes run to take over, even if they are slow
   */
  public void handOver(Duration maxWait, BooleanSupplier isMajorityRunning) {
    long deadline = lookout.now() + maxWait.toNanos();
    if (isOwnServerMaster() && record.voters().size() > 1) {
      handOverMaster(deadline, isMajorityRunning);
    }
    // the majority may include this node's server until another one has been filled
    lookout.await(
        () ->
            isOwnServerMaster() || !log.hasLeader() || !situation(record).awaitsReplacementOf(own),
        Math.min(deadline, lookout.now() + FILLING_MAX.toNanos()));
  }

  private void handOverMaster(long deadline, BooleanSupplier isMajorityRunning) {
    long usualEnd = lookout.now() + USUAL_HAND_OVER.toNanos();
    long lastEpoch = record.epoch() + ATTEMPTS;
    CompletableFuture<Boolean> ending = CompletableFuture.completedFuture(false);
    lookout.probeSoon();
    do {
      MasterRecord latest = log.record();
      if (ending.isDone() && isServedByOwn(latest) && canHandOver(latest)) {
        ending = log.write(latest.handingOver(self));
      }
      if (lookout.await(this::hasOtherMaster, lookout.now() + IDLE_NANOS)) {
        return;
      }
    } while (lookout.now() < deadline
        && !Thread.currentThread().isInterrupted()
        && !(record.isServing() && record.epoch() >= lastEpoch)
        && ((lookout.now() < usualEnd && canHandOver(record))
            || (areOtherServersRunning() && isMajorityRunning.getAsBoolean())));
    LOG.log(Level.INFO, "no other Redis has taken over from this node's as the master");
  }

  /** Returns whether an election could begin now, or has begun and can continue. */
  private boolean canHandOver(MasterRecord latest) {
    return log.hasLeader() && (!latest.isServing() || situation(latest).hasSuccessor());
  }

  /** Returns whether a majority without this node's server may only be slow or behind. */
  private boolean areOtherServersRunning() {
    MasterRecord latest = record;
    return latest.voters().keySet().stream()
            .filter(server -> !server.equals(own) && !lookout.isRefusedBy(server))
            .count()
        >= latest.majority();
  }

  private boolean hasOtherMaster() {
    MasterRecord latest = record;
    return latest.isServing() && !latest.master().equals(own);
  }

  private boolean isOwnServerMaster() {
    return isServedByOwn(log.record());
  }

  private boolean isServedByOwn(MasterRecord latest) {
    return latest.isServing() && latest.master().equals(own);
  }

  private boolean servesAfter(long epoch) {
    MasterRecord latest = record;
    return latest.isServing() && latest.epoch() > epoch;
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    lookout.close();
    savedData.close();
  }
}
