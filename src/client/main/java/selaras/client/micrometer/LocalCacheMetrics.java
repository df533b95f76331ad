package selaras.client.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import selaras.client.Selaras;
import selaras.client.value.LocalCacheStatistics;

/**
 * The meters {@code selaras.cache.local.*} of a client with {@linkplain
 * selaras.client.Options#withLocalCache copies in its own heap}. A client without them has none.
 */
public final class LocalCacheMetrics implements MeterBinder {
  private static final String PREFIX = "selaras.cache.local.";
  private static final double NANOS_PER_SECOND = 1e9;

  private final Selaras selaras;

  /** Creates the meters of a client. */
  public LocalCacheMetrics(Selaras selaras) {
    this.selaras = selaras;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    if (selaras.localCacheStatistics().isEmpty()) {
      return;
    }
    counter("gets", LocalCacheStatistics::hits).tags(Tags.of("result", "hit")).register(registry);
    counter("gets", LocalCacheStatistics::misses)
        .tags(Tags.of("result", "miss"))
        .register(registry);
    counter("evictions", LocalCacheStatistics::evictions).register(registry);
    counter("invalidations", LocalCacheStatistics::invalidations).register(registry);
    gauge("size", LocalCacheStatistics::size).register(registry);
    gauge("age", its -> its.age().map(age -> age.toNanos() / NANOS_PER_SECOND).orElse(Double.NaN))
        .baseUnit("seconds")
        .description("By how much a hit can be older than Redis; NaN while there are no hits")
        .register(registry);
  }

  private FunctionCounter.Builder<Selaras> counter(
      String name, ToDoubleFunction<LocalCacheStatistics> value) {
    return FunctionCounter.builder(PREFIX + name, selaras, reading(value));
  }

  private Gauge.Builder<Selaras> gauge(String name, ToDoubleFunction<LocalCacheStatistics> value) {
    return Gauge.builder(PREFIX + name, selaras, reading(value));
  }

  private static ToDoubleFunction<Selaras> reading(ToDoubleFunction<LocalCacheStatistics> value) {
    return client -> value.applyAsDouble(client.localCacheStatistics().orElseThrow());
  }
}
