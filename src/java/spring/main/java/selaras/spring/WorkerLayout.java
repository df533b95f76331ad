package selaras.spring;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import selaras.client.Selaras;
import selaras.client.Subscription;
import selaras.client.WorkerPool;
import selaras.client.job.JobHandler;
import selaras.client.queue.PoolShare;

/** Decides from the properties which workers run in this instance, and how they share threads. */
final class WorkerLayout {
  private final Supplier<Selaras> selaras;
  private final SelarasProperties.Workers properties;
  private final Optional<WorkerPool> pool;

  WorkerLayout(Supplier<Selaras> selaras, SelarasProperties.Workers properties) {
    this.selaras = selaras;
    this.properties = properties;
    this.pool =
        Optional.ofNullable(properties.maxConcurrency()).map(size -> selaras.get().pool(size));
  }

  /** Throws if a property names a queue that has no worker, which is probably a typo. */
  void requireKnown(Collection<String> queues) {
    Map<String, Set<String>> named =
        Map.of(
            "include", properties.include(),
            "exclude", properties.exclude(),
            "queues", properties.queues().keySet());
    named.forEach((property, names) -> {
      for (String name : names) {
        if (!queues.contains(name)) {
          throw new IllegalStateException(
              "selaras.workers." + property + " names " + name + ", which has no @QueueWorker");
        }
      }
    });
  }

  boolean runs(String queue) {
    return (properties.include().isEmpty() || properties.include().contains(queue))
        && !properties.exclude().contains(queue);
  }

  /**
   * Starts a worker. Without a pool, priorities and weights have nothing to decide.
   *
   * @param declared the share in its annotation
   */
  Subscription start(String queue, PoolShare declared, Type type, JobHandler<Object> handler) {
    PoolShare share =
        Optional.ofNullable(properties.queues().get(queue))
            .map(it -> it.applyTo(declared))
            .orElse(declared);
    if (pool.isPresent()) {
      return pool.get().work(queue, share, type, handler);
    }
    boolean hasLimit = share.concurrency() != PoolShare.defaults().concurrency();
    return selaras.get().work(queue, hasLimit ? share.concurrency() : 1, type, handler);
  }

  /** Returns what the health endpoint shows of the pool. */
  Optional<Map<String, Object>> describePool() {
    return pool.map(it -> {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("concurrency", it.concurrency());
      details.put("running", it.running());
      details.put("queues", it.queues().keySet());
      return details;
    });
  }
}
