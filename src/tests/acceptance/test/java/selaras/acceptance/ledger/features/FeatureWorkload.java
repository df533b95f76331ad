package selaras.acceptance.ledger.features;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import selaras.acceptance.ledger.Clients;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.cluster.Scrape;
import selaras.testing.http.Api;

/** Runs all {@link FeatureTraffic}. */
public final class FeatureWorkload implements AutoCloseable {
  /** The lease of the queue that is ordered by key. */
  public static final Duration LEASE = Duration.ofSeconds(2);

  private final Selaras selaras;
  private final Clients producers;
  private final Clients consumers;
  private final List<FeatureTraffic> all;

  public FeatureWorkload(
      Api api, List<URI> nodes, Clients producers, Clients consumers, long seed) {
    this.producers = producers;
    this.consumers = consumers;
    String addresses = String.join(",", nodes.stream().map(URI::toString).toList());
    selaras = Selaras.connect(addresses, Options.defaults().withTimeout(Duration.ofMinutes(1)));
    all =
        List.of(
            new ScheduleTraffic(selaras),
            new OrderedTraffic(nodes, seed),
            new TopicTraffic(selaras),
            new RateTraffic(selaras, api));
  }

  public void start() {
    all.forEach(it -> it.start(producers, consumers));
  }

  public static boolean runsTheSchedules(Scrape node) {
    return node.value("selaras_schedules") > 0;
  }

  /** Waits until each feature has done more work. */
  public void awaitProgress() {
    List<BooleanSupplier> conditions = all.stream().map(FeatureTraffic::progress).toList();
    for (int i = 0; i < all.size(); i++) {
      String name = all.get(i).getClass().getSimpleName();
      Eventually.holds(name + " makes progress", FeatureTraffic.PATIENCE, conditions.get(i));
    }
  }

  /** Ends the load, and fails if a guarantee was broken. */
  public void finish() {
    producers.finish();
    all.forEach(FeatureTraffic::drain);
    consumers.finish();
    all.forEach(FeatureTraffic::check);
  }

  @Override
  public void close() {
    producers.close();
    consumers.close();
    selaras.close();
  }
}
