package selaras.consensus.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import selaras.async.ElasticExecutor;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.GroupCommit;
import selaras.consensus.Replicated;
import selaras.consensus.ratis.repair.ServerObserver;

/**
 * A rehearsal of cluster operation: three servers in this JVM commit commands and lose their leader
 * a few times.
 *
 * <p>The node that writes the class archive runs this. The archive then contains the classes and
 * the profiles that a node needs to follow, to vote and to take over the leadership. A node that
 * has just started can therefore do so without loading and compiling these classes first. A new
 * leader on a busy machine would otherwise miss its own timeout, since Ratis loads some two hundred
 * classes while it holds a lock that heartbeats need too.
 */
public final class Rehearsal {
  private static final int SERVERS = 3;
  private static final int LOST_LEADERS = 2;
  private static final int COMMANDS = 150;
  private static final Duration READ_ATTEMPT = Duration.ofSeconds(20);

  /**
   * The limit for the whole rehearsal, which is as long as {@code recording.sh} waits for the node.
   * On a busy machine, several leaders lose their term before those classes have been loaded.
   */
  private static final Duration BOUND = Duration.ofMinutes(10);

  private final Path dir;
  private final Supplier<Replicated> machines;
  private final byte[] command;
  private final ElasticExecutor callbacks = new ElasticExecutor("rehearsal");
  private final Map<NodeId, RaftNode> running = new TreeMap<>();
  private final List<Peer> nodes;
  private final long deadline = System.nanoTime() + BOUND.toNanos();

  private Rehearsal(Path dir, Supplier<Replicated> machines, byte[] command) throws IOException {
    this.dir = dir;
    this.machines = machines;
    this.command = command;
    this.nodes = nodes();
  }

  /**
   * Runs the rehearsal, which takes some seconds. The servers only use free ports of this machine.
   *
   * @param dir a new directory for the state of the servers
   * @param machines creates the replicated state machines
   * @param command a command that these state machines understand
   */
  public static void run(Path dir, Supplier<Replicated> machines, byte[] command) {
    try {
      Files.createDirectories(dir);
      new Rehearsal(dir, machines, command).run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns servers with free ports for Raft. Their HTTP ports are never used. */
  private static List<Peer> nodes() throws IOException {
    List<Peer> nodes = new ArrayList<>();
    for (int n = 1; n <= SERVERS; n++) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        nodes.add(new Peer(new NodeId("node-" + n), "127.0.0.1", n, free.getLocalPort()));
      }
    }
    return nodes;
  }

  private void run() {
    try {
      nodes.forEach(node -> start(node.id()));
      for (int lost = 0; lost < LOST_LEADERS; lost++) {
        NodeId leader = decide();
        RaftNode gone = running.remove(leader);
        gone.local.closeAfterLogFailure(new IOException("a rehearsal of its end"));
        gone.close();
        decide();
        start(leader);
      }
    } finally {
      running.values().forEach(RaftNode::close);
      callbacks.close();
    }
  }

  private void start(NodeId node) {
    Duration silence = Duration.ofSeconds(1);
    RatisSettings settings =
        new RatisSettings(
            dir.resolve(node.value()),
            "",
            silence,
            silence.plusMillis(500),
            COMMANDS,
            1 << 20,
            READ_ATTEMPT,
            Optional.empty(),
            Optional.empty(),
            false,
            BOUND,
            new GroupCommit.Limits(BOUND, Duration.ofSeconds(1), 100, 1 << 16, COMMANDS, 1 << 20));
    RaftNode consensus =
        new RaftNode(
            new Topology(node, nodes),
            settings,
            true,
            machines.get(),
            callbacks,
            ServerObserver.NONE);
    consensus.start();
    running.put(node, consensus);
  }

  /**
   * Submits commands and reads on every server. Returns the name of the node that leads afterwards.
   */
  private NodeId decide() {
    RaftNode last = null;
    for (RaftNode consensus : running.values()) {
      for (int i = 0; i < COMMANDS / SERVERS; i++) {
        await(consensus.commands.submit(command));
      }
      await(consensus.barrier.await());
      last = consensus;
    }
    return leaderKnownTo(last);
  }

  /** An election can begin at any time, so this reads again until the server knows a leader. */
  private NodeId leaderKnownTo(RaftNode server) {
    while (true) {
      Optional<NodeId> leader = server.view(Optional.empty()).leader();
      if (leader.isPresent()) {
        return leader.get();
      }
      await(server.barrier.await());
    }
  }

  private void await(CompletableFuture<?> decided) {
    try {
      decided.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("nothing is decided", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
