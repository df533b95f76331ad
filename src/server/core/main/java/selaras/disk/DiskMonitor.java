package selaras.disk;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import selaras.async.Background;
import selaras.async.Task;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;

/**
 * Collects the sync times of all members once a second, and tells each role the verdict.
 *
 * <p>The disks are probed rarely while no member has work or has seen a slow sync. All members
 * speed up together, since only equal samples are comparable. Thread-safe.
 */
public final class DiskMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(DiskMonitor.class.getName());

  private static final String PEAKS = "-PEAKS ";

  /** A line in a report. */
  private static final String AT_REST = "AT-REST\n";

  private static final long ALERT_NANOS = Duration.ofSeconds(3).toNanos();

  /** A role whose holder's disk delays every write. Neither method may block. */
  public interface Role {
    Optional<NodeId> holder();

    void disksCompared(DiskVerdict verdict);
  }

  /** The way to the other members. */
  public interface Exchange {
    /**
     * Asks them for their {@linkplain DiskMonitor#report reports}, without waiting. Some may never
     * respond.
     */
    void ask(List<Peer> others, BiConsumer<NodeId, String> reports);

    void close();
  }

  private record Watched(SyncProbe probe, Role role, DiskVote vote) {}

  private final Background background = Background.serial();
  private final Map<DiskUse, Watched> disks = new ConcurrentHashMap<>();
  private final Map<DiskUse, DiskVerdict> verdicts = new ConcurrentHashMap<>();
  private final NodeId self;
  private final Supplier<List<Peer>> members;
  private final Exchange exchange;
  private volatile boolean hasPeers;
  private long workedAt = System.nanoTime();
  private volatile long alertedAt = workedAt;
  private LongSupplier work = System::nanoTime;
  private long seenWork;

  public DiskMonitor(NodeId self, Supplier<List<Peer>> members, Exchange exchange) {
    this.self = self;
    this.members = members;
    this.exchange = exchange;
  }

  /** To be called before the start. */
  public void watch(DiskUse use, SyncProbe probe, Role role) {
    disks.put(use, new Watched(probe, role, new DiskVote()));
  }

  /** Lets the probes rest while this count stands still. To be called before the start. */
  public void restWithout(LongSupplier workCount) {
    work = workCount;
  }

  public void start() {
    disks.values().forEach(disk -> disk.probe.start(this::isAlert));
    background.repeat(
        Task.DISK_PEAKS, () -> disks.values().forEach(disk -> disk.probe.samplePeak()));
    background.repeat(
        Task.DISK_COMPARISON, SyncWindow.PAUSE, Task.DISK_COMPARISON.pause(), this::compare);
  }

  /** Without peers, the times are only displayed. */
  private boolean isAlert() {
    return hasPeers && (System.nanoTime() - alertedAt < ALERT_NANOS || !isAtRest());
  }

  private synchronized boolean isAtRest() {
    long count = work.getAsLong();
    if (count != seenWork) {
      seenWork = count;
      workedAt = System.nanoTime();
    }
    return System.nanoTime() - workedAt >= ALERT_NANOS
        && disks.values().stream().noneMatch(it -> it.probe.isSuspect());
  }

  public DiskVerdict verdict(DiskUse use) {
    return verdicts.getOrDefault(use, DiskVerdict.NONE);
  }

  /** Returns this node's sync times, with one line for each disk and one for its peaks. */
  public String report() {
    var text = new StringBuilder(isAtRest() ? AT_REST : "");
    disks.forEach((use, disk) -> {
      disk.probe.times().ifPresent(it -> text.append(use + " " + it.text() + "\n"));
      disk.probe.peaks().ifPresent(it -> text.append(use + PEAKS + it.text() + "\n"));
    });
    return text.toString();
  }

  private void heard(NodeId member, String report, long askedAt) {
    if (!report.contains(AT_REST)) {
      alertedAt = System.nanoTime();
    }
    disks.forEach((use, disk) ->
        find(report, use + " ")
            .ifPresent(
                times -> disk.vote.heard(member, times, find(report, use + PEAKS), askedAt)));
  }

  private static Optional<SyncTimes> find(String report, String label) {
    return report
        .lines()
        .filter(line -> line.startsWith(label))
        .findFirst()
        .flatMap(line -> SyncTimes.parse(line.substring(label.length())));
  }

  private void compare() {
    long now = System.nanoTime();
    List<Peer> all = members.get();
    List<NodeId> ids = all.stream().map(Peer::id).toList();
    hasPeers = all.size() > 1;
    heard(self, report(), now);
    disks.forEach((use, disk) -> {
      DiskVerdict next = disk.vote.decide(ids, disk.role.holder(), System.nanoTime());
      logChange(use, next.slow().contains(self));
      verdicts.put(use, next);
      disk.role.disksCompared(next);
    });
    exchange.ask(
        all.stream().filter(it -> !it.id().equals(self)).toList(),
        (member, report) -> heard(member, report, now));
  }

  private void logChange(DiskUse use, boolean isSlow) {
    if (isSlow != verdict(use).slow().contains(self)) {
      LOG.log(
          isSlow ? Level.WARNING : Level.INFO,
          "the {0} disk of this machine is {1} slower than those of the others",
          use.label(),
          isSlow ? "much" : "no longer");
    }
  }

  @Override
  public void close() {
    background.close();
    disks.values().forEach(disk -> disk.probe.close());
    exchange.close();
  }
}
