package selaras.client.http;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks after a delay. A single thread waits for the time and passes each task to the
 * executor, so that no task delays another one.
 */
public final class DelayedTasks implements AutoCloseable {
  private static final Logger LOG = System.getLogger("selaras.client");

  /** The pause before a task that got no thread is offered to the executor again. */
  private static final Duration NO_THREAD_PAUSE = Duration.ofMillis(100);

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
  private final LogLimit logLimit = new LogLimit();

  /**
   * Starts the timer.
   *
   * @param executor for tests that run the tasks and responses themselves; empty: platform threads
   *     of the client. An executor of the application could drop or starve timeouts and renewals
   */
  public DelayedTasks(Optional<Executor> executor) {
    Executor chosen = executor.orElseGet(threads::tasks);
    this.executor = task -> offer(chosen, () -> runAndLog(task));
  }

  /** A task that is dropped would leave its caller waiting forever, or a lease without renewals. */
  private void offer(Executor to, Runnable task) {
    try {
      to.execute(task);
    } catch (RuntimeException | Error e) {
      if (logLimit.allows(System.nanoTime())) {
        LOG.log(Level.WARNING, "the client gets no thread, so its calls are delayed", e);
      }
      whenDueOrClosed(NO_THREAD_PAUSE, isClosed() ? task : () -> offer(to, task));
    }
  }

  private static void runAndLog(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      LOG.log(Level.ERROR, "a task of the client has failed", e);
    }
  }

  /** Returns an executor that runs what one of the application refuses on threads of the client. */
  public Executor withOwnThreadsIfRefused(Executor given) {
    return task -> {
      // an executor may throw although it runs the task
      AtomicBoolean isTaken = new AtomicBoolean();
      Runnable once =
          () -> {
            if (!isTaken.getAndSet(true)) {
              task.run();
            }
          };
      try {
        given.execute(once);
      } catch (Exception | Error e) {
        executor.execute(once);
      }
    };
  }

  /** Returns the threads of the client, which end after {@link #close}. */
  public ClientThreads threads() {
    return threads;
  }

  /** Returns the executor of tasks and responses. It never throws, and logs what a task throws. */
  public Executor executor() {
    return executor;
  }

  /**
   * Schedules a task for which nobody waits, since {@link #close} discards it. Cancelling the
   * future prevents a task that has not been passed to the executor.
   */
  public Future<?> after(Duration time, Runnable step) {
    if (time.compareTo(PACE) > 0 && !isPaced.get() && isPaced.compareAndSet(false, true)) {
      timer.schedule(() -> isPaced.set(false), PACE.toNanos(), TimeUnit.NANOSECONDS);
    }
    return timer.schedule(
        () -> executor.execute(step), Math.max(0, time.toNanos()), TimeUnit.NANOSECONDS);
  }

  /**
   * Schedules a task that somebody waits for: {@link #close} runs it before its time. Its calls
   * fail then, which has to end the wait.
   */
  public Future<?> afterOrAtClose(Duration time, Runnable step) {
    return whenDueOrClosed(time, () -> executor.execute(step));
  }

  private Future<?> whenDueOrClosed(Duration time, Runnable step) {
    CompletableFuture<Void> due = new CompletableFuture<>();
    dueAtClose.add(due);
    Future<?> timed =
        timer.schedule(() -> due.complete(null), time.toNanos(), TimeUnit.NANOSECONDS);
    due.whenComplete((done, cancelled) -> {
      dueAtClose.remove(due);
      timed.cancel(false);
      if (cancelled == null) {
        step.run();
      }
    });
    if (isClosed()) {
      due.complete(null);
    }
    return due;
  }

  public boolean isClosed() {
    return timer.isShutdown();
  }

  /** Stops the timer and the idle threads. The caller has closed the transport before. */
  @Override
  public void close() {
    timer.shutdownNow();
    dueAtClose.forEach(due -> due.complete(null));
    threads.stop();
  }
}
