package selaras.boot;

import java.time.Duration;
import selaras.async.Task;
import selaras.consensus.ConsensusView;
import selaras.history.ClusterChanges;
import selaras.history.ClusterEvent;
import selaras.queue.limit.LimitEvents;
import selaras.web.cluster.Version;

/** Connects and starts the tasks that write the history. */
final class HistoryTasks {

  /** A lull this long shows that Redis answers both probes and heartbeats. */
  private static final Duration ANSWERING = Duration.ofSeconds(2);

  private HistoryTasks() {}

  static void start(Parts parts) {
    // a queue that has begun to rest still needs a sample that shows it empty
    Duration recently =
        parts.queueHistory.interval().plus(parts.settings.sweepInterval).multipliedBy(3);
    parts.queueHistory.start(
        () -> parts.housekeeper.activeWithin(recently), parts.queueAdmin, parts.background);
    note(parts, parts.topology.self() + " has started, version " + Version.TEXT);
    parts.consensus.whenRestored(
        file -> note(parts, parts.topology.self() + " has restored the locks from " + file));
    var changes = new ClusterChanges(parts.topology.self(), text -> note(parts, text));
    var limits = new LimitEvents(text -> note(parts, text), System::nanoTime);
    parts.queueCatalog.usages().reportTo(limits);
    parts.background.repeat(Task.EVENT_JOURNAL, () -> look(parts, changes, limits));
  }

  private static void look(Parts parts, ClusterChanges changes, LimitEvents limits) {
    boolean hasRedis = parts.store.lull().hasLasted(ANSWERING) || parts.store.isReachable();
    ConsensusView raft = parts.consensus.view();
    changes.look(raft, parts.failover.status(), hasRedis);
    limits.forgetOld();
    if (raft.role() == ConsensusView.Role.LEADER) {
      limits.sawCluster(parts.backlogs.ofCluster());
    }
    if (hasRedis) {
      parts.eventJournal.flush();
    }
  }

  static void note(Parts parts, String text) {
    parts.eventJournal.note(ClusterEvent.Kind.CLUSTER, text);
  }
}
