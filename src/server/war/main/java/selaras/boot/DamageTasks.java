package selaras.boot;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import selaras.async.RepeatedTask;
import selaras.damage.DamageEvents;
import selaras.damage.Damages;
import selaras.damage.Evidence;
import selaras.failover.Failover;
import selaras.failover.FailoverStatus;
import selaras.lock.TokenJump;
import selaras.page.RollbackHold;
import selaras.store.redis.disk.KeeperLink;

/** Runs the tasks that react to damage. Polling has its own thread, since a disk may hang. */
final class DamageTasks implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ScheduledExecutorService timer = RepeatedTask.timer("damage-reports");

  /** The service names Redis's directory, so damage is reported even if Redis cannot start. */
  static KeeperLink keeperLink(Damages damages, Path raftDir, Failover failover) {
    Optional.ofNullable(System.getenv("SELARAS_REDIS_DIR"))
        .ifPresent(it -> damages.watch(new Evidence(Path.of(it, Evidence.FOLDER))));
    return new KeeperLink(
        damages,
        raftDir,
        () ->
            failover
                .status()
                .filter(it -> it.state() == FailoverStatus.State.SERVING)
                .map(it -> it.servers().size())
                .orElse(0));
  }

  void start(Parts parts) {
    String node = parts.topology.self().value();
    var events = new DamageEvents(node, parts.damages, text -> HistoryTasks.note(parts, text));
    RepeatedTask.every(Duration.ZERO, INTERVAL, "reading the damage reports", events, timer);
    var hold = new RollbackHold(parts.damages, parts.pages.needed::keepForBackup);
    RepeatedTask.every(INTERVAL, "keeping the pages of rolled-back data", hold, parts.queueTimer);
    var jump = new TokenJump(parts.damages, parts.consensus, parts.clock::passedMillis);
    RepeatedTask.every(INTERVAL, "skipping rolled-back fencing tokens", jump, parts.queueTimer);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
