package selaras.client.http.socket;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadFactory;

/**
 * The threads that are opening connections to one address. Behind a balancer, a handshake may have
 * reached a silent node, and only another one can reach a different node. So handshakes may overlap
 * at growing intervals, and none is given up for being slow. Guarded by the lock of its owner.
 */
public final class Dials {
  private static final int MAX_OVERLAPPING = 8;
  private static final double GROWTH = 1.5;

  private final ThreadFactory threads;
  private final boolean mayOverlap;
  private final Set<Thread> running = new HashSet<>();
  private long latest;

  /**
   * @param mayOverlap whether the client has no other address to try
   */
  public Dials(ThreadFactory threads, boolean mayOverlap) {
    this.threads = threads;
    this.mayOverlap = mayOverlap;
  }

  public int count() {
    return running.size();
  }

  /** Returns whether the running dials have taken so long that another one should join them. */
  public boolean areOverdue(long now, Duration firstInterval) {
    return mayOverlap
        && !running.isEmpty()
        && count() < MAX_OVERLAPPING
        && now - latest >= firstInterval.toNanos() * Math.pow(GROWTH, count() - 1);
  }

  /**
   * Starts a dial, which has to call {@link #finish}. If the JVM has no thread to spare, nothing
   * happens, and the owner's next sweep tries again.
   */
  public void start(Runnable dial, long now) {
    try {
      Thread thread = threads.newThread(dial);
      thread.start();
      running.add(thread);
      latest = now;
    } catch (OutOfMemoryError noThread) {
      // the calls that wait for the connection have deadlines
    }
  }

  /** Ends the dial of the current thread. Returns false if it has been cancelled. */
  public boolean finish() {
    return running.remove(Thread.currentThread());
  }

  public void cancelAll() {
    running.forEach(Thread::interrupt);
    running.clear();
  }
}
