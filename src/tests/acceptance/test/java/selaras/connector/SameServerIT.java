package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/** Tests the service, the adapter and an application that uses both on the same server. */
@Tag("release")
@Tag("own-nodes")
class SameServerIT {
  private static final Duration BOUND = Duration.ofSeconds(60);

  private final int port = Ports.free(2);
  private final Api api = new Api(port);

  @Test
  void applicationIsDeployedAgain_theServiceStaysAndItsMessagesAreDone() throws IOException {
    Directories.delete(Directories.own("same-server"));
    try (RealRedis redis = RealRedis.inMemory();
        Overseer overseer = new Overseer();
        BeanServer server =
            new BeanServer(
                port, settings(redis, overseer), "target/selaras.war", "target/selaras.rar")) {
      Eventually.holds("ready", BOUND, () -> api.get(1, "/health/ready").status() == 200);
      assertThat(api.get(1, "/health/ready").text()).contains("selaras-client");
      produce("first");
      isDone(overseer, "first");

      server.undeploy();
      produce("second");
      api.post(1, "/lock", "{\"resource_id\":\"a\",\"holder_id\":\"b\"}").ok();
      server.deploy();

      isDone(overseer, "second");
    }
  }

  private Map<String, String> settings(RealRedis redis, Overseer overseer) {
    return Map.of(
        "NODE_ID",
        "node-1",
        "CLUSTER_NODES",
        "node-1=127.0.0.1:%d:%d".formatted(port, port + 1),
        "RAFT_DIR",
        Directories.own("same-server").toString(),
        "REDIS_URI",
        redis.uri().toString(),
        "SELARAS_NODES",
        "http://127.0.0.1:" + port,
        "ORDERS",
        "orders",
        "ONE_BY_ONE",
        "one-by-one",
        "OVERSEER",
        overseer.address());
  }

  private void produce(String message) {
    api.post(1, "/queue/produce/orders", "{\"message\":\"%s\"}".formatted(message)).ok();
  }

  private static void isDone(Overseer overseer, String message) {
    Eventually.holds(
        message + " is done",
        BOUND,
        () -> overseer.committed().anyMatch(done -> done.contains(message)));
  }
}
