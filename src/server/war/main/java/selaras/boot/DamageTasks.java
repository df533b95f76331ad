package selaras.boot;

import java.nio.file.Path;
import java.util.Optional;
import selaras.async.Task;
import selaras.damage.DamageEvents;
import selaras.damage.Damages;
import selaras.damage.Evidence;
import selaras.failover.Failover;
import selaras.failover.FailoverStatus;
import selaras.lock.TokenJump;
import selaras.page.RollbackHold;
import selaras.store.redis.disk.KeeperLink;

/** Runs the tasks that react to damage. */
final class DamageTasks {
  private DamageTasks() {}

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

  static void start(Parts parts) {
    String node = parts.topology.self().value();
    var events = new DamageEvents(node, parts.damages, text -> HistoryTasks.note(parts, text));
    parts.background.start(Task.DAMAGE_REPORTS, events);
    var hold = new RollbackHold(parts.damages, parts.pages.needed::keepForBackup);
    parts.background.repeat(Task.ROLLBACK_PAGES, hold);
    var jump = new TokenJump(parts.damages, parts.consensus, parts.clock::passedMillis);
    parts.background.repeat(Task.ROLLBACK_TOKENS, jump);
  }
}
