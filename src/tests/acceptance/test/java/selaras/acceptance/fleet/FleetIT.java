package selaras.acceptance.fleet;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Gate;
import selaras.testing.cluster.Relay;
import selaras.testing.cluster.TestCluster;

/** Each client reaches each node through a relay of its own, which counts the connections. */
@Tag("faults")
final class FleetIT {
  /** Twenty cold clients would starve the tests beside this one. The benchmark has that many. */
  private static final int INSTANCES = Integer.getInteger("selaras.fleet.instances", 4);

  private final TestCluster cluster = TestCluster.shared();

  @Test
  void fleetThatStartsTogether_needsTwoConnectionsPerClientAndNodeAtMost() throws Exception {
    List<List<Relay>> relays = Stream.generate(this::relaysToNodes).limit(INSTANCES).toList();

    Fleet.run(cluster, List.of(), Path.of(""), relays.stream().map(FleetIT::addressesOf).toList());

    assertThat(relays)
        .map(ofClient -> ofClient.stream().mapToInt(Relay::mostConnections).max().orElseThrow())
        .as("the most connections that each client had to one node")
        .allMatch(count -> count == 1 || count == 2);
  }

  private List<Relay> relaysToNodes() {
    return TestCluster.NODES.stream()
        .map(node -> new Relay(cluster.httpsPort(node), new Gate(), new Gate()))
        .toList();
  }

  private static String addressesOf(List<Relay> relays) {
    return relays.stream().map(it -> "https://127.0.0.1:" + it.port()).collect(joining(","));
  }
}
