package selaras.cache;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets the proof of an unused cache lapse, since each renewal is a durable write. The next call
 * resumes the renewals, and its response waits for the first one, so that the read after it can be
 * a hit. To the protocol, that is only a slow origin. Thread-safe.
 */
final class ProofRest {
  private final long unusedNanos;
  private final LongSupplier nanos;

  /** Ends the rest; null if there is none. */
  private volatile Supplier<CompletableFuture<Void>> resume;

  private volatile CompletableFuture<Void> renewed = CompletableFuture.completedFuture(null);
  private volatile long calledAt;

  /**
   * @param unused the time without a call after which a rest may begin
   */
  ProofRest(Duration unused, LongSupplier nanos) {
    this.unusedNanos = unused.toNanos();
    this.nanos = nanos;
    this.calledAt = nanos.getAsLong();
  }

  /** Begins or continues a rest, unless the cache is in use. Returns whether it rests. */
  synchronized boolean update(boolean hasCopies, Supplier<CompletableFuture<Void>> renewal) {
    boolean rests = !hasCopies && nanos.getAsLong() - calledAt >= unusedNanos;
    resume = rests ? renewal : null;
    return rests;
  }

  boolean isResting() {
    return resume != null;
  }

  /** Ends a rest. The future completes when the proof is renewed, or that has taken too long. */
  CompletableFuture<Void> end() {
    calledAt = nanos.getAsLong();
    return isResting() ? resume() : renewed;
  }

  private synchronized CompletableFuture<Void> resume() {
    if (isResting()) {
      renewed = resume.get(); // only hands the heartbeat to another thread
      resume = null;
    }
    return renewed;
  }

  /** Ends a rest, and delays a response of the origin until then. */
  <T> CompletableFuture<T> endBefore(CompletableFuture<T> response) {
    CompletableFuture<Void> proof = end();
    return proof.isDone() ? response : response.thenCompose(it -> proof.thenApply(any -> it));
  }
}
