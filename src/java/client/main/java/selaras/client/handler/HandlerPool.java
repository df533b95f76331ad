package selaras.client.handler;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads that the workers of several queues share. Safe for use by many threads. */
public final class HandlerPool {
  private final int size;
  private final HandlerThreads threads;
  private final AtomicInteger running = new AtomicInteger();

  /**
   * @param onFree called when there may be more {@link #capacity}
   */
  public HandlerPool(int size, Executor executor, Runnable onFree) {
    this.size = size;
    this.threads = new HandlerThreads(size, executor, onFree);
  }

  /** Returns how many messages can be fetched for all workers together. */
  public int capacity() {
    return threads.room(0); // each worker limits its own unsettled messages
  }

  public int running() {
    return running.get();
  }

  /**
   * Returns the slots of one worker.
   *
   * @param limit the most handlers that it may run
   * @param onEnd called when one of them has ended
   */
  public HandlerSlots part(int limit, Runnable onEnd) {
    // without a limit of its own, a worker may have all that the pool fetches in advance
    return new Part(limit >= size && size > 1 ? HandlerThreads.IN_ADVANCE * size : limit, onEnd);
  }

  private final class Part implements HandlerSlots {
    private final int limit;
    private final Runnable onEnd;
    private int inHand;
    private int finishing;

    Part(int limit, Runnable onEnd) {
      this.limit = limit;
      this.onEnd = onEnd;
    }

    private synchronized void add(int toInHand, int toFinishing) {
      inHand += toInHand;
      finishing += toFinishing;
    }

    @Override
    public synchronized int room(int unsettled) {
      return unsettled - inHand < limit ? limit - inHand + finishing : 0;
    }

    @Override
    public void run(Runnable handler) {
      add(1, 0);
      try {
        threads.run(() -> runCounted(handler));
      } catch (RuntimeException | Error e) {
        add(-1, 0);
        throw e;
      }
    }

    private void runCounted(Runnable handler) {
      running.incrementAndGet();
      try {
        handler.run();
      } finally {
        running.decrementAndGet();
        add(-1, 0);
        onEnd.run();
      }
    }

    @Override
    public void finish(Runnable acknowledge) {
      add(0, 1);
      try {
        onEnd.run();
        threads.finish(acknowledge);
      } finally {
        add(0, -1);
      }
    }

    @Override
    public boolean areTakenByOthers() {
      return running.get() >= size;
    }
  }
}
