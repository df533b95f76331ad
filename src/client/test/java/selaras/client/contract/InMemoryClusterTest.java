package selaras.client.contract;

import java.time.Duration;
import java.util.List;
import selaras.client.InMemoryCluster;
import selaras.client.Options;
import selaras.client.Selaras;

/** Runs the contract against the in-memory cluster. */
final class InMemoryClusterTest extends ClusterContract {
  private final InMemoryCluster cluster = new InMemoryCluster();

  @Override
  public Duration lease() {
    return Duration.ofMillis(300);
  }

  @Override
  Selaras open(Options options) {
    return cluster.connect(options);
  }

  @Override
  public void defineQueue(String queue, String definition) {
    cluster.defineQueue(queue, definition);
  }

  @Override
  public List<String> deadLetters(String queue) {
    return cluster.deadLetters(queue);
  }

  @Override
  public void revoke(String resource) {
    cluster.revoke(resource);
  }
}
