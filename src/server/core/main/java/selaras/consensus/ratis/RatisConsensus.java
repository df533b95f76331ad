package selaras.consensus.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import selaras.async.ElasticExecutor;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.Backup;
import selaras.consensus.BatchedMachine;
import selaras.consensus.Consensus;
import selaras.consensus.ConsensusException;
import selaras.consensus.ConsensusMetrics;
import selaras.consensus.ConsensusView;
import selaras.consensus.ConsensusView.PeerView;
import selaras.consensus.ConsensusView.Role;
import selaras.consensus.DiskRecord.Stage;
import selaras.consensus.Membership;
import selaras.consensus.MembershipOutcome;
import selaras.consensus.Replicated;
import selaras.consensus.Restore;
import selaras.consensus.WaitLog;
import selaras.consensus.ratis.repair.StorageGuard;
import selaras.consensus.ratis.repair.Withdrawal;
import selaras.consensus.ratis.storage.DiskFile;
import selaras.consensus.ratis.storage.RaftDirectory;
import selaras.consensus.ratis.storage.SyncMark;
import selaras.consensus.roles.RedisView;
import selaras.consensus.trust.History;
import selaras.consensus.trust.PeerCommits;
import selaras.consensus.trust.Survey;
import selaras.damage.Damage;
import selaras.disk.DiskMonitor;
import selaras.disk.DiskVerdict;
import selaras.page.PageStore;

/**
 * The consensus of a node, which takes part in Raft only when it is known what its disk has
 * acknowledged. With intact Raft state on the disk, that is at once. Damaged state is set aside.
 * With an empty disk, the node first finds out whether it {@linkplain Founding founds} a cluster or
 * has lost its disk. Until then it is alive but not ready, and refuses all commands.
 */
public final class RatisConsensus
    implements Consensus, Membership, DiskMonitor.Role, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RatisConsensus.class.getName());

  /**
   * The Raft group, which is the same in all clusters. The configured nodes determine which cluster
   * a node belongs to.
   */
  static final RaftGroupId GROUP =
      RaftGroupId.valueOf(UUID.nameUUIDFromBytes("selaras".getBytes(UTF_8)));

  private final Topology topology;
  private final PeerCommits peerCommits = new PeerCommits();
  private final RatisSettings settings;
  private final Replicated replicated;
  private final ElasticExecutor callbacks;
  private final CompletableFuture<Path> restored = new CompletableFuture<>();
  private final Thread beginning =
      Thread.ofPlatform().daemon().name("consensus-beginning").unstarted(this::begin);

  private final CompletableFuture<Void> restartDue = new CompletableFuture<>();
  private final WaitLog waitLog = new WaitLog(LOG);
  private final RaftDirectory directory;
  private DiskFile disk;

  /** Answers the other nodes while the disk is empty; null otherwise. */
  private DiskService diskServer;

  private final List<ServerServiceDefinition> services = new ArrayList<>();

  /** Present if the disk failed while this node was starting or joining. */
  private Optional<Withdrawal> withdrawal = Optional.empty();

  private boolean closed;

  /** The Raft server; null until it has started. */
  private volatile RaftNode raft;

  /** Set before the Raft server. */
  private volatile StorageGuard guard;

  private volatile Consumer<Damage> reports = damage -> {};

  /** The reason why this node takes no part in the cluster; empty if it does. */
  private volatile Optional<String> waitsFor = Optional.of("the node starts");

  private volatile boolean failed;

  public RatisConsensus(
      Topology topology, RatisSettings settings, Replicated replicated, ElasticExecutor callbacks) {
    this.topology = topology;
    this.settings = settings;
    this.replicated = replicated;
    this.callbacks = callbacks;
    this.directory = new RaftDirectory(settings.stateDir(), !topology.others().isEmpty());
  }

  /**
   * Verifies the files and starts the node; returns before there is a leader.
   *
   * @throws IllegalStateException when it cannot start, for example because its port is taken
   */
  public synchronized void start() {
    try {
      disk = directory.open(this::askPeers);
      if (disk.current().stage() == Stage.NEW && !directory.mustRejoin()) {
        settings
            .restoreFile()
            .ifPresent(file -> Restore.beginning(file, new BatchedMachine(replicated)));
      }
      if (disk.current().stage() == Stage.NEW && topology.others().isEmpty()) {
        disk.write(disk.current().in(settings.join() ? Stage.WAITING : Stage.FOUNDED));
      }
      if (disk.current().stage() == Stage.NEW) {
        diskServer = DiskService.start(topology.me(), settings, disk::current);
      } else {
        startRaft();
      }
      if (!disk.current().isOfMember()) {
        beginning.start();
      }
    } catch (IOException e) {
      if (!directory.isFailing(e, settings.segmentBytes())) {
        throw new IllegalStateException("Raft cannot start on " + topology.me() + ": " + e, e);
      }
      awaitDisk(e);
    }
  }

  /** Keeps the process, which would otherwise be started over and over. */
  private synchronized void awaitDisk(IOException cause) {
    if (closed) {
      return;
    }
    Withdrawal waiting = new Withdrawal(directory, settings.segmentBytes(), () -> {});
    withdrawal = Optional.of(waiting);
    waiting.whenRestartIsDue(() -> restartDue.complete(null));
    waiting.afterFailure(cause);
    waitsFor = waiting.reason();
    failed = true;
  }

  /** Finds a rollback before the log can vote or be overwritten, if the peers respond. */
  private Optional<Damage> askPeers(Set<NodeId> members, History history, SyncMark end) {
    List<Peer> asked =
        topology.others().stream().filter(peer -> members.contains(peer.id())).toList();
    if (asked.isEmpty()) {
      return Optional.empty();
    }
    var survey =
        new Survey(
            members,
            DiskService.askForLogs(asked, settings.tls(), topology.self(), history.last()));
    Optional<Damage> verdict = survey.verdict(history, end.flushed(), end.vote().term());
    if (verdict.isEmpty() && !survey.hasWitness()) {
      peerCommits.heard(survey, survey.dissenters(history));
    }
    return verdict;
  }

  /** Tells the listener of damage that has no evidence folder. To be called before the start. */
  public void whenDamaged(Consumer<Damage> listener) {
    reports = listener;
  }

  /**
   * Calls the listener when this node has left the cluster, and would rejoin it as a new process.
   */
  public void whenRestartIsDue(Runnable listener) {
    restartDue.thenRun(listener);
  }

  /** Tells the listener the restore file, if this run of the node begins its state with one. */
  public void whenRestored(Consumer<Path> listener) {
    restored.thenAccept(listener);
  }

  /** Runs on a thread of its own until this node is a member. */
  private void begin() {
    Founding founding =
        new Founding(topology, settings, disk, directory.mustRejoin(), this::waitFor);
    try {
      if (disk.current().stage() == Stage.NEW) {
        founding.awaitDecision();
        startRaft();
      }
      founding.awaitMembership(() -> raft.local.isMember() && !raft.local.isChanging());
      waitsFor = Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      awaitDisk(e);
    } catch (RuntimeException e) {
      if (!isClosed()) {
        LOG.log(Level.ERROR, "this node cannot take part in the cluster; restart it", e);
        failed = true;
        close();
      }
    }
  }

  /** Lets the other nodes write and read the pages of a disk. To be called before the start. */
  public synchronized void servePages(PageStore pages) {
    services.add(PageService.of(pages));
  }

  /**
   * Returns a monitor that is connected to those of the other members. To be called before the
   * start.
   */
  public synchronized DiskMonitor newDiskMonitor() {
    var monitor = new DiskMonitor(topology.self(), this::members, new SyncService(settings.tls()));
    services.add(SyncService.of(monitor::report));
    return monitor;
  }

  @Override
  public Optional<NodeId> holder() {
    return Optional.ofNullable(raft)
        .map(started -> started.local.division.getInfo().getLeaderId())
        .map(id -> new NodeId(id.toString()));
  }

  @Override
  public void disksCompared(DiskVerdict verdict) {
    RaftNode started = raft;
    if (started != null) {
      started.disksCompared(verdict);
    }
  }

  private synchronized void startRaft() throws IOException {
    if (closed) {
      return;
    }
    guard =
        new StorageGuard(peerCommits, directory, disk::current, settings.segmentBytes(), reports);
    RaftNode made =
        new RaftNode(
            topology,
            settings,
            disk.current().stage() == Stage.FOUNDED && !settings.join(),
            replicated,
            callbacks,
            guard,
            Stream.concat(
                    Stream.of(DiskService.of(disk::current, guard::report)), services.stream())
                .toArray(ServerServiceDefinition[]::new));
    if (diskServer != null) {
      diskServer.close(); // both use the same port
    }
    guard.attach(new GuardedNode(made, topology.self(), settings.tls()));
    if (disk.current().isOfMember()) {
      waitsFor = Optional.empty();
    } else {
      waitFor("this node catches up with the others before it becomes a member");
    }
    made.machine.restored.thenAccept(restored::complete);
    try {
      made.start();
    } catch (RuntimeException e) {
      guard.close();
      throw e;
    }
    guard.start(new WaitLog(LOG)::waitsFor, () -> restartDue.complete(null));
    raft = made;
  }

  /**
   * Sets the reason for which this node takes no part. It is logged once if it lasts, but not while
   * the nodes of a new cluster start.
   */
  private void waitFor(String reason) {
    waitsFor = Optional.of(reason);
    waitLog.waitsFor(waitsFor);
  }

  private <T> CompletableFuture<T> ifStarted(Function<RaftNode, CompletableFuture<T>> call) {
    RaftNode started = raft;
    return started == null
        ? CompletableFuture.failedFuture(
            new ConsensusException.NoQuorum(waitsFor.orElse("this node starts")))
        : call.apply(started);
  }

  @Override
  public CompletableFuture<byte[]> submit(byte[] command) {
    return ifStarted(started -> started.commands.submit(command));
  }

  @Override
  public CompletableFuture<byte[]> submitUrgent(byte[] command) {
    return ifStarted(started -> started.commands.submitUrgent(command));
  }

  @Override
  public CompletableFuture<Void> barrier() {
    return ifStarted(started -> started.barrier.await());
  }

  @Override
  public void announceCommitted() {
    RaftNode started = raft;
    if (started != null) {
      started.announceCommitted();
    }
  }

  @Override
  public OptionalLong leaderMillis() {
    RaftNode started = raft;
    return started == null ? OptionalLong.empty() : started.machine.leaderMillis();
  }

  @Override
  public CompletableFuture<Backup> backup() {
    return ifStarted(RaftNode::backup);
  }

  @Override
  public ConsensusView view() {
    RaftNode started = raft;
    return started == null ? viewBeforeStart() : started.view(guard.waitsFor().or(() -> waitsFor));
  }

  private ConsensusView viewBeforeStart() {
    List<PeerView> others =
        topology.others().stream().map(peer -> new PeerView(peer, -1, -1, -1)).toList();
    return new ConsensusView(!failed, Role.FOLLOWER, 0, Optional.empty(), -1, -1, others, waitsFor);
  }

  @Override
  public ConsensusMetrics metrics() {
    RaftNode started = raft;
    return started == null
        ? new ConsensusMetrics(0, 0, 0, 0, Map.of(), 0, 0, 0, 0, 0)
        : started.metrics();
  }

  @Override
  public List<Peer> members() {
    RaftNode started = raft;
    return started == null ? topology.peers() : started.members();
  }

  @Override
  public CompletableFuture<Boolean> isChanging() {
    RaftNode started = raft;
    return started == null ? CompletableFuture.completedFuture(false) : started.isChanging();
  }

  @Override
  public CompletableFuture<MembershipOutcome> add(Peer node) {
    return ifStarted(started -> started.change(new MemberChange.Add(node)));
  }

  @Override
  public CompletableFuture<MembershipOutcome> remove(NodeId node) {
    return ifStarted(started -> started.change(new MemberChange.Remove(node)));
  }

  @Override
  public CompletableFuture<Boolean> transferLeadership(Optional<NodeId> successor) {
    return ifStarted(started -> started.transferLeadership(successor));
  }

  /** Takes the source of this node's current view of Redis, after each probe. Never blocks. */
  public void redisProbed(Supplier<RedisView> view) {
    Optional.ofNullable(raft).ifPresent(started -> started.redisProbed(view));
  }

  /**
   * Transfers the leadership to another node if this node leads.
   *
   * @param maxWait how long to wait for a majority of the members that runs but does not respond;
   *     the last transfer can take two more seconds
   */
  public void handOver(Duration maxWait) {
    RaftNode started = raft;
    try {
      if (started != null) {
        started.succession.handOver(maxWait);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether the other members whose processes run, however slowly, are a majority. Takes at
   * most a second.
   */
  public boolean isMajorityRunningElsewhere() {
    RaftNode started = raft;
    return started != null && started.succession.isMajorityRunning();
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /** Transfers the leadership and stops. Takes at most 13 seconds, even if the disk hangs. */
  @Override
  public synchronized void close() {
    closed = true;
    beginning.interrupt();
    withdrawal.ifPresent(Withdrawal::close);
    if (raft != null) {
      guard.standDown();
      raft.close();
      guard.close();
    } else if (diskServer != null) {
      diskServer.close();
    }
  }
}
