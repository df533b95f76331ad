package selaras.web.prometheus;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.SummaryWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Quantiles;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import selaras.lifecycle.NodeState;

/**
 * Registers metrics whose values come from one source. The source is read only at a scrape, and
 * while the node runs. A value that cannot be read is left out, and the others are returned.
 *
 * @param prefix the beginning of the names of these metrics
 */
record MetricSet<S>(
    PrometheusRegistry registry, NodeState state, String prefix, Supplier<S> source) {
  private static final System.Logger LOG = System.getLogger(MetricSet.class.getName());

  /**
   * Returns a set for metrics from another source, whose names begin with this prefix too.
   *
   * @param other a lambda that touches no part of the node before it is called, so that the metrics
   *     can be listed without a node
   */
  <T> MetricSet<T> of(String more, Supplier<T> other) {
    return new MetricSet<>(registry, state, prefix + more, other);
  }

  void gauge(String name, String help, ToDoubleFunction<S> value) {
    gauge(name, help, "", its -> Map.of("", value.applyAsDouble(its)));
  }

  /** Registers a gauge with one series for each value of the label. */
  void gauge(String name, String help, String label, Function<S, Map<?, ? extends Number>> all) {
    GaugeWithCallback.builder()
        .name(prefix + name)
        .help(help)
        .labelNames(labels(label, label))
        .callback(out -> each(name, all, (of, value) -> out.call(value, labels(label, of))))
        .register(registry);
  }

  /** Registers a gauge with several labels, and one series for each list of their values. */
  void gauge(
      String name, String help, List<String> labels, Function<S, Map<List<String>, Double>> all) {
    GaugeWithCallback.builder()
        .name(prefix + name)
        .help(help)
        .labelNames(labels.toArray(String[]::new))
        .callback(out ->
            read(
                name,
                its ->
                    all.apply(its)
                        .forEach((of, value) -> out.call(value, of.toArray(String[]::new)))))
        .register(registry);
  }

  /**
   * Registers a counter.
   *
   * @param name the name without {@code _total}, which is added to it
   */
  void counter(String name, String help, ToDoubleFunction<S> value) {
    counter(name, help, "", its -> Map.of("", value.applyAsDouble(its)));
  }

  /** Registers a counter with one series for each value of the label. */
  void counter(String name, String help, String label, Function<S, Map<?, ? extends Number>> all) {
    CounterWithCallback.builder()
        .name(prefix + name)
        .help(help)
        .labelNames(labels(label, label))
        .callback(out -> each(name, all, (of, value) -> out.call(value, labels(label, of))))
        .register(registry);
  }

  /** Registers a summary with the count of an operation, and quantiles of its latest durations. */
  void summary(String name, String help, ToLongFunction<S> count, Function<S, Quantiles> seconds) {
    SummaryWithCallback.builder()
        .name(prefix + name)
        .help(help)
        .callback(out ->
            read(name, its -> out.call(count.applyAsLong(its), Double.NaN, seconds.apply(its))))
        .register(registry);
  }

  /** Returns the labels of a series; a metric without a label has a single series without one. */
  private static String[] labels(String label, String text) {
    return label.isEmpty() ? new String[0] : new String[] {text};
  }

  private void each(
      String name, Function<S, Map<?, ? extends Number>> all, ObjDoubleConsumer<String> series) {
    read(
        name,
        its -> all.apply(its).forEach((of, it) -> series.accept(of.toString(), it.doubleValue())));
  }

  private void read(String name, Consumer<S> reading) {
    if (state.isRunning()) {
      try {
        reading.accept(source.get());
      } catch (RuntimeException e) {
        LOG.log(Level.DEBUG, () -> prefix + name + " could not be read", e);
      }
    }
  }
}
