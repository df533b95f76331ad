package selaras.spring;

import java.util.List;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import selaras.client.Selaras;

/**
 * Up while a node can serve locks, all workers have started, and no queue has only stuck handlers
 * in this application. If the cluster is not required, only stuck handlers count.
 */
final class SelarasHealthIndicator extends AbstractHealthIndicator {
  private final Selaras selaras;
  private final WorkerMethods workers;
  private final boolean requiresCluster;

  SelarasHealthIndicator(Selaras selaras, WorkerMethods workers, boolean requiresCluster) {
    super("the health check of Selaras failed");
    this.selaras = selaras;
    this.workers = workers;
    this.requiresCluster = requiresCluster;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    List<String> stuck = selaras.stuckQueues();
    List<String> waiting = workers.waiting();
    if (selaras.pendingEvictions() > 0) {
      health.withDetail("pendingEvictions", selaras.pendingEvictions());
    }
    workers.describePool().ifPresent(pool -> health.withDetail("pool", pool));
    if (!stuck.isEmpty()) {
      health.down().withDetail("reason", "all handlers are stuck").withDetail("queues", stuck);
    } else if (!waiting.isEmpty()) {
      health.status(requiresCluster ? Status.DOWN : Status.UP);
      health.withDetail("reason", "declarations are pending").withDetail("workers", waiting);
    } else if (!requiresCluster || selaras.isReachable()) {
      health.up();
    } else {
      health.down().withDetail("reason", "no node responds that can serve locks");
    }
  }
}
