package selaras.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** Three monitors in real time, which needs ten seconds of samples. */
@Tag("faults")
final class DiskMonitorIT {
  private static final Topology NODES =
      Topology.parse("a", "a=127.0.0.1:1:2,b=127.0.0.1:3:4,c=127.0.0.1:5:6");
  private static final NodeId HOLDER = NODES.self();

  private final Map<NodeId, DiskMonitor> monitors = new HashMap<>();
  private final Set<DiskUse> moved = ConcurrentHashMap.newKeySet();

  /** One peer cannot probe its Redis disk, so the majority needs both kinds of comparison. */
  @Test
  void slowRedisDisk_besideAFastRaftDisk_movesOnlyTheMaster() {
    for (Peer node : NODES.peers()) {
      var monitor = new DiskMonitor(node.id(), NODES::peers, new Direct());
      monitor.watch(DiskUse.RAFT, taking(2), new Held(DiskUse.RAFT, moved));
      monitor.watch(
          DiskUse.REDIS,
          node.id().value().equals("c")
              ? new SyncProbe(OptionalLong::empty, () -> Optional.of(Duration.ZERO))
              : taking(node.id().equals(HOLDER) ? 200 : 2),
          new Held(DiskUse.REDIS, moved));
      monitor.restWithout(() -> 0);
      monitors.put(node.id(), monitor);
    }
    monitors.values().forEach(DiskMonitor::start);
    try {
      Eventually.holds(
          "all know the slow disk, and a role moves",
          Duration.ofMinutes(2),
          () ->
              !moved.isEmpty()
                  && monitors.values().stream()
                      .allMatch(it -> it.verdict(DiskUse.REDIS).slow().equals(Set.of(HOLDER))));
      assertThat(moved).containsExactly(DiskUse.REDIS);
    } finally {
      monitors.values().forEach(DiskMonitor::close);
    }
  }

  private static SyncProbe taking(int millis) {
    return new SyncProbe(
        () -> {
          Pause.millis(millis);
          return OptionalLong.of(Duration.ofMillis(millis).toNanos());
        },
        () -> Optional.of(Duration.ofMillis(millis)));
  }

  private record Held(DiskUse use, Set<DiskUse> moved) implements DiskMonitor.Role {
    @Override
    public Optional<NodeId> holder() {
      return Optional.of(HOLDER);
    }

    @Override
    public void disksCompared(DiskVerdict verdict) {
      verdict.handover().ifPresent(any -> moved.add(use));
    }
  }

  private final class Direct implements DiskMonitor.Exchange {
    @Override
    public void ask(List<Peer> others, BiConsumer<NodeId, String> reports) {
      others.forEach(it -> reports.accept(it.id(), monitors.get(it.id()).report()));
    }

    @Override
    public void close() {}
  }
}
