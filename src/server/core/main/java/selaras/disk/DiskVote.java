package selaras.disk;

import static java.util.function.Predicate.not;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import selaras.cluster.NodeId;

/**
 * The rule by which a role leaves a slow disk. A disk is slow if a majority of the members have
 * much faster ones; otherwise writes would wait for a slow disk wherever the role is.
 *
 * <p>A disk's better syncs are compared with the worse syncs of the others. So noise does not
 * count, and neither does a slowdown of all disks that one member reports a little earlier.
 *
 * <p>If the next holder's disk turns slow right after a handover, the load is the likely cause, and
 * the role stays for a growing time. Every node tracks this, since any of them may lead next.
 *
 * <p>Deterministic and thread-safe. Points in time are nanoseconds of one monotonic clock.
 */
public final class DiskVote {
  /** A probe that queues behind one sync of Raft and one of Redis takes three times as long. */
  private static final int STEADY_FACTOR = 4;

  static final long STEADY_MICROS = 15_000;
  private static final long STEADY_PEAK_MICROS = 50_000;

  /** Of a shared stall this long, every member's probe sees more than a third. */
  private static final long STALL_MICROS = 400_000;

  private static final int STALL_FACTOR = 3;

  /** Less than the time that a change takes to get from one outer quartile to the other. */
  private static final long FRESH = Duration.ofMillis(2_500).toNanos();

  /** The holder must be slow for two rounds, so that the others know why the role moves. */
  private static final long NOTICE = Duration.ofMillis(1_500).toNanos();

  private static final long AVOIDED = Duration.ofSeconds(15).toNanos();
  private static final long TRIAL = Duration.ofSeconds(20).toNanos();
  private static final long FIRST_STAY = Duration.ofMinutes(10).toNanos();
  private static final long LONGEST_STAY = Duration.ofHours(6).toNanos();

  private record Report(SyncTimes times, Optional<SyncTimes> peaks, long askedAt) {
    /** Probes and peaks are not comparable, so both use peaks if either cannot probe. */
    SyncTimes against(Report other) {
      return other.times.basis() == SyncTimes.Basis.PEAKS ? peaks.orElse(times) : times;
    }
  }

  private final Map<NodeId, Report> reports = new HashMap<>();
  private final Map<NodeId, Long> slowAt = new HashMap<>();
  private Optional<NodeId> holder = Optional.empty();
  private Optional<NodeId> former = Optional.empty();
  private long heldSince;
  private long leavesAt;
  private boolean isOnTrial;

  private long nextStay = FIRST_STAY;

  public synchronized void heard(
      NodeId member, SyncTimes times, Optional<SyncTimes> peaks, long askedAt) {
    reports.put(member, new Report(times, peaks, askedAt));
  }

  /**
   * To be called about once a second.
   *
   * @param current the member that has the role, if any
   */
  public synchronized DiskVerdict decide(
      Collection<NodeId> members, Optional<NodeId> current, long now) {
    reports.keySet().retainAll(members);
    reports.values().removeIf(it -> now - it.askedAt > FRESH);
    slowAt.keySet().retainAll(members);
    slowAt.values().removeIf(time -> now - time > AVOIDED);
    Map<NodeId, SyncTimes> times = new HashMap<>();
    reports.forEach((member, report) -> times.put(member, report.times));
    List<NodeId> outvoted =
        times.keySet().stream().filter(it -> fasterThan(it).size() > members.size() / 2).toList();
    outvoted.forEach(member -> slowAt.put(member, now));
    current.ifPresent(member -> follow(member, outvoted.contains(member), members.size(), now));
    return new DiskVerdict(
        Map.copyOf(times),
        Set.copyOf(slowAt.keySet()),
        current.filter(it -> outvoted.contains(it) && now - leavesAt >= 0).map(this::handover));
  }

  private void follow(NodeId current, boolean isSlow, int members, long now) {
    if (!holder.equals(Optional.of(current))) {
      former = holder.filter(any -> !isSlow);
      holder = Optional.of(current);
      heldSince = now;
      leavesAt = now + NOTICE;
      isOnTrial = false;
    }
    // the former holder's last report may arrive after the handover
    isOnTrial |=
        now - heldSince <= FRESH && former.filter(it -> wasSlow(it, current, members)).isPresent();
    if (isOnTrial && (isSlow || now - heldSince > TRIAL)) {
      long stay = isSlow ? nextStay : 0;
      leavesAt = now + stay;
      nextStay = Math.clamp(4 * stay, FIRST_STAY, LONGEST_STAY);
      former = Optional.empty();
      isOnTrial = false;
    }
    if (!slowAt.containsKey(current) && leavesAt - now < NOTICE) {
      leavesAt = now + NOTICE;
    }
  }

  /** The successor counts as faster, because its times may show the role's load by now. */
  private boolean wasSlow(NodeId member, NodeId successor, int members) {
    return slowAt.containsKey(member)
        || (reports.containsKey(member)
            && fasterThan(member).stream().filter(not(successor::equals)).count()
                >= Math.max(1, members / 2));
  }

  private DiskVerdict.Handover handover(NodeId from) {
    SyncTimes own = reports.get(from).times;
    return new DiskVerdict.Handover(
        from, fasterThan(from), Math.max(own.median(), own.recurring()) / 1000);
  }

  private Set<NodeId> fasterThan(NodeId member) {
    return reports.keySet().stream()
        .filter(other -> isSlower(reports.get(member), reports.get(other)))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static boolean isSlower(Report member, Report peer) {
    SyncTimes own = member.against(peer);
    SyncTimes other = peer.against(member);
    if (own.basis() != other.basis() || own.basis() == SyncTimes.Basis.INCOMPLETE) {
      return false;
    }
    long least = own.basis() == SyncTimes.Basis.PEAKS ? STEADY_PEAK_MICROS : STEADY_MICROS;
    boolean isSteadilySlower = own.low() >= Math.max(least, STEADY_FACTOR * other.high());
    return stallsMore(own, other) || (isSteadilySlower && !stallsMore(other, own));
  }

  private static boolean stallsMore(SyncTimes own, SyncTimes other) {
    return own.recurring() >= Math.max(STALL_MICROS, STALL_FACTOR * other.longest());
  }
}
