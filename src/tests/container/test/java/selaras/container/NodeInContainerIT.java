package selaras.container;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.core.Response;
import java.io.File;
import java.io.StringReader;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.access.Owner;
import selaras.cache.CoherentCache;
import selaras.cache.Put;
import selaras.cache.ReadOutcome;
import selaras.cluster.NodeId;
import selaras.consensus.Consensus;
import selaras.lock.Locks;
import selaras.lock.Locks.Consistency;
import selaras.queue.WorkQueue;
import selaras.testing.Eventually;

/**
 * The WAR as it is built. Its JAX-RS resources and a test's beans must share the CDI singletons.
 */
@Tag("smoke")
@NodeSettings
@ArquillianTest
class NodeInContainerIT {
  private static final Duration WAIT = Duration.ofMinutes(1);

  @Inject private Consensus raft;
  @Inject private Locks locks;
  @Inject private WorkQueue queues;
  @Inject private CoherentCache cache;

  private Client http;

  @Deployment
  static WebArchive node() throws URISyntaxException {
    return Deployments.withTestHelpers(
        ShrinkWrap.create(ZipImporter.class, "ROOT.war")
            .importFrom(new File("target/selaras.war"))
            .as(WebArchive.class));
  }

  @BeforeEach
  void awaitReady() {
    http = ClientBuilder.newBuilder().readTimeout(WAIT.toSeconds(), TimeUnit.SECONDS).build();
    Eventually.holds("the node is ready", WAIT, () -> get("/health/ready") != null);
  }

  @AfterEach
  void closeClient() {
    http.close();
  }

  @Test
  void lockOfTheResource_isInTheRaftLog_andTheInjectedServiceCanReleaseIt() {
    long before = raft.view().commitIndex();

    JsonObject lock = post("/lock", "{\"resource_id\":\"ledger\",\"holder_id\":\"ann\"}");

    assertThat(raft.view().leader()).contains(new NodeId("node-1"));
    assertThat(raft.view().commitIndex()).isGreaterThan(before);
    assertThat(locks.look("ledger", Consistency.LINEARIZABLE).join().holders())
        .singleElement()
        .matches(it -> it.fencingToken() == lock.getInt("fencing_token"));

    locks.release("release-ledger", lock.getString("lock_id")).join();
    JsonObject next = post("/lock", "{\"resource_id\":\"ledger\",\"holder_id\":\"bob\"}");
    assertThat(next.getInt("fencing_token")).isGreaterThan(lock.getInt("fencing_token"));
  }

  @Test
  void messageOfTheResource_isInTheInjectedQueue_untilItIsAcknowledged() {
    post("/queue/produce/orders", "{\"message\":\"tea\"}");
    assertThat(queues.emptyAmong(List.of("orders")).join()).isEmpty();

    JsonObject delivery = get("/queue/consume/orders");
    assertThat(delivery.getString("message")).isEqualTo("tea");
    post("/queue/ack/orders", "{\"receipt\":\"%s\"}".formatted(delivery.getString("receipt")));

    assertThat(queues.emptyAmong(List.of("orders")).join()).containsExactly("orders");
  }

  @Test
  void injectedCache_andTheResource_seeTheWritesOfEachOther() {
    post("/cache", "{\"key\":\"price\",\"value\":7}");
    assertThat(cache.get("price").join())
        .isInstanceOfSatisfying(
            ReadOutcome.Found.class, it -> assertThat(it.value()).isEqualTo("7"));

    OptionalLong none = OptionalLong.empty();
    cache
        .put(
            new Put(
                "price", "8", none, none, Optional.empty(), Optional.empty(), false, Owner.NOBODY))
        .join();

    assertThat(get("/cache/price").getInt("value")).isEqualTo(8);
  }

  @Test
  void invalidRequest_getsAProblemDocument() {
    try (Response response = http.target(address("/lock")).request().post(Entity.json("{}"))) {
      assertThat(response.getStatus()).isEqualTo(400);
      assertThat(response.getHeaderString("Content-Type")).startsWith("application/problem+json");
      assertThat(response.readEntity(String.class)).contains("resource");
    }
  }

  private JsonObject get(String path) {
    return parse(http.target(address(path)).request().get(String.class));
  }

  private JsonObject post(String path, String json) {
    return parse(http.target(address(path)).request().post(Entity.json(json), String.class));
  }

  private static String address(String path) {
    return "http://127.0.0.1:" + System.getProperty("node.port") + path;
  }

  private static JsonObject parse(String json) {
    try (var reader = Json.createReader(new StringReader(json))) {
      return reader.readObject();
    }
  }
}
