package selaras.acceptance.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;

/**
 * Begins TLS handshakes as twenty 0.9 clients with many queues do, but reuses one ClientHello, so
 * that the storm takes the nodes' processor time and none for itself.
 */
@Tag("faults")
final class ConnectionStormIT {
  /** A 0.9 Java client opens up to 16 connections to a node at once, and waits 10 s for each. */
  private static final int DIALS_PER_NODE = Fleet.INSTANCES * 16;

  private static final int DIAL_MILLIS = 10_000;
  private static final int ROUNDS = 15;

  /** That of the Helm chart's liveness probe. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private final TestCluster cluster = TestCluster.shared();
  private final String queue = "storm-" + UUID.randomUUID();
  private final Set<Integer> handled = ConcurrentHashMap.newKeySet();
  private final Set<Integer> respondingPorts = ConcurrentHashMap.newKeySet();
  private volatile boolean isOver;

  @Test
  void storm_causesNoElection_andLeavesOpenConnectionsAndProbesWorking() throws IOException {
    cluster.master();
    try (Selaras client = cluster.connect();
        ExecutorService dials = Executors.newVirtualThreadPerTaskExecutor()) {
      client.listen(queue, 1, Integer.class, handled::add);
      exchangeMessages(client, 0);
      String leadership = Fleet.leadershipOf(cluster);
      try {
        startStorm(dials);
        exchangeMessages(client, ROUNDS);
      } finally {
        isOver = true;
      }
      assertThat(Fleet.leadershipOf(cluster)).as(cluster::describe).isEqualTo(leadership);
    }
    assertThat(respondingPorts).hasSameSizeAs(TestCluster.NODES);
    for (int node : TestCluster.NODES) {
      try (Selaras late = cluster.connect(cluster.address(node), Options.defaults())) {
        late.send(queue, node);
      }
    }
  }

  private void exchangeMessages(Selaras client, int first) {
    Api probe = cluster.api(PROBE_TIMEOUT);
    for (int i = 0; i < ROUNDS; i++) {
      int message = first + i;
      client.send(queue, message);
      Eventually.holds("it is handled", Duration.ofMinutes(1), () -> handled.contains(message));
      TestCluster.NODES.forEach(node -> probe.get(node, "/health/live").ok());
      Pause.millis(first == 0 ? 200 : 1_000);
    }
  }

  private void startStorm(ExecutorService dials) throws IOException {
    SSLEngine engine = cluster.credentials().tls().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), record);
    byte[] hello = Arrays.copyOf(record.array(), record.position());
    for (int i = 0; i < DIALS_PER_NODE; i++) {
      TestCluster.NODES.forEach(node -> dials.execute(() -> dial(cluster.httpsPort(node), hello)));
    }
  }

  private void dial(int port, byte[] hello) {
    while (!isOver) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), DIAL_MILLIS);
        socket.setSoTimeout(DIAL_MILLIS);
        socket.getOutputStream().write(hello);
        if (socket.getInputStream().read() >= 0) {
          respondingPorts.add(port);
        }
      } catch (IOException refused) {
        Pause.millis(100);
      }
    }
  }
}
