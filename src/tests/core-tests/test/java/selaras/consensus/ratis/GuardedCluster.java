package selaras.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import selaras.async.ElasticExecutor;
import selaras.cluster.Topology;
import selaras.consensus.ConsensusView;
import selaras.damage.Damage;
import selaras.damage.Damage.Kind;
import selaras.damage.Evidence;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.Links;

/**
 * Whole nodes in one process, numbered from 1, which verify and repair their Raft files. Run one
 * cluster at a time: a node waits only two seconds for its peers' reports, and clusters that start
 * together starve each other.
 */
final class GuardedCluster implements AutoCloseable {
  static final Duration BOUND = Duration.ofSeconds(60);

  private record Node(RatisConsensus consensus, RaftServers.Sum sum, AtomicBoolean wantsRestart) {}

  /** Supplies the addresses, settings and directories; it runs no server. */
  private final RaftServers places;

  private final Path dir;
  private final int size;
  private final Map<Integer, Node> running = new ConcurrentSkipListMap<>();
  final List<Damage> reported = new CopyOnWriteArrayList<>();

  /** The number of commands that the cluster must remember. */
  int confirmed;

  GuardedCluster(Path dir, int size) {
    this.dir = dir;
    this.size = size;
    this.places = new RaftServers(dir, size);
  }

  Links putLinks() {
    return places.putLinks();
  }

  void startAll() {
    start(IntStream.rangeClosed(1, size).toArray());
    awaitWhole();
  }

  void start(int... numbers) {
    for (int n : numbers) {
      String nodes =
          places
              .links
              .map(all -> all.nodesSeenBy(n))
              .orElse(places.nodes(IntStream.rangeClosed(1, size)));
      start(n, nodes);
    }
  }

  /** Starts a node that responds, but looks for its peers on their unused HTTP ports. */
  void startUnableToCall(int n) {
    String others = places.nodes(IntStream.rangeClosed(1, size).filter(it -> it != n));
    start(n, places.peer(n).text() + "," + others.replaceAll(":(\\d+):(\\d+)", ":$2:$1"));
  }

  private void start(int n, String nodes) {
    var sum = new RaftServers.Sum(0);
    var consensus =
        new RatisConsensus(
            Topology.parse("node-" + n, nodes),
            places.settings(n, false),
            sum,
            new ElasticExecutor("answers"));
    var wantsRestart = new AtomicBoolean();
    consensus.whenDamaged(reported::add);
    consensus.whenRestartIsDue(() -> wantsRestart.set(true));
    consensus.start();
    running.put(n, new Node(consensus, sum, wantsRestart));
  }

  /** Stops the leader last, or it could begin a new term in a log that is being closed. */
  void stop(int... numbers) {
    stopTogether(
        IntStream.of(numbers).filter(n -> running.get(n).consensus.leaderMillis().isEmpty()));
    stopTogether(IntStream.of(numbers).filter(running::containsKey));
  }

  /** Stops nodes at the same time, since each takes a second. */
  private void stopTogether(IntStream numbers) {
    numbers
        .mapToObj(n ->
            CompletableFuture.runAsync(
                running.remove(n).consensus::close, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  boolean wantsRestart(int n) {
    return running.get(n).wantsRestart.get();
  }

  /** Does what the service does. */
  void restartWhenDue(int n) {
    Eventually.holds("node-" + n + " asks for a restart", BOUND, () -> wantsRestart(n));
    stop(n);
    start(n);
  }

  /** Submits commands, and checks that none before them was lost. */
  void submit(int n, int commands) {
    Eventually.holds("node-" + n + " is ready", BOUND, () -> view(n).hasLeader());
    for (int i = 0; i < commands; i++) {
      byte[] count =
          running.get(n).consensus.submit(new byte[] {1}).orTimeout(20, TimeUnit.SECONDS).join();
      assertThat(ByteBuffer.wrap(count).getInt()).isEqualTo(++confirmed);
    }
  }

  ConsensusView view(int n) {
    return running.get(n).consensus.view();
  }

  void lead(int n) {
    Eventually.holds(
        "node-" + n + " leads",
        BOUND,
        () -> {
          running
              .values()
              .forEach(node ->
                  node.consensus.transferLeadership(Optional.of(places.peer(n).id())).join());
          return running.get(n).consensus.leaderMillis().isPresent();
        });
  }

  void awaitWhole() {
    Eventually.holds(
        "all running nodes are ready, and have counted to " + confirmed,
        BOUND,
        () ->
            running.values().stream()
                .allMatch(
                    node -> node.consensus.view().hasLeader() && node.sum.count == confirmed));
  }

  void awaitReason(int n, String words) {
    Eventually.holds(
        "node-" + n + " says: " + words,
        BOUND,
        () -> view(n).waitsFor().orElse("").contains(words));
  }

  /** Watches for longer than an election takes. */
  void assertNoLeader() {
    for (int i = 0; i < 25; i++) {
      Pause.millis(100);
      assertThat(running.keySet()).allMatch(n -> view(n).leader().isEmpty());
    }
  }

  Path dir(int n) {
    return places.dir(n);
  }

  Path stateDir(int n) {
    return places.settings(n, false).stateDir();
  }

  /** Returns the files in use whose names match a regular expression. */
  List<Path> files(int n, String names) {
    return places.files(n, names).stream()
        .filter(file -> file.startsWith(stateDir(n)))
        .sorted()
        .toList();
  }

  /** Returns a file's counterpart in the evidence. */
  Path kept(int n, Path file) {
    return places.files(n, file.getFileName().toString()).stream()
        .filter(it -> !it.equals(file))
        .findFirst()
        .orElseThrow();
  }

  List<Kind> findings(int n) throws IOException {
    return new Evidence(dir(n).resolve(Evidence.FOLDER))
        .reports().stream().map(Damage::kind).toList();
  }

  /** Returns a copy of a stopped node's directory. */
  Path image(int n) throws IOException {
    Path image = Files.createTempDirectory(dir, "image-").resolve("node");
    copy(dir(n), image);
    return image;
  }

  /** Returns a file's place in an image. */
  Path in(Path image, int n, Path file) {
    return image.resolve(dir(n).relativize(file));
  }

  void rollBack(int n, Path image) throws IOException {
    places.loseDisk(n);
    copy(image, dir(n));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @Override
  public void close() {
    stopTogether(List.copyOf(running.keySet()).stream().mapToInt(n -> n));
  }
}
