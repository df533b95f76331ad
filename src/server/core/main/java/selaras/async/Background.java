package selaras.async;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One component's share of the node's scheduler, which runs all {@linkplain Task tasks} and
 * deadlines. An instance owns no thread.
 *
 * <p>The scheduler's clock only hands work to a pool, which grows whenever no thread is free. Work
 * that hangs therefore delays nothing outside its own instance. They are platform threads, for the
 * reason given in {@link ElasticExecutor}.
 *
 * <p>Thread-safe. Work that is submitted after closing is dropped.
 */
public final class Background implements Executor, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Background.class.getName());
  private static final long IDLE_SECONDS = 10;
  private static final ScheduledThreadPoolExecutor CLOCK = newClock();
  private static final Executor POOL =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          threads("background-"));

  private final int maxThreads;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private final Set<Thread> working = new HashSet<>();
  private int borrowed;
  private volatile boolean isClosed;

  private Background(int maxThreads) {
    this.maxThreads = maxThreads;
  }

  /** Runs one thing at a time, in order, so that its work may share state without locks. */
  public static Background serial() {
    return limitedTo(1);
  }

  /** Runs tasks independently of each other. A task's rounds never overlap. */
  public static Background parallel() {
    return limitedTo(ElasticExecutor.MAX_THREADS);
  }

  public static Background limitedTo(int threads) {
    return new Background(threads);
  }

  /** Runs a round after the task's pause, and again after each further pause. */
  public Rounds repeat(Task task, Runnable round) {
    return repeat(task, task.pause(), round);
  }

  /** Does the same for a task whose pause depends on a setting. */
  public Rounds repeat(Task task, Duration pause, Runnable round) {
    return repeat(task, pause, pause, round);
  }

  /** Does the same with a different pause before the first round. */
  public Rounds repeat(Task task, Duration first, Duration pause, Runnable round) {
    BooleanSupplier endless =
        () -> {
          round.run();
          return true;
        };
    Rounds rounds = standby(task, pause, endless);
    rounds.wakeAfter(first);
    return rounds;
  }

  /** Repeats a task, beginning now. */
  public Rounds start(Task task, Runnable round) {
    return repeat(task, Duration.ZERO, task.pause(), round);
  }

  /**
   * Returns a task that sleeps until it is {@linkplain Rounds#wake woken}.
   *
   * @param round returns whether work is left for another round
   */
  public Rounds standby(Task task, BooleanSupplier round) {
    return standby(task, task.pause(), round);
  }

  public Rounds standby(Task task, Duration pause, BooleanSupplier round) {
    return new Rounds(task, () -> pause, round, this);
  }

  /** Runs the work once. The future only serves to cancel it before it is due. */
  public ScheduledFuture<?> after(Duration delay, Runnable work) {
    return CLOCK.schedule(
        () -> execute(work), TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
  }

  @Override
  public void execute(Runnable work) {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      waiting.add(work);
      if (borrowed == maxThreads) {
        return;
      }
      borrowed++;
    }
    borrowThread();
  }

  private void borrowThread() {
    try {
      POOL.execute(this::work);
    } catch (OutOfMemoryError noMoreThreads) {
      CLOCK.schedule(this::borrowThread, 10, TimeUnit.MILLISECONDS);
    }
  }

  private void work() {
    for (Runnable work = next(); work != null; work = next()) {
      try {
        work.run();
      } catch (RuntimeException | Error e) {
        boolean warns = !isClosed && ReportedFailure.needsWarning(e);
        LOG.log(warns ? Level.WARNING : Level.DEBUG, "background work failed", e);
      }
    }
  }

  private synchronized Runnable next() {
    Thread.interrupted(); // it was meant for the previous work
    if (waiting.isEmpty()) {
      working.remove(Thread.currentThread());
      borrowed--;
      notifyAll();
    } else {
      working.add(Thread.currentThread());
    }
    return waiting.poll();
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Closes without interrupting. What is already due still runs, and then the given work. */
  public synchronized void closeWith(Runnable last) {
    execute(last);
    isClosed = true;
    Rounds.forgetThoseOf(this);
  }

  public void closeGently() {
    closeWith(() -> {});
  }

  /** Blocks until no work is running, and returns false if that takes too long. */
  public synchronized boolean awaitIdle(Duration bound) throws InterruptedException {
    long end = System.nanoTime() + bound.toNanos();
    while (borrowed > 0 && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return borrowed == 0;
  }

  /** Drops the waiting work and interrupts the running work, without waiting for it. */
  @Override
  public synchronized void close() {
    isClosed = true;
    waiting.clear();
    working.forEach(Thread::interrupt);
    Rounds.forgetThoseOf(this);
  }

  private static ScheduledThreadPoolExecutor newClock() {
    var clock = new ScheduledThreadPoolExecutor(1, threads("clock-"));
    clock.setRemoveOnCancelPolicy(true);
    clock.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    clock.allowCoreThreadTimeOut(true);
    return clock;
  }

  /** Any thread may cause a new one, so it must not inherit that thread's class loader. */
  private static ThreadFactory threads(String prefix) {
    ThreadFactory plain = Thread.ofPlatform().daemon().name(prefix, 1).factory();
    return work -> {
      Thread thread = plain.newThread(work);
      thread.setContextClassLoader(Background.class.getClassLoader());
      return thread;
    };
  }
}
