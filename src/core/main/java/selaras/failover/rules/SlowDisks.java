package selaras.failover.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a master hands over because its disk is slow. That helps only if a majority has much
 * faster disks, since each call waits for one. If the slowness comes from the load, it moves with
 * the role, so the pause between two such changes grows.
 */
final class SlowDisks {
  private static final long SLOW_FOR = Duration.ofSeconds(8).toNanos();
  private static final long FAST_FOR = Duration.ofSeconds(4).toNanos();
  private static final int FASTER_BY = 3;

  private final Attempts changes = new Attempts(Duration.ofSeconds(15));

  /** Since when each replica has been much faster than the master. */
  private final Map<String, Long> fastSince = new HashMap<>();

  private long slowSince;

  /** Forgets the measurements, which are of one epoch. */
  void reset(long now) {
    slowSince = now;
    fastSince.clear();
  }

  /** Takes each situation of a serving master, and returns why it is to hand over now. */
  Optional<String> reasonToElect(Situation now) {
    MasterRecord record = now.record();
    ServerState.Disk disk = now.stateOf(record.master()).map(ServerState::disk).orElse(null);
    if (disk == null) {
      return Optional.empty();
    }
    if (!disk.isSlow()) {
      reset(now.now());
      return Optional.empty();
    }
    List<String> fast = fastReplicas(now, disk.syncMillis());
    boolean isDue =
        now.now() - slowSince >= SLOW_FOR
            && fast.size() >= record.majority()
            && fast.stream().anyMatch(now::canFillMajority)
            && now.hasSuccessor()
            && changes.tryNow(now.now());
    String reason = "%s took %d ms to sync its disk";
    return isDue
        ? Optional.of(reason.formatted(record.nameOf(record.master()), disk.syncMillis()))
        : Optional.empty();
  }

  private List<String> fastReplicas(Situation now, long masterMillis) {
    for (String server : now.record().voters().keySet()) {
      if (now.isWorkingReplica(server)
          && now.stateOf(server).orElseThrow().disk().syncMillis() * FASTER_BY <= masterMillis) {
        fastSince.putIfAbsent(server, now.now());
      } else {
        fastSince.remove(server);
      }
    }
    return fastSince.keySet().stream()
        .filter(server -> now.now() - fastSince.get(server) >= FAST_FOR)
        .toList();
  }
}
