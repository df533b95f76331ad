package selaras.async;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An executor for many short tasks that seldom block, such as serving a request or sending the
 * response to a caller. On these threads, the work does not delay the Raft log, the store or a
 * timer.
 *
 * <p>There are only a few threads, since waking a thread for each task costs more than the task
 * itself. But a client that does not read its response, or sends its request slowly, blocks a
 * thread. Therefore threads are added for the blocked ones while tasks wait.
 *
 * <p>They are platform threads, since their tasks run code of the container, which may load
 * classes. A virtual thread that waits for a class-loading monitor blocks its carrier thread. There
 * are only as many carriers as processors, and all of them could wait for a virtual thread that has
 * no carrier.
 *
 * <p>Thread-safe. The number of calls in flight bounds the number of waiting tasks.
 */
public final class ElasticExecutor extends ThreadPoolExecutor {
  public static final int MAX_THREADS = 64;
  static final int MIN_THREADS =
      Math.clamp(Runtime.getRuntime().availableProcessors(), 4, MAX_THREADS);
  private static final Duration STALL_TIME = Duration.ofMillis(20);
  private static final Duration BLOCKED_AFTER = Duration.ofMillis(250);
  private static final long IDLE_SECONDS = 10;

  /** The threads that run a task now, with the time in nanoseconds at which it began. */
  private final Map<Thread, Long> busySince = new ConcurrentHashMap<>();

  private final Background timer = Background.serial();
  private final AtomicBoolean checkScheduled = new AtomicBoolean();
  private final int maxThreads;
  private final Duration stallTime;

  /**
   * @param name the prefix of the thread names
   */
  public ElasticExecutor(String name) {
    this(MAX_THREADS, Thread.ofPlatform().daemon().name(name + "-", 1).factory());
  }

  /**
   * @param maxThreads the maximum number of threads, blocked ones included
   * @param factory makes the threads that run the tasks
   */
  public ElasticExecutor(int maxThreads, ThreadFactory factory) {
    this(maxThreads, STALL_TIME, factory);
  }

  /**
   * @param stallTime the time without a finished task after which threads are added
   */
  ElasticExecutor(int maxThreads, Duration stallTime, ThreadFactory factory) {
    super(
        MIN_THREADS,
        MIN_THREADS,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        factory,
        (late, closed) -> late.run());
    allowCoreThreadTimeOut(true);
    this.maxThreads = maxThreads;
    this.stallTime = stallTime;
  }

  @Override
  public void execute(Runnable command) {
    try {
      super.execute(command);
    } catch (OutOfMemoryError noThreadMore) {
      if (getPoolSize() > 0) {
        getQueue().add(command);
      } else {
        command.run();
      }
      checkWaitingTasks();
    }
    checkIfNoneIsFree();
  }

  @Override
  protected void beforeExecute(Thread thread, Runnable task) {
    busySince.put(thread, System.nanoTime());
    checkIfNoneIsFree();
  }

  @Override
  protected void afterExecute(Runnable task, Throwable failure) {
    busySince.remove(Thread.currentThread());
  }

  /**
   * A task that a free thread is about to take needs no check, which would wake the timer twice.
   * Added threads are checked anyway, so that they end.
   */
  private void checkIfNoneIsFree() {
    if (busySince.size() >= MIN_THREADS || getCorePoolSize() > MIN_THREADS) {
      checkWaitingTasks();
    }
  }

  private void checkWaitingTasks() {
    if (!getQueue().isEmpty() && checkScheduled.compareAndSet(false, true)) {
      scheduleCheck(getCompletedTaskCount());
    }
  }

  private void scheduleCheck(long done) {
    timer.after(stallTime, () -> check(done));
  }

  /**
   * Adds threads for the blocked ones, and doubles their number if no task has been finished since
   * the last check. Repeats while tasks wait.
   */
  private void check(long doneBefore) {
    int threads = MIN_THREADS + blockedThreads();
    if (getQueue().isEmpty()) {
      resize(threads);
      checkScheduled.set(false);
      checkWaitingTasks(); // tasks may have arrived since the check
      return;
    }
    long done = getCompletedTaskCount();
    scheduleCheck(done); // scheduled first, since starting a thread may fail
    int now = getCorePoolSize();
    resize(Math.max(threads, done == doneBefore ? 2 * now : now));
  }

  /**
   * Sets the number of threads. It is the maximum too, so that the threads above it end with their
   * current task. They would never be idle for long, since waiting threads get tasks in turn.
   */
  private void resize(int threads) {
    int size = Math.min(threads, maxThreads);
    if (size > getMaximumPoolSize()) {
      setMaximumPoolSize(size);
      try {
        setCorePoolSize(size);
      } catch (OutOfMemoryError noMoreThreads) {
        // the existing threads carry on
      }
    } else if (size < getMaximumPoolSize()) {
      setCorePoolSize(size);
      setMaximumPoolSize(size);
    }
  }

  /**
   * Returns the number of threads that have been busy with one task for long. On a busy machine, a
   * thread can wait for a processor for a tenth of a second.
   */
  private int blockedThreads() {
    long then = System.nanoTime() - BLOCKED_AFTER.toNanos();
    return (int) busySince.values().stream().filter(since -> since - then < 0).count();
  }

  /**
   * Finishes the waiting tasks, without waiting for them. Later tasks run on the thread that
   * submits them.
   */
  @Override
  public void close() {
    shutdown();
    timer.closeGently();
  }
}
