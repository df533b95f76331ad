package selaras.client.contract;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.Target;
import selaras.link.Gateway;
import selaras.testing.cluster.TestCluster;

/** Runs the contract against three nodes, and so shows how the in-memory cluster has to behave. */
class RealClusterIT extends ClusterContract {
  final TestCluster cluster = TestCluster.shared();
  private final List<Gateway> gateways = new CopyOnWriteArrayList<>();

  /** Returns a new gateway to the next node. */
  Gateway gateway(boolean passesLinks) {
    Gateway gateway = new Gateway(cluster.httpPort(1 + gateways.size() % 3), passesLinks);
    gateways.add(gateway);
    return gateway;
  }

  @Override
  void afterClients() {
    gateways.forEach(Gateway::close);
  }

  @Override
  public Duration lease() {
    return Duration.ofSeconds(2);
  }

  @Override
  Selaras open(Options options) {
    return cluster.connect(options);
  }

  @Override
  public void defineQueue(String queue, String definition) {
    cluster
        .api()
        .send("PUT", 1, "/queue/" + Target.encoded(queue), "application/json", definition)
        .ok();
  }

  @Override
  public List<String> deadLetters(String queue) {
    return cluster
        .api()
        .get(2, "/queue/dead/" + Target.encoded(queue))
        .ok()
        .json()
        .getJsonArray("messages")
        .getValuesAs(JsonObject.class)
        .stream()
        .map(letter -> letter.get("message").toString())
        .toList();
  }

  @Override
  public void revoke(String resource) {
    cluster.api().send("DELETE", 3, "/lock/" + resource, "application/json", "").ok();
  }
}
