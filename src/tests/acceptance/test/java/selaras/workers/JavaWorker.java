package selaras.workers;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import selaras.client.Options;
import selaras.client.Subscription;
import selaras.client.WorkerPool;

/** A worker of the plain Java client, whose executor starts its tasks late. */
final class JavaWorker extends EmbeddedWorker {
  private final boolean isPool;
  private Subscription subscription;

  JavaWorker(boolean isPool) {
    this.isPool = isPool;
  }

  @Override
  Options options() {
    return super.options()
        .withWorkers(
            CompletableFuture.delayedExecutor(
                20, TimeUnit.MILLISECONDS, task -> Thread.ofPlatform().daemon().start(task)));
  }

  @Override
  void consume(String queue) {
    subscription =
        isPool ? pool(queue) : client.listen(queue, HANDLERS, String.class, this::handle);
  }

  private WorkerPool pool(String queue) {
    WorkerPool pool = client.pool(HANDLERS);
    pool.listen(queue, String.class, this::handle);
    for (PoolQueue other : PoolQueue.values()) {
      pool.listen(other.nameBeside(queue), other.share, String.class, this::handle);
    }
    return pool;
  }

  private void handle(String body) {
    RemoteControlled.handle(body, output -> client.send(output, "sent"));
  }

  @Override
  public boolean isPool() {
    return isPool;
  }

  @Override
  public void shutDown() {
    subscription.close(GRACE);
    client.close();
  }
}
