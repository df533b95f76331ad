package selaras.failover.rules;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import selaras.async.Attempts;
import selaras.consensus.roles.Handicap;
import selaras.consensus.roles.RoleRule;

/** Finds what is wrong with a master that answers, and whether another one would do better. */
final class MasterReview {
  /** So many links for each server, without a majority that works, show that the copies fail. */
  private static final int FRUITLESS_LINKS = 3;

  private final Progress progress;
  private final long silence;
  private final RoleRule rule = new RoleRule();
  private final Attempts changesForVersion = new Attempts(Duration.ofSeconds(4));
  private long phaseSince;

  /** The links that the master had when a majority last worked, or when it was first seen. */
  private Optional<Long> linksBefore = Optional.empty();

  private long lackingSince;

  MasterReview(Progress progress, long silence) {
    this.progress = progress;
    this.silence = silence;
  }

  void beginPhase(long now) {
    phaseSince = now;
    linksBefore = Optional.empty();
  }

  void update(Situation now) {
    if (linksBefore.isEmpty() || (now.hasWorkingMajority() && now.linksOfMaster().isPresent())) {
      linksBefore = now.linksOfMaster();
      lackingSince = now.now();
    }
  }

  /** Returns why the master cannot serve, as a phrase. */
  Optional<String> fault(Situation now) {
    if (isCutOff(now)) {
      return Optional.of("its replicas get nothing");
    }
    if (!now.hasWorkingMajority() && isTooNew(now)) {
      return Optional.of("the others cannot read its copy");
    }
    if (fillsNobody(now) && now.successor().isPresent()) {
      return Optional.of("its copies fill nobody");
    }
    return now.record().isServing() || now.now() - phaseSince <= silence
        ? Optional.empty()
        : faultOfChosen(now);
  }

  private static Optional<String> faultOfChosen(Situation now) {
    ServerState state = now.stateOf(now.record().master()).orElse(null);
    if (state == null) {
      return Optional.empty();
    }
    if (!now.hasMasterWrittenEpoch()) {
      return now.successor().map(any -> "it does not take over");
    }
    return now.likelyWinner()
        .flatMap(now::stateOf)
        .filter(other -> other.isOnDisk() && !state.isOnDisk())
        .map(any -> "its data are not on disk");
  }

  /** Returns whether the master reaches no majority, while those that follow it are one. */
  private boolean isCutOff(Situation now) {
    MasterRecord record = now.record();
    List<String> others =
        record.voters().keySet().stream()
            .filter(it -> now.stateOf(it).filter(own -> own.follows(record.master())).isPresent())
            .toList();
    long reached = others.stream().filter(server -> !progress.isCutOff(server, silence)).count();
    return reached + 1 < record.majority() && others.size() >= record.majority();
  }

  /** Returns whether the replicas connect again and again, and still no majority works. */
  boolean fillsNobody(Situation now) {
    long added =
        linksBefore.flatMap(before -> now.linksOfMaster().map(all -> all - before)).orElse(0L);
    return added >= (long) FRUITLESS_LINKS * now.servers().size()
        && now.now() - lackingSince > silence
        && !hasLinkedMajority(now);
  }

  /** Such replicas have their copies, and only need time to write them to their disks. */
  private static boolean hasLinkedMajority(Situation now) {
    MasterRecord record = now.record();
    long linked =
        record.voters().keySet().stream()
            .flatMap(server -> now.stateOf(server).stream())
            .filter(state -> state.follows(record.master()) && state.hasLink(ServerState.Link.UP))
            .count();
    return !record.isFounding() && linked + 1 >= record.majority();
  }

  /** Returns whether a server has failed to copy the master, and more could copy another one. */
  private static boolean isTooNew(Situation now) {
    return now.servers().stream().anyMatch(now::cannotCopyMaster)
        && now.successor()
            .filter(it -> now.readersOf(it).size() > now.readersOf(now.record().master()).size())
            .isPresent();
  }

  /** The master votes too, and its working replicas catch up before they are sealed. */
  private static boolean hasOlderReplicaForAll(Situation now) {
    MasterRecord record = now.record();
    return now.servers().stream().anyMatch(now::cannotCopyMaster)
        && now.likelyWinner().isPresent()
        && now.memberServers().stream()
            .filter(server -> record.voters().containsKey(server) && now.isWorkingReplica(server))
            .filter(server -> !now.hasSlowDisk(server) || !now.canFillMajority(record.master()))
            .anyMatch(it -> now.readersOf(it).size() > now.readersOf(record.master()).size());
  }

  /** Takes each situation of a serving master, and returns why it is to hand over now. */
  Optional<String> reasonToHandOver(Situation now) {
    String name = now.record().nameOf(now.record().master());
    if (hasOlderReplicaForAll(now) && changesForVersion.tryNow(now.now())) {
      return Optional.of(name + " has a version that not all servers can copy");
    }
    return rule.decide(now.handicapsOf(now.record().master()), contenders(now), now.now())
        .map(move ->
            move.cause() == Handicap.WRONG_CLOCK
                ? name + " has a wrong clock"
                : "%s took %d ms to sync its disk"
                    .formatted(name, now.disks().handover().orElseThrow().millis()));
  }

  private static List<RoleRule.Contender> contenders(Situation now) {
    return now.record().voters().keySet().stream()
        .map(it -> new RoleRule.Contender(it, now.handicapsOf(it), relievedBy(now, it)))
        .toList();
  }

  /** A working replica that is behind catches up before it is sealed. */
  private static Set<Handicap> relievedBy(Situation now, String server) {
    boolean forClock =
        now.hasWrongClock(now.record().master())
            && now.likelyWinner()
                .filter(it -> it.equals(server) || now.isWorkingReplica(server))
                .isPresent();
    List<String> faster = fasterReplicas(now);
    boolean forDisk =
        faster.contains(server)
            && faster.size() >= now.record().majority()
            && now.canFillMajority(server)
            && now.hasSuccessor();
    return Handicap.those(Map.of(Handicap.WRONG_CLOCK, forClock, Handicap.SLOW_DISK, forDisk));
  }

  /** Returns the voters that could confirm writes sooner than a slow master. */
  private static List<String> fasterReplicas(Situation now) {
    MasterRecord record = now.record();
    return now.disks().handover().stream()
        .filter(it -> record.master().equals(record.servers().get(it.from())))
        .flatMap(it -> it.faster().stream())
        .map(node -> record.servers().getOrDefault(node, ""))
        .filter(server -> record.voters().containsKey(server) && now.isWorkingReplica(server))
        .toList();
  }
}
