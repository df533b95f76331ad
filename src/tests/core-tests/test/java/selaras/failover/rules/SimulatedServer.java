package selaras.failover.rules;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import selaras.failover.Position;
import selaras.failover.rules.ServerState.Persistence;

/** A model of Redis with an append-only file: its data, its disk and its replication. */
final class SimulatedServer {
  /**
   * A version of the data.
   *
   * @param writes the numbers of all writes that have led to it
   * @param recovered the epoch that the latest recovery before it has begun, or 0
   */
  record Data(Position position, BitSet writes, long recovered, EpochHistory history) {
    static final Data EMPTY = new Data(Position.NONE, new BitSet(), 0, EpochHistory.UNKNOWN);

    boolean includes(BitSet others) {
      BitSet missing = (BitSet) others.clone();
      missing.andNot(writes);
      return missing.isEmpty();
    }
  }

  /** The connection of a replica to the server that it follows. */
  static final class Link {
    final SimulatedServer source;
    final SimulatedServer replica;
    final Queue<Data> stream = new ArrayDeque<>();
    boolean isCopying;
    Data confirmed = Data.EMPTY;

    Link(SimulatedServer source, SimulatedServer replica) {
      this.source = source;
      this.replica = replica;
    }
  }

  /** What can be wrong with a server that runs. */
  enum Ailment {
    WRONG_SETTING,
    SLOW_DISK,
    /** It answers and copies late. */
    SLUGGISH,
    /** It has too little memory to fork. */
    CANNOT_SEND_COPIES,
    /** It can be sealed, but every other step fails. */
    REFUSES_ROLES
  }

  /** The versions, each of which reads the copies of those before it and of no others. */
  static final List<ServerVersion> VERSIONS =
      List.of(
          Situations.OLD, new ServerVersion(ServerVersion.Product.REDIS, 7, 2, 4), Situations.NEW);

  private static final int UNCHECKED_WRITES = 12;

  final String address;
  final Predicate<Ailment> has;
  final List<Link> replicas = new ArrayList<>();
  final List<Data> earlierDisks = new ArrayList<>();
  final SimulatedWindow window = new SimulatedWindow(this);
  boolean isUp = true;
  long clockAheadMillis;
  boolean isMaster;
  int run;
  Data memory = Data.EMPTY;
  Data disk = Data.EMPTY;
  boolean hasAppendOnlyFile = true;
  ServerVersion version = Situations.OLD;

  /** Whether a copy has failed, after which no append-only file is begun. */
  boolean hasStoppedDisk;

  /** Whether it keeps its memory until it has read a copy. */
  boolean keepsData;

  /** The server that it follows; null if it is sealed or the master. */
  SimulatedServer followed;

  Link link;
  int links;

  /** Rises when the connections of clients that wait for replicas are closed. */
  int demotions;

  /** The number of the open hold; all earlier ones are closed. */
  int hold;

  /** The number of the first hold of this run. */
  int firstHold;

  /** The recovery for which it is guarded, or 0. */
  long guard;

  /** Whether its disk has no room for a second copy of the data. */
  boolean isHalfFull;

  boolean hasFailedRewrite;

  /** The data that a leader has saved to a file. */
  final List<Data> saved = new ArrayList<>();

  /** The data that a copy from after a recovery has replaced. */
  final List<Data> givenUp = new ArrayList<>();

  /** What the check of its files finds at the next start. A doubt lasts until they are written. */
  Trust verdict = Trust.VERIFIED;

  Trust trust = Trust.VERIFIED;

  /** Whether its disk has lost or changed data, and has not been repaired yet. */
  boolean isSick;

  /** Whether it also gives copies to servers without a guard. */
  boolean isGuardRelaxed;

  /** The latest versions of its disk since its last full copy, oldest first. */
  final Queue<Data> tail = new ArrayDeque<>();

  /** Whether its file has writes that a power cut would lose. */
  boolean isUnsynced;

  private boolean canContinueStream;

  SimulatedServer(String address, Predicate<Ailment> has) {
    this.has = has;
    this.address = address;
  }

  void write(int number, Position position) {
    advance(number, position, Position.NONE);
  }

  void advance(int number, Position position, Position confirmed) {
    EpochHistory known = memory.history();
    boolean isNews = confirmed.epoch() == position.epoch() && known.confirmed().isBefore(confirmed);
    write(number, position, 0, isNews ? new EpochHistory(known.epochs(), confirmed) : known);
  }

  void beginEpoch(int number, Step.Promote step) {
    List<EpochHistory.Epoch> epochs = new ArrayList<>(memory.history().epochs());
    String formerRun = epochs.isEmpty() ? "" : epochs.removeLast().run();
    epochs.add(
        new EpochHistory.Epoch(memory.position().epoch(), formerRun, memory.position().counter()));
    epochs.add(
        new EpochHistory.Epoch(step.reign().epoch(), step.reign().run(), EpochHistory.Epoch.OPEN));
    write(
        number,
        new Position(step.reign().epoch(), 0),
        step.recoveredEpoch(),
        new EpochHistory(epochs, memory.history().confirmed()));
    syncIfAllowed();
  }

  private void write(int number, Position position, long recovered, EpochHistory history) {
    BitSet writes = (BitSet) memory.writes().clone();
    writes.set(number);
    apply(new Data(position, writes, Math.max(recovered, memory.recovered()), history));
  }

  private void apply(Data data) {
    memory = data;
    canContinueStream = true;
    trust = Trust.IN_MEMORY;
    isUnsynced = hasAppendOnlyFile;
    if (!isMaster) { // a master's pass has further commands
      syncIfAllowed();
    }
    replicas.stream().filter(it -> !it.isCopying).forEach(it -> it.stream.add(data));
  }

  void syncIfAllowed() {
    if (isUnsynced && hasAppendOnlyFile && window.allowsSync()) {
      store(memory);
    }
  }

  private void store(Data data) {
    isUnsynced = false;
    disk = data;
    verdict = Trust.VERIFIED;
    isSick = false;
    tail.add(data);
    if (tail.size() > UNCHECKED_WRITES) {
      tail.remove();
    }
  }

  void follow(SimulatedServer master) {
    unlink();
    isMaster = false;
    followed = master;
    demotions++;
  }

  void promote() {
    window.dismissOpener();
    if (!isMaster) {
      follow(null);
      dropReplicas();
      isMaster = true;
      hasStoppedDisk = false;
    }
  }

  void unlink() {
    if (link != null) {
      link.source.replicas.remove(link);
      link = null;
    }
  }

  private void dropReplicas() {
    List.copyOf(replicas).forEach(it -> it.replica.unlink());
  }

  /** Takes one step as a replica. A replica that has a link can itself be followed. */
  void replicate(boolean backlogIsTooShort) {
    if (link == null) {
      if (followed.isUp
          && (followed.guard == guard || (guard == 0 && followed.isGuardRelaxed))
          && (followed.isMaster || (followed.link != null && !followed.link.isCopying))) {
        connect(backlogIsTooShort);
      }
    } else if (link.isCopying
        && (link.source.has.test(Ailment.CANNOT_SEND_COPIES) || lacksRoom())) {
      unlink();
    } else if (link.isCopying && !canRead(link.source)) {
      failCopy();
    } else if (link.isCopying) {
      if (memory != Data.EMPTY && memory.position().epoch() < link.source.memory.recovered()) {
        givenUp.add(memory);
      }
      dropReplicas();
      hasStoppedDisk = false;
      link.isCopying = false;
      hasAppendOnlyFile = false;
      apply(link.source.memory);
      link.confirmed = memory;
    } else if (!link.stream.isEmpty()) {
      apply(link.stream.remove());
      link.confirmed = memory;
    }
  }

  private boolean lacksRoom() {
    return isHalfFull && disk != Data.EMPTY;
  }

  void rewrite() {
    hasFailedRewrite = lacksRoom();
  }

  void empty() {
    dropReplicas();
    memory = Data.EMPTY;
    hasAppendOnlyFile = false;
    hasFailedRewrite = false;
    canContinueStream = false;
  }

  boolean canRead(SimulatedServer source) {
    return VERSIONS.indexOf(version) >= VERSIONS.indexOf(source.version);
  }

  void failCopy() {
    unlink();
    hasAppendOnlyFile = false;
    hasStoppedDisk = true;
    if (!keepsData) {
      dropReplicas();
      memory = Data.EMPTY;
      canContinueStream = false;
    }
  }

  void upgrade(ServerVersion newer) {
    crash();
    version = newer;
  }

  private void connect(boolean backlogIsTooShort) {
    link = new Link(followed, this);
    link.isCopying =
        backlogIsTooShort || !canContinueStream || !followed.memory.includes(memory.writes());
    if (!link.isCopying) {
      link.stream.add(followed.memory);
    }
    followed.replicas.add(link);
    followed.links++;
  }

  void finishRewrite() {
    hasAppendOnlyFile = true;
    tail.clear();
    store(memory);
  }

  void crash() {
    boolean wasMaster = isMaster;
    follow(null);
    dropReplicas();
    isMaster = wasMaster;
    isUp = false;
    isUnsynced = false;
    window.crash();
    firstHold = ++hold + 1;
  }

  void start(boolean mayBeMaster) {
    isUp = true;
    isMaster &= mayBeMaster;
    run++;
    hasStoppedDisk = false;
    keepsData = false;
    links = 0;
    guard = 0;
    hasFailedRewrite = false;
    memory = disk;
    trust = verdict;
    hasAppendOnlyFile = true;
    canContinueStream = false;
  }

  ServerState state(Position shown, boolean seemsOnDisk) {
    boolean isWrong = has.test(Ailment.WRONG_SETTING);
    Persistence persistence =
        (hasAppendOnlyFile && !isWrong) || seemsOnDisk
            ? Persistence.CURRENT
            : hasStoppedDisk ? Persistence.STOPPED : Persistence.BEHIND;
    return new ServerState(
        address + "/" + run,
        version,
        "",
        shown,
        memory == Data.EMPTY ? 0 : 1,
        new ServerState.Disk(persistence, 0, hasFailedRewrite),
        Optional.of("its setting is wrong").filter(any -> isWrong),
        role(),
        new ServerState.Recovery(memory.recovered(), guard),
        new ServerState.Origin(trust, true, memory.history()));
  }

  private ServerState.Replication role() {
    if (isMaster) {
      return new ServerState.Master(
          links,
          replicas.stream().map(it -> it.replica.address).toList(),
          replicas.stream().filter(it -> it.isCopying).map(it -> it.replica.address).toList());
    }
    if (followed == null) {
      return new ServerState.Sealed();
    }
    return new ServerState.Replica(
        followed.address,
        link == null
            ? ServerState.Link.DOWN
            : link.isCopying ? ServerState.Link.COPYING : ServerState.Link.UP);
  }
}
