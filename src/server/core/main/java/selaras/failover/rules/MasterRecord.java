package selaras.failover.rules;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import selaras.cluster.NodeId;
import selaras.failover.Position;
import selaras.store.ElectedMaster;

/**
 * What the log says about the Redis servers. A server is known by its address, {@code host:port}.
 *
 * @param revision the number of times that the record has been written
 * @param servers the server of each node that has named one
 * @param voters each voter with its floor; empty until the first epoch serves
 * @param recovery while recovering, the position from which the operator has agreed to go on;
 *     afterwards, the first position of the epoch that the recovery has begun
 * @param reason why the latest election began
 */
public record MasterRecord(
    long revision,
    SortedMap<NodeId, String> servers,
    SortedMap<String, Position> voters,
    Phase phase,
    Reign reign,
    Position recovery,
    String reason)
    implements ElectedMaster.EpochRecord {

  /** The end of the stored reason for an election that a stopping node has begun. */
  private static final String STOPS = " stops";

  /** The record of a log to which no node has written one. */
  public static final MasterRecord EMPTY =
      new MasterRecord(
          0,
          new TreeMap<>(),
          new TreeMap<>(),
          Phase.ELECTING,
          new Reign(0, "", "", ""),
          Position.NONE,
          "the cluster had no master yet");

  /** The order of the constants is a part of the stored format. */
  public enum Phase {
    ELECTING,
    /** An election in which an operator has allowed a loss. */
    RECOVERING,
    CHOSEN,
    SERVING
  }

  /**
   * The latest epoch. During an election, it is the one that has ended.
   *
   * @param master the address of its master; empty in the epoch 0
   * @param run the run of that server; after a restart it is not the master any more
   * @param lineage identifies the data of this cluster; it is the run of their first master
   */
  public record Reign(long epoch, String master, String run, String lineage) {}

  public MasterRecord {
    servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
    voters = Collections.unmodifiableSortedMap(new TreeMap<>(voters));
  }

  @Override
  public long epoch() {
    return reign.epoch();
  }

  @Override
  public String master() {
    return reign.master();
  }

  @Override
  public boolean isServing() {
    return phase == Phase.SERVING;
  }

  boolean isElecting() {
    return phase == Phase.ELECTING || phase == Phase.RECOVERING;
  }

  /** Returns whether no epoch has served yet, so that any server may have the newest data. */
  boolean isFounding() {
    return voters.isEmpty();
  }

  /** Returns whether the latest epoch has served, which gives its voters floors in it. */
  boolean hasEpochServed() {
    return voters.values().stream().anyMatch(floor -> floor.epoch() == epoch());
  }

  /** Returns whether both records are in the same phase of the same epoch. */
  public boolean isInStepWith(MasterRecord other) {
    return phase == other.phase && epoch() == other.epoch();
  }

  @Override
  public int majority() {
    return voters.size() / 2 + 1;
  }

  public Optional<NodeId> nodeOf(String server) {
    return servers.entrySet().stream()
        .filter(entry -> entry.getValue().equals(server))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns a name for a server that shows no address, so that anybody may see it. */
  public String nameOf(String server) {
    return "the Redis of " + nodeOf(server).map(NodeId::value).orElse("a former member");
  }

  /** Returns the reason for an election that this fault of the master causes. */
  String failureOfMaster(String fault) {
    return nameOf(master()) + " has failed: " + fault;
  }

  /** Returns the floor of a server, which only a voter has. */
  public Position floorOf(String server) {
    return voters.getOrDefault(server, Position.NONE);
  }

  public MasterRecord withServer(NodeId node, String address) {
    var all = new TreeMap<>(servers);
    all.put(node, address);
    return new MasterRecord(revision + 1, all, voters, phase, reign, recovery, reason);
  }

  MasterRecord withoutServer(NodeId node) {
    var all = new TreeMap<>(servers);
    all.remove(node);
    return new MasterRecord(revision + 1, all, voters, phase, reign, recovery, reason);
  }

  /** Ends the epoch, and begins an election. */
  public MasterRecord electing(String why) {
    return new MasterRecord(revision + 1, servers, voters, Phase.ELECTING, reign, recovery, why);
  }

  /** Ends the epoch, because the master's node is about to stop. */
  public MasterRecord handingOver(NodeId stopping) {
    return electing(stopping + STOPS);
  }

  public boolean isHandingOver() {
    return !isServing() && reason.endsWith(STOPS);
  }

  /** Ends the epoch, and begins an election that needs only one server with this position. */
  public MasterRecord recovering(Position from) {
    String why = "an operator has recovered the cluster from the servers that were left";
    return new MasterRecord(revision + 1, servers, voters, Phase.RECOVERING, reign, from, why);
  }

  MasterRecord chosen(Reign next, SortedMap<String, Position> nextVoters) {
    Position since = phase == Phase.RECOVERING ? new Position(next.epoch(), 0) : recovery;
    return new MasterRecord(revision + 1, servers, nextVoters, Phase.CHOSEN, next, since, reason);
  }

  MasterRecord serving(SortedMap<String, Position> nextVoters) {
    return new MasterRecord(
        revision + 1, servers, nextVoters, Phase.SERVING, reign, recovery, reason);
  }
}
