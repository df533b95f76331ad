package selaras.client.handler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs a limited number of handlers at the same time. Handlers that take less time than the request
 * for a message may have a few messages in advance, since they would otherwise wait for most of the
 * time. Safe for use by many threads.
 */
public final class HandlerThreads implements HandlerSlots {
  private static final Logger LOG = System.getLogger("selaras.client");

  private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** How many messages there may be for each handler while all are quick. */
  static final int IN_ADVANCE = 4;

  private final int most;
  private final Executor executor;
  private final Runnable onEnd;
  private final boolean isShared;
  private final ReentrantLock lock = new ReentrantLock();
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int threads;

  /** The number of messages that are being handled or wait for a handler. */
  private int inHand;

  /** The number of those whose handler is done, and which are just being acknowledged. */
  private int finishing;

  /** The average time of the latest handlers, in which a new one counts for a sixteenth. */
  private long averageNanos = 100 * QUICK_NANOS;

  /**
   * An executor with a thread for every task. On any other, a thread lets the other tasks run after
   * each message, so that a busy queue starves none of them.
   */
  public interface Unlimited extends Executor {}

  /**
   * @param most the maximum number of handlers that run at the same time
   * @param onEnd called when a handler has ended
   */
  public HandlerThreads(int most, Executor executor, Runnable onEnd) {
    this.most = most;
    this.isShared = !(executor instanceof Unlimited);
    this.executor = executor;
    this.onEnd = onEnd;
  }

  /**
   * Returns how many messages can be fetched now. There are none while messages are queued and
   * every handler has one, or while too many handled ones are not settled. A message whose thread
   * is still starting does not hold up the free handlers. A single handler never has more than one
   * message, so that it keeps their order.
   */
  @Override
  public int room(int unsettled) {
    lock.lock();
    try {
      boolean areQuick = most > 1 && averageNanos < QUICK_NANOS;
      int limit = areQuick ? IN_ADVANCE * most : most;
      int busy = inHand - finishing;
      boolean hasBacklog = busy >= most && !waiting.isEmpty();
      return !hasBacklog && unsettled - inHand < limit ? limit - busy : 0;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void finish(Runnable acknowledge) {
    addFinishing(1);
    try {
      onEnd.run();
      acknowledge.run();
    } finally {
      addFinishing(-1);
    }
  }

  private void addFinishing(int count) {
    lock.lock();
    try {
      finishing += count;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void run(Runnable handler) {
    lock.lock();
    try {
      inHand++;
      waiting.add(handler);
      if (threads == most) {
        return;
      }
      threads++;
    } finally {
      lock.unlock();
    }
    try {
      executor.execute(this::work);
    } catch (Exception | Error e) {
      refused(handler);
      throw e;
    }
  }

  private void refused(Runnable handler) {
    lock.lock();
    try {
      threads--;
      if (waiting.remove(handler)) {
        inHand--;
      }
    } finally {
      lock.unlock();
    }
  }

  private void work() {
    for (Runnable next = next(); next != null; next = next()) {
      long began = System.nanoTime();
      runAndLog(next);
      Thread.interrupted(); // the next handler must not be interrupted in place of this one
      ended(System.nanoTime() - began);
      onEnd.run();
      if (isShared && isContinuedByAnother()) {
        return;
      }
    }
  }

  /** An exception must not end the thread, which would count as a handler for ever. */
  private static void runAndLog(Runnable handler) {
    try {
      handler.run();
    } catch (Throwable e) {
      LOG.log(
          Level.ERROR,
          "a message could not be handled, and returns to its queue when its lease expires",
          e);
    }
  }

  private Runnable next() {
    lock.lock();
    try {
      if (waiting.isEmpty()) {
        threads--;
      }
      return waiting.poll();
    } finally {
      lock.unlock();
    }
  }

  private void ended(long nanos) {
    lock.lock();
    try {
      inHand--;
      averageNanos += (nanos - averageNanos) / 16;
    } finally {
      lock.unlock();
    }
  }

  private boolean isContinuedByAnother() {
    lock.lock();
    try {
      if (waiting.isEmpty()) {
        return false;
      }
    } finally {
      lock.unlock();
    }
    try {
      executor.execute(this::work);
      return true;
    } catch (Exception | Error e) {
      return false; // the executor was shut down, and this thread does the rest
    }
  }
}
