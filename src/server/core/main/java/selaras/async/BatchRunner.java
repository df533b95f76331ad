package selaras.async;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Executes {@linkplain CallBatch batches} on its own threads, so that the thread that collected one
 * can go on to the next. If the work or a callback of a batch blocks, the rest of that batch
 * continues on these threads too. Thread-safe.
 */
public final class BatchRunner implements Executor, AutoCloseable {
  private record Watched(long since, Runnable whenBlocked) {}

  private final Map<CallBatch, Watched> running = new ConcurrentHashMap<>();
  private final Duration blockedAfter;
  private final ElasticExecutor threads;
  private final Background background = Background.serial();
  private final Rounds watch;

  public BatchRunner(String name, Duration blockedAfter) {
    this.blockedAfter = blockedAfter;
    this.threads = new ElasticExecutor(name);
    this.watch = background.standby(Task.BLOCKED_BATCHES, blockedAfter.dividedBy(2), this::relieve);
  }

  /**
   * Runs the work on this thread, and returns a future for the end of the calls that it began.
   *
   * @param whenBlocked runs repeatedly while this thread is blocked, and must not block
   */
  public CompletableFuture<Void> collect(Runnable work, Runnable whenBlocked) {
    CallBatch batch = new CallBatch(Optional.of(this));
    running.put(batch, new Watched(System.nanoTime(), whenBlocked));
    watch.wake();
    try {
      batch.run(work);
    } finally {
      running.remove(batch);
    }
    return batch.executed();
  }

  @Override
  public void execute(Runnable task) {
    threads.execute(task);
  }

  /** Runs the callbacks of a round trip on this thread, as the work of a new batch. */
  public void reply(List<Runnable> callbacks) {
    collect(() -> callbacks.forEach(it -> CallBatch.later(it, threads)), () -> {});
  }

  private boolean relieve() {
    running.forEach((batch, watched) -> {
      if (System.nanoTime() - watched.since > blockedAfter.toNanos()) {
        batch.drain(threads);
        watched.whenBlocked.run();
      }
    });
    return !running.isEmpty();
  }

  @Override
  public void close() {
    background.close();
    threads.close();
  }
}
