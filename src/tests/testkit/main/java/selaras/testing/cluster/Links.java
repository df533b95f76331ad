package selaras.testing.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import selaras.testing.Gate;

/**
 * The network between the nodes of a {@link TestCluster} that carries Raft messages. Each node
 * reaches each other node through the port of a relay, and the two directions of the relay can be
 * cut separately. The connections of clients and of Redis are not affected. Thread-safe.
 */
public final class Links {
  private final Map<Way, Gate> gates = new HashMap<>();
  private final Map<Way, Relay> relays = new HashMap<>();
  private final int httpPort;
  private final int raftPort;

  /**
   * @param httpPort the HTTP port of the first node; the other nodes have the next ports
   * @param raftPort the Raft port of the first node, on which the node itself listens
   */
  public Links(int httpPort, int raftPort) {
    this.httpPort = httpPort;
    this.raftPort = raftPort;
    forAll(way -> gates.put(way, new Gate()));
    forAll(way -> relays.put(way, new Relay(raftPort + way.to() - 1, gate(way), gate(way.back()))));
  }

  /**
   * Returns the value of {@code cluster.nodes} for this node, with the ports of its relays to the
   * others.
   */
  public String nodesSeenBy(int self) {
    return TestCluster.NODES.stream()
        .map(node ->
            "node-%d=127.0.0.1:%d:%d"
                .formatted(
                    node,
                    httpPort + node - 1,
                    node == self ? raftPort + node - 1 : relays.get(new Way(self, node)).port()))
        .collect(Collectors.joining(","));
  }

  /**
   * Cuts one direction: nothing that {@code from} sends reaches {@code to}. The other direction
   * stays open.
   */
  public void cut(int from, int to) {
    gate(new Way(from, to)).shut();
  }

  /** Cuts the node off from all other nodes, in both directions. */
  public void isolate(int node) {
    for (int other : TestCluster.othersThan(node)) {
      cut(node, other);
      cut(other, node);
    }
  }

  /**
   * Closes the connections that {@code from} has opened to {@code to}, and opens both directions
   * again. Data that was held back on these connections is lost.
   */
  public void drop(int from, int to) {
    relays.get(new Way(from, to)).drop();
    gate(new Way(from, to)).open();
    gate(new Way(to, from)).open();
  }

  /** Opens all directions again. Data that was held back arrives first. */
  public void heal() {
    gates.values().forEach(Gate::open);
  }

  /** Returns the number of bytes that have reached {@code to} from {@code from} so far. */
  public long bytes(int from, int to) {
    return gate(new Way(from, to)).passed();
  }

  private Gate gate(Way way) {
    return gates.get(way);
  }

  private static void forAll(Consumer<Way> action) {
    for (int from : TestCluster.NODES) {
      TestCluster.othersThan(from).forEach(to -> action.accept(new Way(from, to)));
    }
  }

  private record Way(int from, int to) {
    Way back() {
      return new Way(to, from);
    }
  }
}
