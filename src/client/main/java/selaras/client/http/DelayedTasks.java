package selaras.client.http;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks after a delay. A single thread waits for the time and passes each task to the
 * executor, so that no task delays another one.
 */
public final class DelayedTasks implements AutoCloseable {
  /**
   * The delay of a task that does nothing but stay ahead of the others. A task that is due before
   * all others wakes the timer's thread, and otherwise the timeout of each call would be one.
   */
  private static final Duration PACE = Duration.ofMillis(200);

  private final AtomicBoolean isPaced = new AtomicBoolean();
  private final ClientThreads threads = new ClientThreads();
  private final ScheduledExecutorService timer = threads.timer();
  private final Executor executor;
  private final Set<CompletableFuture<Void>> dueAtClose = ConcurrentHashMap.newKeySet();

  /**
   * Starts the timer.
   *
   * @param executor runs the tasks, responses and listeners; empty: threads of the client
   */
  public DelayedTasks(Optional<Executor> executor) {
    this.executor = executor.map(this::withOwnThreadsIfRejected).orElseGet(threads::tasks);
  }

  /** A task that is dropped would leave its caller waiting forever, or a lease without renewals. */
  private Executor withOwnThreadsIfRejected(Executor given) {
    return task -> {
      try {
        given.execute(task);
      } catch (RejectedExecutionException e) {
        threads.tasks().execute(task);
      }
    };
  }

  /** Returns the threads of the client, which end after {@link #close}. */
  public ClientThreads threads() {
    return threads;
  }

  public Executor executor() {
    return executor;
  }

  /**
   * Schedules a task. Cancelling the future prevents a task that has not been passed to the
   * executor.
   */
  public Future<?> after(Duration time, Runnable step) {
    if (time.compareTo(PACE) > 0 && !isPaced.get() && isPaced.compareAndSet(false, true)) {
      timer.schedule(() -> isPaced.set(false), PACE.toNanos(), TimeUnit.NANOSECONDS);
    }
    return timer.schedule(
        () -> executor.execute(step), Math.max(0, time.toNanos()), TimeUnit.NANOSECONDS);
  }

  /** Does the same for a task that somebody waits for: {@link #close} does not discard it. */
  Future<?> afterOrAtClose(Duration time, Runnable step) {
    CompletableFuture<Void> due = new CompletableFuture<>();
    dueAtClose.add(due);
    Future<?> timed =
        timer.schedule(() -> due.complete(null), time.toNanos(), TimeUnit.NANOSECONDS);
    due.whenComplete(
        (done, cancelled) -> {
          dueAtClose.remove(due);
          timed.cancel(false);
          if (cancelled == null) {
            executor.execute(step);
          }
        });
    if (timer.isShutdown()) {
      due.complete(null);
    }
    return due;
  }

  /** Stops the timer and the idle threads. Tasks whose delay has not passed are discarded. */
  @Override
  public void close() {
    timer.shutdownNow();
    dueAtClose.forEach(due -> due.complete(null));
    threads.stop();
  }
}
