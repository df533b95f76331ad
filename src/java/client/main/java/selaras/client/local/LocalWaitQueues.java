package selaras.client.local;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The local queues in which callers of this process wait before they wait at a node. Only a few
 * callers for each resource wait at a node: they are enough to take over a lock without delay.
 * Thousands would use up the connections for callers that already hold a lock and need another one.
 * The waits for all resources together have a limit too, since each takes connections. First come,
 * first served. Safe for use by many threads.
 */
public final class LocalWaitQueues {
  private static final int MAX_FOR_RESOURCE = 8;
  private static final int MAX_FOR_ALL = 500;

  private final Map<String, Line> lines = new ConcurrentHashMap<>();
  private final Semaphore waits = new Semaphore(MAX_FOR_ALL, true);

  private static final class Line {
    final Semaphore places = new Semaphore(MAX_FOR_RESOURCE, true);

    /** Changed only inside atomic operations of the map. */
    int callers;
  }

  /** Blocks until it is the caller's turn. Returns false if the time is over before that. */
  public boolean enter(String resource, long nanos) throws InterruptedException {
    Line line =
        lines.compute(
            resource,
            (name, known) -> {
              Line its = known == null ? new Line() : known;
              its.callers++;
              return its;
            });
    boolean entered = false;
    try {
      entered = line.places.tryAcquire(nanos, TimeUnit.NANOSECONDS);
      return entered;
    } finally {
      if (!entered) {
        forget(resource);
      }
    }
  }

  public void leave(String resource) {
    lines.get(resource).places.release();
    forget(resource);
  }

  /**
   * Blocks until a caller whose turn it is may wait at a node. Returns false if the time is over
   * before that.
   */
  public boolean beginWait(long nanos) throws InterruptedException {
    return waits.tryAcquire(nanos, TimeUnit.NANOSECONDS);
  }

  public void endWait() {
    waits.release();
  }

  private void forget(String resource) {
    lines.computeIfPresent(resource, (name, line) -> --line.callers == 0 ? null : line);
  }
}
