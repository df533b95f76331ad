package selaras.consensus.ratis;

import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import selaras.async.ElasticExecutor;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.ConsensusView;
import selaras.consensus.GroupCommit;
import selaras.consensus.Replicated;
import selaras.consensus.ratis.repair.ServerObserver;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.Links;

/**
 * Raft servers in one process, numbered from 1. They count commands, and take a snapshot after
 * every few of them.
 */
public final class RaftServers implements AutoCloseable {
  static final int SNAPSHOT_ENTRIES = 40;
  static final Duration STAGING = Duration.ofMillis(6_500);
  static final Duration BOUND = Duration.ofSeconds(30);

  private final Path dir;
  private final int base;
  private final int most;
  private final ConcurrentSkipListMap<Integer, Running> running = new ConcurrentSkipListMap<>();
  Optional<RatisTls> tls = Optional.empty();
  Optional<Path> restoreFile = Optional.empty();

  /** The silence after which a leader is replaced. A follower counts as lost after twice that. */
  Duration silence = Duration.ofSeconds(1);

  /** The time after which the addition of a silent server is aborted. */
  Duration staging = STAGING;

  /** The size of a server's state in a snapshot, in bytes, besides the count. */
  int stateBytes;

  /** The links between the first three servers, if the test uses them. */
  Optional<Links> links = Optional.empty();

  /**
   * @param most the maximum number of servers
   */
  RaftServers(Path dir, int most) {
    this.dir = dir;
    this.base = Ports.free(2 * most);
    this.most = most;
  }

  /** Lets all servers that are started from now on communicate through links. */
  Links putLinks() {
    links = Optional.of(new Links(base, base + most));
    return links.get();
  }

  /** Starts these servers as the members of a cluster. */
  void start(int... members) {
    String nodes = nodes(IntStream.of(members));
    for (int n : members) {
      start(n, nodes, false);
    }
  }

  /** Starts one of these members again. */
  void restart(int n, int... members) {
    start(n, nodes(IntStream.of(members)), false);
  }

  /** Starts a server that waits to be added to the cluster. */
  void join(int n) {
    start(n, nodes(IntStream.rangeClosed(1, most)), true);
  }

  String nodes(IntStream numbers) {
    return numbers.mapToObj(n -> peer(n).text()).collect(Collectors.joining(","));
  }

  Peer peer(int n) {
    int port = base + n - 1;
    return Peer.parse("node-%d=127.0.0.1:%d:%d".formatted(n, port, port + most));
  }

  private void start(int n, String nodes, boolean join) {
    Sum sum = new Sum(stateBytes);
    RaftNode consensus =
        new RaftNode(
            Topology.parse("node-" + n, links.map(all -> all.nodesSeenBy(n)).orElse(nodes)),
            settings(n, join),
            !join,
            sum,
            new ElasticExecutor("answers"),
            ServerObserver.NONE);
    consensus.start();
    running.put(n, new Running(consensus, sum));
  }

  RatisSettings settings(int n, boolean join) {
    return new RatisSettings(
        dir(n),
        "",
        silence,
        silence.multipliedBy(2),
        SNAPSHOT_ENTRIES,
        2_048,
        Duration.ofSeconds(2),
        tls,
        restoreFile,
        join,
        staging,
        new GroupCommit.Limits(
            Duration.ofSeconds(15), Duration.ofSeconds(1), 10, 1_000, 100, 100_000));
  }

  /** Returns the requests that a node with an empty disk sends before its server starts. */
  ReplacementRequests requestsOf(int n) {
    Topology topology = Topology.parse("node-" + n, nodes(IntStream.rangeClosed(1, most)));
    return new ReplacementRequests(topology, settings(n, true));
  }

  Path dir(int n) {
    return dir.resolve("node-" + n);
  }

  RaftNode consensus(int n) {
    return running.get(n).consensus;
  }

  ConsensusView view(int n) {
    return consensus(n).view(Optional.empty());
  }

  Sum sum(int n) {
    return running.get(n).sum;
  }

  Collection<Running> all() {
    return running.values();
  }

  List<Integer> numbers() {
    return List.copyOf(running.keySet());
  }

  /** Returns the number of the leader as soon as the servers know it. */
  int leader() {
    return Eventually.found(
        "somebody leads",
        BOUND,
        () -> Optional.of(leaders().toList()).filter(all -> all.size() == 1).map(List::getFirst));
  }

  private Stream<Integer> leaders() {
    return running.keySet().stream()
        .filter(n -> view(n).leader().equals(Optional.of(peer(n).id())));
  }

  int submit(int node) throws Exception {
    byte[] answer = consensus(node).commands.submit(new byte[] {1}).get(20, TimeUnit.SECONDS);
    return ByteBuffer.wrap(answer).getInt();
  }

  /** Returns whether a command that is submitted on this server is committed. */
  boolean serves(int node) {
    try {
      submit(node);
      return true;
    } catch (Exception e) {
      return false;
    }
  }

  void awaitSums(int expected) {
    Eventually.holds(
        "all have counted to " + expected,
        BOUND,
        () -> running.values().stream().allMatch(node -> node.sum.count == expected));
  }

  void stop(int n) {
    running.remove(n).consensus.close();
  }

  /** Ends a server's connections abruptly, as the end of its process does. */
  void cutOff(int n) {
    running.remove(n).consensus.local.closeAfterLogFailure(new IOException("the disk failed"));
  }

  /** Stops an idle server as kill -9 does, which leaves its directory as it was. */
  void crash(int n) throws IOException {
    Eventually.holds("its first snapshot is written", BOUND, () -> hasSnapshot(n));
    Path copy = Eventually.found("its files are copied", BOUND, () -> Optional.of(copyOf(n)));
    stop(n);
    loseDisk(n);
    Files.move(copy, dir(n));
  }

  /** Copies the directory of a running server. Fails if the server renames a file meanwhile. */
  private Path copyOf(int n) {
    try (Stream<Path> files = Files.walk(dir(n))) {
      Path copy = Files.createTempDirectory(dir, "crashed-").resolve("node");
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(dir(n).relativize(file)));
      }
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the files of a server whose names match a regular expression. */
  List<Path> files(int n, String names) {
    return walk(dir(n).toFile())
        .filter(file -> file.getName().matches(names))
        .map(File::toPath)
        .toList();
  }

  /** Unlike {@link Files#walk}, this does not fail if a running server renames a file. */
  private static Stream<File> walk(File file) {
    Stream<File> children = Stream.ofNullable(file.listFiles()).flatMap(Arrays::stream);
    return Stream.concat(Stream.of(file), children.flatMap(RaftServers::walk));
  }

  private boolean hasSnapshot(int n) {
    return !files(n, "snapshot\\.\\d+_\\d+").isEmpty();
  }

  /** Removes the state of a stopped server. */
  void loseDisk(int n) throws IOException {
    Files.move(dir(n), Files.createTempDirectory(dir, "lost-").resolve("node"));
  }

  /** Returns the first index of the oldest log segment on the disk. */
  long firstLogIndex(int n) {
    return files(n, "log_.*").stream()
        .map(file -> file.getFileName().toString())
        .mapToLong(name -> Long.parseLong(name.replaceAll("log_(?:inprogress_)?(\\d+).*", "$1")))
        .min()
        .orElse(-1);
  }

  /**
   * Stops the followers at the same time, since each takes a second, and then the leader, which
   * finds no node to which it could transfer the leadership.
   */
  @Override
  public void close() {
    CompletableFuture.allOf(
            numbers().stream()
                .filter(n -> consensus(n).machine.leaderMillis().isEmpty())
                .map(n ->
                    CompletableFuture.runAsync(() -> stop(n), task -> new Thread(task).start()))
                .toArray(CompletableFuture[]::new))
        .join();
    numbers().forEach(this::stop);
  }

  record Running(RaftNode consensus, Sum sum) {}

  /** A state machine that counts the commands. */
  public static final class Sum implements Replicated {
    private final byte[] padding;
    public volatile int count;
    volatile long millis;
    volatile boolean diskIsFull;
    volatile CompletableFuture<?> mayApply = CompletableFuture.completedFuture(null);

    public Sum(int padding) {
      this.padding = new byte[padding];
    }

    @Override
    public void advance(long index, long now) {
      millis = now;
    }

    @Override
    public byte[] apply(long index, byte[] command) {
      mayApply.join();
      int next = count + 1;
      count = next;
      return ByteBuffer.allocate(Integer.BYTES).putInt(next).array();
    }

    @Override
    public byte[] afterLoss(byte[] snapshot, long counted) {
      return snapshot;
    }

    @Override
    public void snapshot(OutputStream out) throws IOException {
      if (diskIsFull) {
        throw new IOException("No space left on device");
      }
      out.write(ByteBuffer.allocate(Integer.BYTES).putInt(count).array());
      out.write(padding);
    }

    @Override
    public void restore(long index, DataInputStream snapshot) throws IOException {
      count = snapshot.readInt();
      snapshot.readFully(padding);
    }
  }
}
