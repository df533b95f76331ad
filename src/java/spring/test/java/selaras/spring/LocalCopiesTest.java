package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cache.annotation.Cacheable;
import selaras.client.InMemoryCluster;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.micrometer.LocalCacheMetrics;
import selaras.testing.Eventually;

/** Tests of an application that keeps copies of cached values in its own heap. */
final class LocalCopiesTest {
  private final InMemoryCluster cluster = new InMemoryCluster();
  private final MeterRegistry meters = new SimpleMeterRegistry();

  record Price(int cents) {}

  static class Prices {
    private final AtomicInteger loads = new AtomicInteger();

    @Cacheable("prices")
    public Price of(String article) {
      return new Price(loads.incrementAndGet());
    }
  }

  private double gets(String result) {
    return meters
        .get("cache.gets")
        .tags("cache", "selaras", "result", result)
        .functionCounter()
        .count();
  }

  @Test
  void cacheableMethod_getsCopiesUntilAnEviction_andMicrometerCountsThem() {
    CachingApplication.on(cluster)
        .withPropertyValues("selaras.cache.local-copies=100")
        .withBean(Prices.class)
        .run(context -> {
          context.getBean(MeterBinder.class).bindTo(meters);
          Prices prices = context.getBean(Prices.class);

          Eventually.holds(
              "a shared copy",
              () -> {
                Price first = prices.of("tea");
                return first == prices.of("tea");
              });

          assertThat(gets("hit")).isPositive();
          assertThat(gets("miss")).isPositive();
          // a slow machine can end the lease at any time, and then there is no age
          Eventually.holds(
              "an age of at most two seconds",
              () -> {
                double age = meters.get("selaras.cache.local.age").gauge().value();
                return age >= 0 && age <= 2;
              });
          assertThat(meters.get("cache.puts").functionCounter().count()).isPositive();
          assertThat(meters.get("cache.size").gauge().getId().getTags())
              .extracting(Tag::getKey)
              .containsExactly("cache", "cache.manager", "name");
          Price before = prices.of("tea");
          try (Selaras other = cluster.connect()) {
            other.cache("prices").evict("tea");
          }
          assertThat(prices.of("tea").cents()).isGreaterThan(before.cents());
        });
  }

  @Test
  void twoClients_haveMetersOfTheirOwn() {
    Options options = Options.defaults().withLocalCache(1);
    try (Selaras one = cluster.connect(options);
        Selaras other = cluster.connect(options)) {
      new LocalCacheMetrics(one, "one", List.of()).bindTo(meters);
      new LocalCacheMetrics(other).bindTo(meters);

      other.values().get("tea", Price.class);

      assertThat(gets("miss")).isEqualTo(1);
      assertThat(meters.get("cache.gets").tag("cache", "one").functionCounters())
          .extracting(counter -> counter.count())
          .containsExactly(0.0, 0.0);
    }
  }

  @Test
  void applicationWithoutCopies_hasNoMetersForThem() {
    CachingApplication.on(cluster)
        .run(context -> context.getBean(MeterBinder.class).bindTo(meters));

    assertThat(meters.getMeters())
        .extracting(meter -> meter.getId().getName())
        .containsExactly("selaras.cache.evictions.pending");
  }

  @Test
  void applicationWithoutMicrometer_starts() {
    CachingApplication.on(cluster)
        .withClassLoader(new FilteredClassLoader(MeterBinder.class))
        .run(context -> assertThat(context).doesNotHaveBean("selarasLocalCacheMetrics"));
  }
}
