package selaras.client.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import selaras.client.exceptions.OutboxException;
import selaras.client.outbox.Outbox;
import selaras.client.outbox.OutboxStatus;

/** Reports an outbox's backlog to Micrometer. The gauges are NaN while its table cannot be read. */
public final class OutboxMetrics implements MeterBinder {
  private static final long REUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Sample(Optional<OutboxStatus> status, long takenAt) {}

  private final Outbox outbox;
  private final String name;
  private volatile Sample latest;

  /** Creates meters whose tag {@code name} has the given value. */
  public OutboxMetrics(Outbox outbox, String name) {
    this.outbox = outbox;
    this.name = name;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    gauge("waiting", OutboxStatus::waiting)
        .description("Committed messages that have yet to be sent")
        .register(registry);
    gauge("refused", OutboxStatus::refused)
        .description("Messages that must be retried or discarded")
        .register(registry);
    gauge("oldest.age", it -> it.oldestAge().toMillis() / 1000.0)
        .description("Age of the oldest waiting message")
        .baseUnit("seconds")
        .register(registry);
    FunctionCounter.builder("selaras.outbox.unrouted", outbox, Outbox::unrouted)
        .description("Messages that this instance has relayed to topics without subscriptions")
        .tag("name", name)
        .register(registry);
  }

  private Gauge.Builder<?> gauge(String suffix, ToDoubleFunction<OutboxStatus> value) {
    return Gauge.builder(
            "selaras.outbox." + suffix, () -> status().map(value::applyAsDouble).orElse(Double.NaN))
        .tag("name", name);
  }

  /** Lets the gauges of one scrape share a query. */
  private Optional<OutboxStatus> status() {
    if (latest == null || System.nanoTime() - latest.takenAt() > REUSE_NANOS) {
      try {
        latest = new Sample(Optional.of(outbox.status()), System.nanoTime());
      } catch (OutboxException e) {
        latest = new Sample(Optional.empty(), System.nanoTime());
      }
    }
    return latest.status();
  }
}
