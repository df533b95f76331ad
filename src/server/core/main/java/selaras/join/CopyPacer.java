package selaras.join;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import selaras.memory.MemoryPolicy;
import selaras.memory.Verdict;
import selaras.memory.Write;
import selaras.queue.Partition;

/**
 * Under memory pressure, copies long results into joins no faster than the pager moves them out.
 * The quotas alone cannot do that: one result may go to a hundred joins, and each of their
 * partitions accepts the copy that takes it over its quota. Thread-safe.
 */
public final class CopyPacer {
  /** The pager leaves less than this in a partition. */
  private static final int MIN_BYTES = 4 << 10;

  private static final Duration MAX_WAIT = Duration.ofSeconds(1);
  private static final Duration BETWEEN_CHECKS = Duration.ofMillis(50);

  /** A partition that cannot be paged must not stop all other joins. */
  private static final Duration MAX_BLOCKING = Duration.ofSeconds(10);

  private record Copied(long bytes, long at) {}

  private final MemoryPolicy memory;
  private final Function<Partition, String> masterOf;
  private final ToLongFunction<Partition> unpagedBytes;
  private final ReentrantLock turn = new ReentrantLock(true);
  private final Map<Partition, Copied> waitingForPager = new HashMap<>();

  /**
   * @param unpagedBytes reads the size of the copies in a partition that can still move to pages
   */
  public CopyPacer(
      MemoryPolicy memory,
      Function<Partition, String> masterOf,
      ToLongFunction<Partition> unpagedBytes) {
    this.memory = memory;
    this.masterOf = masterOf;
    this.unpagedBytes = unpagedBytes;
  }

  /** Returns whether results of this size may be copied at once. If so, they count as stored. */
  public boolean admitsAtOnce(Partition target, long bytes) {
    String master = masterOf.apply(target);
    boolean isAdmitted = memory.on(master).verdict(Write.RESULT, bytes) == Verdict.ADMIT;
    if (isAdmitted) {
      memory.noteStored(master, bytes);
    }
    return isAdmitted;
  }

  /**
   * Waits briefly until less than one quota of earlier copies is on the master, and then copies.
   *
   * @return false if the results have not been copied, and have to be offered again
   */
  public boolean copyInTurn(Partition target, long bytes, BooleanSupplier copy) {
    String master = masterOf.apply(target);
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    try {
      if (!turn.tryLock(MAX_WAIT.toNanos(), NANOSECONDS)) {
        return false;
      }
      try {
        boolean isCopied = awaitPager(master, deadline) && copy.getAsBoolean();
        if (isCopied) {
          memory.noteStored(master, bytes);
          waitingForPager.merge(
              target,
              new Copied(bytes, System.nanoTime()),
              (old, next) -> new Copied(old.bytes + bytes, next.at));
        }
        return isCopied;
      } finally {
        turn.unlock();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean awaitPager(String master, long deadline) throws InterruptedException {
    waitingForPager.values().removeIf(it -> System.nanoTime() - it.at > MAX_BLOCKING.toNanos());
    while (isPagerBehind(master) && System.nanoTime() - deadline < 0) {
      Thread.sleep(BETWEEN_CHECKS);
      waitingForPager.replaceAll((partition, it) ->
          masterOf.apply(partition).equals(master)
              ? new Copied(unpagedBytes.applyAsLong(partition), it.at)
              : it);
      waitingForPager.values().removeIf(it -> it.bytes < MIN_BYTES);
    }
    return !isPagerBehind(master);
  }

  private boolean isPagerBehind(String master) {
    return waitingForPager.entrySet().stream()
            .filter(it -> masterOf.apply(it.getKey()).equals(master))
            .mapToLong(it -> it.getValue().bytes)
            .sum()
        > memory.on(master).partitionQuota(1).bytes();
  }
}
