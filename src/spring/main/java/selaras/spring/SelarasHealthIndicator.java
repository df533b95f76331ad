package selaras.spring;

import java.util.List;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import selaras.client.Selaras;

/** Up while a node can serve locks, and no queue has only stuck handlers in this application. */
final class SelarasHealthIndicator extends AbstractHealthIndicator {
  private final Selaras selaras;

  SelarasHealthIndicator(Selaras selaras) {
    super("the health check of Selaras failed");
    this.selaras = selaras;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    List<String> stuck = selaras.stuckQueues();
    if (!stuck.isEmpty()) {
      health.down().withDetail("reason", "all handlers are stuck").withDetail("queues", stuck);
    } else if (selaras.isReachable()) {
      health.up();
    } else {
      health.down().withDetail("reason", "no node responds that can serve locks");
    }
  }
}
