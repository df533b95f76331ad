package selaras.web.prometheus;

import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import selaras.lifecycle.NodeState;
import selaras.web.cluster.Version;

/**
 * The registry of this node's metrics, which writes them in the text format of Prometheus.
 * Thread-safe.
 */
@ApplicationScoped
public class MetricRegistry {
  private final PrometheusRegistry registry = new PrometheusRegistry();

  @Produces
  @Singleton
  PrometheusRegistry registry() {
    return registry;
  }

  @Inject
  void describe(
      NodeMetrics node,
      RaftMetrics raft,
      FailoverMetrics failover,
      QueueMetrics queues,
      PageMetrics pages,
      TopicMetrics topics,
      LimitMetrics limits,
      ScheduleMetrics schedules,
      NodeState state) {
    var metrics = new MetricSet<>(registry, state, "selaras_", () -> state);
    node.describe(metrics);
    raft.describe(metrics);
    failover.describe(metrics);
    queues.describe(metrics);
    pages.describe(metrics);
    topics.describe(metrics);
    limits.describe(metrics);
    schedules.describe(metrics);
    Info.builder()
        .name("selaras_build_info")
        .help("The version of this node's build.")
        .labelNames("version")
        .register(registry)
        .setLabelValues(Version.TEXT);
    ProcessMetrics.builder().register(registry);
  }

  String text() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(out, registry.scrape());
    return out.toString(StandardCharsets.UTF_8);
  }
}
