package selaras.client.job;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Limits what a client's waits for jobs ask of the cluster, so that thousands of long waits delay
 * neither a new wait nor the client's other calls. A wait that gets no slot for a long poll reads
 * its job now and then, and only a few such reads are in flight. Thread-safe.
 */
final class WaitSlots {
  private static final int MAX_LONG_POLLS = 256;

  /** The long polls that are kept for the first request of a wait. */
  private static final int RESERVED = 64;

  private static final int MAX_READS = 32;

  private final Executor executor;
  private final Semaphore longPolls = new Semaphore(MAX_LONG_POLLS);
  private final Deque<CompletableFuture<Boolean>> waitingReads = new ArrayDeque<>();
  private int reads;

  WaitSlots(Executor executor) {
    this.executor = executor;
  }

  boolean tryLongPoll(boolean isFirst) {
    return (isFirst || longPolls.availablePermits() > RESERVED) && longPolls.tryAcquire();
  }

  void endLongPoll() {
    longPolls.release();
  }

  /**
   * Asks for a slot for a read. The first read of a wait goes ahead of all others.
   *
   * @return completed with true when the caller has the slot, and must call {@link #endRead}. The
   *     caller may complete it with false to do without
   */
  synchronized CompletableFuture<Boolean> requestRead(boolean isFirst) {
    if (reads < MAX_READS) {
      reads++;
      return CompletableFuture.completedFuture(true);
    }
    CompletableFuture<Boolean> slot = new CompletableFuture<>();
    if (isFirst) {
      waitingReads.addFirst(slot);
    } else {
      waitingReads.addLast(slot);
    }
    return slot;
  }

  /**
   * Passes the slot on, from another thread, since reads that fail at once would otherwise nest.
   */
  void endRead() {
    executor.execute(() -> {
      CompletableFuture<Boolean> next = nextRead();
      while (next != null && !next.complete(true)) {
        next = nextRead();
      }
    });
  }

  private synchronized CompletableFuture<Boolean> nextRead() {
    if (waitingReads.isEmpty()) {
      reads--;
    }
    return waitingReads.poll();
  }
}
