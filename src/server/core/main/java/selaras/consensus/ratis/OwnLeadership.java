package selaras.consensus.ratis;

import static selaras.consensus.roles.Handicap.DAMAGED_LOG;
import static selaras.consensus.roles.Handicap.HANGING_DISK;
import static selaras.consensus.roles.Handicap.NO_MAJORITY;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import selaras.cluster.NodeId;
import selaras.consensus.DiskWatch;
import selaras.consensus.ratis.repair.ServerObserver;
import selaras.consensus.ratis.workaround.MajorityCheck;
import selaras.consensus.roles.Handicap;
import selaras.consensus.roles.MachineSnapshot;
import selaras.consensus.roles.RedisView;
import selaras.consensus.roles.RoleRule;
import selaras.consensus.roles.SelfReport;
import selaras.disk.DiskVerdict;

/** Takes this node's {@link MachineSnapshot}, and carries out what the {@link RoleRule} decides. */
final class OwnLeadership {
  private static final System.Logger LOG = System.getLogger(OwnLeadership.class.getName());

  /**
   * A disk that writes nothing for so long hangs. One that works takes less even for a full queue.
   */
  private static final long DISK_PATIENCE = Duration.ofMillis(1_500).toNanos();

  private static final String STUCK =
      "the disk of raft.dir hangs, and this node is not ready until it writes again";

  final Map<NodeId, SelfReport> reports = new ConcurrentHashMap<>();
  volatile DiskVerdict disks = DiskVerdict.NONE;
  volatile Supplier<RedisView> redis = () -> RedisView.NONE;

  private final RaftServer.Division division;
  private final Addresses addresses;
  private final ServerObserver observer;
  private final LeaderCalls calls;
  private final Function<Optional<String>, CompletableFuture<Void>> leave;
  private final RoleRule rule = new RoleRule();
  private final DiskWatch disk = new DiskWatch();
  private CompletableFuture<Void> move = CompletableFuture.completedFuture(null);
  private SelfReport sent;
  private volatile boolean isStuck;

  /**
   * @param leave transfers the leadership to the named node, or only steps down
   */
  OwnLeadership(
      RaftServer.Division division,
      Addresses addresses,
      ServerObserver observer,
      LeaderCalls calls,
      Function<Optional<String>, CompletableFuture<Void>> leave) {
    this.division = division;
    this.addresses = addresses;
    this.observer = observer;
    this.calls = calls;
    this.leave = leave;
    this.sent = new SelfReport(addresses.topology().self(), 0, Set.of(), 0);
  }

  /** Returns why this node cannot serve in any role, if its disk hangs. */
  Optional<String> waitsFor() {
    return isStuck ? Optional.of(STUCK) : Optional.empty();
  }

  /** Returns the fittest follower that responds and is wanted, if this node leads. */
  Optional<String> successor(Optional<NodeId> wanted) {
    return RoleRule.ranked(snapshot(Set.of()).contenders())
        .map(RoleRule.Contender::name)
        .filter(name -> wanted.isEmpty() || wanted.get().value().equals(name))
        .findFirst();
  }

  /** Returns whether another review should follow soon. Calls must not overlap. */
  boolean review() {
    RaftLog log = division.getRaftLog();
    if (!log.isOpened()) {
      return false; // the node stops
    }
    long written = log.getFlushIndex();
    long last = log.getNextIndex() - 1;
    long stalled = disk.stalledFor(written, last, System.nanoTime());
    setStuck(stalled >= 2 * DISK_PATIENCE);
    boolean leads = division.getInfo().isLeader();
    MachineSnapshot now =
        snapshot(
            Handicap.those(
                Map.of(
                    NO_MAJORITY,
                    leads && MajorityCheck.isLost(division),
                    HANGING_DISK,
                    stalled >= DISK_PATIENCE,
                    DAMAGED_LOG,
                    observer.awaitsRepair())));
    if (now.report().isDueAfter(sent)) {
      sent = now.report();
      calls.tellOthers(sent.text());
    }
    if (move.isDone()) {
      rule.decide(now.ownHandicaps(), now.contenders(), now.now()).ifPresent(this::begin);
    }
    return !sent.isBlank() || (leads && written < last);
  }

  private MachineSnapshot snapshot(Set<Handicap> found) {
    return new MachineSnapshot(
        addresses.topology().self(),
        found,
        RatisView.respondingFollowers(addresses, division),
        disks,
        redis.get(),
        Map.copyOf(reports),
        System.nanoTime());
  }

  private void begin(RoleRule.Move next) {
    String action = next.successor().map("hands over leadership to "::concat).orElse("steps down");
    LOG.log(Level.WARNING, "this node {0}, because {1}", action, next.cause().phrase);
    move = leave.apply(next.successor());
  }

  private void setStuck(boolean stuck) {
    if (isStuck != stuck) {
      isStuck = stuck;
      LOG.log(
          stuck ? Level.WARNING : Level.INFO, stuck ? STUCK : "the disk of raft.dir writes again");
    }
  }
}
