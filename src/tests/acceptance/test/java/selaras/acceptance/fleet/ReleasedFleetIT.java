package selaras.acceptance.fleet;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.compatibility.ReleaseBuild;
import selaras.testing.cluster.TestCluster;

/** The Java client of release 0.9 opens TLS connections for each queue that it consumes. */
@Tag("release")
@Tag("archive")
final class ReleasedFleetIT {
  /** The fleet stands in for twenty machines, whose threads would not compete with the nodes. */
  private static final List<String> LOW_PRIORITY = List.of("nice", "-n", "15");

  @Test
  void fleetOfReleasedClients_recovers_withoutAnElection() throws Exception {
    Path release = ReleaseBuild.WITH_CONNECTIONS_PER_QUEUE.build();
    TestCluster cluster = TestCluster.shared();

    Fleet.run(
        cluster, LOW_PRIORITY, release, Collections.nCopies(Fleet.INSTANCES, cluster.addresses()));
  }
}
