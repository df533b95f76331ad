package selaras.jms.session;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A reentrant lock under which only state is changed. Its holder leaves calls, timers and callbacks
 * to {@link #afterUnlock}, since these take other locks. It is no monitor, in which a virtual
 * thread of Java 21 would keep its carrier while it waits for a message.
 */
final class StateLock {
  private static final Logger LOG = System.getLogger("selaras.jms");

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private List<Runnable> deferred = new ArrayList<>();

  void run(Runnable change) {
    lock();
    try {
      change.run();
    } finally {
      unlock();
    }
  }

  <T> T get(Supplier<T> value) {
    lock();
    try {
      return value.get();
    } finally {
      unlock();
    }
  }

  void lock() {
    lock.lock();
  }

  void unlock() {
    if (deferred.isEmpty() || lock.getHoldCount() > 1) {
      lock.unlock();
      return;
    }
    List<Runnable> due = deferred;
    deferred = new ArrayList<>();
    lock.unlock();
    for (Runnable task : due) {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        LOG.log(Level.ERROR, "a task of a session has failed", e);
      }
    }
  }

  /** Has the holder run a task when it has left the lock. */
  void afterUnlock(Runnable task) {
    deferred.add(task);
  }

  /** Wakes the threads that wait. The caller holds the lock. */
  void signalAll() {
    changed.signalAll();
  }

  /**
   * Leaves the lock, which the caller holds once, and waits for a signal. If there are tasks, it
   * runs them instead, so the caller has to check its condition again.
   */
  @SuppressWarnings("WaitNotInLoop") // the loops are those of the callers
  void await(long nanos) throws InterruptedException {
    if (deferred.isEmpty()) {
      changed.awaitNanos(nanos);
    } else {
      unlock();
      lock();
    }
  }

  /**
   * Takes the lock, and waits despite interrupts until a condition holds. This has no timeout,
   * since it is for the end of the application's own listeners, and of calls that have one.
   */
  void awaitUninterruptibly(BooleanSupplier condition) {
    run(() -> {
      while (!condition.getAsBoolean()) {
        changed.awaitUninterruptibly();
      }
    });
  }
}
