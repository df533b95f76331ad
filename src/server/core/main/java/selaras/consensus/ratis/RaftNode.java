package selaras.consensus.ratis;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.util.ExitUtils;
import selaras.async.Background;
import selaras.async.ElasticExecutor;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.Backup;
import selaras.consensus.BatchedMachine;
import selaras.consensus.ConsensusException;
import selaras.consensus.ConsensusMetrics;
import selaras.consensus.ConsensusView;
import selaras.consensus.GroupCommit;
import selaras.consensus.LeaderChanges;
import selaras.consensus.MembershipOutcome;
import selaras.consensus.Replicated;
import selaras.consensus.ratis.repair.ServerObserver;
import selaras.consensus.ratis.storage.StoredMembers;
import selaras.consensus.ratis.workaround.LeadershipProof;
import selaras.consensus.ratis.workaround.VoteConnections;
import selaras.consensus.roles.RedisView;
import selaras.consensus.roles.SelfReport;
import selaras.disk.DiskVerdict;

/** A Ratis server inside this process, with the parts through which this node uses it. */
final class RaftNode implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RaftNode.class.getName());
  private static final Duration CLOSE_BOUND = Duration.ofSeconds(10);

  /** Accepts commands. */
  final GroupCommit commands;

  final LocalServer local;
  final RatisStateMachine machine;
  final ReadBarrier barrier;
  final OwnLeadership own;
  final Succession succession;

  private final RatisSettings settings;
  private final Addresses addresses;
  private final RaftServer.Division division;
  private final LeaderCalls leader;
  private final Background timer = Background.serial();

  /**
   * Runs background tasks that may block. {@link ElasticExecutor} explains why these are not
   * virtual threads.
   */
  private final ExecutorService background =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("consensus-background-", 1).factory());

  private final LeadershipProof leadership = new LeadershipProof(this::isMajority);

  /** The last commit that a caller on another node waits for. */
  private final AtomicLong awaitedCommit = new AtomicLong(-1);

  private final AtomicBoolean backingUp = new AtomicBoolean();
  private final LeaderChanges leaderChanges;
  private final LeaderWatch leaderWatch;
  private final MembershipChanger changes;
  private final ServerObserver observer;

  /**
   * Reads the state on the disk. Nothing runs before {@link #start}.
   *
   * @param isFounder whether a node without state starts as a member, and not as one that gets its
   *     whole state from the members
   * @param besides other services on the Raft port
   */
  RaftNode(
      Topology topology,
      RatisSettings settings,
      boolean isFounder,
      Replicated replicated,
      ElasticExecutor callbacks,
      ServerObserver observer,
      ServerServiceDefinition... besides) {
    ExitUtils.disableSystemExit();
    this.settings = settings;
    this.observer = observer;
    this.addresses = new Addresses(topology);
    this.leaderChanges =
        new LeaderChanges(topology.self(), settings.electionMin().toMillis(), System::nanoTime);
    Optional<Path> restoreFile = isFounder ? settings.restoreFile() : Optional.empty();
    this.machine = new Machine(new BatchedMachine(replicated), restoreFile);
    RaftProperties properties = RatisProperties.of(settings, topology.me());
    this.local =
        new LocalServer(
            settings,
            addresses,
            isFounder,
            machine,
            properties,
            RatisTransport.parameters(
                settings.tls(), leadership, awaitedCommit, this::leaderWatch, observer, besides));
    this.division = local.division;
    machine.belongsTo(division.getInfo());
    this.leaderWatch =
        new LeaderWatch(
            division, addresses, leaderChanges, settings.electionMin(), background, timer);
    this.leader =
        new LeaderCalls(
            local,
            RatisTransport.client(settings.tls(), properties),
            addresses.configured(),
            leaderWatch,
            background);
    this.commands =
        new GroupCommit(
            leader::propose, settings.commands(), new SecureRandom().nextLong(), timer, callbacks);
    this.barrier =
        new ReadBarrier(division, leader, leadership, machine, settings, callbacks, background);
    this.changes =
        new MembershipChanger(
            local, addresses, settings, this::handOver, barrier::readIndexHere, background);
    this.own =
        new OwnLeadership(
            division,
            addresses,
            observer,
            leader,
            successor -> CompletableFuture.runAsync(() -> leave(successor), background));
    this.succession = new Succession(division, addresses, this::handOver, background);
  }

  private LeaderWatch leaderWatch() {
    return leaderWatch;
  }

  /**
   * Starts the server; returns at once, before there is a leader.
   *
   * @throws IllegalStateException when it cannot start, for example because its port is taken
   */
  void start() {
    try {
      local.server.start();
      new VoteConnections(local.server, division, background).start(timer);
      leaderWatch.start(own);
    } catch (IOException | CompletionException | ExitUtils.ExitException e) {
      close();
      throw new IllegalStateException("Raft cannot start on " + addresses.topology().me(), e);
    }
  }

  /** See {@link selaras.consensus.Consensus#announceCommitted}. */
  void announceCommitted() {
    if (division.getInfo().isLeader()) {
      awaitedCommit.accumulateAndGet(division.getRaftLog().getLastCommittedIndex(), Math::max);
      leadership.wakeAppenders();
    }
  }

  /** Returns whether these followers and this node, if it is a member, are a majority. */
  private boolean isMajority(Set<RaftPeerId> followers) {
    Set<RaftPeerId> nodes = new HashSet<>(followers);
    nodes.add(division.getId());
    return Quorum.isMajority(division.getRaftConf(), nodes);
  }

  /** See {@link ConsensusView#waitsFor}. */
  ConsensusView view(Optional<String> waitsFor) {
    return RatisView.of(addresses, division, waitsFor.or(own::waitsFor));
  }

  List<Peer> members() {
    return addresses.of(division.getRaftConf());
  }

  /** See {@link selaras.consensus.Membership#isChanging}. */
  CompletableFuture<Boolean> isChanging() {
    return local.isChanging()
        ? CompletableFuture.completedFuture(true)
        : leader.isAddingNode().thenApply(isAdding -> isAdding || local.isChanging());
  }

  CompletableFuture<MembershipOutcome> change(MemberChange change) {
    Duration toBegin = settings.commands().commandTimeout();
    return leader.change(change, changes, toBegin, toBegin.plus(settings.stagingTimeout()));
  }

  /** See {@link selaras.consensus.Consensus#backup}. */
  CompletableFuture<Backup> backup() {
    if (!backingUp.compareAndSet(false, true)) {
      return CompletableFuture.failedFuture(
          new ConsensusException.Overloaded("another backup is being made on this node"));
    }
    return barrier
        .await()
        .thenApplyAsync(caughtUp -> machine.backup(), background)
        .whenComplete((backup, failure) -> backingUp.set(false));
  }

  ConsensusMetrics metrics() {
    return RatisMetrics.read(
        division.getMemberId(), commands, leaderChanges, machine.failedSnapshots());
  }

  /**
   * Transfers the leadership as {@link #handOver} does, and stops. Takes at most 12 seconds, even
   * if the disk hangs.
   */
  @Override
  public void close() {
    handOver();
    commands.close();
    timer.close();
    closeInTime(() -> {
      leader.close();
      local.server.close();
    });
    background.shutdown();
  }

  /** Stops only the server, so that calls still fail in the usual ways. */
  void stopServer() {
    closeInTime(local.server);
  }

  private static void closeInTime(Closeable part) {
    var closing =
        new FutureTask<Void>(() -> {
          part.close();
          return null;
        });
    Thread.ofPlatform().daemon().name("consensus-closing").start(closing);
    try {
      closing.get(CLOSE_BOUND.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.log(Level.WARNING, "consensus did not close cleanly", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Transfers the leadership to the fittest follower, if this node leads. Takes at most two
   * seconds.
   */
  void handOver() {
    handOverTo(Optional.empty());
  }

  CompletableFuture<Boolean> transferLeadership(Optional<NodeId> wanted) {
    return CompletableFuture.supplyAsync(() -> handOverTo(wanted), background);
  }

  /** A slow disk is no reason to interrupt a membership change. Never blocks. */
  void disksCompared(DiskVerdict verdict) {
    leaderWatch.order.setSlowDisks(verdict.slow());
    var handover = verdict.handover().filter(any -> !local.isChanging());
    own.disks = new DiskVerdict(verdict.times(), verdict.slow(), handover);
    handover.ifPresent(any -> timer.execute(own::review));
  }

  void redisProbed(Supplier<RedisView> view) {
    own.redis = view;
    RedisView now = view.get();
    if (now.offered() > 0 || now.isOwnClockWrong()) {
      timer.execute(own::review);
    }
  }

  private boolean handOverTo(Optional<NodeId> wanted) {
    Optional<String> successor = own.successor(wanted);
    successor.ifPresent(any -> leave(successor));
    return successor.isPresent();
  }

  private void leave(Optional<String> successor) {
    if (successor.isPresent()) {
      changes.prepareHandOver();
      leaderChanges.offered();
    }
    local.handOver(successor.map(RaftPeerId::valueOf).orElse(null));
  }

  /**
   * The state machine with the notifications of Ratis. Ratis may hold locks meanwhile, so they are
   * handled on other threads.
   */
  private final class Machine extends RatisStateMachine {
    Machine(BatchedMachine machine, Optional<Path> restoreFile) {
      super(machine, restoreFile, observer);
    }

    /**
     * Handles a request of a follower: an empty one asks for the read index, any other one is text.
     * All but a report fail if this node does not lead.
     */
    @Override
    public CompletableFuture<Message> queryStale(Message request, long minIndex) {
      if (request.getContent().isEmpty()) {
        return barrier.readIndexHere().thenApply(ReadBarrier::toMessage);
      }
      String text = request.getContent().toStringUtf8();
      Optional<SelfReport> report = SelfReport.parse(text, System.nanoTime());
      if (report.isPresent()) {
        own.reports.put(report.get().node(), report.get());
        timer.execute(own::review);
        return CompletableFuture.completedFuture(Message.EMPTY);
      }
      return changes.answer(text).thenApply(Message::valueOf);
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
      leaderWatch.checkSoon();
      return super.startTransaction(request);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
      leaderWatch.checkSoon();
    }

    /** Ratis may report the same leader more than once. */
    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
      background.execute(() -> {
        commands.leaderChanged();
        leaderChanges.leads(new NodeId(newLeader.toString()), division.getInfo().getCurrentTerm());
      });
    }

    @Override
    public void notifyLeaderReady() {
      background.execute(commands::leaderChanged);
      background.execute(this::leaderMillis); // the first reading starts the clock of this term
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
      observer.membersStored(StoredMembers.of(index, members));
      background.execute(changes::membersChanged);
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
      observer.logFailed(cause);
      background.execute(() -> local.closeAfterLogFailure(cause));
    }
  }
}
